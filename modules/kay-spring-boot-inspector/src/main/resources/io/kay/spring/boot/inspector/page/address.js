// All that a viewer has chosen is in the address, such as #/types/Car?colour=speed, so a colleague sees the same.
import { path } from "./http.js";
/** @import {Params} from "./http.js" */

export function segments() {
    try {
        return location.hash.split("?")[0].split("/").slice(1).filter(Boolean).map(decodeURIComponent);
    } catch {
        return [];
    }
}

const parameters = () => new URLSearchParams(location.hash.replace(/^[^?]*/, ""));

/** @param {string} name */
export const parameter = name => parameters().get(name) ?? "";

/** Another view, of the same domains. @param {(string | number)[]} view @param {Params} chosen */
export const linkTo = (view, chosen = {}) => `#/${path(view, { domain: parameter("domain"), ...chosen })}`;

/** This view with other choices. @param {Params} changes */
export const linkWith = changes => linkTo(segments(), { ...Object.fromEntries(parameters()), ...changes });

/** @param {Params} changes */
export function choose(changes) {
    location.hash = linkWith(changes);
}

/** Like choose, but Back does not return to the present choices. @param {Params} changes */
export function replace(changes) {
    history.replaceState(null, "", linkWith(changes));
}

/** The view of a type with one instance open, or none.
 * @param {string} type @param {{id?: string, key?: string, follow?: string}} which */
export function linkToInstance(type, which) {
    const [view, shown] = segments();
    return view === "types" && shown === type
        ? linkWith({ id: "", key: "", follow: "", ...which }) : linkTo(["types", type], which);
}

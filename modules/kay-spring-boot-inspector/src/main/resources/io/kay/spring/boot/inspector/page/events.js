// The endpoint kayevents, which has listeners and tasks. It has its own exposure and its own rights.
import { getJson, Problem } from "./http.js";
import { source } from "./live.js";
/** @import {Live} from "./live.js" */

/** The address of the endpoint kayevents from that of kay; "unexposed"; or empty without kay-events. */
export const EVENTS = document.querySelector("meta[name=kay-events]")?.getAttribute("content") ?? "";
export const hasEvents = EVENTS.startsWith("../");

/** The viewer may lack the right to kayevents, and is then not to ask for it every other second.
 * @template T @param {string} route @param {(data: T) => number} seconds @returns {Live<T | {refused: string}>} */
export const fromEvents = (route, seconds) => source(EVENTS + route, async (live, signal) => {
    try {
        const data = await getJson(EVENTS + route, signal);
        live.data = data;
        return seconds(data);
    } catch (failure) {
        if (![401, 403, 404].includes(Problem.of(failure).status)) {
            throw failure;
        }
        live.data = { refused: Problem.of(failure).message };
        return 64;
    }
});

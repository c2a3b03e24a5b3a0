// One instance, live: its state, and each message with what it changed and sent.
import { linkToInstance, parameter } from "../address.js";
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { badge, card, empty, loaded, sparkline, table, value } from "../parts.js";
import { machineOf } from "../system.js";
/** @import {Field, Handled, Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Watch} from "../watch.js" */

/** @param {Type} type @param {Live<Watch>} live */
export function instancePanel(type, live) {
    const watch = live.data;
    return html`<div class="stack panel">
        ${card("Instance", watch && html`${whereabouts(watch.id)} ${watch.died ? badge("died", "bad") : nothing}`,
        loaded(live, shown => state(type, shown)),
            html`<a class="button" href=${linkToInstance(type.name, {})}>Close</a>`)}
        ${watch && card("Messages", "newest first", watch.log.length === 0 ? empty("Waiting for its next message.")
        : html`<ol class="log scroll" tabindex="0" aria-label="Messages">${watch.log.map(entry)}</ol>`)}
    </div>`;
}

/** @param {string} id */
const whereabouts = id => machineOf(id) ? `${id} on ${machineOf(id)}` : id;

/** @param {Type} type @param {Watch} watch */
function state(type, { values, history, earlier }) {
    /** A field that changes has a line; one that does not may identify the instance. @param {Field} field */
    const trend = field => {
        const points = history.get(field.name) ?? [];
        if (new Set(points).size > 1) {
            return sparkline(points, Math.min(...points));
        }
        if (field.masked || !(type.key ? field.name === type.key : /^(INT|LONG|STRING|TEXT|UUID)$/.test(field.kind))) {
            return nothing;
        }
        const now = values.get(field.name);
        const which = type.key ? { key: String(now) } : { follow: format.condition(field, now) };
        return which.key === parameter("key") || which.follow === parameter("follow") ? badge("followed", "good")
            : html`<a class="hint" href=${linkToInstance(type.name, which)}
                title="Go on with whichever instance has this ${field.name}, on any machine">follow</a>`;
    };
    return html`${earlier.length ? html`<p class="hint">was ${earlier.map(whereabouts).join(", ")}</p>` : nothing}
        ${table("State", type.fields, [
        ["field", ({ name }) => name], ["value", ({ name }) => value(values.get(name)), "number"],
        ["trend", trend, "number"],
    ], "It has no state.")}`;
}

/** @param {unknown} message */
const components = message => format.text(message ?? {}) === "{}" ? nothing : value(message);

/** @param {Handled | string} handled */
function entry(handled) {
    if (typeof handled === "string") {
        return html`<li class="note">${handled}</li>`;
    }
    const { type, millis, sender, message, changes, outcome, exception } = handled;
    const sent = handled.sent ?? [];
    const more = (handled.sentCount ?? 0) - sent.length;
    return html`<li>
        <p><time>+${(millis / 1000).toFixed(2)} s</time><b title=${type}>${format.simpleName(type)}</b>
            <span class="hint">${sender && `from ${format.party(sender)}`} ${components(message)}</span>
            ${outcome === "LIVES" ? nothing : badge(outcome, "bad")} ${exception}</p>
        ${changes.map(({ field, before, after }) => html`
            <p class="effect">${field} ${value(before)} → <ins>${value(after)}</ins></p>`)}
        ${sent.map(each => html`<p class="effect">sent <b>${format.simpleName(each.type)}</b>
            to ${format.party(each.to)}
            ${each.recipient && value(each.recipient)} ${components(each.message)}</p>`)}
        ${more > 0 ? html`<p class="effect">and ${format.count(more)} more</p>` : nothing}
    </li>`;
}

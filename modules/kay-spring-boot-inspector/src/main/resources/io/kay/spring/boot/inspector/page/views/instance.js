// One instance, live: whether it is stuck, its state, and each message with what it changed and sent.
import { linkToInstance, parameter } from "../address.js";
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { badge, card, empty, loaded, sparkline, table, value, valueView } from "../parts.js";
import { machineOf } from "../system.js";
import { fitsInLine, quoted } from "../values.js";
import { components, diagnosed, diagnosisView } from "./diagnosis.js";
/** @import {Field, Handled, Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Watch} from "../watch.js" */

/** @param {Type} type @param {Live<Watch>} live */
export function instancePanel(type, live) {
    const watch = live.data;
    const diagnosis = diagnosed(type.name, watch?.id);
    const { verdict, key, id = watch?.id } = diagnosis.data ?? {};
    const name = html`${key === undefined || key === "******" ? nothing : html`<b class="key">${keyView(key)}</b>`}
        ${id && whereabouts(id)} ${watch?.died ? badge("died", "bad") : nothing}`;
    const stuck = verdict === "STUCK" && !diagnosis.problem;
    // The diagnosis has said better why there is no such instance.
    const explained = !watch && live.problem?.status === 404 && diagnosis.data;
    return html`<div class="stack panel">
        ${card("Instance", name,
        html`${diagnosisView(diagnosis)}${verdict === "ABSENT" ? withoutBlanks(type) : nothing}
            ${explained ? nothing : loaded(live, shown => state(type, shown))}`,
        html`<a class="button" href=${linkToInstance(type.name, {})}>Close</a>`)}
        ${watch && card("Messages", "handled, newest first", watch.log.length === 0
        ? empty(stuck ? "None while it is stuck." : "None since this panel was opened.")
        : html`<ol class="log scroll" tabindex="0" aria-label="Messages">${watch.log.map(one => entry(one, type.fields))}</ol>`)}
    </div>`;
}

/** Blanks are part of a key, but more often they come from pasting it. @param {Type} type */
function withoutBlanks({ name }) {
    const key = parameter("key").trim();
    return key && key !== parameter("key")
        ? html`<p><a href=${linkToInstance(name, { key })}>Try the key without its blanks</a></p>` : nothing;
}

/** A key that looks like an id or a time is still a text. @param {unknown} key */
const keyView = key => typeof key === "string" ? value(quoted(key), { kind: "STRING" }) : value(key);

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
        if (now === null) {
            return nothing;
        }
        const which = type.key ? { key: String(now) } : { follow: format.condition(field, now) };
        return which.key === parameter("key") || which.follow === parameter("follow") ? badge("followed", "good")
            : html`<a class="hint" href=${linkToInstance(type.name, which)}
                title="Go on with whichever instance has this ${field.name}, on any machine">follow</a>`;
    };
    const tables = type.fields.filter(field => !fitsInLine(values.get(field.name)));
    return html`${earlier.length ? html`<p class="hint">was ${earlier.map(whereabouts).join(", ")}</p>` : nothing}
        ${table("State", type.fields.filter(field => !tables.includes(field)), [
        ["field", ({ name }) => name], ["value", field => valueView(values.get(field.name), field), "number"],
        ["trend", trend, "number"],
    ], tables.length ? "" : "It has no state.")}
        ${tables.map(field => html`<div>${field.name} ${valueView(values.get(field.name), field)}</div>`)}`;
}

/** @param {Handled | string} handled @param {Field[]} fields */
function entry(handled, fields) {
    if (typeof handled === "string") {
        return html`<li class="note">${handled}</li>`;
    }
    const { type, millis, sender, message, changes, undone = [], outcome, exception } = handled;
    const refusal = handled.sent?.find(each => each.kind === "REFUSAL");
    const sent = handled.sent?.filter(each => each !== refusal) ?? [];
    const tone = refusal || outcome === "ROLLED_BACK" ? "warn" : "bad";
    /** @param {string} name @param {unknown} shown */
    const valueOf = (name, shown) => value(shown, fields.find(field => field.name === name));
    const more = (handled.sentCount ?? 0) - sent.length;
    return html`<li>
        <p><time>+${(millis / 1000).toFixed(2)} s</time><b title=${type}>${format.simpleName(type)}</b>
            <span class="hint">${sender && `from ${format.party(sender)}`} ${components(message)}</span>
            ${outcome === "LIVES" ? nothing : badge(outcome === "PANICKED" ? "threw" : outcome, tone)}
            ${refusal ? nothing : exception}</p>
        ${refusal ? html`<p class="effect" title=${refusal.type}>${typeof refusal.message === "string"
        ? refusal.message : value(refusal.message)}</p>` : nothing}
        ${changes.map(({ field, before, after }) => html`
            <p class="effect">${field} ${valueOf(field, before)} → <ins>${valueOf(field, after)}</ins></p>`)}
        ${undone.map(({ field, before, after }) => html`
            <p class="effect">undone: ${field} ${valueOf(field, before)} → <del>${valueOf(field, after)}</del></p>`)}
        ${sent.map(each => html`<p class="effect">sent <b>${format.simpleName(each.type)}</b>
            to ${format.party(each.to)}
            ${each.recipient && value(each.recipient)} ${components(each.message)}</p>`)}
        ${more > 0 ? html`<p class="effect">and ${format.count(more)} more</p>` : nothing}
    </li>`;
}

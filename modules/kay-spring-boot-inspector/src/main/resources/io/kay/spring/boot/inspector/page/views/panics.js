// One panic out of its group: the evidence, and the four ways to go on.
import { linkTo, parameter } from "../address.js";
import { confirm } from "../confirm.js";
import * as format from "../format.js";
import { getJson, path, post, Problem } from "../http.js";
import { keyOf } from "../keys.js";
import { html, nothing } from "../lit-html.js";
import { pollUntilGone } from "../live.js";
import { card, heading, loaded, missing, originColumn, table, value, valueView } from "../parts.js";
import { access, allSystems, counter, isCluster, panics, within } from "../system.js";
import { linkToPanic } from "./repair-links.js";
import { choicesFor, readOnlyHint } from "./repair-words.js";
/** @import {Evidence, Origin, Panic} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Choice} from "./repair-words.js" */

const MOST_ROWS = 100;
const ACTIONS = choicesFor(
    { kind: "panic", count: 1, actions: ["roll-back-and-drop", "retry-message", "skip-message", "kill-instance"] });

/** @param {Panic & Origin} panic */
const nameOf = ({ domain, number }) => `${domain}.${number}`;

/** @param {{domain: number, number: number}} panic */
const routeOf = ({ domain, number }) => path([...within(domain), "panics", number]);

/** @param {Panic & Origin} panic */
const consequence = ({ scope, type, domain }) => `${{ INSTANCE: "The instance", TYPE: `The type ${type}` }[scope]
    ?? (isCluster() ? `Domain ${domain}` : "The whole system")} stands still.`;

export function panicAlert() {
    const [first, ...others] = panics();
    return first ? html`<p class="alert" role="alert">
        <span><b>Panic.</b> ${first.type} ${value(first.id)} threw ${format.simpleName(first.exception)}.
            ${consequence(first)} ${others.length ? `Further panics: ${format.count(others.length)}.` : nothing}</span>
        <a class="button" href=${linkTo(["repair"])}>See the evidence</a></p>` : nothing;
}

/** The panic that the address names. No other one takes its place. */
export function panicView() {
    const [domain, number] = parameter("panic").split(".").map(Number);
    /** @type {Live<Evidence | "gone">} */
    const live = pollUntilGone(routeOf({ domain, number }));
    const others = panics().filter(panic => nameOf(panic) !== parameter("panic") || !isNamed(panic));
    const origin = { domain, machine: allSystems().data?.find(one => one.domain === domain)?.machine };
    return [
        heading("Panics", "one by one", html`<a href=${linkTo(["repair"])}>All causes</a>`),
        missing(allSystems().unanswered),
        loaded(live, found => found !== "gone" && isNamed(found.panic)
            ? [evidence({ ...found.panic, ...origin }), stateAndStack(found)] : resolved(number, others)),
        others.length === 0 ? nothing : card("Other panics", format.count(others.length),
            table("Panics", others.slice(0, MOST_ROWS), [
            ["panic", link], ["time", panic => format.time(panic.time)], ...originColumn(),
            ["instance", panic => [panic.type, " ", value(panic.id)]],
            ["exception", panic => format.simpleName(panic.exception)],
        ])),
    ];
}

/** @param {Panic} panic that has the number in the address */
const isNamed = ({ time }) => !parameter("since") || parameter("since") === time;

/** @param {Panic & Origin} panic */
const link = panic => html`<a href=${linkToPanic(panic)}>Panic ${panic.number}</a>`;

/** A retry that fails, also one by kay itself, is a new panic. @param {number} number @param {(Panic & Origin)[]} open */
function resolved(number, open) {
    const next = open.find(panic => panic.id === parameter("id"));
    return card(`Panic ${number}`, "", html`<p>This panic is resolved.
        ${next ? html`But ${next.type} ${value(next.id)} has thrown again: ${link(next)}` : nothing}</p>`);
}

/** @param {Panic & Origin} panic */
function evidence(panic) {
    const when = `${format.time(panic.time)} · ${format.origin(panic)} · ${panic.worker} · turn ${panic.turn}`;
    return card(`Panic ${panic.number}`, when, html`
        <p>${panic.type} ${value(panic.id)} threw on ${value(panic.message)}</p>
        <p class="alert" role="alert"><span><b>${panic.exception}</b>
            ${value(panic.exceptionMessage ?? "")}</span></p>
        <p>${consequence(panic)} <a href=${linkTo(["inboxes"], { type: panic.type })}>Queued for ${panic.type}:
            ${format.count(counter("inboxMessages", panic.type))}</a></p>
        ${access().data?.write ? html`<div class="actions">${ACTIONS.map(action => button(panic, action))}</div>`
        : readOnlyHint("kay")}`);
}

/** @param {Omit<Evidence, "panic">} evidence of a panic or a parked message */
export const stateAndStack = ({ before, after, stackTrace, causes = [] }) => html`<div class="pair evidence">
    ${card("State", "around the handler", table("State", Object.keys({ ...before, ...after }), [
        ["field", name => name], ["before", name => valueView(before[name]), "number"],
        ["after", name => format.text(before[name]) === format.text(after[name]) ? valueView(after[name])
            : html`<ins>→ ${valueView(after[name])}</ins>`, "number"],
    ], "No state was kept."))}
    ${card("Stack trace", "",
        html`<pre class="scroll" tabindex="0">${stackTrace.join("\n")}${causes.map(causedBy)}</pre>`)}</div>`;

/** @param {Evidence["causes"][number]} cause */
const causedBy = ({ exception, exceptionMessage, stackTrace }) => ["\n\n", html`<b>Caused by: ${exception}</b>`,
    exceptionMessage ? [": ", value(exceptionMessage)] : nothing, ...stackTrace.map(line => `\n${line}`)];

/** @param {Panic & Origin} panic @param {Choice} choice */
function button(panic, { action, title, style, effect }) {
    const route = routeOf(panic);
    const resolve = async () => {
        // Numbers begin anew when a domain restarts, and the question may have been open for long.
        if ((await getJson(route)).panic.time !== panic.time) {
            throw new Problem(409, "This number now belongs to another panic. Cancel, and look at that first.");
        }
        await post(route, { action });
    };
    const ask = () => confirm(title,
        () => html`<p>Panic ${panic.number}: ${panic.type} ${panic.id}
            ${keyOf(panic.id) === undefined ? nothing : html`(${value(keyOf(panic.id))})`}
            on ${value(panic.message)}</p><p>${effect}</p>`,
        resolve, style === "danger" ? String(panic.number) : undefined);
    return html`<div><button class=${style} @click=${ask}>${title}…</button><p class="hint">${effect}</p></div>`;
}

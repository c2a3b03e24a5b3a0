// Why an instance is stuck: one sentence, its causes, and all that waits for it.
import { parameter } from "../address.js";
import * as format from "../format.js";
import { byKey, getJson, path } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { source } from "../live.js";
import { badge, instanceLink, messageName, value, warning } from "../parts.js";
import { linkToPanic, linkToParked, linkToTask } from "./repair-links.js";
/** @import {Live} from "../live.js" */

/** @typedef {{kind: string, text: string, since?: string, exception?: string, exceptionMessage?: unknown,
 *     panic?: number, domain?: number}} Cause */
/** @typedef {{total?: number, entries: any[], unknown?: string}} Part */
/** @typedef {{verdict: "STUCK" | "DELAYED" | "OK" | "ABSENT" | "UNKNOWN", summary: string, id?: string,
 *     key?: unknown, time: string, causes: Cause[], parts: Record<string, Part>}} Diagnosis */

const TONES = { STUCK: "bad", DELAYED: "warn", OK: "good", ABSENT: "warn", UNKNOWN: "warn" };

/** The diagnosis of the instance that the address names. It needs no watch, which a slow handler would hold up.
 * @param {string} type @param {string} [watchedId] @returns {Live<Diagnosis>} */
export function diagnosed(type, watchedId) {
    const key = parameter("key");
    const which = key ? byKey(key) : ["instances", parameter("id") || watchedId || ""];
    const route = path(["types", type, ...which, "diagnosis"]);
    return which[1] === "" ? {} : source(route, async (live, signal) => {
        const begun = performance.now();
        live.data = await getJson(route, signal);
        // A search of many parked messages takes a while, and should take only a small share of the server's time.
        return performance.now() - begun < 1500 ? 2 : 8;
    });
}

/** Whether an instance is known to have a key. @param {string} type @param {string} key */
export const hasKey = (type, key) => getJson(path(["types", type, ...byKey(key), "diagnosis"]))
    .then((/** @type {Diagnosis} */ { id }) => Boolean(id), () => false);

/** @param {unknown} message */
export const components = message => format.text(message ?? {}) === "{}" ? nothing : value(message);

/** @param {unknown} message */
const content = message => message === undefined ? "its content is too large, or cannot be read" : components(message);

/** @param {string} exception @param {unknown} text */
const thrown = (exception, text) => html`<span title=${exception}>${format.simpleName(exception)}</span>${text
    ? html`: ${value(text)}` : nothing}`;

/** @param {unknown} time @param {unknown} title @param {unknown[]} details */
const line = (time, title, ...details) => html`<li><p><time>${time}</time><b>${title}</b></p>
    ${details.filter(detail => detail && detail !== nothing).map(detail => html`<p class="effect">${detail}</p>`)}</li>`;

/** By the server's clock. @param {unknown} instant @param {string} now */
function due(instant, now) {
    const left = Date.parse(String(instant)) - Date.parse(now);
    return Number.isNaN(left) ? value(instant) : html`<span title=${format.time(String(instant))}>${left < 0
        ? `${format.age(-left)} overdue` : `in ${format.age(left)}`}</span>`;
}

/** kay keeps each of these notices as a timer that is never due, and sends it at the time given here.
 * @type {Record<string, string>} */
const NOTICES = {
    "io.kay.subscription.SubscriptionListener$Ended": "when a subscription ends",
    "io.kay.domain.DomainListener$DomainGone": "when a page is gone",
};

/** The title of each part, and how an entry reads.
 * @type {Record<string, [title: string, entry: (entry: any, now: string, id?: string) => unknown]>} */
const PARTS = {
    waiting: ["waiting messages", ({ messageClass, kind, ageMillis, sinceStart, message }) => line(
        sinceStart ? `${format.age(ageMillis)} since the start` : `≤ ${format.age(ageMillis)}`,
        messageName(messageClass, kind), content(message))],
    parked: ["parked messages", (one, now) => line(format.age(one.ageMillis), messageName(one.messageClass),
        content(one.message), thrown(one.exception, one.exceptionMessage),
        html`attempt ${one.attempts}; ${one.nextRetry ? html`next ${due(one.nextRetry, now)}` : "no retry is due"}`,
        html`<a href=${linkToParked(one.id)}>Retry or drop it</a>`)],
    answers: ["owed answers", ({ question, requests, handles }) => line("",
        question ? messageName(question) : "an unknown question",
        requests && `${format.count(requests)} taken with a request id, and not answered`,
        handles && `${format.count(handles)} ${handles === 1 ? "handle" : "handles"} in its state, perhaps answered`)],
    holds: ["holds", ({ item, amount, owner, request, booking, overdue }, now) => line(
        html`${Date.parse(overdue) < Date.parse(now) ? "" : "overdue "}${due(overdue, now)}`,
        html`${value(amount)} of item ${value(item)}`, owner && html`for ${value(owner)}`,
        html`booking ${instanceLink(undefined, booking, request)}`)],
    tasks: ["open tasks", ({ id, name, reference, published, phase, attempts, failure }, now, publisher) => line(
        format.age(Date.parse(now) - Date.parse(published)), html`${name} ${reference ? value(reference) : nothing}`,
        `attempt ${attempts}; ${phase === "CALLING" ? "it is being called"
            : phase === "WAITING" ? "it waits for its turn" : "it waits for the next"}`, failure && value(failure),
        failure && html`<a href=${linkToTask(publisher, id)}>Retry or drop it</a>`)],
    alarms: ["alarms", (alarm, now) => line(due(alarm.due, now), alarm.name)],
    timers: ["timers", (timer, now) => line(NOTICES[timer.messageClass] ?? due(timer.due, now),
        messageName(timer.messageClass), timer.periodMillis && `every ${format.age(timer.periodMillis)}`)],
    subscribers: ["subscribers", ({ subscription, domain, present }) => line(`domain ${domain}`, subscription,
        present && "the instance will be told when it ends")],
    deadLetters: ["recent dead letters", ({ messageClass, ageMillis, message }) =>
        line(`${format.age(ageMillis)} ago`, messageName(messageClass), content(message))],
};

/** @param {string} name */
const titleOf = name => name === "all" ? "its present state, and all that it waits for" : PARTS[name]?.[0] ?? name;

/** The link to the failure that a cause tells of, which is the first of its part.
 * @param {Cause} one @param {Diagnosis} whole */
function failureOf({ kind, text, since, panic, domain }, { id, parts }) {
    if (panic) {
        return linkToPanic({ domain, number: panic, time: since, id });
    }
    if (kind === "PARKED") {
        return linkToParked(parts.parked.entries[0].id);
    }
    return kind === "MODULE" && text.startsWith("its task")
        ? linkToTask(id, parts.tasks.entries.find(task => task.failure)?.id) : undefined;
}

/** The sentence has the text of the first. @param {Cause} one @param {Diagnosis} whole @param {boolean} inSentence */
function cause(one, whole, inSentence) {
    const { text, since, exception, exceptionMessage } = one;
    const repair = failureOf(one, whole);
    return html`${inSentence ? nothing : html`<p>Also, ${text}.</p>`}
        ${exception ? html`<p class="cause">${thrown(exception, exceptionMessage)}</p>` : nothing}
        ${since || repair ? html`<p class="links">${since && html`<span>since ${format.time(since)}</span>`}
            ${repair ? html`<a href=${repair}>Repair it</a>` : nothing}</p>` : nothing}`;
}

/** @param {string} name @param {Part} part @param {Diagnosis} whole */
function listing(name, { total = 0, entries, unknown }, { time, id }) {
    const entry = PARTS[name]?.[1] ?? (other => line("", value(other)));
    const more = total - entries.length;
    return html`<div class="part" data-part=${name}>
        <h3>${titleOf(name)} ${badge(`${unknown ? "≥ " : ""}${format.count(total)}`)}</h3>
        <ol class="log scroll" tabindex="0" aria-label=${titleOf(name)}>${entries.map(one => entry(one, time, id))}</ol>
        ${more > 0 ? html`<p class="hint">and ${format.count(more)} more</p>` : nothing}</div>`;
}

/** An old answer is not shown beside a problem, as it may say that all is well. @param {Live<Diagnosis>} live */
export function diagnosisView({ data, problem }) {
    if (problem || !data) {
        return problem ? warning(`It is unknown whether it is stuck. ${problem.message}`) : nothing;
    }
    const parts = Object.entries(data.parts);
    const none = parts.filter(([, part]) => part.total === 0 && !part.unknown).map(([name]) => titleOf(name));
    const reasons = [...new Set(parts.flatMap(([, part]) => part.unknown ?? []))];
    const causes = data.causes.filter(one => data.verdict !== "ABSENT" || one.kind === "PARKED");
    return html`
        <div class="verdict ${TONES[data.verdict]}"><p><b>${data.summary}</b></p>
            ${causes.map((one, at) => cause(one, data, at === 0))}</div>
        ${reasons.map(reason => html`<p class="warning">Unknown: ${parts.filter(([, part]) => part.unknown === reason)
            .map(([name]) => titleOf(name)).join(", ")}. ${reason}.</p>`)}
        ${parts.filter(([, part]) => part.total).map(([name, part]) => listing(name, part, data))}
        ${none.length ? html`<p class="hint">No ${new Intl.ListFormat("en-GB", { type: "disjunction" }).format(none)}.</p>`
        : nothing}`;
}

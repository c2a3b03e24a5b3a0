// One parked message or one failed task, which is retried or dropped without the others of its cause.
import { linkTo, parameter } from "../address.js";
import { confirm } from "../confirm.js";
import { EVENTS, fromEvents, hasEvents } from "../endpoints.js";
import * as format from "../format.js";
import { path, post } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { pollUntilGone } from "../live.js";
import { card, empty, heading, instanceLink, loaded, messageName, value, warning } from "../parts.js";
import { access, typeOf } from "../system.js";
import { components } from "./diagnosis.js";
import { stateAndStack } from "./panics.js";
import { choicesFor, KINDS, readOnlyHint } from "./repair-words.js";
/** @import {Evidence} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Diagnosis} from "./diagnosis.js" */
/** @import {Choice} from "./repair-words.js" */

/** @typedef {{id: string, type: string, recipient?: string, key?: unknown, messageClass: string, message?: unknown,
 *     attempts: number, firstFailure: string, exception: string, exceptionMessage?: unknown}} Parked */
/** @typedef {{id: string, name: string, reference?: unknown, attempts: number, failure?: unknown}} Task */

const OF_PARKED = choicesFor({ kind: "parked", count: 1, actions: ["retry", "drop"] });
const OF_TASK = choicesFor({ kind: "task", count: 1, actions: ["retry", "skip"] });

/** @param {string} title */
const head = title => heading(title, "one by one", html`<a href=${linkTo(["repair"])}>All causes</a>`);

/** @param {Choice[]} choices @param {() => unknown} subject @param {(action: string) => Promise<unknown>} apply */
const buttons = (choices, subject, apply) => html`<div class="actions">${choices.map(({ action, title, style, effect }) => {
    const ask = () => confirm(title, () => html`${subject()}<p>${effect}</p>`, () => apply(action),
        style === "danger" ? "1" : undefined);
    return html`<div><button class=${style} @click=${ask}>${title}…</button><p class="hint">${effect}</p></div>`;
})}</div>`;

export function parkedView() {
    const route = path(["parked", parameter("parked")]);
    /** @type {Live<Omit<Evidence, "panic"> & {parked: Parked} | "gone">} */
    const live = pollUntilGone(route);
    return [head("Parked messages"), loaded(live, found => found === "gone"
        ? card("Parked message", "", empty("This message is not parked. It was handled or dropped, or is being retried."))
        : [parkedCard(found.parked, route), stateAndStack(found)])];
}

/** @param {Parked} parked @param {string} route */
function parkedCard({ type, recipient, key, messageClass, message, attempts, firstFailure, exception, exceptionMessage }, route) {
    const subject = () => html`<p>${type} ${instanceLink(type, recipient, key)} threw on ${messageName(messageClass)}
        ${components(message)}</p>`;
    return card("Parked message", `since ${format.time(firstFailure)} · attempt ${attempts}`, html`${subject()}
        <p class="alert"><span><b>${exception}</b> ${value(exceptionMessage ?? "")}</span></p>
        ${access().data?.write ? buttons(OF_PARKED, subject, action => post(route, { action })) : readOnlyHint("kay")}`);
}

/** The endpoint kayevents lists only the first failures of a task, so this one is read from its publisher. */
export function taskView() {
    const publisher = parameter("id");
    /** @type {Live<Diagnosis | "gone">} */
    const live = pollUntilGone(path(["types", typeOf(publisher) ?? "-", "instances", publisher, "diagnosis"]));
    return [head("Failed tasks"), loaded(live, found => {
        const { tasks, all } = found === "gone" ? {} : found.parts;
        /** @type {Task | undefined} */
        const task = tasks?.entries.find(one => one.id === parameter("task") && one.failure);
        return task ? taskCard(task, publisher) : card("Failed task", "", empty((tasks ?? all)?.unknown
            ?? "This task is not among the failed ones that its publisher lists. It may be done, given up or dropped."));
    })];
}

/** @param {Task} task @param {string} publisher */
function taskCard({ id, name, reference, attempts, failure }, publisher) {
    /** @type {Live<{write: boolean} | {refused: string}>} */
    const { data } = hasEvents ? fromEvents("/groups", () => 32)
        : { data: { refused: "Add kayevents to management.endpoints.web.exposure.include." } };
    const subject = () => html`<p>${name} ${reference ? value(reference) : nothing} of ${typeOf(publisher)}
        ${instanceLink(undefined, publisher)}</p>`;
    /** @param {string} action */
    const apply = action => post(`${EVENTS}/${path(["task", name])}`, { action, id });
    return card("Failed task", `attempt ${attempts}`, html`${subject()}
        <p class="alert"><span>${value(failure)}</span></p><p>${KINDS.task.meanwhile}</p>
        ${!data ? nothing : "refused" in data ? warning(data.refused)
        : data.write ? buttons(OF_TASK, subject, apply) : readOnlyHint("kayevents")}`);
}

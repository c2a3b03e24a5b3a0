// What each repair loses or repeats, and what it has done, in plain words.
import * as format from "../format.js";
import { html } from "../lit-html.js";

/** @typedef {{action: string, title: string, effect: string, done: string, style: string}} Choice */
/** @typedef {{done: number, failedAgain: number, pending: boolean, refused: number, gone: number,
 *     remaining?: number}} Outcome */

/** @type {Record<string, {title: string, noun: string, meanwhile?: string}>} */
export const KINDS = {
    panic: { title: "panic", noun: "panic" },
    parked: { title: "parked message", noun: "parked message", meanwhile: "Their recipients go on without them." },
    listener: { title: "listener", noun: "stuck event", meanwhile: "kay keeps trying. Later events of the instance wait." },
    task: { title: "task", noun: "failed task", meanwhile: "kay tries each again while it has attempts left." },
    schedule: { title: "schedule", noun: "failed run", meanwhile: "kay tries again while it has attempts left." },
    intake: { title: "intake", noun: "failed row", meanwhile: "These messages from transactions are not delivered." },
};

/** @param {number} count @param {string} noun */
const many = (count, noun) => `${format.count(count)} ${noun}${count === 1 ? "" : "s"}`;

/** @param {{kind: string, count: number}} group */
export const failures = ({ kind, count }) => many(count, KINDS[kind].noun);

/** @param {number} count @returns {Choice[]} */
function ofPanics(count) {
    const messages = count === 1 ? "the message" : many(count, "message");
    const [subject, is] = count === 1 ? ["The message", "is"] : [messages, "are"];
    const instances = count === 1 ? "the instance" : `up to ${many(count, "instance")}`;
    return [
        // The first place is a retry in each kind of group, as the next group takes the place of a repaired one.
        { action: "retry-message", title: `Retry ${messages}`, style: "primary", done: "Retried",
            effect: `${subject} ${is} handled again, from the state before the handler. What it has done outside kay `
                + "may happen twice." },
        { action: "roll-back-and-drop", title: `Roll back and drop ${messages}`, style: "",
            done: "Rolled back and dropped",
            effect: `${subject} ${is} lost. If the handler's changes to ${instances} are still there, they are lost too, `
                + "with all later ones, and what it has sent stays sent." },
        { action: "skip-message", title: `Skip ${messages}`, style: "", done: "Skipped",
            effect: `${subject} ${is} lost.` },
        { action: "kill-instance", title: `Kill ${instances}`, style: "danger", done: "Killed",
            effect: `${subject} ${is} lost, and so is all the state of ${instances}. Messages that wait there become `
                + "dead letters." },
    ];
}

/** What is repaired, what a retry repeats, and what follows a drop. @type {Record<string, string[]>} */
const OTHERS = {
    parked: ["message", "A retry comes after later messages, and what the handler did outside kay may happen twice.",
        "The sender is not told."],
    listener: ["event", "What the listener did outside its transaction before it threw may happen twice.",
        "Other listeners still get each event, and this one goes on with the next."],
    task: ["task", "What a failed attempt did, such as a payment, may happen twice. A task that fails its last attempt "
        + "is given up.", "A running attempt is interrupted, and each publisher gets TaskFailed."],
    schedule: ["run", "What the failed run did may happen twice.", "The schedule goes on with its next time."],
    intake: ["message", "Nothing happens twice.", "The transaction that sent it stays committed."],
};

/** The actions that a group offers. @param {{kind: string, count: number, actions: string[]}} group */
export function choicesFor({ kind, count, actions }) {
    const [noun, twice, after] = OTHERS[kind] ?? [];
    const [what, is] = [many(count, noun), count === 1 ? "is" : "are"];
    const drop = { title: `Drop ${what}`, style: "danger", done: "Dropped", effect: `${what} ${is} lost. ${after}` };
    /** @type {Choice[]} */
    const all = kind === "panic" ? ofPanics(count) : [
        { action: "retry", title: `Retry ${what}`, style: "primary", done: "Retried",
            effect: `${what} ${is} tried again at once. ${twice}` },
        { action: "drop", ...drop }, { action: "skip", ...drop },
    ];
    return all.filter(choice => actions.includes(choice.action));
}

/** What stands in the place of the buttons. @param {"kay" | "kayevents"} endpoint */
export const readOnlyHint = endpoint => html`<p class="hint">To repair it from here, set
    <code>management.endpoint.${endpoint}.access=unrestricted</code>.
    If <code>write-roles</code> is set, you also need one of those.</p>`;

/** @param {Choice} choice @param {Outcome} outcome */
export function outcomeText({ action, done: verb }, { done, failedAgain, pending, refused, gone, remaining }) {
    const retried = action.startsWith("retry") && done > 0;
    return [
        `${verb}: ${format.count(done)}.`,
        retried && `Failed again${pending ? " so far" : ""}: ${format.count(failedAgain)}.`,
        pending && "Not all are through yet.",
        refused && `Left as they were: ${format.count(refused)}.`,
        gone && `Already resolved or retried before this action: ${format.count(gone)}.`,
        typeof remaining === "number" && `Left with this cause: ${format.count(remaining)}.`,
    ].filter(Boolean).join(" ");
}

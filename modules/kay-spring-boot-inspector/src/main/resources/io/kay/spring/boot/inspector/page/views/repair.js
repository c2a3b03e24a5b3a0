// Panics, parked messages, stuck listeners and failed tasks by cause. One action repairs a whole group.
import { linkTo, linkWith, parameter } from "../address.js";
import { confirm } from "../confirm.js";
import { EVENTS, fromEvents, hasEvents } from "../endpoints.js";
import * as format from "../format.js";
import { path, post, Problem } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { draw, poll } from "../live.js";
import { card, empty, heading, instanceLink, loaded, missing, table, value, warning } from "../parts.js";
import { access, allSystems, counter, isCluster, panics, sum, within } from "../system.js";
import { parkedView, taskView } from "./failure.js";
import { panicView, stateAndStack } from "./panics.js";
import { linkToPanic, linkToParked, linkToTask } from "./repair-links.js";
import { choicesFor, failures, KINDS, outcomeText, readOnlyHint } from "./repair-words.js";
/** @import {State, Unanswered} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Choice, Outcome} from "./repair-words.js" */

/** @typedef {{id: string, since: string, attempts: number, diverged: boolean, reason?: unknown}} Failed */
/** Those of the endpoint kay have evidence, and those of kayevents a failure.
 * @typedef {{id?: string, key?: unknown, domain?: number, evidence?: string, time?: string, failure?: Failed}} Member */
/** @typedef {{id: string, seen: string, kind: string, type?: string, name?: string, message: string,
 *     exception: string, place: string, count: number, oldest: string, newest: string, scope?: string,
 *     waiting?: number, actions: string[], members: Member[]}} Group */
/** @typedef {{groups: Group[], notGrouped: number, unanswered: Unanswered[]}} Groups */
/** @typedef {{groups: Group[], notGrouped: number, unanswered: {kind: string, detail: string}[], write: boolean}} EventGroups */
/** @typedef {{message?: unknown, exceptionMessage?: unknown, attempts?: number}} Sample */
/** @typedef {{panic?: Sample, parked?: Sample, before: State, after: State, stackTrace: string[],
 *     causes: import("../answers.js").Evidence["causes"]}} Evidence */

const PARKED = "KayParked";
const MOST_MEMBERS = 100;
const MANY = 5000;

/** The last action, which stays on the page after its group has gone.
 * @type {{group: Group, text: string, good: boolean} | undefined} */
let last;

/** The group on screen keeps its place when another one outgrows it. */
let shownId = "";

/** It needs no grouping, as each view shows it. */
export function repairCount() {
    /** @type {Live<{backlogs: {failing: number}[]} | {refused: string}>} */
    const { data } = hasEvents ? fromEvents("", () => 8) : {};
    return panics().length + counter("instances", PARKED)
        + (data && "backlogs" in data ? sum(data.backlogs, backlog => backlog.failing) : 0);
}

export function repairView() {
    return parameter("panic") ? panicView() : parameter("parked") ? parkedView()
        : parameter("task") ? taskView() : groupsView();
}

function groupsView() {
    /** @type {Live<Groups>} */
    const own = poll(path([...within(), "repair"], { limit: MOST_MEMBERS, seconds: 30 }),
        counter("instances", PARKED) < MANY ? 2 : 16);
    /** @type {Live<EventGroups | {refused: string}>} */
    const live = hasEvents
        ? fromEvents("/groups", (/** @type {EventGroups} */ data) => sum(data.groups, one => one.count) < MANY ? 2 : 16)
        : {};
    const events = live.data && "groups" in live.data ? live.data : undefined;
    const groups = [...own.data?.groups ?? [], ...events?.groups ?? []];
    const notGrouped = (own.data?.notGrouped ?? 0) + (events?.notGrouped ?? 0);
    const unknown = eventWarnings(live);
    const awaited = hasEvents && !live.data && !live.problem;
    const whole = !unknown.length && !own.problem && !own.data?.unanswered.length;
    return [
        heading("Repair", "what has failed, by cause"),
        last ? outcome(last) : nothing, unknown.map(warning), missing(own.data?.unanswered), ungrouped(own.data),
        warning(notGrouped ? `${format.count(notGrouped)} more failures do not fit into this list.` : ""),
        loaded({ data: groups.length ? groups : awaited ? undefined : own.data, problem: own.problem },
            () => groups.length ? causes(groups, Boolean(events?.write), whole && !awaited && Boolean(own.data) && !notGrouped)
                : card("Causes", "", empty(whole ? "Nothing to repair." : "No failure among what could be read."))),
    ];
}

/** @param {Live<EventGroups | {refused: string}>} live */
function eventWarnings({ data, problem }) {
    const hidden = "Listeners and tasks are not shown";
    if (EVENTS === "unexposed") {
        return [`${hidden}: add kayevents to management.endpoints.web.exposure.include.`];
    }
    if (problem) {
        return [`Listeners and tasks are missing or out of date. ${problem.message}`];
    }
    return data && "refused" in data ? [`${hidden}, as the endpoint kayevents refuses you. ${data.refused}`]
        : data?.unanswered.map(({ kind, detail }) => `The failures of the kind ${kind} are unknown: ${detail}`) ?? [];
}

/** Panics can be seen without their groups, which a busy machine delays.
 * @param {Groups} [answer] */
function ungrouped(answer) {
    const panic = panics().find(({ domain }) => !answer || answer.unanswered.some(one => one.domain === domain));
    return panic ? html`<p><a href=${linkToPanic(panic)}>See the panics one by one</a></p>` : nothing;
}

/** @param {NonNullable<typeof last>} action */
function outcome({ group, text, good }) {
    const dismiss = () => {
        last = undefined;
        draw();
    };
    return html`<div class="outcome ${good ? "good" : "warn"}" role="status">
        <p><b>${title(group)}.</b> ${text}</p><button @click=${dismiss}>Dismiss</button></div>`;
}

/** @param {Group} group */
const title = ({ type, name, message }) => `${type ?? name} on ${format.simpleName(message)}`;

/** @param {string} time */
const age = time => format.age(Date.now() - Date.parse(time));

/** @param {Group} group */
const shortPlace = ({ place, exception }) => exception ? /[^.]+\.[^.]+\(.*\)$/.exec(place)?.[0] ?? place : place;

/** No other group stands in for one that the address names.
 * @param {Group[]} groups @param {boolean} eventsWritable @param {boolean} whole whether no group is missing */
function causes(groups, eventsWritable, whole) {
    const named = parameter("group");
    const chosen = groups.find(group => group.id === (named || shownId)) ?? (named ? undefined : groups[0]);
    shownId = chosen?.id ?? "";
    return [
        chosen && groups.length < 2 ? nothing : card("Causes", format.count(groups.length), html`<div class="causes">${
            table("Causes", groups, [
                ["count", group => html`<b>${format.count(group.count)}</b>`, "number"],
                ["kind", group => KINDS[group.kind].title],
                ["cause", group => html`<a href=${linkWith({ group: group.id })}
                    aria-current=${group === chosen ? "true" : nothing}>${title(group)}</a>`],
                ["exception", group => format.simpleName(group.exception)],
                ["place", group => value(shortPlace(group) || undefined)],
                ["oldest", group => age(group.oldest), "number"], ["newest", group => age(group.newest), "number"],
            ])}</div>`),
        chosen ? details(chosen, chosen.type ? Boolean(access().data?.write) : eventsWritable)
            : card("Chosen cause", "", empty(whole ? "No failure with this cause is left. Choose another one above."
                : "This cause is not among what could be read.")),
    ];
}

/** @param {Group} group */
const thrown = ({ exception, place }) => exception
    ? html`<b>${exception}</b> ${place ? html`at ${value(place)}` : nothing}` : place || "Nothing was thrown.";

/** @param {Group} group */
function consequence({ kind, scope, type, count, waiting }) {
    const instances = count === 1 ? "The instance stands still." : "These instances stand still.";
    return kind === "panic" ? html`${{ INSTANCE: instances, TYPE: `The type ${type} stands still.` }[scope ?? ""]
            ?? (isCluster() ? "The whole domain of each stands still." : "The whole system stands still.")}
        <a href=${linkTo(["inboxes"], { type })}>Queued for ${type}: ${format.count(counter("inboxMessages", type))}</a>`
        : `${KINDS[kind].meanwhile} ${waiting === undefined ? "" : `Waiting in all: ${format.count(waiting)}.`}`;
}

/** @param {Group} group @param {boolean} writable */
function details(group, writable) {
    const [first] = group.members;
    const hint = `${title(group)} · since ${format.time(group.oldest)} (${age(group.oldest)})`;
    return [
        card(failures(group), hint, html`
            <p class="alert"><span>${thrown(group)}</span></p>
            <p>${consequence(group)}</p>
            ${first.failure?.diverged ? html`<p class="hint">Compare the data of kay and the database. Then accept the
                position at the endpoint <code>kayevents</code>.</p>` : nothing}
            ${writable ? html`<div class="actions">${choicesFor(group).map(choice => button(group, choice))}</div>`
            : readOnlyHint(group.type ? "kay" : "kayevents")}`),
        first.evidence ? sample(group, first)
            : card("Sample", "the oldest", html`<p>${value(first.failure?.reason)}</p>
                <p class="hint">The log has the stack trace.</p>`),
        card("Members", group.count > group.members.length ? `the oldest ${group.members.length}` : "",
            html`<div class="causes">${group.type ? instances(group) : attempts(group)}</div>`),
    ];
}

/** A masked key opens nothing, and a recipient that is still to be born has no id.
 * @param {Group} group @param {Member} member */
const link = ({ type }, { id, key }) => id || key !== "******" ? instanceLink(type, id, key) : value(key);

/** @param {Group} group @param {Member} member */
function sample(group, member) {
    /** @type {Live<Evidence>} */
    const live = poll(`${path(within(member.domain))}/${member.evidence}`.replace(/^\//, ""), 8);
    if (live.problem?.status === 404) { // it is repaired or being retried, and the next list has another one
        return nothing;
    }
    return loaded(live, evidence => {
        const { message, exceptionMessage } = evidence.panic ?? evidence.parked ?? {};
        return [
            card("Sample", "the oldest", html`<p>${group.type} ${link(group, member)} threw on ${value(message)}</p>
                <p><b>${format.simpleName(group.exception)}</b> ${value(exceptionMessage ?? "")}</p>`),
            stateAndStack(evidence),
        ];
    });
}

/** @param {Group} group */
const instances = group => table("Members", group.members, [
    ["instance", member => link(group, member)],
    ["since", member => format.time(String(member.time))],
    ["where", ({ domain }) => format.origin(allSystems().data?.find(one => one.domain === domain)
        ?? { domain: Number(domain) }), "hint"],
    ["evidence", ({ domain, evidence = "", time, id }) => {
        const [, name] = evidence.split("/");
        return group.kind === "panic" ? html`<a href=${linkToPanic({ domain, number: name, time, id })}>Panic ${name}</a>`
            : html`<a href=${linkToParked(name)}>${name}</a>`;
    }],
]);

/** @param {Group} group */
const attempts = group => table("Members", group.members, [
    [group.kind === "task" ? "publisher" : "instance", member => instanceLink(undefined, member.id)],
    ["since", member => format.time(String(member.failure?.since))],
    ["attempts", member => format.count(member.failure?.attempts), "number"],
    ["reason", member => value(member.failure?.reason)],
    ["id", ({ id, failure }) => group.kind === "task" && id ? html`<a href=${linkToTask(id, failure?.id)}>${failure?.id}</a>`
        : value(failure?.id)],
]);

/** The question keeps the group as it was drawn, so the action leaves out what fails while it is open.
 * @param {Group} group @param {Choice} choice */
function button(group, choice) {
    const route = group.type ? path([...within(), "repair", group.id, group.seen])
        : `${EVENTS}/${path(["groups", group.id, group.seen])}`;
    const repair = async () => {
        try {
            /** @type {Outcome} */
            const result = await (await post(route, { action: choice.action })).json();
            last = { group, text: outcomeText(choice, result),
                good: result.done === group.count && result.remaining === 0 && !result.failedAgain && !result.pending };
        } catch (failure) {
            const { status, message } = Problem.of(failure);
            if (status >= 400 && status < 500) { // refused, so nothing has changed
                throw failure;
            }
            last = { group, good: false, text: `${message} A part may be done, so look before you repeat it.` };
        }
    };
    const ask = () => confirm(choice.title, () => html`<p>${failures(group)}: ${title(group)}</p><p>${thrown(group)}</p>
        <p>${choice.effect}</p><p class="hint">Failures after ${format.time(group.newest)} are left as they are.</p>`,
    repair, choice.style === "danger" ? String(group.count) : undefined);
    return html`<div><button class=${choice.style} @click=${ask}>${choice.title}…</button>
        <p class="hint">${choice.effect}</p></div>`;
}

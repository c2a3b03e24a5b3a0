// Snapshots, and the commits between them.
import { confirm } from "../confirm.js";
import * as format from "../format.js";
import { path, post } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { badge, bar, card, empty, heading, loaded, originColumn, table, warning } from "../parts.js";
import { access, each, rowsOf, within } from "../system.js";
/** @import {Origin, Snapshots} from "../answers.js" */
/** @import {Each} from "../system.js" */
/** @typedef {Snapshots & Origin} Domain */

export function storageView() {
    /** @type {Each<Snapshots>} */
    const live = each("snapshots");
    return [
        heading("Storage", "snapshots and commits"),
        live.problem?.status === 404 ? card("Snapshots", "", empty(live.problem.message))
            : loaded(live, domains => [domains.map(problems), database(domains), commits(domains), progress(domains),
                snapshots(domains)]),
    ];
}

/** @param {Domain} domain */
const problems = domain => [domain.commits?.problem, domain.failure]
    .map(problem => warning(problem && `${format.origin(domain)}: ${problem}`));

/** @param {Domain[]} domains */
function database(domains) {
    const rows = rowsOf(domains, domain => domain.commits?.store ? [domain.commits.store] : []);
    return rows.length === 0 ? nothing : card("Database", "as each domain sees it", table("Database", rows, [
        ...originColumn(), ["state", row => row.available ? badge("answers", "good") : badge("away", "bad")],
        ["problem", row => row.problem ?? ""],
    ]));
}

/** @param {Domain[]} domains */
function commits(domains) {
    const rows = rowsOf(domains, domain => domain.commits ? [domain.commits] : []);
    return rows.length === 0 ? nothing : card("Commits", "since the start", table("Commits", rows, [
        ...originColumn(), ["state", row => row.problem ? badge("failing", "bad") : badge("working", "good")],
        ["commits", row => format.count(row.count), "number"],
        ["failures", row => format.count(row.failures), "number"],
        ["outputs waiting", row => format.count(row.waiting), "number"],
        ["mean pause", row => format.millis(row.meanPauseMillis), "number"],
        ["mean flush", row => format.millis(row.meanFlushMillis), "number"],
        ["mean wait", row => format.millis(row.meanWaitMillis), "number"],
        ["a restart reads", row => format.bytes(row.bytes), "number"],
    ]));
}

/** @param {Domain[]} domains */
function progress(domains) {
    const rows = rowsOf(domains, domain => domain.progress ? [domain.progress] : []);
    return rows.length === 0 ? nothing : card("Current snapshot", "", table("Current snapshot", rows, [
        ...originColumn(), ["phase", row => format.words(row.phase)],
        ["pace", row => row.hurried ? badge("hurried", "warn") : badge("steady", "good")],
        ["done", row => row.totalBytes === 0 ? format.NONE : html`${format.bytes(row.doneBytes)} of
            ${format.bytes(row.totalBytes)}${bar(row.doneBytes / row.totalBytes)}`, "number"],
    ]));
}

/** @param {Domain[]} domains */
function snapshots(domains) {
    const take = () => confirm("Take a snapshot",
        () => html`<p>Handlers stand still for a moment.
            ${domains.length > 1 ? "Each domain takes its own; this is no snapshot of the cluster." : ""}</p>`,
        () => Promise.all(domains.map(({ domain }) => post(path([...within(domain), "snapshots"]), {}))));
    return card("Snapshots", domains.some(domain => domain.underWay) ? badge("under way", "warn") : "",
        table("Snapshots", rowsOf(domains, domain => domain.snapshots), [
            ...originColumn(), ["time", row => format.time(row.time)], ["name", row => row.name, "hint"],
            ["instances", row => format.count(row.instances), "number"],
            ["messages", row => format.count(row.messages), "number"],
            ["size", row => format.bytes(row.bytes), "number"],
        ], "There is no snapshot."),
        access().data?.write && domains.length ? html`<button @click=${take}>Take a snapshot…</button>` : nothing);
}

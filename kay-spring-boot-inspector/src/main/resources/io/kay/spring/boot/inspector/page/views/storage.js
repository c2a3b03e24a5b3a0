// Snapshots, and the commits or the journal between them.
import { confirm } from "../confirm.js";
import * as format from "../format.js";
import { post } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { badge, card, empty, figures, heading, loaded, table, warning } from "../parts.js";
import { access, each, isCluster } from "../system.js";
/** @import {Origin, Snapshots} from "../answers.js" */
/** @import {Each} from "../system.js" */

const takeSnapshot = () => confirm("Take a snapshot", html`<p>Handlers stand still for a moment.</p>`,
    () => isCluster() ? post("cluster", { action: "snapshot" }) : post("snapshots", {}));

export function storageView() {
    /** @type {Each<Snapshots>} */
    const live = each("snapshots");
    return [
        heading("Storage", "snapshots, commits and the journal", access().data?.write && live.data?.length
            ? html`<button class="primary" @click=${takeSnapshot}>Take a snapshot…</button>` : nothing),
        live.problem?.status === 404 ? card("Snapshots", "", empty(live.problem.message))
            : loaded(live, domains => domains.map(storageOf)),
    ];
}

/** @param {Snapshots & Origin} domain */
function storageOf(domain) {
    const { commits, journal } = domain;
    const where = isCluster() ? format.origin(domain) : "";
    return [
        commits && card("Commits", where, [warning(commits.problem), figures([
            ["commits", format.count(commits.count)], ["failures", format.count(commits.failures)],
            ["outputs waiting", format.count(commits.waiting)], ["mean pause", format.millis(commits.meanPauseMillis)],
            ["mean flush", format.millis(commits.meanFlushMillis)],
            ["mean wait", format.millis(commits.meanWaitMillis)],
            ["a restart reads", format.bytes(commits.bytes)],
        ])]),
        journal && card("Journal", where, [warning(journal.problem), figures([
            ["messages", format.count(journal.records)], ["syncs", format.count(journal.syncs)],
            ["a restart reads", format.bytes(journal.bytes)],
        ])]),
        card("Snapshots", `${where} in ${domain.directory}`, [warning(domain.failure),
            table("Snapshots", domain.snapshots, [
                ["time", row => format.time(row.time)], ["name", row => row.name, "hint"],
                ["instances", row => format.count(row.instances), "number"],
                ["messages", row => format.count(row.messages), "number"],
                ["size", row => format.bytes(row.bytes), "number"],
            ], "There is no snapshot yet.")], domain.underWay ? badge("under way", "warn") : nothing),
    ];
}

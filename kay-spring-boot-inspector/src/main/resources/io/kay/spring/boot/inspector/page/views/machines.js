// The machines of a cluster with their domains and links, and the pages that are connected to this one.
import { linkTo } from "../address.js";
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { poll } from "../live.js";
import { badge, card, empty, figures, heading, loaded, table, warning } from "../parts.js";
import { isCluster, systems } from "../system.js";
/** @import {Cluster, Pages} from "../answers.js" */
/** @import {Live} from "../live.js" */

export const machinesView = () => [
    heading("Machines", "and connected pages"),
    isCluster() ? loaded(/** @type {Live<Cluster>} */ (poll("cluster")), cluster) : loaded(systems(), ([system]) =>
        card("This machine", "not part of a cluster", figures([
            ["domain", system.domain], ["instances", format.count(system.instances)],
            ["workers", system.workers.length], ["off heap", format.bytes(system.allocatedBytes)],
        ]))),
    pages(),
];

/** @param {Cluster} all */
function cluster(all) {
    const names = new Set([...all.machines.map(each => each.name), ...all.missingVoters,
        ...all.domains.map(domain => domain.owner)]);
    return [
        warning(all.obstacle),
        html`<div class="pair">${[...names].sort().map(name => machine(all, name))}</div>`,
        card("Links", `of ${all.machine}`, table("Links", all.links, [
            ["to", link => link.machine],
            ["state", link => link.connected ? badge("connected", "good") : [badge("down", "bad"), " ", link.problem]],
            ["round trip", link => format.nanos(link.roundTripNanos), "number"],
            ["sent", link => format.bytes(link.bytesSent), "number"],
            ["received", link => format.bytes(link.bytesReceived), "number"],
            ["unconfirmed", link => format.bytes(link.unconfirmedBytes), "number"],
            ["reconnects", link => format.count(link.reconnects), "number"],
        ])),
    ];
}

/** @param {Cluster} all @param {string} name */
function machine(all, name) {
    const member = all.machines.find(each => each.name === name);
    const domains = all.domains.filter(domain => domain.owner === name);
    const state = member?.drain ?? member?.state;
    return card(name, member && `${member.host}:${member.port}`, [
        table(`Domains of ${name}`, domains, [
            ["runs", ({ number }) => html`<a href=${linkTo(["overview"], { domain: number })}>domain ${number}</a>`],
            ["state", domain => [badge(domain.state, domain.state === "RUNNING" ? "good" : "warn"),
                domain.target && ` to ${domain.target}`]],
            ["instances", domain => format.count(domain.instances), "number"],
            ["panics", domain => format.count(domain.panics), "number"],
        ], "It runs no domain."),
        domains.map(domain => warning(domain.problem ?? domain.failedMove)),
    ], [
        name === all.leader ? badge("leader") : member?.voter ? badge("voter") : nothing,
        state ? badge(state, state === "UP" ? "good" : "warn") : badge("missing", "bad"),
    ]);
}

function pages() {
    /** @type {Live<Pages>} */
    const live = poll("pages");
    return card("Pages", live.data && `${format.count(live.data.connected)} run actors through this machine`,
        live.problem?.status === 404 ? empty(live.problem.message) : loaded(live, data => table("Pages", data.pages, [
            ["domain", page => page.domain],
            ["since", page => format.time(page.since)],
            ["messages to it", page => format.count(page.traffic?.messagesSent), "number"],
            ["from it", page => format.count(page.traffic?.messagesReceived), "number"],
            ["queued", page => format.bytes(page.queuedBytes), "number"],
        ], "No page is connected.")));
}

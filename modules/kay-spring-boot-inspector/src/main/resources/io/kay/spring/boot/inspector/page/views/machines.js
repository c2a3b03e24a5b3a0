// The machines of a cluster with their domains and links, and the pages that are connected to them.
import { linkTo } from "../address.js";
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { poll } from "../live.js";
import { badge, card, figures, heading, loaded, table, warning } from "../parts.js";
import { each, isCluster, sum, systems } from "../system.js";
/** @import {Cluster, Load, Pages} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Each} from "../system.js" */

const LOAD_WINDOW_MILLIS = 10_000;
/** @type {Map<string, Load[]>} the latest counts of each run of a domain, oldest first */
const loads = new Map();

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
    const names = new Set([...all.machines.map(one => one.name), ...all.missingVoters,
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

/** @param {Cluster["domains"][number]} domain */
const domainBadge = ({ state, instances }) => state !== "RUNNING" ? badge(state, "warn")
    : format.isNumber(instances) ? badge(state, "good") : badge("no answer", "bad");

/** @param {Cluster} all @param {string} name */
function machine(all, name) {
    const member = all.machines.find(one => one.name === name);
    const domains = all.domains.filter(domain => domain.owner === name);
    // The cluster goes on calling a silent machine "up" until it removes it.
    const isCutOff = all.links.some(link => link.machine === name && !link.connected);
    const state = member?.drain ?? (member?.state === "UP" && isCutOff ? "unreachable" : member?.state);
    return card(name, member && `${member.host}:${member.port}`, [
        table(`Domains of ${name}`, domains, [
            ["runs", ({ number }) => html`<a href=${linkTo(["overview"], { domain: number })}>domain ${number}</a>`],
            ["state", domain => [domainBadge(domain), domain.target && ` to ${domain.target}`]],
            ["instances", domain => format.count(domain.instances), "number"],
            ["panics", domain => format.count(domain.panics), "number"],
            ["messages/s", domain => format.short(recentLoad(domain).perSecond), "number"],
            ["crossing", domain => format.percent(recentLoad(domain).crossing), "number"],
        ], "It runs no domain."),
        domains.map(domain => warning(domain.problem ?? domain.failedMove)),
    ], [
        name === all.leader ? badge("leader") : member?.voter ? badge("voter") : nothing,
        state ? badge(state, state === "UP" ? "good" : "warn") : badge("missing", "bad"),
    ]);
}

/**
 * The rate of a domain's messages in the last seconds, and the share of them that other domains have sent.
 * @param {Cluster["domains"][number]} domain
 * @returns {{perSecond?: number, crossing?: number}}
 */
function recentLoad({ number, epoch, load }) {
    if (!load) {
        return {};
    }
    const run = `${number}/${epoch}`;
    const earlier = (loads.get(run) ?? []).filter(one => one.epochMillis < load.epochMillis)
        .filter((one, i, all) => i === all.length - 1 || load.epochMillis - one.epochMillis <= LOAD_WINDOW_MILLIS);
    loads.set(run, [...earlier, load]);
    const [first] = earlier;
    if (!first) {
        return {};
    }
    const handled = load.handled - first.handled;
    return {
        perSecond: 1000 * handled / (load.epochMillis - first.epochMillis),
        crossing: handled > 0 ? Math.min(1, (load.crossed - first.crossed) / handled) : undefined,
    };
}

function pages() {
    /** @type {Each<Pages>} */
    const live = each("pages", 2, "");
    // each domain of a machine answers with the same pages
    const machines = [...new Map(live.data?.map(answer => [answer.machine, answer])).values()];
    const rows = machines.flatMap(answer => answer.pages.map(page => ({ ...page, machine: answer.machine })));
    const count = live.data ? `: ${format.count(sum(machines, answer => answer.connected))}` : "";
    return card("Pages", `browsers that run actors${count}`,
        loaded(live, () => table("Pages", rows, [
            ["page", format.origin], ["since", page => format.time(page.since)],
            ["messages to it", page => format.count(page.traffic?.messagesSent), "number"],
            ["from it", page => format.count(page.traffic?.messagesReceived), "number"],
            ["queued", page => format.bytes(page.queuedBytes), "number"],
        ], "No page is connected.")));
}

// What waits: by type, by partition, and message by message.
import { linkWith, parameter } from "../address.js";
import * as format from "../format.js";
import { path } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { poll } from "../live.js";
import { card, heading, instanceLink, loaded, messageName, originColumn, sparkline, table, valueView, warning }
    from "../parts.js";
import { counter, each, rowsOf, series, typeNames, within } from "../system.js";
/** @import {Origin, Queue, Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Each} from "../system.js" */
/** @typedef {Type["partitions"][0] & Origin} Partition */

export const inboxesView = () => [
    heading("Inboxes", "depth and age, up to a minute"),
    card("By type", "choose one to see its messages", table("Inboxes", typeNames(), [
        ["type", type => html`<a href=${linkWith({ type, partition: "" })}>${type}</a>`],
        ["queued", type => [format.count(counter("inboxMessages", type)), sparkline(series("inboxMessages", type))],
            "number"],
        ["oldest", type => [format.millis(counter("oldestMessageAgeMillis", type)),
            sparkline(series("oldestMillis", type))], "number"],
        ["size", type => format.bytes(counter("inboxBytes", type)), "number"],
        ["rejected", type => format.count(counter("rejected", type)), "number"],
    ])),
    parameter("type") ? partitions(parameter("type")) : nothing,
];

/** @param {Partition} partition */
const nameOf = ({ domain, number }) => `${domain}.${number}`;

/** @param {string} type */
function partitions(type) {
    /** @type {Each<Type>} */
    const live = each(path(["types", type]));
    return loaded(live, domains => {
        const rows = rowsOf(domains, domain => domain.partitions);
        const named = parameter("partition");
        const chosen = named ? rows.find(row => nameOf(row) === named)
            : rows.toSorted((a, b) => b.counters.inboxMessages - a.counters.inboxMessages).at(0);
        return html`<div class="pair">${card("Partitions", type, table("Partitions", rows, [
            ["partition", row => html`<a href=${linkWith({ partition: nameOf(row) })}>${type} ${row.number}</a>`],
            ...originColumn(),
            ["instances", row => format.count(row.counters.instances), "number"],
            ["queued", row => format.count(row.counters.inboxMessages), "number"],
            ["oldest", row => format.millis(row.counters.oldestMessageAgeMillis), "number"],
        ]))}${chosen ? contents(type, chosen) : warning(named && `The partition ${named} is not among these.`)}</div>`;
    });
}

/** @param {string} type @param {Partition} partition */
function contents(type, partition) {
    /** @type {Live<{user: Queue, essential: Queue}>} */
    const live = poll(path([...within(partition.domain), "types", type, "partitions", partition.number, "queue"],
        { messages: 20 }));
    return card("Queued", `${type} ${partition.number} in ${format.origin(partition)}`, loaded(live, queues => {
        const { user, essential } = queues;
        const first = [...essential.first, ...user.first];
        const aside = user.setAside + essential.setAside;
        return [
            table("Queued by message", [...essential.types, ...user.types], [
                ["message", row => messageName(row.type, row.kind)],
                ["queued", row => format.count(row.messages), "number"],
                ["size", row => format.bytes(row.bytes), "number"],
            ], aside ? "None waits for its turn." : "The queue is empty."),
            aside ? html`<p class="hint">${format.count(aside)} wait for a birth or a paused instance.</p>` : nothing,
            user.notCounted ? html`<p class="hint">${format.count(user.notCounted)} more are not counted.</p>`
                : nothing,
            first.length === 0 ? nothing : table("The next messages", first, [
                ["next", row => messageName(row.type, row.kind)],
                ["to", row => instanceLink(type, row.recipient, row.key)],
                ["content", row => valueView(row.message ?? row.notShown)],
            ]),
        ];
    }));
}

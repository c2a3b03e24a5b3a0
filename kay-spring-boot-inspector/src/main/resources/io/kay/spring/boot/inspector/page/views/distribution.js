// How a field is distributed. The histogram is counted from the picture's bytes, so it costs the server nothing.
import { linkWith, parameter } from "../address.js";
import * as format from "../format.js";
import { path } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { poll } from "../live.js";
import { bar, card, empty, figures, loaded, select, table, value } from "../parts.js";
import { css } from "../population/scale.js";
import { querySeconds, sum, within } from "../system.js";
import { linkToMatches } from "./find.js";
/** @import {Column, Groups, Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {TableColumn} from "../parts.js" */
/** @import {Population} from "../population/columns.js" */
/** @import {Scale} from "../population/scale.js" */
/** @typedef {{label: string, count: number, colour: string, where?: string}} Bucket */

const MOST_BUCKETS = 51;
const MOST_GROUPS = 100;
/** @type {WeakMap<Column, number[]>} */
const counted = new WeakMap();

/** How many instances have each byte. @param {Column} column */
function countsOf(column) {
    let counts = counted.get(column);
    if (!counts) {
        counts = Array(256).fill(0);
        for (let index = 0; index < column.bytes.length; index++) {
            counts[column.bytes[index]]++;
        }
        counts[0] = 0;
        counted.set(column, counts);
    }
    return counts;
}

/** @param {Scale} scale @param {number} first byte @param {number} last byte */
function conditionOf(scale, first, last) {
    const { field } = scale;
    if (field && scale.categories) {
        return format.condition(field, scale.label(first));
    }
    if (!field?.numeric || scale.isTime || field.kind === "DURATION") {
        return undefined;
    }
    const [from, to] = scale.isWhole ? [scale.value(first), scale.value(last)]
        : [first - 0.5, last + 0.5].map(byte => Number(scale.value(byte).toPrecision(7)));
    return from === to ? format.condition(field, from) : `${field.name} >= ${from} and ${field.name} <= ${to}`;
}

/** @param {Scale} scale @returns {Bucket[]} */
function bucketsOf(scale) {
    const counts = countsOf(scale.column);
    const { steps, starts } = scale.spread();
    const stepsInBucket = scale.categories ? 1 : Math.ceil(steps / MOST_BUCKETS);
    /** @type {number[][]} */
    const buckets = [];
    for (let byte = 1; byte <= (scale.categories?.length ?? 255); byte++) {
        (buckets[Math.floor(Math.round(starts[byte] * steps) / stepsInBucket)] ??= []).push(byte);
    }
    return buckets.map(bytes => {
        const [first, last] = [bytes[0], bytes[bytes.length - 1]];
        return {
            label: [...new Set([scale.label(first), scale.label(last)])].join(" to "),
            count: sum(bytes, byte => counts[byte]),
            colour: css(scale.colour(bytes.find(byte => counts[byte]) ?? first)),
            where: conditionOf(scale, first, last),
        };
    });
}

/** @param {Scale} scale @param {Bucket[]} buckets @param {number} total */
function histogram(scale, buckets, total) {
    const highest = Math.max(...buckets.map(bucket => bucket.count));
    /** @param {number} share */
    const quantile = share => {
        let seen = 0;
        return `≈ ${scale.label(countsOf(scale.column).findIndex(count => (seen += count) >= share * total))}`;
    };
    return html`<div class="histogram" aria-hidden="true">${buckets.map(({ label, count, colour, where }) => html`
            <span title="${label}: ${format.count(count)}"
                @click=${() => where && location.assign(linkToMatches(where))}>
                <i .style=${`height: ${count && Math.max(2, 100 * count / highest)}%; background: ${colour}`}></i>
            </span>`)}</div>
        ${figures([["min", scale.label(1)], ["p50", quantile(0.5)], ["p99", quantile(0.99)],
            ["max", scale.label(255)]])}`;
}

/** @param {Population} all */
export function distributionCard({ colour: scale }) {
    const buckets = scale?.field ? bucketsOf(scale) : [];
    const total = sum(buckets, bucket => bucket.count);
    if (!scale?.field || total === 0) {
        return nothing;
    }
    const isRange = !scale.categories && buckets.length > 1;
    const asTable = Boolean(parameter("table"));
    return card("Distribution", `${scale.field.name} of all`, isRange && !asTable
        ? histogram(scale, buckets, total)
        : table("Distribution", buckets.filter(bucket => scale.categories || bucket.count), [
            [scale.field.name,
                ({ label, where }) => where ? html`<a href=${linkToMatches(where)}>${label}</a>` : label],
            ["instances", ({ count }) => format.count(count), "number"],
            ["share", ({ count, colour }) => [format.percent(count / total), bar(count / total, colour)], "number"],
        ]), !isRange ? nothing : html`
            <a class="button" href=${linkWith({ table: asTable ? "" : 1 })}>As ${asTable ? "picture" : "table"}</a>`);
}

/** @param {Type} type */
export function groupsCard(type) {
    const fields = type.fields.filter(field => !field.masked);
    const keys = fields.filter(field => /^(ENUM|BOOLEAN|BYTE|SHORT|INT|LONG|STRING|TEXT)$/.test(field.kind));
    const numbers = fields.filter(field => field.numeric).map(field => field.name);
    if (keys.length + numbers.length === 0) {
        return nothing;
    }
    const by = keys.find(field => parameter("by") ? field.name === parameter("by") : /ENUM|BOOLEAN/.test(field.kind));
    const of = parameter("sum");
    const tools = [select("by", "by", by?.name ?? "-", [["-", "none"], ...keys.map(field => field.name)]),
        select("sum", "sum", of, [["", "none"], ...numbers])];
    if (!by && !of) {
        return card("Groups", "", empty("Choose a field to count by, or one to add up."), tools);
    }
    /** @type {Live<Groups>} */
    const live = poll(path([...within(), "types", type.name, "groups", ...by ? [by.name] : []],
        { sum: of, where: parameter("where"), shared: "true" }), querySeconds(type.name));
    /** @type {TableColumn<Groups["groups"][0]>[]} */
    const sums = /** @type {const} */ (["sum", "mean", "min", "max"]).map(name => [name, ({ [name]: figure }) =>
        html`<span title=${figure}>${typeof figure === "number" ? format.rough(figure) : figure}</span>`, "number"]);
    const cut = (live.data?.groups.length ?? 0) > MOST_GROUPS ? `the ${MOST_GROUPS} largest ` : "";
    return card("Groups", cut + (parameter("where") && "of matches"), loaded(live, ({ groups }) =>
        table("Groups", groups.toSorted((a, b) => b.count - a.count).slice(0, MOST_GROUPS), [
            [by?.name ?? "group", ({ key }) => by ? value(key) : "all"],
            ["instances", ({ count }) => format.count(count), "number"], ...of ? sums : [],
        ], "No instance matches.")), tools);
}

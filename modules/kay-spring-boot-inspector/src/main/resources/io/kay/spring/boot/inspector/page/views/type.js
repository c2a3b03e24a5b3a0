// One actor type: its population, and the search for instances in it.
import { choose, linkToInstance, parameter } from "../address.js";
import * as format from "../format.js";
import { getJson, path } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { poll, refresh } from "../live.js";
import { card, empty, heading, loaded, messageName, missing, onSubmit, select, table } from "../parts.js";
import { population } from "../population/columns.js";
import { instancesOf, LEAST_CELLS } from "../population/layout.js";
import "../population/picture.js";
import { css, GRADIENT, MATCH_COLOUR } from "../population/scale.js";
import { atLeast, counter, typeOf, within } from "../system.js";
import { watched } from "../watch.js";
import { correctLink } from "./correct.js";
import { hasKey } from "./diagnosis.js";
import { distributionCard, groupsCard } from "./distribution.js";
import { findForm, isSearch, matchesCard, placesOf } from "./find.js";
import { historyCard } from "./history.js";
import { importLink } from "./import.js";
import { instancePanel } from "./instance.js";
import { ranksCard } from "./ranks.js";
/** @import {Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {Population} from "../population/columns.js" */
/** @import {Scale} from "../population/scale.js" */

/** @param {string} name */
export function typeView(name) {
    /** @type {Live<Type>} */
    const live = poll(path(["types", name]), 32);
    const size = `${format.instances(counter("instances", name))} · ${format.bytes(counter("storeBytes", name))}`;
    return html`${heading(name, atLeast() + size, html`${importLink(name)} ${correctLink(name)}`)}${loaded(live, type => {
        const all = population(type);
        const watch = watched(type);
        for (const scale of [all.colour, all.x, all.y]) {
            if (scale?.field?.kind === "DECIMAL") {
                scale.places = placesOf(type, scale.field);
            }
        }
        // The query for groups waits for the picture, which it would slow down.
        return html`<div class="beside">
            <div class="stack">
                <div class="search">${openForm(type)}${findForm(type)}</div>
                ${watch ? historyCard(type, watch.data?.id) : nothing}
                ${isSearch() ? matchesCard(type) : nothing}
                ${populationCard(type, all, watch?.data?.id)}
                ${all.colour && ranksCard(name)}
                <div class="pair">${distributionCard(all)}${all.colour && groupsCard(type)}</div>
                ${isSearch() ? nothing : matchesCard(type)}
                ${slowBroadcastsCard(type)}
            </div>
            ${watch ? instancePanel(type, watch) : nothing}
        </div>`;
    })}`;
}

/** Messages with the same reason share a row. @param {Type} type */
function slowBroadcastsCard({ slowBroadcasts = [] }) {
    const rows = slowBroadcasts.filter((row, at) => slowBroadcasts.findIndex(it => it.reason === row.reason) === at);
    return rows.length === 0 ? nothing : card("Slow in broadcasts", "matters only for what you send to all instances",
        table("Slow in broadcasts", rows, [
            ["message", ({ reason }) => slowBroadcasts.filter(it => it.reason === reason)
                .map(it => html`<div>${messageName(it.message)}</div>`)],
            ["why it misses the fast loop", row => row.reason, "prose"],
            ["way out", row => row.remedy, "prose"],
        ]));
}

/** @param {Type} type */
function openForm({ name, key }) {
    const open = onSubmit(async text => {
        const id = text.trim();
        const isKey = key && (typeOf(id) !== name || await hasKey(name, text));
        location.hash = isKey ? linkToInstance(name, { key: text }) : linkToInstance(typeOf(id) ?? name, { id });
    });
    return html`<form class="open" @submit=${open}>
        <label for="instance">${key ?? "id"}</label>
        <input id="instance" name="instance" .value=${parameter("key")}
            placeholder=${key ? "its key, or an id" : "such as 0.1.17.1"} autocomplete="off" spellcheck="false">
        <button class=${key ? "primary" : ""}>Open</button></form>`;
}

/** @param {Type} type @param {Population} all @param {string} [selected] */
function populationCard({ name }, all, selected) {
    const { fields, shown, colouring, colourings, colour, x, y, matches, problem, seconds, cost } = all;
    const names = fields.map(field => field.name);
    const tools = html`
        ${select("colour", "colour", colouring, colourings)}
        ${names.length ? select("across", "x", shown[1]?.name ?? "", [["", "by slot"], ...names]) : nothing}
        ${shown[1] ? select("up", "y", shown[2]?.name ?? "", [["", "none"], ...names]) : nothing}`;
    /** An instance may have died since the picture. @param {CustomEvent<{domain: number, slot: number}>} event */
    const pick = ({ detail }) => getJson(path([...within(detail.domain), "types", name, "slots", detail.slot]))
        .then(({ id }) => choose({ id, key: "", follow: "" }), refresh);

    const few = counter("instances", name) < LEAST_CELLS && !shown[2];
    return card("Population", "a pixel for each instance", html`<div class="population ${few ? "few" : ""}">
        ${loaded({ data: colour, problem }, scale => html`
            ${missing(scale.column.unanswered)}
            ${instancesOf(scale.column) === 0 ? empty(`There is no ${name} now.`) : html`
                <div class="plot">
                    ${axis(y, "up")}
                    <kay-picture .scene=${{ type: name, colour: scale, x, y, matches, selected }} @pick=${pick}>
                    </kay-picture>
                    ${axis(x, "across")}
                </div>
                <div class="legend">
                    ${legend(scale)}${matches ? swatch(MATCH_COLOUR, "match") : nothing}
                    <span class="tools">click to open · wheel to zoom · every ${seconds} s, for
                        ${format.percent(cost)} of a worker</span>
                </div>`}`)}</div>`, tools);
}

/** @param {Scale | undefined} scale @param {string} direction */
const axis = (scale, direction) => scale && html`<div class="axis ${direction}"><span>${scale.label(1)}</span>
    <b>${scale.field?.name}</b><span>${scale.label(scale.categories?.length ?? 255)}</span></div>`;

/** @param {number[]} colour @param {string} label */
const swatch = (colour, label) => html`<span><i .style=${`background: ${css(colour)}`}></i> ${label}</span>`;

/** @param {Scale} scale */
const legend = scale => scale.categories?.map((name, at) => swatch(scale.colour(at + 1), name)) ?? html`
    <span>${scale.label(1)} <i class="ramp" .style=${`background: ${GRADIENT}`}></i> ${scale.label(255)}</span>`;

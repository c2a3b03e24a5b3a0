// What views are made of. lit-html inserts every value as text, so names and values of users cannot become markup.
import { choose, linkTo } from "./address.js";
import * as format from "./format.js";
import { html, nothing } from "./lit-html.js";
import { draw } from "./live.js";
import { isCluster } from "./system.js";
/** @import {Origin, Unanswered} from "./answers.js" */
/** @import {Live} from "./live.js" */
/** @template R @typedef {[heading: unknown, cell: (row: R) => unknown, style?: string]} TableColumn */

export { instanceLink, value, valueView } from "./values.js";

/** @param {string} title @param {unknown} hint @param {unknown} body @param {unknown} tools */
export const card = (title, hint, body, tools = nothing) => html`
    <section class="card" data-card=${title}>
        <div class="head"><h2>${title}</h2><span class="hint">${hint}</span><div class="tools">${tools}</div></div>
        ${body}
    </section>`;

/** @param {string} title @param {unknown} hint @param {unknown} tools */
export const heading = (title, hint, tools = nothing) => html`
    <div class="head"><h1>${title}</h1><span class="hint">${hint}</span><div class="tools">${tools}</div></div>`;

/** @param {unknown} text */
export const empty = text => html`<p class="empty">${text}</p>`;

/** @param {string} [text] */
export const warning = text => text ? html`<p class="warning" role="status">${text}</p>` : nothing;

/** @param {Unanswered[]} [domains] */
export const missing = domains => domains?.map(each => warning(`${format.origin(each)}: ${each.reason}`));

/** An answer, with what is wrong or missing in it. That the viewer has been signed out is said once, above the view.
 * @template T @param {Live<T> & {unanswered?: Unanswered[]}} live @param {(data: T) => unknown} view */
export const loaded = ({ data, problem, unanswered }, view) => html`
    ${data && problem?.status === 401 ? nothing : warning(problem?.message)}${missing(unanswered)}
    ${data ? view(data) : problem ? nothing : html`<p class="empty" aria-busy="true">Loading…</p>`}`;

/** @template R @param {string} label @param {R[]} rows @param {TableColumn<R>[]} columns */
export const table = (label, rows, columns, ifEmpty = "None.") => rows.length === 0 ? empty(ifEmpty) : html`
    <div class="scroll" tabindex="0" role="group" aria-label=${label}><table>
        <thead><tr>${columns.map(([name, , style]) => html`<th scope="col" class=${style}>${name}</th>`)}</tr></thead>
        <tbody>${rows.map(row => html`
            <tr>${columns.map(([, cell, style]) => html`<td class=${style}>${cell(row)}</td>`)}</tr>`)}</tbody>
    </table></div>`;

/** @returns {TableColumn<Origin>[]} */
export const originColumn = () => isCluster() ? [["where", format.origin, "hint"]] : [];

/** @param {[label: string, value: unknown][]} list */
export const figures = list => html`
    <dl class="figures">${list.map(([label, figure]) => html`<div><dt>${label}</dt><dd>${figure}</dd></div>`)}</dl>`;

/** @param {string} text @param {"" | "good" | "warn" | "bad"} tone */
export const badge = (text, tone = "") => html`<span class="badge ${tone}">${format.words(text)}</span>`;

/** A choice that is kept in the address.
 * @param {string} label @param {string} name @param {string} chosen @param {(string | string[])[]} options
 * @param {string[]} dependent the choices that end with it */
export function select(label, name, chosen, options, dependent = []) {
    /** @param {{target: HTMLSelectElement}} event */
    const change = ({ target }) =>
        choose({ ...Object.fromEntries(dependent.map(other => [other, ""])), [name]: target.value });
    return html`<label>${label} <select name=${name} @change=${change}>${options.map(option => {
        const [key, text = key] = [option].flat();
        return html`<option value=${key} .selected=${key === chosen}>${text}</option>`;
    })}</select></label>`;
}

/** Handles a form with one input. @param {(text: string) => void} action @returns {(event: Event) => void} */
export const onSubmit = action => event => {
    event.preventDefault();
    action(/** @type {HTMLFormElement} */ (event.target).querySelector("input")?.value ?? "");
};

/** @param {string} [type] */
export const typeLink = type => type ? html`<a href=${linkTo(["types", type])}>${type}</a>` : format.NONE;

/** @param {string | undefined} className @param {string} kind */
export const messageName = (className, kind = "MESSAGE") => html`
    <span title=${className}>${format.simpleName(className)}</span> ${kind === "MESSAGE" ? nothing : badge(kind)}`;

/** States the zone of all times, and offers the browser's if that is another. */
export function zoneChoice() {
    /** @param {{target: HTMLSelectElement}} event */
    const change = ({ target }) => {
        format.setZone(target.value);
        draw();
    };
    return format.ZONES.length === 1 ? html`<span>times in ${format.zone}</span>` : html`
        <label>times in <select name="zone" @change=${change}>${format.ZONES.map(zone => html`
            <option value=${zone} .selected=${zone === format.zone}>${zone}</option>`)}</select></label>`;
}

/** @param {number} share @param {string} colour */
export const bar = (share, colour = "var(--accent)") => html`
    <span class="bar"><i .style=${`width: ${Math.min(100, 100 * share)}%; background: ${colour}`}></i></span>`;

/** It illustrates a figure that stands beside it. @param {number[]} points */
export function sparkline(points, low = 0) {
    const span = Math.max(...points) - low || 1;
    const line = points.length < 2 ? "" : points
        .map((point, at) => `${100 * at / (points.length - 1)},${29 - 27 * (point - low) / span}`).join(" ");
    return html`<svg class="spark" viewBox="0 0 100 30" preserveAspectRatio="none" aria-hidden="true">
        <polygon points=${line && `0,30 ${line} 100,30`}/><polyline points=${line}/></svg>`;
}

// The tables of corrections: the calls that one would make, and those that were made.
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { poll } from "../live.js";
import { badge, card, instanceLink, loaded, table } from "../parts.js";
import { quoted } from "../values.js";
/** @import {Live} from "../live.js" */

/** @typedef {{known: number, seen: string, sums: Record<string, string>,
 *     sample: {line: number, recipient: string, values: Record<string, string>}[]}} Preview */
/** @typedef {{outcome: string, done: number, applied: number, repeated: number, failed: number, refused: number,
 *     unknown: number}} Counts */
/** @typedef {{about: {began: string, name: string, type: string, handler: string, user: string, reason: string,
 *     recipients: number}, counts: Counts, sums: {name: string, value: string}[]}} Run */

/** Groups the digits of a number that is a text, so that none is lost. @param {string} number */
export const grouped = number => number.replace(/\d+/, whole => BigInt(whole).toLocaleString("en"));

/** Counts that add up to the recipients. The rare ones appear only if there are any.
 * @param {Counts} counts @returns {[string, number][]} */
export function countsOf({ done, applied, repeated, failed, refused, unknown }) {
    const rare = { "applied or repeated": done - applied - repeated, failed: failed - refused, unknown };
    return [...Object.entries({ applied, repeated, refused }), ...Object.entries(rare).filter(([, count]) => count)];
}

/** @param {{type: string, recipient: string}} form @param {number} recipients @param {Preview} preview
 * @param {boolean} byId whether the recipients are ids, which read as their keys */
export function previewTable({ type, recipient }, recipients, { known, sample, sums }, byId) {
    const calls = recipients - known;
    const names = [...new Set([...sample.flatMap(row => Object.keys(row.values)), ...Object.keys(sums)])];
    /** @param {string} name */
    const style = name => Object.hasOwn(sums, name) ? "number" : "";
    /** @param {Record<string, string>} values */
    const cells = values => names.map(name => html`
        <td class=${style(name)}><bdi>${style(name) ? grouped(values[name] ?? "") : values[name]}</bdi></td>`);
    return calls === 0 ? nothing : html`<div class="scroll preview" tabindex="0" role="group" aria-label="Sample rows">
        <table>
            <thead><tr><th scope="col">${recipient}</th>
                ${names.map(name => html`<th scope="col" class=${style(name)}>${name}</th>`)}</tr></thead>
            <tbody>${sample.map(row => html`<tr><td>${byId
                    ? instanceLink(type, row.recipient) : html`<bdi>${quoted(row.recipient)}</bdi>`}</td>
                    ${cells(row.values)}</tr>`)}
                ${calls > sample.length ? html`<tr><td class="hint" colspan=${names.length + 1}>
                    and ${format.count(calls - sample.length)} more</td></tr>` : nothing}</tbody>
            ${names.some(style) ? html`<tfoot><tr><td>sum for ${format.instances(calls)}</td>${cells(sums)}</tr>
                </tfoot>` : nothing}
        </table></div>`;
}

export function pastCard() {
    /** @type {Live<{runs: Run[]}>} */
    const live = poll("corrections/past", 4);
    return card("Past corrections", "the latest 100 runs", loaded(live, ({ runs }) => table("Past corrections", runs, [
        ["began", ({ about }) => html`<time datetime=${about.began}>${format.time(about.began)}</time>`],
        ["name", ({ about }) => html`<b><bdi>${about.name}</bdi></b>`, "prose"],
        ["call", ({ about }) => html`${about.type}.${about.handler}
            <p class="hint">${format.instances(about.recipients)}</p>`],
        ["reason", ({ about }) => html`<bdi>${about.reason}</bdi>
            <p class="hint">by <bdi>${about.user || "an anonymous user"}</bdi></p>`, "prose"],
        ["outcome", ({ counts }) => ending(counts), "prose"],
        ["sum applied", ({ sums }) => sums.length === 0 ? format.NONE
            : sums.map(sum => html`<p><span class="hint">${sum.name}</span> ${grouped(sum.value)}</p>`), "number"],
    ], "None yet.")));
}

/** @param {Counts} counts */
function ending(counts) {
    const figures = countsOf(counts).map(([name, count]) => `${format.count(count)} ${name}`).join(", ");
    const word = counts.outcome === "CORRECTED" ? "finished" : counts.outcome;
    return html`${badge(word, counts.failed || counts.unknown ? "warn" : "good")}<p class="hint">${figures}</p>
        ${word === "UNFINISHED" ? html`<p class="hint">It still runs, or its process has ended.</p>` : nothing}`;
}

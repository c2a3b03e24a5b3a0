// Imports a file as births. The button that spawns appears only after a dry run of the same file with the same options.
import { linkTo, parameter, replace } from "../address.js";
import { confirm } from "../confirm.js";
import * as format from "../format.js";
import { getJson, path, Problem } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { draw, drawSoon, source } from "../live.js";
import { card, empty, figures, heading, loaded, select, table, typeLink, warning } from "../parts.js";
import { upload } from "../upload.js";
import { fileChoice, FileOptions, problemsCard } from "./file.js";
/** @import {Live} from "../live.js" */
/** @import {Progress, Result} from "../upload.js" */

/** @typedef {{type: string, birth: string, keyed: boolean, problem?: string,
 *     columns: {name: string, kind: string, required: boolean}[]}} Birth */
/** @typedef {{maxBytes: number, births: Birth[]}} Offer */
/** What a dry run checks, and the import then repeats. `route` has the birth and the options.
 * @typedef {{route: string, file: File, birth: Birth}} Request */
/** @typedef {Request & {dryRun: boolean, stop: AbortController, progress?: Progress, result?: Result,
 *     problem?: string}} Attempt */

/** @type {Record<string, string>} */
const PHASES = { SENDING: "Sending the file", CHECKING: "Checking the rows", SPAWNING: "Spawning" };

// They outlast the view, so that an import is still there after a look at another.
const options = new FileOptions();
/** @type {File | undefined} */
let file;
/** @type {Attempt | undefined} */
let attempt;

const isRunning = () => Boolean(attempt && !attempt.result && !attempt.problem);

/** @param {string} type */
export const importLink = type => html`<a class="button" href=${linkTo(["import"], { type })}>Import…</a>`;

/** A refusal says how to switch imports on, which takes a restart. @returns {Live<Offer | string>} */
const offer = () => source("imports", async (live, signal) => {
    live.data = await getJson("imports", signal).catch(failure => {
        if (![403, 404].includes(Problem.of(failure).status)) {
            throw failure;
        }
        return `${Problem.of(failure).message}.`;
    });
    return 32;
});

export const importView = () => html`${heading("Import", "each row of a CSV or JSON file becomes an instance")}
    ${loaded(offer(), known => typeof known === "string" ? card("Not available", "", html`<p>${known}</p>`)
        : known.births.length === 0 ? empty("No actor type of this application has a birth.") : steps(known))}`;

/** @param {Offer} known */
function steps({ births, maxBytes }) {
    const types = [...new Set(births.map(each => each.type))].sort();
    const type = parameter("type") || types[0];
    const ofType = births.filter(each => each.type === type);
    const birth = parameter("birth") ? ofType.find(each => each.birth === parameter("birth")) : ofType[0];
    const shown = attempt && (isRunning() || birth && attempt.route === routeOf(birth) && attempt.file === file)
        ? attempt : undefined;
    const choice = html`<div class="choices">
        ${select("type", "type", type, ofType.length ? types : [type, ...types], ["birth"])}
        ${ofType.length ? select("birth", "birth", birth?.birth ?? "",
        [...birth ? [] : [""], ...ofType.map(each => each.birth)]) : nothing}</div>`;
    return html`<div class="pair import">
            ${card("Columns", "that the file needs, in any order", html`${choice}${columns(type, birth)}`)}
            ${birth && !birth.problem ? fileCard(birth, maxBytes, shown) : nothing}
        </div>
        <div class="stack import" aria-live="polite">${shown ? outcomeCard(shown) : nothing}</div>
        ${shown?.result?.problems.length ? problemsCard(shown.result) : nothing}`;
}

/** @param {string} type @param {Birth} [birth] */
const columns = (type, birth) => !birth || birth.problem ? warning(birth?.problem ?? `${type} has no birth ${parameter("birth") || "to import"}.`)
    : table("Expected columns", birth.columns, [
        ["column", column => html`<code>${column.name}</code>`],
        ["holds", column => column.kind, "wrap"],
        ["needed", column => column.required ? "yes" : "no"],
    ], "This birth has no components.");

/** @param {Birth} birth */
function routeOf({ type, birth }) {
    return `${path(["types", type, "import"])}?${new URLSearchParams([["birth", birth], ...options.given()])}`;
}

/** @param {Birth} birth @param {number} maxBytes @param {Attempt} [shown] */
function fileCard(birth, maxBytes, shown) {
    /** @param {Event} event */
    const check = event => {
        event.preventDefault();
        if (file) {
            run({ route: routeOf(birth), file, birth }, true);
        }
    };
    const tooLarge = file && file.size > maxBytes;
    return card("File", `up to ${format.bytes(maxBytes)}`, html`<form class="stack" @submit=${check}>
        <fieldset class="stack" ?disabled=${isRunning()}>
            ${fileChoice(file, chosen => file = chosen)}
            ${warning(tooLarge ? "This file is too large. Split it, or raise management.endpoint.kay.import.max-size." : "")}
            ${options.view(shown?.problem, shown?.result?.problems)}
            <div class="choices">
                <button class=${shown?.result?.outcome === "CHECKED" ? "" : "primary"} ?disabled=${!file || tooLarge}>
                    Check the file</button>
                <span class="hint">A dry run: nobody is born.</span>
            </div>
        </fieldset></form>`);
}

/** @param {Request} request @param {boolean} dryRun */
async function run({ route, file: sent, birth }, dryRun) {
    if (isRunning()) {
        return;
    }
    /** @type {Attempt} */
    const started = attempt = { route, file: sent, birth, dryRun, stop: new AbortController() };
    replace({ type: birth.type, birth: birth.birth });
    draw();
    try {
        started.result = await upload(`${route}&dryRun=${dryRun}`, sent, progress => {
            started.progress = progress;
            drawSoon();
        }, started.stop.signal);
    } catch (failure) {
        const { status, message } = Problem.of(failure);
        started.problem = started.stop.signal.aborted ? "You have cancelled the check."
            : status === 0 && !dryRun ? `${message} The import may go on. Repeat it to see: nobody is spawned twice.` : message;
    }
    draw();
}

/** @param {Attempt} shown */
function outcomeCard(shown) {
    const { dryRun, stop, progress, result, problem } = shown;
    const hint = dryRun ? "of the dry run" : "of the import";
    if (problem) {
        return card("Outcome", hint, html`<p class="alert">${problem}</p>`);
    }
    if (!result) {
        const { phase, fraction, rows } = progress ?? { phase: "SENDING", fraction: 0 };
        return card("Progress", hint, html`<div class="choices">
            <label for="progress">${PHASES[phase]}</label><progress id="progress" value=${fraction || 0}></progress>
            <span aria-hidden="true">${rows ? rowCount(rows) : format.percent(fraction || 0)}</span>
            ${dryRun ? html`<button @click=${() => stop.abort()}>Cancel</button>` : nothing}</div>`);
    }
    const { unusedColumns, unconfirmed } = result;
    return card("Outcome", hint, html`${verdict(shown, result)}
        ${warning(unusedColumns.length ? `The birth lacks these columns, so they are left out: ${unusedColumns.join(", ")}` : "")}
        ${warning(unconfirmed ? `${rowCount(unconfirmed)} of those that existed were under way at a crash or a panic.
            Their handler may have refused them.` : "")}`);
}

/** @param {number} rows */
const rowCount = rows => `${format.count(rows)} ${rows === 1 ? "row" : "rows"}`;

/** @param {Request} request @param {Result} result */
function verdict(request, { outcome, rows, born, existed, failed }) {
    const { birth } = request;
    if (outcome === "REJECTED") {
        return html`<p class="alert">Nothing is imported. Mend the file or set an option, and check it again.</p>`;
    }
    if (outcome === "IMPORTED") {
        return html`<p class="conclusion ${failed ? "warn" : "good"}">
                ${failed ? `Imported, except for ${rowCount(failed)}.` : "Imported."} See ${typeLink(birth.type)}.</p>
            ${figures([["rows", format.count(rows)], ["born", format.count(born)],
                ["existed already", format.count(existed)], ["failed", format.count(failed)]])}`;
    }
    const title = `Import ${rowCount(rows - failed)}`;
    const ask = () => confirm(title, () => html`<p>Each becomes a ${birth.type}${birth.keyed ? ", unless its key is taken" : ""}.
        This cannot be undone. Repeating it spawns nobody twice.</p>`, async () => void run(request, false));
    return html`<div class="choices">
        <p class="conclusion ${failed ? "warn" : "good"}">${rowCount(rows - failed)} can be imported${failed
            ? `, and ${format.count(failed)} will be left out` : ""}. Nobody is born yet.</p>
        ${rows > failed ? html`<button class="primary" @click=${ask}>${title}…</button>` : nothing}</div>`;
}

// Calls a handler that is marked as a correction. The button for that appears only after a dry run of the very same request.
import { linkTo, linkWith, parameter, replace } from "../address.js";
import { confirm } from "../confirm.js";
import * as format from "../format.js";
import { getJson, path, Problem } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { draw, drawSoon, refresh, source } from "../live.js";
import { card, empty, figures, heading, loaded, select, typeLink, warning } from "../parts.js";
import { access } from "../system.js";
import { upload } from "../upload.js";
import { countsOf, grouped, pastCard, previewTable } from "./correction-tables.js";
import { fileChoice, FileOptions, problemsCard } from "./file.js";
/** @import {Live} from "../live.js" */
/** @import {Progress, RowProblem} from "../upload.js" */
/** @import {Counts, Preview} from "./correction-tables.js" */

/** @typedef {{type: string, handler: string, recipient: string, hidden: string[], keepSeconds: number,
 *     parameters: {name: string, kind: string}[]}} Form */
/** @typedef {Counts & {recipients: number, sums: Record<string, string>, preview?: Preview, unlisted: boolean,
 *     problems: RowProblem[], problemCount: number, unusedColumns: string[]}} Result */
/** What a dry run checks, and the correction then repeats.
 * @typedef {{route: string, body: File, name: string, byId: boolean}} Request */
/** @typedef {{request: Request, dryRun: boolean, progress?: Progress, result?: Result, problem?: string}} Attempt */

const NO_FILE = new File([], "");
const REPEAT = "Check and repeat it under the same name: nobody is changed twice.";
/** @type {Record<string, string>} */
const PHASES = { SENDING: "Sending", CHECKING: "Looking for the recipients", CALLING: "Calling" };
/** The ways to name recipients without a file. A key may look like an id, so the viewer says which it is.
 * @type {Record<string, string>} */
const EXAMPLES = { key: "its key", id: "such as 0.1.17.1", where: "such as balance < 0" };

// They outlast the view, so that a correction is still there after a look at an instance.
/** What was typed, by the id of its field. @type {Record<string, string>} */
const typed = {};
const options = new FileOptions(["name"]);
/** @type {File | undefined} */
let file;
/** @type {Attempt | undefined} */
let attempt;

const isRunning = () => Boolean(attempt && !attempt.result && !attempt.problem);
const mode = () => Object.hasOwn(EXAMPLES, parameter("to")) ? parameter("to") : "file";
const body = () => mode() === "file" ? file : NO_FILE;
/** @param {string} type */
const hasKeys = type => Object.hasOwn(access().data?.keys ?? {}, type);

/** It takes along the instance or the search that is open. @param {string} type */
export function correctLink(type) {
    const [key, id, where] = ["key", "id", "where"].map(parameter);
    const chosen = { type, key, id, where, to: key ? "key" : id ? "id" : where && "where" };
    return html`<a class="button" href=${linkTo(["correct"], chosen)}>Correct…</a>`;
}

/** A refusal says how to switch corrections on. @returns {Live<Form[] | string>} */
const offer = () => source("corrections", async (live, signal) => {
    try {
        live.data = (await getJson("corrections", signal)).handlers;
    } catch (failure) {
        if (![403, 404].includes(Problem.of(failure).status)) {
            throw failure;
        }
        live.data = `${Problem.of(failure).message}.`;
    }
    return 32;
});

export const correctView = () => html`${heading("Correct", "call a handler of some instances, once each")}
    ${loaded(offer(), known => typeof known === "string" ? card("Not available", "", html`<p>${known}</p>`) : steps(known))}
    ${pastCard()}`;

/** @param {Form[]} all */
function steps(all) {
    const type = parameter("type") || all[0]?.type;
    const ofType = all.filter(each => each.type === type);
    const form = parameter("handler") ? ofType.find(each => each.handler === parameter("handler")) : ofType[0];
    if (!form) {
        return empty(ofType.length === 0 ? `No method of ${type ?? "this application"} has @Correction.`
            : html`${type} has no correction ${parameter("handler")}.
                <a href=${linkWith({ handler: "" })}>Choose another</a>`);
    }
    const isCurrent = attempt?.request.route === routeOf(form) && attempt.request.body === body();
    const shown = isRunning() || isCurrent ? attempt : undefined;
    /** @param {Event} event */
    const check = event => {
        event.preventDefault();
        run({ route: routeOf(form), body: body() ?? NO_FILE, name: typed.name, byId: ["id", "where"].includes(mode()) });
    };
    return html`<form class="import" @submit=${check}><fieldset class="pair" ?disabled=${isRunning()}>
            ${card("Call", `a repetition is recognized for ${format.millis(1000 * form.keepSeconds)}`, html`
                <div class="choices">${select("type", "type", type, [...new Set(all.map(each => each.type))], ["handler"])}
                    ${select("handler", "handler", form.handler, ofType.map(each => each.handler))}</div>
                <div class="options">${parameterFields(form)}
                    ${field("name", "name of this correction", "such as INC-42", true)}
                    ${field("reason", "reason", "for the log and the history", true)}</div>`)}
            ${recipientsCard(form, shown)}
        </fieldset></form>
        <div class="stack import" aria-live="polite">
            ${shown ? card("Outcome", shown.dryRun ? "of the dry run" : "of the correction", outcome(form, shown)) : nothing}</div>
        ${shown?.result?.problems.length ? problemsCard(shown.result) : nothing}`;
}

/** @param {Form} form */
const parameterFields = ({ parameters, hidden }) => parameters.map(({ name, kind }) => hidden.includes(name)
    ? html`<code>${name}</code><span class="hint">hidden, so only a file can give it</span>`
    : field(`value-${name}`, html`<code>${name}</code>`, mode() === "file" ? `${kind}; empty for the file's column` : kind));

/** The recipients are part of the address, so that a link can choose them. @param {string} id @param {unknown} label
 * @param {string} example */
function field(id, label, example, required = false) {
    const inAddress = id === mode();
    /** @param {{target: HTMLInputElement}} event */
    const change = ({ target }) => {
        typed[id] = target.value;
        if (inAddress) {
            replace({ [id]: target.value });
        }
        draw();
    };
    return html`<label for=${id}>${label}</label><input id=${id} .value=${inAddress ? parameter(id) : typed[id] ?? ""}
        placeholder=${example} ?required=${required} autocomplete="off" spellcheck="false" @input=${change}>`;
}

/** @param {Form} form @param {Attempt} [shown] */
function recipientsCard({ type, recipient, parameters }, shown) {
    const columns = [recipient, ...parameters.map(each => each.name).filter(name => !typed[`value-${name}`])];
    return card("Recipients", "", html`
        <div class="choices">${select("to", "to", mode(), [
            ...hasKeys(type) || mode() === "key" ? [["key", "the instance with a key"]] : [],
            ["id", "the instance with an id"], ["where", "the matches of a search"], ["file", "the rows of a file"],
        ])}</div>
        ${mode() === "file"
            ? html`${fileChoice(file, chosen => file = chosen)}<p class="hint">CSV with the columns ${columns.join(", ")}</p>`
            : html`<div class="options">${field(mode(), mode() === "key" ? recipient : mode(), EXAMPLES[mode()], true)}
                </div>`}
        ${options.view(shown?.problem, shown?.result?.problems)}
        <div class="choices">
            <button class=${shown?.result?.outcome === "CHECKED" ? "" : "primary"} ?disabled=${!body()}>Check</button>
            <span class="hint">A dry run: nobody is called.</span>
        </div>`);
}

/** @param {Form} form */
function routeOf({ type, handler, parameters, hidden }) {
    const recipients = mode() === "file" ? [] : [[mode(), parameter(mode())]];
    const values = parameters.filter(({ name }) => !hidden.includes(name) && (typed[`value-${name}`] || mode() !== "file"))
        .map(({ name }) => ["value", `${name}=${typed[`value-${name}`] ?? ""}`]);
    const about = [["handler", handler], ["name", typed.name ?? ""], ["reason", typed.reason ?? ""]];
    return `${path(["types", type, "correct"])}?${new URLSearchParams([...about, ...recipients, ...values, ...options.given()])}`;
}

/** Without what a dry run has seen, this is the dry run. @param {Request} request @param {string} [seen] */
async function run(request, seen) {
    /** @type {Attempt} */
    const started = attempt = { request, dryRun: !seen };
    draw();
    try {
        started.result = await upload(`${request.route}&${seen ? `seen=${seen}` : "dryRun=true"}`, request.body,
            progress => {
                started.progress = progress;
                drawSoon();
            }, new AbortController().signal);
    } catch (failure) {
        const { status, message } = Problem.of(failure);
        started.problem = seen && (status === 0 || status > 500) ? `${message} ${REPEAT}`
            : seen && status === 401 ? `Nothing is changed. ${message} Then check again.` : message;
    }
    refresh();
}

/** @param {Form} form @param {Attempt} shown */
function outcome(form, { request, progress, result, problem }) {
    if (problem || result?.outcome === "REJECTED") {
        return html`<p class="alert">${problem ?? "Nothing is changed. Mend the problems below, and check again."}</p>`;
    }
    if (!result) {
        const { phase, fraction } = progress ?? { phase: "SENDING", fraction: 0 };
        return html`<div class="choices"><label for="progress">${PHASES[phase]}</label>
            <progress id="progress" value=${fraction || 0}></progress>
            <span aria-hidden="true">${format.percent(fraction || 0)}</span></div>`;
    }
    return result.preview ? checked(form, request, result, result.preview) : corrected(form, result);
}

/** @param {Form} form @param {Request} request @param {Result} result @param {Preview} preview */
function checked(form, request, { recipients, problemCount, unusedColumns }, preview) {
    const { known, seen } = preview;
    const findings = () => html`${previewTable(form, recipients, preview, request.byId)}
        ${warning(known ? `${format.instances(known)} had a correction of this name before, and will not change.` : "")}
        ${warning(problemCount ? "Rows with problems are left out." : "")}
        ${warning(unusedColumns.length ? `These columns are not used: ${unusedColumns.join(", ")}` : "")}`;
    const title = `Correct ${format.instances(recipients)}`;
    const ask = () => confirm(title, () => html`<p>It calls ${form.type}.${form.handler} as <b><bdi>${request.name}</bdi></b>.
        This cannot be undone.</p>${findings()}`, async () => void run(request, seen));
    return html`<div class="choices">
            <p class="conclusion ${problemCount ? "warn" : "good"}">It would reach ${format.instances(recipients)}.
                This check has changed nothing.</p>
            ${recipients ? html`<button class="primary" @click=${ask}>${title}…</button>` : nothing}</div>
        ${findings()}`;
}

/** @param {Form} form @param {Result} result */
function corrected(form, result) {
    const { done, repeated, unknown, problemCount, sums, unlisted } = result;
    /** @type {[string, string][]} */
    const shown = countsOf(result).map(([name, count]) => [name, format.count(count)]);
    Object.entries(sums).forEach(([name, sum]) => shown.push([`sum of ${name} applied`, grouped(sum)]));
    const before = repeated ? `${format.count(repeated)} had this correction before.` : "";
    return html`<p class="conclusion ${problemCount || done === repeated ? "warn" : "good"}">
            ${unknown ? `Interrupted. ${REPEAT}`
                : html`Corrected ${format.instances(done - repeated)}. ${before} See ${typeLink(form.type)}.`}</p>
        ${figures(shown)}
        ${warning(unlisted ? "The list below may lack this run. The log of the application has it." : "")}`;
}

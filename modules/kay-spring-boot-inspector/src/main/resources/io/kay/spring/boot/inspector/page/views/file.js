// What imports and corrections share: the choice of a file, the options by which it is read, and its problems.
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { draw } from "../live.js";
import { card, table } from "../parts.js";
/** @import {RowProblem} from "../upload.js" */

/** An option has choices or an example. @type {[name: string, label: string, values: string | string[][]][]} */
const OPTIONS = [
    ["separator", "between cells", [["comma", ","], ["semicolon", ";"], ["tab", "tab"], ["|", "|"]]],
    ["decimalSign", "of 1,234", [["point", "point: 1234.5"], ["comma", "comma: 1234,5"]]],
    ["listSeparator", "in Gold, Silver", [["comma", ","], ["semicolon", ";"], ["|", "|"]]],
    ["dateOrder", "of 01/02/2030", [["DAY_FIRST", "day first"], ["MONTH_FIRST", "month first"]]],
    ["zone", "of times without one", "Europe/Berlin"],
    ["charset", "unless it is UTF-8", "windows-1252"],
    ["dropApostrophes", "before formulas", [["true", "drop them, as of an export"], ["false", "keep them"]]],
    ["backslashEscapes", "such as \\N", [["true", "read them, as of a database's dump"], ["false", "keep them as text"]]],
    ["emptyWord", "for a missing value", "NA, NULL"],
    ["keepBlanks", "around texts", [["true", "keep them"]]],
    ["rename", "columns", "Cost=price, Title=name"],
    ["ignore", "columns", "notes, old price"],
    ["name", "of this import", "2030-01"],
    ["skipBadRows", "", [["true", "take the good rows anyway"]]],
];
const LISTS = ["rename", "ignore", "emptyWord"];

/** @param {File | undefined} file @param {(chosen: File | undefined) => void} choose */
export function fileChoice(file, choose) {
    /** An input that is emptied also reports the same file again. @param {{target: HTMLInputElement}} event */
    const pick = ({ target }) => {
        choose(target.files?.[0] ?? file);
        target.value = "";
        draw();
    };
    return html`<div class="choices">
        <label class="button">Choose a file…<input type="file" @change=${pick}></label>
        <bdi>${file ? `${file.name} · ${format.bytes(file.size)}` : nothing}</bdi>
    </div>`;
}

export class FileOptions {
    /** @type {Record<string, string>} */
    #values = {};
    /** The options that a problem has named. The others stay folded away. @type {Set<string>} */
    #named = new Set();
    #offered;

    /** @param {string[]} without */
    constructor(without = []) {
        this.#offered = OPTIONS.filter(([name]) => !without.includes(name));
    }

    /** As parameters of a request. */
    given() {
        return Object.entries(this.#values).flatMap(([name, text]) =>
            (LISTS.includes(name) ? text.split(",") : [text]).map(each => [name, each.trim()]).filter(([, each]) => each));
    }

    /** @param {string} [refusal] @param {RowProblem[]} problems */
    view(refusal, problems = []) {
        const advice = [refusal, ...problems.map(each => each.remedy)].join(" ");
        const asked = this.#offered.map(([name]) => name).filter(name => new RegExp(`option (\\w+ or )?${name}\\b`).test(advice));
        asked.forEach(name => this.#named.add(name));
        /** @param {boolean} open */
        const fields = open => html`<div class="options">${this.#offered.map(each =>
            this.#named.has(each[0]) === open ? option(this.#values, each, asked.includes(each[0])) : nothing)}</div>`;
        const folded = Object.keys(this.#values).filter(name => this.#values[name] && !this.#named.has(name));
        return html`${this.#named.size ? fields(true) : nothing}
            <details>
                <summary>${this.#named.size ? "More options" : "Options"}${folded.length ? `: ${folded.join(", ")}` : ""}</summary>
                ${fields(false)}
            </details>`;
    }
}

/** @param {Record<string, string>} options
 * @param {typeof OPTIONS[0]} option @param {boolean} asked whether a problem names it */
function option(options, [name, label, values], asked) {
    /** @param {{target: HTMLInputElement}} event */
    const change = ({ target }) => {
        options[name] = target.value;
        draw();
    };
    const chosen = options[name] ?? "";
    return html`<label for="option-${name}" class=${asked ? "asked" : ""}><code>${name}</code> ${label}</label>
        ${typeof values === "string"
            ? html`<input id="option-${name}" .value=${chosen} placeholder="such as ${values}" autocomplete="off" @input=${change}>`
            : html`<select id="option-${name}" @change=${change}>${[["", "not set"], ...values].map(([key, text]) => html`
                <option value=${key} .selected=${key === chosen}>${text}</option>`)}</select>`}`;
}

/** @param {{problems: RowProblem[], problemCount: number}} result */
export const problemsCard = ({ problems, problemCount }) => card("Problems",
    problemCount > problems.length ? `the first ${problems.length} of ${format.count(problemCount)}` : format.count(problemCount),
    html`<div class="import">${table("Problems of the file", problems, [
        ["line", each => each.line || format.NONE, "number"],
        ["column", each => html`<bdi class="value">${each.column ?? format.NONE}</bdi>`],
        ["value", each => html`<bdi class="value">${each.value ?? format.NONE}</bdi>`, "wrap"],
        ["cause", each => each.cause, "wrap"],
        ["way out", each => each.remedy, "wrap"],
    ])}</div>`);

// The condition, and the table of instances that match it.
import { choose, linkWith, parameter } from "../address.js";
import * as format from "../format.js";
import { path, url } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { poll, refresh } from "../live.js";
import { card, empty, loaded, onSubmit, table, value, warning } from "../parts.js";
import { access, isCluster, machineOf, querySeconds, within } from "../system.js";
/** @import {Field, Found, Instance, Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {TableColumn} from "../parts.js" */

const ROWS = 20;
/** Excel expects the decimal sign of the user's locale. */
const EXCEL = { excel: "true", decimal: (0.5).toLocaleString().includes(",") ? "comma" : "" };

const offset = () => Math.max(0, Number(parameter("offset")) || 0);
const query = () => ({ where: parameter("where"), order: parameter("order") });

/** @param {Type} type @returns {Live<Found>} */
const found = ({ name }) => poll(path([...within(), "types", name, "find"],
    { ...query(), limit: ROWS, offset: offset(), shared: "true" }), querySeconds(name));

/** @param {string} where */
export const linkToMatches = where => linkWith({ where, offset: "" });

/** @param {Field[]} fields */
function example(fields) {
    const number = fields.find(field => /FLOAT|DOUBLE|DECIMAL/.test(field.kind)) ?? fields.find(field => field.numeric);
    const choice = fields.find(field => field.constants?.length);
    return [number && `${number.name} > 10`, choice && format.condition(choice, choice.constants?.at(-1))]
        .filter(Boolean).join(" and ") || `${fields[0]?.name ?? "name"} = 'text'`;
}

/** @param {Type} type */
export function findForm(type) {
    const where = parameter("where");
    const { data, problem } = found(type);
    if (!access().data?.values && !where) {
        return html`<p class="hint">Values are masked, so nothing can be coloured or found by them.
            <code>management.endpoint.kay.show-values</code> decides who sees them.</p>`;
    }
    const find = onSubmit(text => text === where ? refresh() : choose({ where: text, offset: "" }));
    return html`<form class="find" role="search" @submit=${find}>
        <label for="where">where</label>
        <input id="where" .value=${where} placeholder="such as ${example(type.fields.filter(field => !field.masked))}"
            autocomplete="off" spellcheck="false" aria-keyshortcuts="/" aria-invalid=${problem?.status === 400}>
        <output>${where && data ? `${format.count(data.count)} ${data.count === 1 ? "match" : "matches"}` : ""}</output>
        ${where ? html`<a class="button" href=${linkToMatches("")}>Clear</a>` : nothing}
        <button class="primary">Find</button>
        ${warning(problem?.message)}
    </form>`;
}

/** @param {Field} field @returns {TableColumn<Instance>} */
function fieldColumn({ name, kind, masked, numeric, column }) {
    const order = parameter("order");
    const arrow = { [`${name} desc`]: " ↓", [`${name} asc`]: " ↑" }[order];
    const next = linkWith({ order: `${name} ${order === `${name} desc` ? "asc" : "desc"}`, offset: "" });
    const sortable = !masked && (column || /STRING|TEXT/.test(kind));
    return [sortable ? html`<a href=${next} title="Sort by ${name}">${name}${arrow}</a>` : name,
        ({ state }) => value(format.valueOf(state, name)), numeric ? "number" : ""];
}

/** @param {Type} type */
export function matchesCard(type) {
    const { data, problem } = found(type);
    const end = offset() + (data?.instances.length ?? 0);
    /** @param {string} file @param {Record<string, string>} form */
    const download = (file, form = {}) => url(path([...within(), "types", type.name, file], { ...query(), ...form }));
    /** @type {TableColumn<Instance>[]} */
    const machine = isCluster() ? [["machine", ({ id }) => machineOf(id), "hint"]] : [];
    return card("Instances", data?.instances.length ? `${offset() + 1} to ${end} of ${format.count(data.count)}` : "",
        problem ? empty("The search has failed.") : loaded({ data }, ({ instances }) => table("Instances", instances,
            [["id", ({ id }) => value(id)], ...machine, ...type.fields.map(fieldColumn)], "No instance matches.")),
        html`${access().data?.values ? html`<a class="button" download href=${download("export.csv")}>CSV</a>
                <a class="button" download href=${download("export.csv", EXCEL)}>CSV for Excel</a>
                <a class="button" download href=${download("export.jsonl")}>JSON Lines</a>` : nothing}
            <button ?disabled=${offset() === 0} @click=${() => choose({ offset: offset() - ROWS })}>Previous</button>
            <button ?disabled=${data && end >= data.count} @click=${() => choose({ offset: end })}>Next</button>`);
}

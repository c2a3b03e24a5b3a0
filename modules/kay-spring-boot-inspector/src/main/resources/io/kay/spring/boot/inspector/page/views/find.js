// The condition, and the table of instances that match it.
import { choose, linkWith, parameter, replace } from "../address.js";
import { completion } from "../completion.js";
import * as format from "../format.js";
import { path, url } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { draw, poll, refresh } from "../live.js";
import { card, empty, instanceLink, loaded, onSubmit, table, value, valueView, warning } from "../parts.js";
import { access, isCluster, machineOf, querySeconds, within } from "../system.js";
import { extent, fitsInLine } from "../values.js";
/** @import {Field, Found, Instance, Type} from "../answers.js" */
/** @import {Live} from "../live.js" */
/** @import {TableColumn} from "../parts.js" */

const ROWS = 20;
/** The endpoint skips no more rows. */
const MOST_OFFSET = 100_000;
const MOST_PLACES = 12;
/** Excel expects the decimal sign of the user's locale. */
const EXCEL = { excel: "true", decimal: (0.5).toLocaleString().includes(",") ? "comma" : "" };

/** The lists and maps in rows that are unfolded, and the choice of columns. @type {Set<string>} */
const opened = new Set();

/** Whether the viewer has asked for rows: by a condition, or by Find without one. */
export const isSearch = () => Boolean(parameter("where") || parameter("rows"));

const offset = () => Math.min(MOST_OFFSET, Math.max(0, Math.trunc(Number(parameter("offset"))) || 0));
const query = () => ({ where: parameter("where"), order: parameter("order") });

/** A page beyond the end gives way to the last one. @param {Type} type @returns {Live<Found>} */
function found(type) {
    /** @type {Live<Found>} */
    const live = poll(path([...within(), "types", type.name, "find"],
        { ...query(), limit: ROWS, offset: offset(), shared: "true", explain: "true" }), querySeconds(type.name));
    if (!live.data || offset() === 0 || offset() < live.data.count) {
        return live;
    }
    replace({ offset: ROWS * Math.max(0, Math.ceil(live.data.count / ROWS) - 1) || "" });
    return found(type);
}

/** @param {Found} result */
const effort = ({ explanation }) => (explanation
    ? ` · read ${format.count(explanation.rowsRead)} ${explanation.usedIndex ? "by key or index" : "by a scan"}` : "");

/** @param {string} where */
export const linkToMatches = where => linkWith({ where, rows: "", offset: "" });

/** @param {Field[]} fields */
function example(fields) {
    const number = fields.find(field => field.numeric && /FLOAT|DOUBLE|DECIMAL/.test(field.kind))
        ?? fields.find(field => field.numeric);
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
    const find = onSubmit(text => text.trim() === where && isSearch() ? refresh()
        : choose({ where: text.trim(), rows: text.trim() ? "" : "all", offset: "" }));
    return html`<form class="find" role="search" @submit=${find}>
        <label for="where">where</label>
        <input id="where" .value=${where} placeholder="such as ${example(type.fields.filter(field => !field.masked))}"
            autocomplete="off" spellcheck="false" aria-keyshortcuts="/" aria-invalid=${problem?.status === 400}>
        ${completion(type.name)}
        <output>${where && data ? `${format.count(data.count)} ${data.count === 1 ? "match" : "matches"}` : ""}</output>
        ${isSearch() ? html`<a class="button" href=${linkToMatches("")}>Clear</a>` : nothing}
        <button class="primary">Find</button>
        ${warning(problem?.message)}
        ${problem?.status === 400 && where ? keyHint(type, where) : nothing}
    </form>`;
}

/** A key that was typed as a condition. @param {Type} type @param {string} where */
const keyHint = ({ name, key }, where) => key && !/[=<>()]/.test(where) ? html`<p class="instead">
    <a href=${linkWith({ where: "", id: "", follow: "", key: where })}>Open the ${name} whose ${key} is
        <bdi>${where}</bdi></a></p>` : nothing;

/** The places that a decimal has in all rows of the table, or 0 if they differ. @param {Type} type @param {Field} field */
export function placesOf(type, { name }) {
    const values = (found(type).data?.instances ?? []).map(({ state }) => format.valueOf(state, name));
    // A decimal that was never set is a bare 0.
    const [places = 0, ...others] =
        new Set(values.filter(each => each !== 0 && each !== null).map(format.placesOf));
    return others.length === 0 && places <= MOST_PLACES ? places : 0;
}

/** Whether a field is the key, or a component of it. @param {Type} type @param {Field} field */
const isKey = ({ key }, { name }) => name === key || name.startsWith(`${key}.`);

/** The fields that the viewer can choose as columns. The key is always shown. @param {Type} type */
const choosable = type => type.fields.filter(field => !isKey(type, field));

/** @param {Type} type */
function chosen(type) {
    const names = parameter("columns").split(",");
    return choosable(type).filter(field => !parameter("columns") || names.includes(field.name));
}

/** @param {Type} type */
function columnChoice(type) {
    const [all, shown] = [choosable(type), chosen(type)];
    /** @param {Field[]} fields */
    const show = fields =>
        choose({ columns: fields.length === all.length ? "" : fields.map(field => field.name).join(",") || "-" });
    /** @param {Field} toggled */
    const toggle = toggled => show(all.filter(field => chosen(type).includes(field) !== (field === toggled)));
    return html`<fieldset class="columns" aria-label="Columns">
        ${all.map(field => html`<label><input type="checkbox" name="column" value=${field.name}
            .checked=${shown.includes(field)} @change=${() => toggle(field)}> ${field.name}</label>`)}
        <button @click=${() => show(all)}>All</button> <button @click=${() => show([])}>None</button>
    </fieldset>`;
}

/** Opens or closes a part of the table. @param {string} part @param {unknown} label */
function opener(part, label) {
    const toggle = () => {
        if (!opened.delete(part)) {
            opened.add(part);
        }
        draw();
    };
    return html`<button class="opener" aria-expanded=${opened.has(part)} @click=${toggle}>${label}</button>`;
}

/** The name of a field, which sorts by it if that is possible. @param {Field} field */
function columnHeading({ name, kind, masked, column, type, ordered }) {
    const order = parameter("order");
    const arrow = { [`${name} desc`]: " ↓", [`${name} asc`]: " ↑" }[order];
    const next = linkWith({ order: `${name} ${order === `${name} desc` ? "asc" : "desc"}`, offset: "" });
    const sortable = !masked && (type ? ordered : column || /^(STRING|TEXT)$/.test(kind));
    return sortable ? html`<a href=${next} title="Sort by ${name}">${name}${arrow}</a>` : name;
}

/** A list or a map is drawn only when it is opened, so the keys of its ids are asked for only then.
 * @param {Field} field @returns {TableColumn<Instance>} */
const fieldColumn = field => [columnHeading(field), ({ id, state }) => {
    const shown = format.valueOf(state, field.name);
    const part = `${id} ${field.name}`;
    return fitsInLine(shown) ? value(shown, field)
        : [opener(part, extent(shown)), opened.has(part) ? valueView(shown, field) : nothing];
}, field.numeric ? "number" : ""];

/** The first column, which opens the instance. @param {Type} type @returns {TableColumn<Instance>} */
function instanceColumn({ name, key, fields }) {
    const field = fields.find(each => each.name === key);
    return [!key || field?.masked ? "id" : field ? columnHeading(field) : key,
        ({ id, state }) => instanceLink(name, id, key && state[key])];
}

/** They have the rows of all pages, and the chosen columns. @param {Type} type */
function exportLinks(type) {
    const names = [...type.fields.filter(field => isKey(type, field)), ...chosen(type)].map(field => field.name);
    const fields = parameter("columns") && (names.join(",") || "id");
    /** @param {string} text @param {string} file @param {Record<string, string>} form */
    const link = (text, file, form = {}) => html`<a class="button" download
        href=${url(path([...within(), "types", type.name, file], { ...query(), fields, ...form }))}>${text}</a>`;
    return [link("CSV", "export.csv"), link("CSV for Excel", "export.csv", EXCEL), link("JSON Lines", "export.jsonl")];
}

/** @param {Type} type */
export function matchesCard(type) {
    const { data, problem } = found(type);
    const end = offset() + (data?.instances.length ?? 0);
    const [all, shown] = [choosable(type), chosen(type)];
    /** @type {TableColumn<Instance>[]} */
    const machine = isCluster() ? [["machine", ({ id }) => machineOf(id), "hint"]] : [];
    const rows = problem ? empty("The search has failed.") : loaded({ data }, ({ instances }) =>
        table("Instances", instances, [instanceColumn(type), ...shown.map(fieldColumn), ...machine],
            "No instance matches."));
    const label = shown.length < all.length ? `Columns: ${shown.length} of ${all.length}` : "Columns";
    return card("Instances", data?.instances.length ? `${offset() + 1} to ${end} of ${format.count(data.count)}${effort(data)}` : "",
        [opened.has("columns") ? columnChoice(type) : nothing, rows],
        html`${all.length ? opener("columns", label) : nothing}${access().data?.values ? exportLinks(type) : nothing}
            <button ?disabled=${offset() === 0} @click=${() => choose({ offset: offset() - ROWS })}>Previous</button>
            <button ?disabled=${data && end >= data.count || end > MOST_OFFSET}
                @click=${() => choose({ offset: end })}>Next</button>`);
}

// A bar of the histogram also begins a search, far below the place of its rows.
addEventListener("hashchange", ({ oldURL = "", newURL = "" }) => {
    const [before, after] = [oldURL, newURL].map(address => /[?&]where=([^&]*)/.exec(address)?.[1]);
    if (before !== after) {
        document.querySelector("main h1")?.scrollIntoView({ block: "center" });
    }
});

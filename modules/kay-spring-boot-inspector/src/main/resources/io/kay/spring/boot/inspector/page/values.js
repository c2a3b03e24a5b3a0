// How the values of an application read: ids as links, times in the page's zone, lists and maps as tables.
// The field says what a value is. A message comes without fields, so its texts are recognised by their form.
import { linkToInstance } from "./address.js";
import * as format from "./format.js";
import { keyOf } from "./keys.js";
import { html, nothing } from "./lit-html.js";
import { access, typeOf } from "./system.js";
/** @typedef {{name?: string, kind: string, type?: string, nullable?: boolean,
 *     element?: {name: string, kind: string, type?: string}[]}} Shape */

const NO_ID = "0.0.0.0";
/** The slot in the address of all instances of a type. */
const ALL = /\.268435455\.0$/;
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/;
/** An id or a time in the text of a record, such as Park[car=0.1.17.1]. That in an answer handle is no id. */
const COMPONENT = /(?<=[=[]|, )(\d+\.\d+\.\d+\.\d+|\d{4}-\d\d-\d\dT[\d:.]+Z)(?=[,\]}=])/;
const NUMBER = /^(BYTE|SHORT|INT|LONG|FLOAT|DOUBLE|DECIMAL)$/;
const MOST_PLACES = 100;

const none = () => html`<span class="value hint">none</span>`;

/** It differs in style from the text "null". */
const absent = () => html`<i class="value hint">null</i>`;

/** The parts of an array, or of a collection inside a value, come without fields. @param {Shape} [shape] */
const isPacked = shape => shape?.kind === "BYTES" && Boolean(shape.type);

/** A text that may be cut off has itself as a tooltip. @param {string} text @param {string} [title] */
const plain = (text, title = text.length > 20 ? text : undefined) =>
    html`<bdi class="value" title=${title ?? nothing}>${text}</bdi>`;

/** @param {unknown} key @returns {string} */
function keyText(key) {
    if (isExcerpt(key)) {
        return `${key.first}…`;
    }
    return format.isRecord(key) ? Object.values(key).map(keyText).join(" · ") : String(key ?? "");
}

/** Quotes show the blanks around a key, which make it another one. @param {string} key */
export const quoted = key => key === key.trim() ? key : `“${key.replace(/ /g, "\u00a0")}”`;

/** A link that opens an instance. It reads as the key if there is one that may be seen, and else as the id.
 * @param {string} [type] by default that of the id @param {string} [id] @param {unknown} [key] by default asked for */
export function instanceLink(type, id, key) {
    if (!id) {
        const text = keyText(key);
        // Only the application can write a key that is a record as text.
        return type && text.trim() && text !== format.MASKED && !format.isRecord(key)
            ? html`<a class="value" title=${type} href=${linkToInstance(type, { key: text })}><bdi>${quoted(text)}</bdi></a>`
            : value(key);
    }
    const name = typeOf(id);
    if (!name) {
        const all = ALL.test(id) && typeOf(id.replace(ALL, ".0.1"));
        return id === NO_ID ? none() : plain(all ? `all ${all}` : id);
    }
    const text = keyText(key ?? keyOf(id));
    return html`<a class="value" title="${name} ${id}" href=${linkToInstance(name, { id })}><bdi>${
        text.trim() && !text.includes(format.MASKED) ? quoted(text) : id}</bdi></a>`;
}

/** The beginning of a value that is too large. @param {unknown} shown
 * @returns {shown is {first: unknown, shown: string}} */
const isExcerpt = shown => format.isRecord(shown) && Object.keys(shown).join() === "first,shown"
    && /^first [\d,]+ of [\d,]+$/.test(String(shown.shown));

/** The actor type, if the value is a KeyAddress in a message. @param {Record<string, unknown>} shown */
function addressed(shown) {
    const type = Object.keys(shown).join() === "type,key" && format.simpleName(String(shown.type));
    return type && /[.$]/.test(String(shown.type)) && Object.hasOwn(access().data?.keys ?? {}, type) ? type : undefined;
}

/** @param {Shape} [shape] */
const isMap = shape => Boolean(shape?.kind.endsWith("_MAP"));

/** @param {Shape} [shape] @returns {Shape | undefined} */
const keyShape = shape => shape && !isPacked(shape) ? { kind: shape.kind.split("_")[0] } : undefined;

/** That of an element of a list, or of a value of a map. @param {Shape} [shape] @returns {Shape | undefined} */
function elementShape(shape) {
    const element = shape?.element;
    return element ? element.find(part => part.name === "this") ?? { kind: "RECORD", element } : keyShape(shape);
}

/** That of a component of a record, whose own components are named such as price.amount.
 * @param {Shape | undefined} shape @param {string} name @returns {Shape | undefined} */
function componentShape(shape, name) {
    const element = shape?.element?.filter(part => part.name.startsWith(`${name}.`))
        .map(part => ({ ...part, name: part.name.slice(name.length + 1) }));
    return element?.length ? { kind: "RECORD", element } : shape?.element?.find(part => part.name === name);
}

/** Java writes a whole double as 2.0, and a small decimal as 1.0E-7. @param {number} number @param {string} [kind] */
function numberText(number, kind) {
    const source = String(number);
    if (kind !== "DECIMAL") {
        return !/FLOAT|DOUBLE/.test(kind ?? "") && /\.\d+0$/.test(source) ? source : String(Number(number));
    }
    const [digits, exponent] = source.split(/e/i);
    const places = Math.max(0, format.placesOf(digits) - Number(exponent));
    return places <= MOST_PLACES && Math.abs(number) < 1e21 ? format.figure(source).replaceAll(",", "") : source;
}

/** @param {string} instant */
function moment(instant) {
    const fraction = INSTANT.exec(instant)?.[1] ?? "";
    const time = format.time(instant);
    return plain(time + fraction.slice(0, 4), `${time}${fraction} ${format.zone}`);
}

/** @param {string} text @param {string} [kind] @returns {unknown} */
function textView(text, kind) {
    if (kind === "ID" || !kind && (text === NO_ID || typeOf(text.replace(ALL, ".0.1")))) {
        return instanceLink(undefined, text);
    }
    if (/^(INSTANT|ALARM|)$/.test(kind ?? "") && INSTANT.test(text)) {
        return moment(text);
    }
    if (!kind && /^\w+\[/.test(text) && COMPONENT.test(text)) {
        return line(text.split(COMPONENT).map((part, at) => at % 2 ? textView(part) : html`<bdi>${part}</bdi>`));
    }
    return plain(kind === "DURATION" ? format.duration(text) : text);
}

/** @param {unknown} parts */
const line = parts => html`<span class="value parts">${parts}</span>`;

/** @template T @param {T[]} list @param {(element: T) => unknown} view */
const listed = (list, view) => list.map((each, at) => [at ? ", " : "", view(each)]);

/** Any value of state or of a message, within a line. @param {unknown} shown @param {Shape} [field] @returns {unknown} */
export function value(shown, field) {
    if (shown === null && field?.kind !== "ALARM" || shown === undefined && field?.nullable) {
        return absent();
    }
    if (isPacked(field)) {
        return value(shown);
    }
    if (typeof shown === "string" && field?.kind === "INSTANT" && field.type?.endsWith("DateTime")) {
        return plain(shown.replace("T", " ").replace("[", " [")); // it has a zone of its own, or none
    }
    if (isExcerpt(shown)) {
        return line([value(shown.first, field), html` <span class="hint">(${shown.shown})</span>`]);
    }
    if (Array.isArray(shown)) {
        return line(["[", listed(shown, each => value(each, elementShape(field))), "]"]);
    }
    if (!format.isRecord(shown)) {
        return typeof shown === "string" ? textView(shown, field?.kind)
            : plain(format.isNumber(shown) ? numberText(shown, field?.kind) : String(shown ?? format.NONE));
    }
    if (!field && addressed(shown)) {
        return instanceLink(addressed(shown), undefined, shown.key);
    }
    return line(["{", listed(Object.entries(shown), ([name, each]) => isMap(field)
        ? [value(name, keyShape(field)), ": ", value(each, elementShape(field))]
        : [value(name), ": ", value(each, componentShape(field, name))]), "}"]);
}

/** The elements of a list or the entries of a map; undefined for any other value.
 * @param {unknown} shown @returns {[unknown, unknown][] | undefined} */
function entriesOf(shown) {
    if (isExcerpt(shown)) {
        return entriesOf(shown.first);
    }
    return Array.isArray(shown) ? [...shown.entries()]
        : format.isRecord(shown) && !addressed(shown) ? Object.entries(shown) : undefined;
}

/** A few plain values read better in a line. @param {unknown} shown */
export const fitsInLine = shown => !entriesOf(shown)?.length
    || Array.isArray(shown) && shown.length <= 3 && !shown.some(entriesOf);

/** Such as "3 entries". @param {unknown} shown a list or a map */
export function extent(shown) {
    const size = isExcerpt(shown) ? shown.shown.replace(/.* /, "") : String(entriesOf(shown)?.length);
    return `${size} ${size === "1" ? "entry" : "entries"}`;
}

/** Any value of state or of a message, where there is room for a table. A list or a map is one, and so is a message
 * that holds one. @param {unknown} shown @param {Shape} [field] @returns {unknown} */
export function valueView(shown, field) {
    const isFlatMessage = !field && format.isRecord(shown) && !isExcerpt(shown)
        && Object.entries(shown).every(([name, each]) => /^[\p{L}_$][\p{L}\d_$]*$/u.test(name) && fitsInLine(each));
    return isFlatMessage ? value(shown) : tabulated(shown, field);
}

/** @param {unknown} shown @param {Shape} [field] @returns {unknown} */
function tabulated(shown, field) {
    const entries = entriesOf(shown);
    if (!entries || fitsInLine(shown)) {
        return value(shown, field);
    }
    const isList = Array.isArray(isExcerpt(shown) ? shown.first : shown);
    const shape = elementShape(field);
    const names = columnsOf(entries.map(([, each]) => each));
    /** @param {unknown} each @param {Shape} [part] */
    const cell = (each, part) => html`<td class=${isNumeric(each, part) ? "number" : ""}>${
        part ? value(each, part) : tabulated(each)}</td>`;
    const [[, first]] = entries;
    return html`<div class="entries scroll" tabindex="0" role="group" aria-label=${field?.name ?? "Entries"}><table>
        ${names ? html`<thead><tr>${isList ? nothing : html`<th scope="col">key</th>`}${names.map(name => html`
            <th scope="col" class=${isNumeric(format.valueOf(first, name), componentShape(shape, name)) ? "number" : ""}
                ><bdi>${name}</bdi></th>`)}</tr></thead>` : nothing}
        <tbody>${entries.map(([key, each]) => html`<tr>
            ${isList ? nothing : html`<td>${value(key, keyShape(field))}</td>`}
            ${names?.map(name => cell(Object(each)[name], componentShape(shape, name))) ?? cell(each, shape)}</tr>`)}
        </tbody></table></div>${isExcerpt(shown) ? html`<p class="hint">${shown.shown}</p>` : nothing}`;
}

/** @param {unknown} shown @param {Shape} [shape] */
const isNumeric = (shown, shape) => shape && !shape.type ? NUMBER.test(shape.kind) : format.isNumber(shown);

/** The components, if all elements are records that have the same. @param {unknown[]} elements */
function columnsOf(elements) {
    const names = elements.map(each => format.isRecord(each) && !isExcerpt(each) && !addressed(each) && Object.keys(each));
    const [first] = names;
    return first && first.length && names.every(each => String(each) === String(first)) ? first : undefined;
}

// What the bytes of a column mean, and their colours. Both palettes stay apart with colour blindness.
import * as format from "../format.js";
/** @import {Column, Field} from "../answers.js" */

/** In the column of a condition. */
export const MATCH = 2;
export const MATCH_COLOUR = [255, 122, 51];

/** Viridis, without the end that is as dark as an empty slot. */
const RAMP = [[72, 40, 130], [62, 74, 147], [49, 104, 152], [38, 130, 146], [31, 158, 137], [53, 183, 121],
    [110, 206, 88], [181, 222, 43], [253, 231, 37]];
/** By Okabe and Ito. */
export const CATEGORIES = [[0, 114, 178], [240, 228, 66], [204, 121, 167], [213, 94, 0], [0, 158, 115], [86, 180, 233],
    [230, 159, 0], [220, 220, 220]];

/** @param {number[]} colour */
export const css = colour => `rgb(${colour.join(" ")})`;

export const GRADIENT = `linear-gradient(to right, ${RAMP.map(css).join(", ")})`;

export class Scale {
    /** @param {Field | undefined} field @param {Column} column */
    constructor(field, column) {
        this.field = field;
        this.column = column;
        /** The names of the bytes from 1 on, unless they are a range. */
        this.categories = !field ? ["alive"] : field.kind === "BOOLEAN" ? ["false", "true"]
            : field.constants?.length ? field.constants.slice(0, 255) : undefined;
        /** The byte of an absent boolean or enum, which is one more category. */
        this.absent = field?.nullable && this.categories && this.categories.length < 255
            ? this.categories.push("null") : undefined;
        this.isWhole = /^(BYTE|SHORT|CHAR|INT|LONG)$/.test(field?.kind ?? "");
        /** The places that the values of a decimal have, which a column does not tell. */
        this.places = 0;
        this.isTime = /INSTANT|ALARM|DATE/.test(field?.kind ?? "");
        /** The indexes of the few instances that are drawn larger than a pixel, the most important first.
         * @type {number[]} */
        this.marked = [];
    }

    /** @param {number} byte also with a fraction */
    unrounded(byte) {
        return this.column.from + (this.column.to - this.column.from) * (byte - 1) / 254;
    }

    /** @param {number} byte */
    value(byte) {
        return this.isWhole ? Math.round(this.unrounded(byte)) : this.unrounded(byte);
    }

    /** Whether a byte is at an end of the range, and also holds values beyond it. @param {number} byte */
    isOpen(byte) {
        const { from, to, values } = this.column;
        return byte === 1 ? (values?.min ?? from) < from : byte === 255 && (values?.max ?? to) > to;
    }

    /** @param {number} byte */
    label(byte) {
        if (this.categories) {
            return this.categories[byte - 1] ?? format.NONE;
        }
        return (!this.isOpen(byte) ? "" : byte === 1 ? "≤ " : "≥ ") + this.text(this.value(byte));
    }

    /** What the colour says of one instance. @param {number} index */
    readout(index) {
        const byte = this.column.bytes[index];
        return this.field
            && `${this.field.name} ${this.categories ? "= " : this.isOpen(byte) ? "" : "≈ "}${this.label(byte)}`;
    }

    /** @param {number} value */
    text(value) {
        if (this.field?.kind === "LOCAL_DATE") {
            return format.day(1000 * value);
        }
        if (this.isTime || this.field?.kind === "DURATION") {
            return (this.isTime ? format.time : format.millis)(1000 * value);
        }
        // as many digits as tell neighbouring bytes apart
        const digits = Math.ceil(-Math.log10((this.column.to - this.column.from) / 254 || 0.001));
        return value.toLocaleString("en", { minimumFractionDigits: this.places,
            maximumFractionDigits: Math.max(this.places, Math.min(12, digits)) });
    }

    /** Where a byte begins on an axis from 0 to 1, and how wide it is. */
    spread() {
        const span = this.column.to - this.column.from;
        const steps = this.categories?.length ?? (span === 0 || this.isWhole && span < 254 ? span + 1 : 255);
        const starts = Float64Array.from({ length: 256 }, (_, byte) =>
            (this.categories ? byte - 1 : Math.round((byte - 1) * (steps - 1) / 254)) / steps);
        return { steps, starts };
    }

    /** @param {number} byte */
    colour(byte) {
        if (this.categories && this.categories.length <= CATEGORIES.length) {
            return CATEGORIES[(byte - 1) % CATEGORIES.length];
        }
        const at = Math.min(1, (byte - 1) / ((this.categories?.length ?? 255) - 1)) * (RAMP.length - 1);
        const below = Math.min(Math.floor(at), RAMP.length - 2);
        return RAMP[below].map((low, channel) => Math.round(low + (RAMP[below + 1][channel] - low) * (at - below)));
    }
}

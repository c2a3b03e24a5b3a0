// What a run has recorded, as one chart for each name that it records. A table below is the legend.
import * as format from "../format.js";
import { html, nothing, svg } from "../lit-html.js";
import { table } from "../parts.js";
import { CATEGORIES, css } from "../population/scale.js";
/** @import {Curve} from "../answers.js" */

/** The width and the height of the drawing, which is stretched to its place. */
const SIZE = 1000;
const DIGITS = 6;

/** @param {number} index */
const colour = index => css(CATEGORIES[index]);

/** Round values at equal distances, which cover zero and all the given ones. @param {number[]} values */
function levelsOf(values) {
    const low = values.reduce((least, value) => Math.min(least, value), 0);
    const high = values.reduce((most, value) => Math.max(most, value), 0) || Number(low === 0);
    const rough = high / 5 - low / 5;
    const power = 10 ** Math.floor(Math.log10(rough));
    const distance = power * ([1, 2, 5].find(factor => factor * power >= rough) ?? 10);
    const first = Math.floor(low / distance);
    return Array.from({ length: Math.ceil(high / distance) - first + 1 }, (_, at) => (first + at) * distance);
}

/** A line has a gap where its series has no finite value at a tick of the chart. A value between two gaps is a dot.
 * @param {Curve} curve @param {number[]} ticks @param {number[]} levels */
function lineOf(curve, ticks, levels) {
    const values = new Map(curve.ticks.map((tick, at) => [tick, Number(curve.values[at])]));
    /** @param {number} value @param {number[]} range */
    const place = (value, range) => SIZE * (value - range[0]) / (range[range.length - 1] - range[0] || 1);
    return ticks.map((tick, at) => {
        const value = values.get(tick) ?? NaN;
        const point = `${place(tick, ticks).toFixed(1)},${(SIZE - place(value, levels)).toFixed(1)}`;
        return !Number.isFinite(value) ? "" : Number.isFinite(values.get(ticks[at - 1])) ? `L${point}` : `M${point}h0`;
    }).join("");
}

/** @param {string} name @param {Curve[]} curves */
function plot(name, curves) {
    const ticks = [...new Set(curves.flatMap(curve => curve.ticks))].sort((a, b) => a - b);
    const levels = levelsOf(curves.flatMap(curve => curve.values).map(Number).filter(Number.isFinite));
    return html`<div class="plot">
        <div class="axis levels">${levels.map(level => html`<span>${format.short(level)}</span>`)}</div>
        <svg viewBox="0 0 ${SIZE} ${SIZE}" preserveAspectRatio="none" role="img" aria-label="${name} by tick">
            <path class="grid" d=${levels.map((_, at) => `M0,${SIZE * at / (levels.length - 1)}h${SIZE}`).join("")}/>
            ${curves.map((curve, at) => svg`<path stroke=${colour(at)} d=${lineOf(curve, ticks, levels)}/>`)}
        </svg>
        <div class="axis across">
            <span>${format.count(ticks[0])}</span><span>tick</span><span>${format.count(ticks.at(-1))}</span></div>
    </div>`;
}

/** Only as many series are drawn as there are colours, but the table has all. @param {[string, Curve[]]} recorded */
function chart([name, curves]) {
    const drawn = curves.slice(0, CATEGORIES.length);
    /** @param {Curve} curve */
    const swatch = curve =>
        drawn.includes(curve) ? html`<i .style=${`background: ${colour(drawn.indexOf(curve))}`}></i>` : nothing;
    return html`<div class="chart"><h3>${name}</h3>${plot(name, drawn)}
        ${drawn.length < curves.length
        ? html`<p class="hint">The first ${drawn.length} of ${curves.length} series are drawn.</p>` : nothing}
        ${table(name, curves, [
        ["series", curve => [swatch(curve), curve.series]],
        ["last value", ({ values }) => format.figure(values.at(-1), DIGITS), "number"],
        ["at tick", ({ ticks }) => format.count(ticks.at(-1)), "number"],
    ])}</div>`;
}

/** @param {Curve[]} curves */
export const charts = curves => curves.length === 0 ? nothing : html`
    <div class="charts">${[...Map.groupBy(curves, ({ series }) => series.split(".")[0])].map(chart)}</div>`;

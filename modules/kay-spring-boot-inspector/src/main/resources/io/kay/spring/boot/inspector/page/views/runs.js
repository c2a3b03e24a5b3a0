// The open runs of a simulation: their ticks and curves, and the buttons that hold them and let them go on.
import { pollUnlessRefused, RUNS } from "../endpoints.js";
import * as format from "../format.js";
import { post, Problem } from "../http.js";
import { html, nothing } from "../lit-html.js";
import { draw, setPaused } from "../live.js";
import { badge, card, empty, figures, heading, loaded, warning } from "../parts.js";
import { charts } from "./curves.js";
/** @import {Run, Runs} from "../answers.js" */
/** @import {Live} from "../live.js" */

/** @type {Record<string, "good" | "warn" | "bad">} */
const TONES = { RUNNING: "good", WAITING: "warn", FAILED: "bad" };
/** None asks a second question, as none loses anything. Each keeps its place, so a double click hits no other. */
const ACTIONS = [
    { action: "pause", title: "Pause", states: ["RUNNING", "WAITING"] },
    { action: "step", title: "Step", states: ["PAUSED"] },
    { action: "resume", title: "Go on", states: ["PAUSED"] },
];

/** The viewer's last action, until it has succeeded. @type {{run: string, problem?: string} | undefined} */
let asked;
addEventListener("hashchange", () => asked = undefined);

/** @param {string} run */
const isBusy = run => asked?.run === run && !asked.problem;

/** @param {string} run @param {string} action */
async function apply(run, action) {
    if (isBusy(run)) {
        return;
    }
    asked = { run };
    draw();
    asked = await post(RUNS, { action, run })
        .then(() => undefined, failure => ({ run, problem: Problem.of(failure).message }));
    setPaused(false);
}

/** @param {Run} run */
const buttons = ({ name, state }) => ACTIONS.map(({ action, title, states }) => html`
    <button ?disabled=${!states.includes(state)} @click=${() => apply(name, action)}>${title}</button>`);

/** @param {Run} run */
const stateOf = ({ name, state }) =>
    html`${badge(state, TONES[state])} ${isBusy(name) ? html`<span aria-busy="true">…</span>` : nothing}`;

/** @param {Run} run @returns {[string, string][]} */
const driverOf = ({ driver, drives }) => driver ? [["driven by", drives ? `${driver}, this machine` : driver]] : [];

/** @param {Run} run */
const reasonOf = ({ state, reason }) =>
    state === "FAILED" ? html`<p class="alert" role="status">${reason}</p>` : warning(reason);

/** @param {Run} run */
const curvesOf = ({ curves, maskedCurves }) => [
    curves.length || maskedCurves ? charts(curves) : empty("Nothing is recorded yet."),
    maskedCurves ? html`<p class="hint">Masked curves: ${format.count(maskedCurves)}. They are values, which
        <code>management.endpoint.kay.show-values</code> and your sanitizing functions must allow.</p>` : nothing,
];

/** @param {Run} run @param {boolean} write */
const runCard = (run, write) => card(run.name, stateOf(run), html`<div class="run stack">
    ${figures([["tick", format.count(run.tick)], ...driverOf(run)])}
    ${reasonOf(run)}
    ${asked?.run === run.name ? warning(asked.problem) : nothing}
    ${curvesOf(run)}</div>`, write ? buttons(run) : nothing);

/** @param {Runs} all */
const runCards = ({ runs, write }) => runs.length === 0 ? empty("No run is open in this process.") : [
    runs.map(run => runCard(run, write)),
    write ? nothing : html`<p class="hint">To pause and step, you need
        <code>management.endpoint.kayruns.access=unrestricted</code>, and one of the <code>write-roles</code> if there
        are any.</p>`,
];

export function runsView() {
    /** @type {Live<Runs | {refused: string}>} */
    const live = RUNS === "unexposed"
        ? { data: { refused: "Add kayruns to management.endpoints.web.exposure.include." } }
        : pollUnlessRefused(RUNS, () => 1);
    return [heading("Runs", "of simulations"),
        loaded(live, data => "refused" in data ? warning(data.refused) : runCards(data))];
}

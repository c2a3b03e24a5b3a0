// The endpoints of other modules: kayevents has listeners and tasks, and kayruns the runs of simulations. Each has its
// own exposure and its own rights.
import { getJson, Problem } from "./http.js";
import { source } from "./live.js";
/** @import {Live} from "./live.js" */

/** The address of an endpoint from that of kay; "unexposed"; or empty without its module. @param {string} module */
const addressOf = module => document.querySelector(`meta[name=${module}]`)?.getAttribute("content") ?? "";

export const EVENTS = addressOf("kay-events");
export const RUNS = addressOf("kay-simulations");
export const hasEvents = EVENTS.startsWith("../");

/** The viewer may lack the right to the endpoint, and is then not to ask for it every other second.
 * @template T @param {string} route @param {(data: T) => number} seconds @returns {Live<T | {refused: string}>} */
export const pollUnlessRefused = (route, seconds) => source(route, async (live, signal) => {
    try {
        const data = await getJson(route, signal);
        live.data = data;
        return seconds(data);
    } catch (failure) {
        if (![401, 403, 404].includes(Problem.of(failure).status)) {
            throw failure;
        }
        live.data = { refused: Problem.of(failure).message };
        return 64;
    }
});

/** @template T @param {string} route @param {(data: T) => number} seconds @returns {Live<T | {refused: string}>} */
export const fromEvents = (route, seconds) => pollUnlessRefused(EVENTS + route, seconds);

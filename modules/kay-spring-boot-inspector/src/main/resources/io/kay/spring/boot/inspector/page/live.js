// The page is a function of its address and of the latest answers. A view asks for what it shows while it is drawn.
// That starts a source, which runs until a drawing no longer asks for it. So only what is on screen costs anything.
import { getJson, Problem } from "./http.js";
import { render } from "./lit-html.js";

/** @template T @typedef {{data?: T, problem?: Problem}} Live */
/** @typedef {{live: Live<any>, step: Step<any>, used: boolean, running?: AbortController}} Source */
/** Reads once, and gives the seconds to the next time.
 * @template T @typedef {(live: Live<T>, signal: AbortSignal) => Promise<number>} Step */

const CALM_SECONDS = 5;
const DRAW_MILLIS = 100;
const calm = matchMedia("(prefers-reduced-motion: reduce)");

/** @type {Map<string, Source>} */
const sources = new Map();
/** @type {() => unknown} */
let page = () => "";
let drawnAt = 0;
let scheduled = false;

export let paused = false;

/** @param {() => unknown} view */
export function start(view) {
    page = view;
    addEventListener("hashchange", draw);
    document.addEventListener("visibilitychange", refresh);
    draw();
}

export function draw() {
    drawnAt = performance.now();
    sources.forEach(each => each.used = false);
    render(page(), document.body);
    dispatchEvent(new Event("drawn")); // for a dialog, which lies outside the view
    for (const [key, each] of sources) {
        if (!each.used) {
            each.running?.abort();
            sources.delete(key);
        }
    }
}

/** One drawing for answers that arrive together. */
export function drawSoon() {
    if (!scheduled) {
        scheduled = true;
        setTimeout(() => {
            scheduled = false;
            draw();
        }, drawnAt + DRAW_MILLIS - performance.now());
    }
}

function stop() {
    for (const each of sources.values()) {
        each.running?.abort();
        each.running = undefined;
    }
}

/** Asks for everything again, and shows the old answers meanwhile. */
export function refresh() {
    stop();
    draw();
}

/** @param {boolean} value */
export function setPaused(value) {
    paused = value;
    refresh();
}

/** The state of a source. While the page is paused, only one that has nothing to show is started.
 * @template T @param {string} key @param {Step<T>} step @returns {Live<T>} */
export function source(key, step) {
    /** @type {Source} */
    const found = sources.get(key) ?? { live: {}, step, used: true };
    sources.set(key, found);
    found.used = true;
    found.step = step;
    if (!found.running && !document.hidden && !(paused && found.live.data)) {
        found.running = new AbortController();
        repeat(found, found.running.signal);
    }
    return found.live;
}

/** @param {Source} repeated @param {AbortSignal} signal */
async function repeat(repeated, signal) {
    const { live } = repeated;
    do {
        const first = !live.data;
        let seconds;
        try {
            seconds = await repeated.step(live, signal);
            live.problem = undefined;
        } catch (failure) {
            if (signal.aborted) {
                return;
            }
            live.problem = Problem.of(failure);
            seconds = live.problem.status === 400 ? Infinity : 2;
        }
        if (first) {
            draw(); // the next request may depend on this answer
        } else {
            drawSoon();
        }
        if (seconds === Infinity) {
            return;
        }
        // By the clock, so that all open pages ask at the same moment and share the server's work.
        const millis = 1000 * Math.max(seconds, calm.matches ? CALM_SECONDS : 0);
        await new Promise(resolve => setTimeout(resolve, millis - Date.now() % millis + 5));
    } while (!signal.aborted && !paused);
}

/** The latest answer of a route for something that ends, such as a panic.
 * @template T @param {string} route @returns {Live<T | "gone">} */
export function pollUntilGone(route) {
    return source(`until gone ${route}`, async (live, signal) => {
        live.data = await getJson(route, signal).catch(failure => {
            if (Problem.of(failure).status !== 404) {
                throw failure;
            }
            return "gone";
        });
        return 2;
    });
}

/** The latest answer of a route. @template T @param {string} route @returns {Live<T>} */
export function poll(route, seconds = 2, verbatim = false) {
    return source(route, async (live, signal) => {
        live.data = await getJson(route, signal, verbatim);
        return seconds;
    });
}

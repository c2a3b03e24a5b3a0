// The actor system as a list of domains, so that views are the same for one machine and for a cluster.
import { parameter } from "./address.js";
import { poll } from "./live.js";
/** @import {Access, Counters, Measure, Origin, Rates, System, Unanswered} from "./answers.js" */
/** @import {Live} from "./live.js" */
/** @template T @typedef {Live<(T & Origin)[]> & {unanswered?: Unanswered[]}} Each */

/** @returns {Live<Access>} */
export const access = () => poll("access", 32);

export const isCluster = () => Boolean(access().data?.machine);

/** What precedes a route to one domain, by default the chosen one. @param {string | number} domain */
export const within = (domain = parameter("domain")) =>
    isCluster() && domain !== "" ? ["cluster", "domains", domain] : [];

/** The answer of each chosen domain. @template T @param {string} route @returns {Each<T>} */
export function each(route, seconds = 2, chosen = parameter("domain")) {
    if (!isCluster()) {
        const { data, problem } = /** @type {Live<T>} */ (poll(route, seconds));
        return { problem, data: data ? [{ ...data, domain: access().data?.domain ?? 0 }] : undefined };
    }
    /** @type {Live<{domains: (T & Origin)[], unanswered: Unanswered[]}>} */
    const { data, problem } = poll(`cluster/${route || "system"}`, seconds);
    /** @param {Origin} origin */
    const isChosen = ({ domain }) => chosen === "" || String(domain) === chosen;
    return { problem, data: data?.domains.filter(isChosen), unanswered: data?.unanswered.filter(isChosen) };
}

/** The rows of all domains, each with its origin.
 * @template T, R @param {(T & Origin)[]} domains @param {(answer: T) => R[]} rows @returns {(R & Origin)[]} */
export const rowsOf = (domains, rows) =>
    domains.flatMap(answer => rows(answer).map(row => ({ ...row, domain: answer.domain, machine: answer.machine })));

/** @returns {Each<System>} */
export const systems = () => each("");

/** Whichever domain is chosen. @returns {Each<System>} */
export const allSystems = () => each("", 2, "");

/** That of the process with the least room, as each has its own limit. */
export function fullestMemory() {
    /** @type {Each<{usedBytes: number, limitBytes: number, full: boolean}>} */
    const { data = [] } = each("memory", 4);
    return data.sort((a, b) => b.usedBytes / b.limitBytes - a.usedBytes / a.limitBytes).at(0);
}

export const panics = () => rowsOf(allSystems().data ?? [], system => system.panics);

/** @template T @param {T[]} list @param {(element: T) => number} value */
export const sum = (list, value) => list.reduce((total, element) => total + value(element), 0);

const typesOfDomains = () => (systems().data ?? []).flatMap(system => system.types);

/** Whether kay itself has a type, as for its events or parked messages. @param {string} type */
export const isOfKay = type => /^Kay[A-Z]/.test(type);

/** The application's come first. */
export const typeNames = () => [...new Set(typesOfDomains().map(type => type.name))].sort()
    .sort((a, b) => Number(isOfKay(a)) - Number(isOfKay(b)));

/** A counter of one type, or of all. @param {keyof Counters} name @param {string} [type] */
export function counter(name, type) {
    const values = typesOfDomains().filter(one => !type || one.name === type).map(one => one.counters[name]);
    return name === "oldestMessageAgeMillis" ? Math.max(0, ...values) : sum(values, value => value);
}

/** What precedes a count of instances, as that lacks the domains that have not answered. */
export const atLeast = () => systems().unanswered?.length ? "at least " : "";

/** Between two queries, each of which reads all instances of a type or of all. @param {string} [type] */
export const querySeconds = type => counter("instances", type) < 20_000 ? 2 : 16;

/** The last minute of one type or of all, a point for each second. @param {Measure} measure @param {string} [type] */
export function series(measure, type) {
    const domains = /** @type {Each<Rates>} */ (each("rates")).data ?? [];
    const all = domains.flatMap(rates => rates.types).filter(one => !type || one.type === type)
        .map(one => one[measure]);
    const length = all.length && Math.min(...all.map(points => points.length));
    return Array.from({ length }, (_, second) => {
        const values = all.map(points => points[points.length - length + second]);
        const total = measure === "oldestMillis" ? Math.max(...values) : sum(values, value => value);
        // a long turn counts in the second in which it ends
        return measure === "share" ? Math.min(1, total / domains.length) : total;
    });
}

/** The name of the actor type, if the text is an id of one. @param {string} id */
export function typeOf(id) {
    const number = /^\d+\.(\d+)\.\d+\.[1-9]\d*$/.exec(id)?.[1];
    return Object.entries(access().data?.types ?? {}).find(([, type]) => String(type) === number)?.[0];
}

/** @param {string} id */
export const machineOf = id => allSystems().data?.find(({ domain }) => id.startsWith(`${domain}.`))?.machine;

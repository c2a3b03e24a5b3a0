// Follows one instance. It begins anew whenever a stream ends, so it goes on when the domain moves to another machine.
// By a key or a condition it also goes on with the next instance that has it.
import { parameter } from "./address.js";
import * as format from "./format.js";
import { byKey, getEvents, getJson, path, Problem } from "./http.js";
import { drawSoon, paused, source } from "./live.js";
/** @import {Found, Handled, Instance, Type} from "./answers.js" */
/** @import {Live} from "./live.js" */

const KEPT_ENTRIES = 40;
const KEPT_POINTS = 120;

/** A copy of a record with another value at a path.
 * @param {unknown} whole @param {string[]} steps @param {unknown} part @returns {unknown} */
const withPart = (whole, [step, ...rest], part) =>
    step ? { ...Object(whole), [step]: withPart(Object(whole)[step], rest, part) } : part;

export class Watch {
    id = "";
    died = false;
    /** The ids that it had, the latest last. @type {string[]} */
    earlier = [];
    /** @type {Map<string, unknown>} */
    values = new Map();
    /** A number's value after each message. @type {Map<string, number[]>} */
    history = new Map();
    /** Messages and notes, the newest first. @type {(Handled | string)[]} */
    log = [];
    #number = 0;

    /** @param {Type} type @param {Instance} instance */
    begin(type, { id, state }) {
        if (this.id && this.id !== id) {
            this.earlier = [...this.earlier.slice(-4), this.id];
            this.#note(`Goes on as ${id}.`);
        } else if (typeof this.log[0] === "object") {
            this.#note("The watch was interrupted; messages may be missing.");
        }
        this.id = id;
        this.died = false;
        this.#number = 0;
        type.fields.forEach(({ name }) => this.values.set(name, format.valueOf(state, name)));
        this.#record();
    }

    /** @param {Handled} message @returns {boolean} whether none was dropped before it */
    add(message) {
        const dropped = message.number - this.#number - 1;
        this.#number = message.number;
        if (dropped > 0) {
            this.#note(`${format.count(dropped)} messages were dropped.`);
        }
        this.#note(message);
        for (const { field, after } of message.changes) {
            for (const name of this.values.keys()) {
                if (name === field || name.startsWith(`${field}.`)) {
                    this.values.set(name, name === field ? after : format.valueOf(after, name.slice(field.length + 1)));
                } else if (field.startsWith(`${name}.`)) { // a record that contains itself is one field
                    const steps = field.slice(name.length + 1).split(".");
                    this.values.set(name, withPart(this.values.get(name), steps, after));
                }
            }
        }
        this.#record();
        return dropped <= 0;
    }

    /** @param {Handled | string} entry */
    #note(entry) {
        this.log = [entry, ...this.log.slice(0, KEPT_ENTRIES - 1)];
    }

    #record() {
        for (const [name, value] of this.values) {
            if (format.isNumber(value)) {
                this.history.set(name, [...this.history.get(name)?.slice(1 - KEPT_POINTS) ?? [], Number(value)]);
            }
        }
    }
}

/** @param {Type} type @param {string} where @param {AbortSignal} signal */
async function onlyMatch({ name }, where, signal) {
    /** @type {Found} */
    const { count, instances } = await getJson(path(["types", name, "find"], { where, limit: 1 }), signal);
    if (count !== 1) {
        throw new Problem(404, `${format.count(count)} instances have ${where}. Waiting until just one has.`);
    }
    return instances[0].id;
}

/** Reads one stream.
 * @param {Type} type @param {string[]} which @param {Live<Watch>} live @param {AbortSignal} signal */
async function listen(type, which, live, signal) {
    for await (const { name, data } of getEvents(path(["types", type.name, ...which, "events"]), signal)) {
        if (name === "problem") {
            throw new Problem(data.status, data.detail);
        }
        const watch = live.data ??= new Watch();
        live.problem = undefined;
        if (name === "instance") {
            watch.begin(type, data);
        } else if (name === "end") {
            watch.died = data.end === "DIED";
        } else if (!watch.add(data)) {
            return; // the dropped messages may have changed any field, and a new stream begins with all of them
        }
        if (paused) {
            return;
        }
        drawSoon();
    }
}

/** The instance that the address names, if any. @param {Type} type @returns {Live<Watch> | undefined} */
export function watched(type) {
    const [id, key, follow] = ["id", "key", "follow"].map(parameter);
    if (!id && !key && !follow) {
        return undefined;
    }
    return source(path(["watch", type.name], { id, key, follow }), async (live, signal) => {
        const which = key ? byKey(key) : ["instances", id || await onlyMatch(type, follow, signal)];
        await listen(type, which, live, signal);
        return id && live.data?.died ? Infinity : 1;
    });
}

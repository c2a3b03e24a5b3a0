// Requests to the endpoint.
import { parse } from "./json.js";
/** @import {Column} from "./answers.js" */
/** @typedef {Record<string, string | number | undefined>} Params */

const FILES = new URL(".", import.meta.url).href;
const PAGE = FILES.slice(0, -1);
export const SIGNED_OUT = "You are signed out. Sign in again in another tab, and go on here.";

/** @type {{application?: string, data: string, user?: string}} */
export const settings = { data: "" };
/** Another user may have signed in since a refusal. */
let hasSettings = false;

/** A refusal by the server. The status is 0 if there was no answer. */
export class Problem extends Error {
    /** @param {number} status @param {string} detail */
    constructor(status, detail) {
        super(detail);
        this.status = status;
    }

    /** @param {unknown} failure */
    static of(failure) {
        return failure instanceof Problem ? failure : new Problem(0, "The application does not answer.");
    }
}

/** A path from segments of any text. Empty parameters are left out.
 * @param {(string | number)[]} segments @param {Params} parameters */
export function path(segments, parameters = {}) {
    const query = Object.entries(parameters)
        .filter(([, value]) => value !== undefined && value !== "")
        .map(([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(String(value))}`);
    return segments.map(encodeURIComponent).join("/") + (query.length ? `?${query.join("&")}` : "");
}

/** The segments that name an instance by its key. Servers and Spring Security refuse some signs in a path.
 * @param {string} key */
export const byKey = key => !/[/\\;%\p{Cc}\p{Zl}\p{Zp}]|^\.+$/u.test(key) ? ["keys", key]
    : ["encoded-keys", btoa(String.fromCharCode(...new TextEncoder().encode(key)))
        .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")];

/** @param {string} route */
export const url = route => new URL(settings.data + (route && `/${route}`), FILES).href;

/** @param {string} route @param {RequestInit} options */
async function request(route, options) {
    if (!hasSettings) {
        const response = await exchange(PAGE, { headers: { Accept: "application/json" } });
        Object.assign(settings, await response.json());
        hasSettings = true;
    }
    return exchange(url(route), options);
}

/** @param {string} address @param {RequestInit} options */
async function exchange(address, options) {
    const response = await fetch(address, { cache: "no-store", redirect: "manual", ...options });
    if (response.type === "opaqueredirect" || response.status === 401) {
        hasSettings = false;
        throw new Problem(401, SIGNED_OUT);
    }
    if (!response.ok) {
        const body = await response.json().catch(() => ({}));
        throw new Problem(response.status, body.detail ?? `The application answers with status ${response.status}.`);
    }
    return response;
}

/** @param {string} route @param {AbortSignal} [signal] @param {boolean} [verbatim] whether fractions stay text */
export async function getJson(route, signal, verbatim) {
    return parse(await (await request(route, { signal, headers: { Accept: "application/json" } })).text(), verbatim);
}

/** @param {string} route @param {AbortSignal} signal @returns {Promise<Column>} */
export async function getColumn(route, signal) {
    const buffer = await (await request(route, { signal })).arrayBuffer();
    const length = new DataView(buffer).getUint32(0);
    const header = JSON.parse(new TextDecoder().decode(new Uint8Array(buffer, 4, length)));
    return { ...header, bytes: new Uint8Array(buffer, 4 + length) };
}

/** Server-sent events. An EventSource would hide why a request was refused.
 * @param {string} route @param {AbortSignal} signal */
export async function* getEvents(route, signal) {
    const { body } = await request(route, { signal });
    const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    try {
        for (let read = await reader.read(); !read.done; read = await reader.read()) {
            const events = (rest + read.value).split("\n\n");
            rest = events.pop() ?? "";
            for (const lines of events.map(event => event.split("\n"))) {
                const [name, data] = ["event:", "data:"].map(field =>
                    lines.filter(line => line.startsWith(field)).map(line => line.slice(field.length)).join("").trim());
                if (data) {
                    yield { name, data: parse(data) };
                }
            }
        }
    } finally {
        await reader.cancel();
    }
}

/** Sends a change with Spring Security's CSRF token. That is read anew each time, as each session has its own.
 * @template T @param {(headers: Record<string, string>) => Promise<T>} send
 * @param {(problem: Problem) => boolean} isRefusal whether the token may have been wrong */
export async function withCsrfToken(send, isRefusal = ({ status }) => status === 403) {
    const page = await (await exchange(PAGE, { headers: { Accept: "text/html" } })).text();
    const [header, token] = ["header", "token"]
        .map(name => new RegExp(`name="csrf-${name}" content="([^"]*)"`).exec(page)?.[1] ?? "");
    /** @param {string} value */
    const sendWith = value => send(header ? { [header]: value } : {});
    try {
        return await sendWith(token);
    } catch (failure) {
        // Spring Security's csrf.spa() wants the cookie's value instead of the token that it gives to pages.
        const cookie = /(?:^|; )XSRF-TOKEN=([^;]+)/.exec(document.cookie);
        if (!cookie || !isRefusal(Problem.of(failure))) {
            throw failure;
        }
        return sendWith(decodeURIComponent(cookie[1]));
    }
}

/** @param {string} route @param {object} content */
export const post = (route, content) => withCsrfToken(headers => request(route,
    { method: "POST", headers: { "Content-Type": "application/json", ...headers }, body: JSON.stringify(content) }));

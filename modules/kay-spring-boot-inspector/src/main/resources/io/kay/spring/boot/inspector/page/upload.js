// Posts a file and follows its import. Only XMLHttpRequest tells how much of a body has been sent.
import { Problem, SIGNED_OUT, url, withCsrfToken } from "./http.js";

/** @typedef {{phase: string, fraction: number, rows?: number, failed?: number}} Progress */
/** @typedef {{line: number, column?: string, value?: string, cause: string, remedy: string}} RowProblem */
/** @typedef {{outcome: "CHECKED" | "REJECTED" | "IMPORTED", rows: number, born: number, existed: number, failed: number,
 *     unconfirmed: number, problems: RowProblem[], problemCount: number, unusedColumns: string[]}} Result */

/** The event that ends a text of server-sent events, if it is whole. @param {string} text */
function lastEvent(text) {
    const [, name, data] = /^event: (\w+)\ndata: ([^\n]*)$/.exec(text.split("\n\n").at(-2) ?? "") ?? [];
    return { name, data: data && JSON.parse(data) };
}

/** Why a request that has ended has no result. @param {XMLHttpRequest} request */
function problemOf({ status, response, responseURL }, address = "") {
    if (status === 401 || status !== 0 && responseURL !== address) {
        return new Problem(401, SIGNED_OUT);
    }
    if (status === 0 || status === 200) {
        return new Problem(0, "The connection broke before the outcome was known.");
    }
    try {
        return new Problem(status, JSON.parse(response).detail.toString());
    } catch {
        return new Problem(status, `The application, or a proxy before it, answers with status ${status}.`);
    }
}

/** @param {string} route @param {File} file @param {Record<string, string>} headers
 * @param {(progress: Progress) => void} report @param {AbortSignal} signal @returns {Promise<any>} */
const send = (route, file, headers, report, signal) => new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const request = new XMLHttpRequest();
    request.open("POST", url(route));
    request.setRequestHeader("Content-Type", "application/octet-stream");
    request.setRequestHeader("Accept", "text/event-stream, application/json");
    Object.entries(headers).forEach(([name, value]) => request.setRequestHeader(name, value));
    request.upload.addEventListener("progress", ({ loaded }) => report({ phase: "SENDING", fraction: loaded / file.size }));
    request.addEventListener("progress", () => {
        const { name, data } = lastEvent(request.response);
        if (name === "progress") {
            report(data);
        }
    });
    request.addEventListener("loadend", () => {
        const { name, data } = lastEvent(request.response);
        if (name === "result") {
            resolve(data);
        } else {
            reject(name === "problem" ? new Problem(data.status, data.detail) : problemOf(request, url(route)));
        }
    });
    signal.addEventListener("abort", () => request.abort());
    request.send(file);
});

/** @param {string} route @param {File} file @param {(progress: Progress) => void} report @param {AbortSignal} signal */
export async function upload(route, file, report, signal) {
    await file.slice(0, 1).arrayBuffer().catch(() => {
        throw new Problem(400, "The file has changed or gone since you chose it. Choose it again.");
    });
    let accepted = false;
    return withCsrfToken(headers => send(route, file, headers, progress => {
        accepted ||= progress.phase !== "SENDING";
        report(progress);
    }, signal),
    // A server that refuses a large body breaks the connection.
    ({ status }) => !accepted && !signal.aborted && [0, 403].includes(status));
}

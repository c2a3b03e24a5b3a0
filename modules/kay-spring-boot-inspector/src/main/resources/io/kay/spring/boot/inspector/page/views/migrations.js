// The progress and the failures of the migrations that run beside the traffic.
import * as format from "../format.js";
import { html, nothing } from "../lit-html.js";
import { poll } from "../live.js";
import { badge, bar, card, instanceLink, loaded, table, typeLink } from "../parts.js";

/** @typedef {{id: string, exception: string, exceptionMessage?: string}} Failure */
/** @typedef {{type: string, number: number, method: string, state: keyof typeof TONES, remaining: number, migrated: number,
 *     failed: number, waitsFor?: string, failures: Failure[]}} Migration */

const TONES = /** @type {const} */ ({ FAILING: "bad", RUNNING: "", WAITING: "warn", FINISHED: "good" });

/** Only an application with such migrations has this card. */
export function migrationsCard() {
    /** @type {ReturnType<typeof poll<{migrations: Migration[]}>>} */
    const live = poll("migrations");
    return live.data?.migrations.length ? card("Migrations", "migrated counts since the last start or move",
        loaded(live, ({ migrations }) => [progress(migrations), failures(migrations)])) : nothing;
}

/** @param {Migration} migration */
const share = ({ state, migrated, remaining }) => state === "FINISHED" ? 1 : migrated / (migrated + remaining || 1);

/** @param {Migration[]} migrations */
const progress = migrations => table("Migrations", migrations, [
    ["type", row => typeLink(row.type)],
    ["migration", row => `${row.number} ${row.method}`],
    ["state", row => badge(row.state, TONES[row.state])],
    ["waits for", row => row.waitsFor ?? format.NONE],
    ["migrated", row => [format.count(row.migrated), bar(share(row))], "number"],
    ["remaining", row => format.count(row.remaining), "number"],
    ["failed", row => format.count(row.failed), "number"],
]);

/** @param {Migration[]} migrations */
function failures(migrations) {
    const rows = migrations.flatMap(({ type, method, ...rest }) => rest.failures.map(one => ({ type, method, ...one })));
    return rows.length === 0 ? nothing : html`
        ${table("Failed instances", rows, [
        ["failed instance", row => instanceLink(row.type, row.id)],
        ["migration", row => `${row.type}.${row.method}`],
        ["exception", row => format.simpleName(row.exception)],
        ["message", row => row.exceptionMessage ?? format.NONE],
    ])}
        <p class="hint">Up to ten are shown for each migration. They are unchanged, and kay tries them again after at
            most five minutes. Correct their state, or release a corrected method.</p>`;
}

// The frame of the page: header, navigation and the view that the address names.
import { linkTo, linkWith, parameter, segments } from "./address.js";
import { RUNS } from "./endpoints.js";
import * as format from "./format.js";
import { settings } from "./http.js";
import { html, nothing } from "./lit-html.js";
import { draw, paused, setPaused, start } from "./live.js";
import { badge, empty, heading, loaded, select, zoneChoice } from "./parts.js";
import { access, allSystems, atLeast, counter, fullestMemory, isCluster, isOfKay, panics, series, sum, systems,
    typeNames } from "./system.js";
import { correctView } from "./views/correct.js";
import { deadLettersView } from "./views/dead-letters.js";
import { flowView } from "./views/flow.js";
import { handlersView } from "./views/handlers.js";
import { importView } from "./views/import.js";
import { inboxesView } from "./views/inboxes.js";
import { machinesView } from "./views/machines.js";
import { overview } from "./views/overview.js";
import { panicAlert } from "./views/panics.js";
import { repairCount, repairView } from "./views/repair.js";
import { runsView } from "./views/runs.js";
import { storageView } from "./views/storage.js";
import { timersView } from "./views/timers.js";
import { typeView } from "./views/type.js";

const THEME = "kay-inspector-theme";
const ICON = new URL("icon.svg", import.meta.url).href;

/** @type {{name: string, title: string, view: () => unknown, count?: () => number}[]} */
const VIEWS = [
    { name: "overview", title: "Overview", view: overview },
    ...RUNS ? [{ name: "runs", title: "Runs", view: runsView }] : [],
    { name: "flow", title: "Flow", view: flowView },
    { name: "handlers", title: "Handlers", view: handlersView },
    { name: "inboxes", title: "Inboxes", view: inboxesView, count: () => counter("inboxMessages") },
    { name: "timers", title: "Timers", view: timersView },
    { name: "dead-letters", title: "Dead letters", view: deadLettersView, count: () => counter("dead") },
    { name: "repair", title: "Repair", view: repairView, count: repairCount },
    { name: "storage", title: "Storage", view: storageView },
    { name: "import", title: "Import", view: importView },
    { name: "correct", title: "Correct", view: correctView },
    { name: "machines", title: "Machines", view: machinesView },
];

const systemIsDark = matchMedia("(prefers-color-scheme: dark)");
const theme = () => localStorage.getItem(THEME) ?? (systemIsDark.matches ? "dark" : "light");
const otherTheme = () => theme() === "dark" ? "light" : "dark";

function switchTheme() {
    localStorage.setItem(THEME, otherTheme());
    draw();
}

function stateBadge() {
    const { data = [], problem, unanswered = [] } = allSystems();
    const unusual = data.find(system => system.state !== "RUNNING")?.state;
    if (problem || unusual) {
        return badge(problem?.status === 401 ? "signed out" : problem ? "no answer" : String(unusual), "bad");
    }
    return unanswered.length ? badge("incomplete", "warn") : badge("running", "good");
}

function memoryShare() {
    const fullest = fullestMemory();
    if (!fullest) {
        return nothing;
    }
    const share = fullest.usedBytes / fullest.limitBytes;
    const where = fullest.machine ? ` on ${fullest.machine}` : "";
    const warning = fullest.full ? badge("memory full", "bad") : share < 2 / 3 ? nothing : badge("memory low", "warn");
    return html`(${Math.round(100 * share)} % of ${format.bytes(fullest.limitBytes)}${where}) ${warning}`;
}

/** The view of runs has another endpoint, and tells its rights itself. */
const isReadOnly = () => !access().data?.write && segments()[0] !== "runs";

function header() {
    const domains = (allSystems().data ?? []).map(each => [String(each.domain), format.origin(each)]);
    const memory = sum(systems().data ?? [], system => system.allocatedBytes);
    const instances = counter("instances");
    return html`<header>
        <button class="skip" @click=${() => document.querySelector("main")?.focus()}>Skip to the view</button>
        <a class="brand" href="#/"><img src=${ICON} alt="" width="17" height="17"><b>kay</b> ${settings.application}</a>
        ${stateBadge()}
        <span>${atLeast()}<b>${format.count(instances)}</b> ${instances === 1 ? "instance" : "instances"}</span>
        <span><b>${format.short(series("handled").at(-1))}</b> messages/s</span>
        <span><b>${format.bytes(memory)}</b> off heap ${memoryShare()}</span>
        <div class="tools">
            ${isCluster() ? select("show", "domain", parameter("domain"), [["", "all machines"], ...domains]) : nothing}
            ${zoneChoice()}
            ${settings.user}
            ${access().data?.values ? nothing : badge("values masked")}
            ${isReadOnly() ? badge("read-only") : nothing}
            <button class=${paused ? "primary" : ""} @click=${() => setPaused(!paused)}
                title="A paused page asks for nothing. The actors go on.">${paused ? "Resume" : "Pause"} page</button>
            <button @click=${switchTheme} aria-label="Switch to the ${otherTheme()} theme">◐</button>
        </div>
    </header>`;
}

/** @param {string[]} view @param {string} title @param {number} [count] */
const entry = (view, title, count) => html`
    <a href=${linkTo(view)} aria-current=${view.every((name, at) => segments()[at] === name) ? "page" : nothing}>
        <span>${title}</span> <small>${count ? format.short(count) : nothing}</small></a>`;

/** @param {string} title @param {string[]} names */
const types = (title, names) => names.length === 0 ? nothing
    : html`<p>${title}</p>${names.map(type => entry(["types", type], type, counter("instances", type)))}`;

const navigation = () => html`<nav aria-label="Views">
    <p>System</p>${VIEWS.map(({ name, title, count }) => entry([name], title, count?.()))}
    ${types("Types", typeNames().filter(type => !isOfKay(type)))}
    ${types("kay's own", typeNames().filter(type => isOfKay(type) && counter("instances", type) > 0))}
</nav>`;

/** @param {import("./http.js").Problem} problem */
const outOfDate = ({ status, message }) => html`<p class="warning" role="status">${message} What you see is out of date.
    ${status === 401 ? html`<a href=${location.href} target="_blank">Sign in</a>` : nothing}</p>`;

/** A link may outlive its domain, which then looks empty. */
function unknownDomain() {
    const { data, unanswered } = systems();
    return isCluster() && parameter("domain") && !data?.length && !unanswered?.length
        ? html`<p class="warning" role="status">The cluster has no domain ${parameter("domain")}.
            <a href=${linkWith({ domain: "" })}>Show all machines</a></p>` : nothing;
}

function page() {
    document.documentElement.dataset.theme = theme();
    const first = access().data ? systems() : access();
    if (!first.data) {
        return html`<main>${heading("kay inspector", "")}${loaded({ problem: first.problem }, () => nothing)}</main>`;
    }
    if (segments().length === 0) {
        const [largest] = typeNames().filter(type => !isOfKay(type))
            .sort((a, b) => counter("instances", b) - counter("instances", a));
        history.replaceState(null, "", linkTo(largest ? ["types", largest] : ["overview"]));
    }
    if (segments()[0] === "panics") { // an address in runbooks and bookmarks
        history.replaceState(null, "", location.hash.replace("panics", "repair"));
    }
    const [name, type] = segments();
    const shown = name === "types" && type ? { title: type, view: () => typeView(type) }
        : VIEWS.find(each => each.name === name);
    document.title = [panics().length && "Panic", shown?.title, settings.application, "kay"]
        .filter(Boolean).join(" · ");
    return html`${header()}${navigation()}
        <main tabindex="-1">
            ${first.problem ? outOfDate(first.problem) : unknownDomain()}
            ${name === "repair" ? nothing : panicAlert()}
            ${shown ? shown.view() : [heading("No such view", ""), empty("Choose one from the list.")]}
        </main>`;
}

addEventListener("keydown", event => {
    const where = document.getElementById("where");
    if (event.key === "/" && where && !(event.target instanceof HTMLInputElement)) {
        event.preventDefault();
        where.focus();
    }
});
systemIsDark.addEventListener("change", draw);
start(page);

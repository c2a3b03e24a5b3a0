import * as api from './api.js';
import {onPress} from './press.js';

const PERIOD_MILLIS = 1000;
const SOON_MILLIS = 150;
const whole = new Intl.NumberFormat('en');
const time = new Intl.DateTimeFormat('en', {timeStyle: 'medium'});

const on = machine => machine && ` on ${machine}`;

/** The name of the machine is empty if there is one only. */
const SCOPES = {
    SYSTEM: {title: (_, machine) => `${machine || 'The city'} is paused`,
        what: (_, machine) => machine ? 'that machine' : 'the whole system'},
    TYPE: {title: (type, machine) => `Every ${type.toLowerCase()}${on(machine)} is paused`,
        what: type => `the type ${type}`},
    INSTANCE: {title: (type, machine) => `A ${type.toLowerCase()}${on(machine)} is paused`,
        what: () => 'this one instance'},
};

const element = id => document.getElementById(id);

/** The first panic of any machine that is not resolved: its evidence, and the actions that resolve it. */
export class Panics {

    constructor() {
        this.all = [];
        this.panic = null;
        this.evidence = null;
        this.looks = 0;
        this.shown = 0;
        this.home = () => '';
        this.onfailure = () => {};
        this.onselect = () => {};
        this.say = () => {};
        element('panic-who').addEventListener('click', () => this.onselect(this.panic.id));
        const evidence = element('panic-evidence');
        evidence.addEventListener('toggle', () => evidence.scrollIntoView({block: 'nearest'}));
        for (const action of ['skip', 'retry', 'kill']) {
            onPress(element(`panic-${action}`), () => this.resolve(action));
        }
    }

    async run() {
        for (;;) {
            if (!document.hidden) {
                await this.look();
            }
            await new Promise(done => setTimeout(done, PERIOD_MILLIS));
        }
    }

    /** Looks when a handler has had time to throw. */
    async lookSoon() {
        await new Promise(done => setTimeout(done, SOON_MILLIS));
        await this.look();
    }

    /** Whether a panic holds up a car or bus. Ids begin with the number of their domain. */
    pauses({id, kind}) {
        return this.all.some(panic => panic.id.split('.')[0] === id.split('.')[0]
            && (panic.scope === 'SYSTEM' || (panic.scope === 'TYPE' ? panic.type.toLowerCase() === kind : panic.id === id)));
    }

    /** Looks now. Returns whether something is paused. */
    async look() {
        const look = ++this.looks;
        try {
            const all = await api.panics();
            const [first] = all;
            const waiting = first && await howManyWait(first);
            const evidence = first && (isSame(first, this.panic) ? this.evidence : await api.evidence(first));
            if (look > this.shown) { // else a later look has been quicker
                this.shown = look;
                this.show(all, evidence, waiting);
            }
            return first !== undefined;
        } catch (error) {
            if (error.status !== 404) { // else somebody has just resolved it
                this.onfailure(error);
            }
            return false;
        }
    }

    show(all, evidence, waiting) {
        const [first = null] = all;
        if (first) {
            if (!isSame(first, this.panic)) {
                this.showEvidence(first, evidence);
            }
            const scope = SCOPES[first.scope];
            const machine = first.machine || this.home();
            const title = scope.title(first.type, machine);
            if (element('panic-title').textContent !== title) { // a screen reader announces each change
                element('panic-title').textContent = title;
            }
            element('panic-scope').textContent = scope.what(first.type, machine);
            element('panic-count').textContent =
                all.length > 1 ? `the first of ${all.length}` : time.format(new Date(first.time));
            element('panic-waiting').textContent = whole.format(waiting);
        } else if (this.panic && !this.panic.machine) { // another machine may only have fallen silent
            this.say('The city has resumed.');
        }
        this.all = all;
        this.panic = first;
        this.evidence = evidence;
        element('panic').hidden = !first;
        document.body.classList.toggle('standing', all.some(({machine, scope}) => !machine && scope !== 'INSTANCE'));
    }

    showEvidence(panic, {before, after, stackTrace, actions}) {
        element('panic-who').textContent = `${panic.type} ${panic.id}`;
        element('panic-message').textContent = panic.message;
        element('panic-thrown').textContent = `${panic.exception.split('.').at(-1)}: ${panic.exceptionMessage}`;
        element('panic-worker').textContent = panic.worker;
        element('panic-turn').textContent = `${whole.format(panic.turn)} of ${panic.type} ${panic.partition}`;
        const names = [...new Set([...Object.keys(before), ...Object.keys(after)])];
        element('panic-state').replaceChildren(...names.map(name => row(name, before[name], after[name])));
        element('panic-trace').textContent = stackTrace.join('\n');
        for (const action of ['skip', 'retry', 'kill']) {
            element(`panic-${action}`).disabled = !actions.some(possible => possible.startsWith(action));
        }
    }

    async resolve(action) {
        try {
            await api.resolve(this.panic, this.evidence.actions.find(possible => possible.startsWith(action)));
        } catch (error) {
            this.onfailure(error);
        }
        await this.look();
    }
}

/** Each domain numbers its own panics, and begins again in a new process. */
function isSame(panic, other) {
    return panic.path === other?.path && panic.number === other.number && panic.time === other.time;
}

/** Messages that wait because of a panic. */
async function howManyWait(panic) {
    if (panic.scope === 'INSTANCE') {
        return api.setAside(panic);
    }
    return (await api.types(panic)).filter(({name}) => panic.scope === 'SYSTEM' || name === panic.type)
        .reduce((sum, {counters}) => sum + counters.inboxMessages, 0);
}

function row(name, before, after) {
    const line = document.createElement('tr');
    const head = document.createElement('th');
    head.scope = 'row';
    head.textContent = name;
    const cells = [before, after].map(value => {
        const cell = document.createElement('td');
        cell.textContent = typeof value === 'number' ? String(Math.round(value * 100) / 100) : String(value ?? '');
        return cell;
    });
    line.append(head, ...cells);
    // by content: a list in the one is never the same object as that in the other
    line.classList.toggle('changed', JSON.stringify(before) !== JSON.stringify(after));
    return line;
}

import * as api from './api.js';

const PERIOD_MILLIS = 1000;
/** One for each district, again from the first if there are more. */
const COLOURS = ['#5eead4', '#c4b5fd', '#fdba74', '#93c5fd', '#f9a8d4'];
const MISSING = '#ff8085';
const ARC_PIXELS = 46;
const whole = new Intl.NumberFormat('en', {maximumFractionDigits: 0});
const one = new Intl.NumberFormat('en', {minimumFractionDigits: 1, maximumFractionDigits: 1});

const element = id => document.getElementById(id);

/** The districts and their machines: in a list, and on the map with their borders and links. */
export class Districts {

    constructor(geometry, camera) {
        this.geometry = geometry;
        this.camera = camera;
        this.districts = [];
        this.crossed = new Map();
        this.onfailure = () => {};
        element('districts').hidden = geometry.borders.length === 0;
    }

    async run() {
        while (this.geometry.borders.length > 0) {
            if (!document.hidden) {
                await this.look();
            }
            await new Promise(done => setTimeout(done, PERIOD_MILLIS));
        }
    }

    async look() {
        try {
            this.districts = await api.districts();
            this.showList();
            this.showLaw(await api.conservation());
        } catch (error) {
            element('district-law').textContent = error.message ?? '';
            if (error.status !== 503) { // all machines are paused, or they have just begun to count
                this.onfailure(error);
            }
        }
    }

    /** Name of the machine that owns a district; empty if there is one machine only. */
    machine(district) {
        return this.districts[district]?.machine ?? '';
    }

    /** Name of the machine that serves this page; empty if there is one machine only. */
    home() {
        return this.districts.find(({home}) => home)?.machine ?? '';
    }

    colour(district) {
        return COLOURS[district % COLOURS.length];
    }

    showList() {
        element('users').textContent = whole.format(this.districts.reduce((sum, {users}) => sum + users, 0));
        element('road-count').textContent = whole.format(this.geometry.streetOf.length);
        element('district-list').replaceChildren(...this.districts.map((district, number) => {
            const {machine, state, home, page, users, ticksPerSecond} = district;
            const item = document.createElement('li');
            item.className = state;
            const mark = document.createElement('span');
            mark.className = 'mark';
            mark.style.background = this.colour(number);
            const name = document.createElement(page && !home ? 'a' : 'span');
            name.textContent = machine;
            if (name.href !== undefined) {
                name.href = page;
            }
            const what = document.createElement('small');
            what.textContent = state === 'missing' ? 'missing' : state === 'paused' ? 'paused by a panic'
                : `${whole.format(users)} · ${one.format(ticksPerSecond)} ticks/s`;
            item.append(mark, name, what);
            return item;
        }));
    }

    showLaw({usersAlive, onTheirWay, elsewhere, registered, holds, borders, missing}) {
        const now = performance.now();
        for (const {from, to, left} of borders) {
            const key = `${from} ${to}`;
            const before = this.crossed.get(key) ?? {left, now: now - PERIOD_MILLIS, rate: 0};
            const rate = (left - before.left) / (now - before.now) * 1000;
            this.crossed.set(key, {left, now, rate: before.rate + (Math.max(0, rate) - before.rate) / 3});
        }
        const law = element('district-law');
        law.classList.toggle('broken', !holds);
        const absent = this.districts.filter(({state}) => state === 'missing' || state === 'paused');
        const waiting = elsewhere === 0 ? ''
            : ` + ${whole.format(elsewhere)} wait for ${absent.map(({machine}) => machine).join(' and ') || 'a machine'}`;
        law.textContent = `${whole.format(usersAlive)} drive + ${whole.format(onTheirWay)} cross a border${waiting}`
            + ` ${holds ? '=' : '≠'} ${whole.format(registered)} that set out.`;
        const note = element('district-missing');
        note.hidden = missing.length === 0;
        note.textContent = `Missing: ${missing.join(', ')}. Its cars are kept on its disk, and others turn back at its border.`;
    }

    /** Draws borders, the names of the owners, and arcs for the links between them. */
    draw(context) {
        const {camera, geometry, districts} = this;
        if (districts.length === 0) {
            return;
        }
        const {west, east, north} = geometry.bounds;
        const edges = [west, ...geometry.borders, east];
        const lines = [0, ...geometry.borders.map(border => camera.toScreenX(border)), camera.width];
        context.save();
        districts.forEach(({state}, number) => {
            context.globalAlpha = state === 'missing' ? 0.16 : 0.05;
            context.fillStyle = state === 'missing' ? MISSING : this.colour(number);
            context.fillRect(lines[number], 0, lines[number + 1] - lines[number], camera.height);
        });
        context.globalAlpha = 1;
        context.strokeStyle = 'rgb(228 235 247 / 55%)';
        context.lineWidth = 1.5;
        context.setLineDash([8, 7]);
        for (const x of lines.slice(1, -1)) {
            context.beginPath();
            context.moveTo(x, 0);
            context.lineTo(x, camera.height);
            context.stroke();
        }
        context.setLineDash([]);
        const places = edges.slice(1).map((edge, i) => ({x: camera.toScreenX((edges[i] + edge) / 2),
            y: Math.max(camera.toScreenY(north), 64) + 18}));
        this.drawLinks(context, places);
        districts.forEach((district, number) => this.drawName(context, district, places[number], this.colour(number)));
        context.restore();
    }

    drawName(context, {machine, state}, {x, y}, colour) {
        context.font = '600 13px ui-sans-serif, system-ui, sans-serif';
        context.textAlign = 'center';
        context.textBaseline = 'middle';
        const text = state === 'missing' ? `${machine} is missing` : state === 'paused' ? `${machine} is paused`
            : state === 'home' && this.camera.width > 640 ? `${machine}, this machine` : machine;
        const half = context.measureText(text).width / 2 + 10;
        context.fillStyle = 'rgb(12 17 27 / 88%)';
        context.strokeStyle = state === 'missing' ? MISSING : colour;
        context.beginPath();
        context.roundRect(x - half, y - 12, 2 * half, 24, 12);
        context.fill();
        context.stroke();
        context.fillStyle = state === 'missing' ? MISSING : '#e4ebf7';
        context.fillText(text, x, y + 0.5);
    }

    /** An arc for each pair of machines, with the time to the other and back, and the cars that cross in a second. */
    drawLinks(context, places) {
        const {districts} = this;
        districts.forEach((district, i) => {
            for (let j = i + 1; j < districts.length; j++) {
                const link = district.links.find(({machine}) => machine === districts[j].machine)
                    ?? districts[j].links.find(({machine}) => machine === district.machine);
                const connected = link?.connected && district.state !== 'missing' && districts[j].state !== 'missing';
                this.drawLink(context, places[i], places[j], (j - i) * ARC_PIXELS,
                    connected ? `${this.rate(district, districts[j])} cars/s · ${one.format(link.roundTripMicros / 1000)} ms`
                        : 'no link', connected);
            }
        });
    }

    rate({machine: from}, {machine: to}) {
        return whole.format([`${from} ${to}`, `${to} ${from}`]
            .reduce((sum, key) => sum + (this.crossed.get(key)?.rate ?? 0), 0));
    }

    drawLink(context, from, to, height, text, connected) {
        const x = (from.x + to.x) / 2;
        const y = from.y + height;
        context.strokeStyle = connected ? 'rgb(124 199 255 / 75%)' : MISSING;
        context.lineWidth = 1.5;
        context.setLineDash(connected ? [] : [3, 5]);
        context.beginPath();
        context.moveTo(from.x, from.y);
        context.quadraticCurveTo(x, from.y + 2 * height, to.x, to.y);
        context.stroke();
        context.setLineDash([]);
        context.font = '12px ui-sans-serif, system-ui, sans-serif';
        context.textAlign = 'center';
        context.textBaseline = 'middle';
        const half = context.measureText(text).width / 2 + 6;
        context.fillStyle = 'rgb(12 17 27 / 80%)';
        context.fillRect(x - half, y - 9, 2 * half, 18);
        context.fillStyle = connected ? '#b9dcff' : MISSING;
        context.fillText(text, x, y + 0.5);
    }
}

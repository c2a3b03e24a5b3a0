import {Move} from './geometry.js';
import {COLOURS} from './traffic.js';
import * as api from './api.js';
import {onPress} from './press.js';

const SILENCE_MILLIS = 2500;
const RETRY_MILLIS = 1000;
const whole = new Intl.NumberFormat('en', {maximumFractionDigits: 0});
const kilometres = new Intl.NumberFormat('en', {minimumFractionDigits: 1, maximumFractionDigits: 1});

const element = id => document.getElementById(id);

/** The selected car: its state in a panel, renewed ten times a second, and its place on the map. */
export class Panel {

    constructor(geometry, camera) {
        this.geometry = geometry;
        this.camera = camera;
        this.id = null;
        this.car = null;
        this.move = null;
        this.received = 0;
        this.interval = 1;
        this.events = null;
        this.timer = 0;
        this.following = false;
        this.onfailure = () => {};
        this.oncrash = async () => {};
        this.isPaused = () => false;
        this.machineOf = () => '';
        element('panel-close').addEventListener('click', () => this.close());
        element('panel-ahead').addEventListener('click', () => this.select(this.car.ahead));
        onPress(element('panel-crash'), () => this.crash());
        onPress(element('panel-remove'), () => this.remove());
        element('panel-follow').addEventListener('click', () => this.follow(!this.following));
        document.addEventListener('keydown', event => {
            if (event.key === 'Escape') {
                this.close();
            }
        });
    }

    select(id) {
        this.forget();
        this.id = id;
        this.listen();
    }

    /** Not the browser but {@link check} tries again, as the car may have another id by then. */
    listen() {
        const events = api.follow(this.id);
        events.onmessage = event => this.show(JSON.parse(event.data));
        events.onerror = () => {
            events.close();
            this.check(events);
        };
        this.events = events;
    }

    forget() {
        clearTimeout(this.timer);
        this.events?.close();
        this.events = null;
        this.id = null;
        this.car = null;
        this.move = null;
    }

    close() {
        this.forget();
        this.follow(false);
        element('panel').hidden = true;
    }

    follow(following) {
        this.following = following;
        element('panel-follow').setAttribute('aria-pressed', String(following));
    }

    async crash() {
        await this.attempt(async () => {
            await api.crash(this.id);
            await this.oncrash();
        });
    }

    async remove() {
        await this.attempt(() => api.remove(this.id));
    }

    async attempt(action) {
        try {
            await action();
        } catch (error) {
            this.onfailure(error);
        }
    }

    /** These events have ended or never came. Unless the car has gone, it is followed again when it answers. */
    async check(events) {
        const status = await api.car(this.id).then(() => 200, error => error.status);
        if (events !== this.events) {
            return;
        }
        clearTimeout(this.timer);
        if (status === 404) {
            this.follow(false);
            this.showUnknown('gone');
        } else {
            this.showUnknown('silent');
            this.timer = setTimeout(() => this.listen(), RETRY_MILLIS);
        }
    }

    show(car) {
        this.id = car.id; // another one once it has crossed a border
        const now = performance.now();
        const to = {road: car.road, metres: car.position};
        const from = this.move && this.car ? this.move.to : to;
        this.move = new Move(this.geometry, from, to);
        this.interval = Math.min(1000, Math.max(30, now - this.received));
        this.received = now;
        this.car = car;
        element('panel').hidden = false;
        const paused = this.isPaused(car);
        note(paused ? 'paused' : null);
        clearTimeout(this.timer);
        if (this.geometry.borders.length > 0) {
            this.timer = setTimeout(() => this.showUnknown('silent'), SILENCE_MILLIS);
        }
        element('panel-title').textContent = car.kind === 'bus' ? 'Bus' : 'Car';
        const machine = this.machineOf(this.geometry.district(car.road));
        element('panel-machine').hidden = !machine;
        element('panel-district').textContent = machine;
        element('panel-street').textContent = [car.street, car.roadClass].filter(text => text).join(' · ');
        element('panel-speed').textContent = whole.format(paused ? 0 : car.speed);
        element('panel-limit').textContent = whole.format(car.limit);
        element('panel-flow').textContent = car.flow;
        element('panel-position').textContent =
            `${whole.format(car.position)} of ${whole.format(this.geometry.length(car.road))} m`;
        const away = Math.hypot(car.destination.x - car.at.x, car.destination.y - car.at.y);
        element('panel-distance').textContent = `${kilometres.format(away / 1000)} km`;
        element('panel-trips').textContent = whole.format(car.trips);
        element('panel-ahead').textContent = car.ahead || 'nobody';
        element('panel-id').textContent = car.id;
        enable(true);
        element('panel-ahead').disabled = !car.ahead;
        element('panel-crash').disabled = paused;
    }

    /** Shows why nothing is known of the car any more, in place of its last state. */
    showUnknown(reason) {
        this.move = null;
        element('panel').hidden = false;
        element('panel-id').textContent = this.id;
        note(reason);
        enable(false);
    }

    /** Draws the selected car with a ring around it, and the line to where it goes. */
    draw(context, now) {
        if (!this.move) {
            return;
        }
        const {camera, car} = this;
        const out = this.move.at(Math.min(1.1, (now - this.received) / this.interval), {});
        if (this.following) {
            camera.centre(out.x, out.y);
        }
        const px = camera.toScreenX(out.x);
        const py = camera.toScreenY(out.y);
        const tx = camera.toScreenX(car.destination.x);
        const ty = camera.toScreenY(car.destination.y);
        context.lineWidth = 1.2;
        context.strokeStyle = 'rgb(255 255 255 / 35%)';
        context.setLineDash([2, 6]);
        context.beginPath();
        context.moveTo(px, py);
        context.lineTo(tx, ty);
        context.stroke();
        context.setLineDash([]);
        context.fillStyle = '#fff';
        context.beginPath();
        context.arc(tx, ty, 4, 0, 2 * Math.PI);
        context.fill();
        context.lineWidth = 2;
        context.strokeStyle = '#fff';
        context.beginPath();
        context.arc(px, py, 10, 0, 2 * Math.PI);
        context.stroke();
        context.fillStyle = COLOURS[['free', 'dense', 'crowded', 'jammed'].indexOf(car.flow)];
        context.beginPath();
        context.arc(px, py, 4, 0, 2 * Math.PI);
        context.fill();
    }
}

/** Shows one of the notes, or none. */
function note(name) {
    for (const each of ['gone', 'paused', 'silent']) {
        element(`panel-${each}`).hidden = each !== name;
    }
    element('panel').classList.toggle('unknown', name === 'gone' || name === 'silent');
}

function enable(alive) {
    for (const button of ['follow', 'crash', 'remove', 'ahead']) {
        element(`panel-${button}`).disabled = !alive;
    }
}

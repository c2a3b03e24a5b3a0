// Gives a test the means to send a value with the page's checks, and without them.
import { Board, Lockable, Cabinet, Watcher } from './pages/io.kay.spring.boot.browser.js';
import { Kay, idText, none, parseId } from './pages/kay.js';
import { id, int, later, list, long, record } from './pages/schema.js';

const [board, cabinet] = location.hash.slice(1).split(',').map(parseId);
/** @type {string[]} */
const refused = [];
const kay = await Kay.connect({ timeout: 60_000, refused: error => refused.push(error.message) });
const watcher = kay.actor(Watcher, { posted() {}, seen: () => 0, moved() {} });

/** @param {number} levels */
const nest = levels => ({ inside: levels > 1 ? [nest(levels - 1)] : [] });

const valid = {
    at: { epochSecond: 0n, nano: 0 }, took: { seconds: 0n, nano: 0 }, day: { epochDay: 0n }, nest: nest(1),
    board: none, lockable: none, watcher: none,
};
const unchecked = { Nest: record({ inside: list(later(() => unchecked.Nest)) }) };
unchecked.Values = record({
    at: record({ epochSecond: long, nano: int }), took: record({ seconds: long, nano: int }),
    day: record({ epochDay: long }), nest: unchecked.Nest, board: id, lockable: id, watcher: id,
});

/** @param {Promise<unknown>} asked */
const verdict = asked => asked.then(() => 'accepted', ({ name, reason, message }) =>
    message.includes('refused by the server: ') ? 'refused by the server'
        : name === 'InvalidValueError' || reason === 'refused' ? 'refused at the call' : message);

/**
 * @param {'Values' | 'Nest'} name
 * @param {object} change
 */
function verdicts(name, change) {
    const { type, value } = Cabinet[name]({ ...valid, ...change });
    return Promise.all([type, { ...type, content: unchecked[name] }]
        .map(each => verdict(kay.ask(cabinet, { type: each, value }, 60_000))));
}

/** @param {object} change */
const key = change => Cabinet.key({
    row: 'Ä☀', number: 1, serial: -2n, size: 'LARGE', site: { name: 'hall', owner: { high: 3n, low: -4n } }, ...change,
});

Object.assign(window, {
    Board, Kay, Lockable, Cabinet, board, idText, kay, key, cabinet, nest, parseId, refused, verdicts, watcher,
});

// Stays connected to the board that the address names. Tests call post and ask, and read starts and posted.
import { Board, Watcher } from './pages/io.kay.spring.boot.browser.js';
import { keepConnected, parseId } from './pages/kay.js';

const board = parseId(location.hash.slice(1));
window.Board = Board;
window.starts = 0;
window.posted = [];

keepConnected(async kay => {
    const watcher = kay.actor(Watcher, {
        posted({ text }) { window.posted.push(text); },
        seen: () => window.posted.length,
        moved() {},
    });
    kay.send(board, Board.Subscribe({ watcher }));
    await kay.ask(board, Board.Posts());
    window.post = text => kay.send(board, Board.Post({ text }));
    window.ask = (question, components) => kay.ask(board, Board[question](components));
    window.starts++;
});

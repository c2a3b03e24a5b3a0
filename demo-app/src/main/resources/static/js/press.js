/**
 * Has a button do something once for each press. The second click of a double click is ignored, also if the first one has
 * hit another button at that place, and so is each click while the action is under way.
 *
 * @param {HTMLElement} button
 * @param {() => Promise<void>} action
 */
export function onPress(button, action) {
    let busy = false;
    button.addEventListener('click', async event => {
        if (busy || event.detail > 1) {
            return;
        }
        busy = true;
        try {
            await action();
        } finally {
            busy = false;
        }
    });
}

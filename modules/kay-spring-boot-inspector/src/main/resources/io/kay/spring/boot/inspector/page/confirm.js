// Nothing is changed without a second question.
import { Problem } from "./http.js";
import { html, nothing, render } from "./lit-html.js";
import { setPaused } from "./live.js";
import { onSubmit, warning } from "./parts.js";

// A question belongs to the view that has asked it, and the browser's Back works behind a dialog.
addEventListener("hashchange", () => document.querySelectorAll("dialog").forEach(dialog => dialog.close()));

/**
 * The explanation and the action must know their target already, and not read it from the address or a form.
 * @param {string} title also the text of the button
 * @param {() => unknown} explanation is drawn with the page, as the keys of its ids may arrive later
 * @param {() => Promise<unknown>} action
 * @param {string} [typed] what the viewer must type, if the action destroys something
 */
export function confirm(title, explanation, action, typed) {
    const dialog = document.createElement("dialog");
    dialog.ariaLabel = title;
    let busy = false;
    let problem = "";

    const submit = onSubmit(async text => {
        busy = !typed || text.trim() === typed;
        problem = busy ? "" : `Type ${typed} first.`;
        show();
        if (!busy) {
            return;
        }
        try {
            await action();
            dialog.close();
            setPaused(false);
        } catch (failure) {
            busy = false;
            problem = Problem.of(failure).message;
            open(); // it may have been closed meanwhile
        }
    });
    const show = () => render(html`
        <form @submit=${submit}>
            <h2>${title}?</h2>
            ${explanation()}
            ${typed ? html`<label>Type ${typed} to confirm <input autocomplete="off"></label>` : nothing}
            ${warning(busy ? "This is under way, and goes on if you close the question." : problem)}
            <div class="tools">
                <button type="button" ?autofocus=${!typed}
                    @click=${() => dialog.close()}>${busy ? "Close" : "Cancel"}</button>
                <button class=${typed ? "danger" : "primary"} ?disabled=${busy}>${title}</button>
            </div>
        </form>`, dialog);
    const open = () => {
        show();
        if (!dialog.open) {
            addEventListener("drawn", show);
            document.body.prepend(dialog);
            dialog.showModal();
        }
    };

    dialog.addEventListener("close", () => {
        removeEventListener("drawn", show);
        dialog.remove();
    });
    open();
}

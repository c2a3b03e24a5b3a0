// Nothing is changed without a second question.
import { Problem } from "./http.js";
import { html, nothing, render } from "./lit-html.js";
import { setPaused } from "./live.js";
import { onSubmit, warning } from "./parts.js";

// A question belongs to the view that has asked it, and the browser's Back works behind a dialog.
addEventListener("hashchange", () => document.querySelectorAll("dialog").forEach(dialog => dialog.close()));

/**
 * @param {string} title also the text of the button
 * @param {unknown} explanation
 * @param {() => Promise<unknown>} action must know its target already, and not read it from the address or a form
 * @param {string} [typed] what the viewer must type, if the action destroys something
 */
export function confirm(title, explanation, action, typed) {
    const dialog = document.createElement("dialog");
    dialog.ariaLabel = title;
    dialog.addEventListener("close", () => dialog.remove());

    const submit = onSubmit(async text => {
        if (typed && text.trim() !== typed) {
            show(false, `Type ${typed} first.`);
            return;
        }
        show(true);
        try {
            await action();
            dialog.close();
            setPaused(false);
        } catch (failure) {
            show(false, Problem.of(failure).message);
            open(); // it may have been closed meanwhile
        }
    });
    /** @param {boolean} busy @param {string} [problem] */
    const show = (busy, problem) => render(html`
        <form @submit=${submit}>
            <h2>${title}?</h2>
            ${explanation}
            ${typed ? html`<label>Type ${typed} to confirm <input autocomplete="off"></label>` : nothing}
            ${warning(busy ? "This is under way, and goes on if you close the question." : problem)}
            <div class="tools">
                <button type="button" ?autofocus=${!typed}
                    @click=${() => dialog.close()}>${busy ? "Close" : "Cancel"}</button>
                <button class=${typed ? "danger" : "primary"} ?disabled=${busy}>${title}</button>
            </div>
        </form>`, dialog);

    const open = () => {
        if (!dialog.open) {
            document.body.prepend(dialog);
            dialog.showModal();
        }
    };

    show(false);
    open();
}

/// <reference types="vitepress/client" />
import theme from "vitepress/theme";
import "./style.css"; // after the theme, whose values it replaces

/** @type {import("vitepress").Theme} */
export default {
    extends: theme,
    enhanceApp({ router }) {
        // The search finds the Javadoc in a page that has only its text. The anchor is the path of the real one.
        router.onBeforeRouteChange = to => {
            const javadoc = to.replace(/\/javadoc\.html#(io\/[\w/.-]+)$/, "/api/$1.html");
            if (javadoc !== to) {
                globalThis.location.assign(javadoc);
            }
            return javadoc === to;
        };
    },
};

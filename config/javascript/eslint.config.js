import js from "@eslint/js";
import globals from "globals";

/** @type {import("eslint").Linter.Config[]} */
export default [
    js.configs.recommended,
    { rules: { "eqeqeq": "error", "no-var": "error", "prefer-const": "error" } },
    { ignores: ["config/**", "site/**"], languageOptions: { globals: globals.browser } },
    { files: ["config/**", "site/**", "**/src/test/**"], languageOptions: { globals: globals.node } },
];

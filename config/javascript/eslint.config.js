import js from "@eslint/js";
import globals from "globals";

/** @type {import("eslint").Linter.Config[]} */
export default [
    js.configs.recommended,
    { rules: { "eqeqeq": "error", "no-var": "error", "prefer-const": "error" } },
    { ignores: ["config/**"], languageOptions: { globals: globals.browser } },
    { files: ["config/**", "**/src/test/**"], languageOptions: { globals: globals.node } },
];

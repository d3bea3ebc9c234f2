// Faults, and the house rules. Formatting is the author's.
import { createRequire } from "node:module";

const require = createRequire(new URL("../target/lint/", import.meta.url));
const js = require("@eslint/js");
const globals = require("globals");

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
    rules: {
      "max-len": ["error", { code: 120 }],
      "no-var": "error",
      "prefer-const": "error",
      eqeqeq: "error"
    }
  },
  { files: ["clients/node/**/*.js"], languageOptions: { sourceType: "commonjs" } }
];

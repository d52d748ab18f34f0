/**
 * Preloaded by the installed package, because npm ignores the `overrides` of a dependency. Moleculer's transporter and
 * moleculer-db's adapter would load the old drivers that they name, or find none; with this they get ours.
 */
import { createRequire, registerHooks } from "node:module";
import { pathToFileURL } from "node:url";

const require = createRequire(import.meta.url);
const { overrides } = require("../../package.json") as { overrides: object };
const ours = new Map(
  Object.keys(overrides).map((name) => [name, pathToFileURL(require.resolve(name)).href]),
);

registerHooks({
  resolve(specifier, context, next) {
    const url = ours.get(specifier);
    return url ? { url, shortCircuit: true } : next(specifier, context);
  },
});

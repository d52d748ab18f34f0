/**
 * Makes all imports of the packages listed under `overrides` in our package.json resolve to our versions. The installed
 * package preloads this file, because npm ignores the `overrides` of a dependency. Without it, Moleculer's transporter
 * and moleculer-db's adapter would load their own older drivers, or find none.
 */
import { createRequire, registerHooks } from "node:module";
import { pathToFileURL } from "node:url";

const require = createRequire(import.meta.url);
const { overrides } = require("../../package.json") as { overrides: object };
const overrideUrls = new Map(
  Object.keys(overrides).map((name) => [name, pathToFileURL(require.resolve(name)).href]),
);

registerHooks({
  resolve(specifier, context, next) {
    const url = overrideUrls.get(specifier);
    return url ? { url, shortCircuit: true } : next(specifier, context);
  },
});

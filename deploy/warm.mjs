/**
 * Loads every module of a node once to fill the image's compile cache (NODE_COMPILE_CACHE). A single TypeScript file
 * that is missing there makes every node load the type stripper, which takes more than 10 MB.
 */
import { globSync } from "node:fs";
import { createRequire } from "node:module";

// Moleculer's runner loads these with `require`, which has other cache entries than `import`.
const require = createRequire(import.meta.url);
for (const file of globSync("services/*/*.service.ts")) require(`../${file}`);
try {
  require("../moleculer.config.ts");
} catch {
  // The configuration is compiled before it fails for lack of settings.
}
// Some modules are loaded on demand. Workers can only run in a thread of their own.
const files = globSync("{mixins,services}/**/*.ts", { exclude: ["**/*-worker.ts"] });
for (const file of files) await import(`../${file}`);
process.exit(0);

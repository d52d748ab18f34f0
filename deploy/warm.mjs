/** Loads the modules of a node's start once, to fill the image's compile cache (NODE_COMPILE_CACHE). */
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
process.exit(0);

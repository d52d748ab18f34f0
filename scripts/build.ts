/** Writes `dist/`, which the package and the image run. */
import { join } from "node:path";
import { build } from "./lib/build.ts";
import { buildPortal } from "./lib/build-portal.ts";
import { ROOT } from "./lib/folders.ts";

await buildPortal();
build(ROOT, join(ROOT, "dist"));

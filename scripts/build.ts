/** Writes `dist/`, which the package and the image run. It needs no dependencies. */
import { join } from "node:path";
import { build } from "./lib/build.ts";
import { ROOT } from "./lib/folders.ts";

build(ROOT, join(ROOT, "dist"));

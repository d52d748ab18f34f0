/** Writes `dist/`, which the package and the image run. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "./lib/build.ts";
import { buildPortal } from "./lib/build-portal.ts";
import { ROOT } from "./lib/folders.ts";
import { renderProductLicences } from "./lib/licences.ts";

await buildPortal();
build(ROOT, join(ROOT, "dist"));
writeFileSync(join(ROOT, "dist/LICENSES.txt"), renderProductLicences(ROOT));

/** Builds the product into `dist/`, which is the code that the npm package and the container image run. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { bundlePackages } from "./bundle.ts";
import { renderProductLicences } from "./licences.ts";
import { buildPortal } from "./portal.ts";
import { build } from "./product.ts";
import { copyVendored } from "./vendored.ts";

await buildPortal();
build(ROOT, join(ROOT, "dist"));
await bundlePackages(ROOT, join(ROOT, "dist"));
copyVendored(ROOT, join(ROOT, "dist"));
writeFileSync(join(ROOT, "dist/LICENSES.txt"), renderProductLicences(ROOT));

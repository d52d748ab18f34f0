/** Builds the library into `mixins/dist/`. npm runs this script before it packs the library. */
import { fileURLToPath } from "node:url";
import { buildLibrary } from "./library.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
await buildLibrary(root, `${root}mixins/dist`);

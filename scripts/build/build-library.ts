/** Writes `mixins/dist/`, for `npm pack` of the library. */
import { fileURLToPath } from "node:url";
import { buildLibrary } from "./library.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
await buildLibrary(root, `${root}mixins/dist`);

/** Where the code is, and where its data and settings are. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** True in the package and in the image, false in a checkout. */
export const IS_BUILT: boolean = import.meta.url.endsWith(".js");

/** The root of the code: the checkout, or its build. */
export const ROOT: string = fileURLToPath(new URL("../../", import.meta.url));

/** Holds `.env` and `.data`. A package must not keep them in its own folder, which the next install replaces. */
export const WORK_DIR: string = IS_BUILT ? process.cwd() : ROOT;

/** Server programs that had to be downloaded. */
export const BIN_DIR: string = join(WORK_DIR, ".data", "bin");

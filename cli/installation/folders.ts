/** The folders that contain the code, the data and the settings. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * Whether this is compiled code, as in the npm package and the Docker image. It is false in a git checkout, which runs
 * the TypeScript sources.
 */
export const IS_BUILT: boolean = import.meta.url.endsWith(".js");

/** The root folder of the code, either of the git checkout or of the compiled package. */
export const ROOT: string = fileURLToPath(new URL("../../", import.meta.url));

/**
 * The folder that contains `.env` and `.data`. The installed package uses the current directory, because the next `npm
 * install` replaces the package's own folder.
 */
export const WORK_DIR: string = IS_BUILT ? process.cwd() : ROOT;

/** The folder for the MongoDB and RabbitMQ programs that Residents has downloaded. */
export const BIN_DIR: string = join(WORK_DIR, ".data", "bin");

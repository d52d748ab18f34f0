import { mkdirSync } from "node:fs";
import { getField } from "#backbone/basics";
import { StartError } from "../terminal/say.ts";

/**
 * Creates a folder and its missing parents, accessible only to the current user.
 * @throws StartError if a folder can't be created
 */
export function makeFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw new StartError(
      `The folder ${folder} can't be created (${getField(error, "code")})`,
      "choose one that this user can write to, on a disk with free space",
    );
  }
}

import { mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { getField } from "#backbone/basics";
import { StartError } from "../terminal/say.ts";

/**
 * Creates a folder and its missing parents, accessible only to the current user. Node's option `recursive` is not used,
 * because it hangs for paths below /proc.
 * @throws StartError if a folder can't be created
 */
export function makeFolder(folder: string): void {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return;
  makeFolder(dirname(folder));
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    throw new StartError(
      `The folder ${folder} can't be created (${getField(error, "code")})`,
      "choose one that this user can write to, on a disk with free space",
    );
  }
}

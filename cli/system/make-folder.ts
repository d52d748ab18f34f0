import { mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { partOf } from "#backbone/basics";
import { StartError } from "../terminal/say.ts";

/**
 * Creates missing parent folders one by one, because Node's `recursive` never returns below /proc.
 * @throws StartError
 */
export function makeFolder(folder: string): void {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return;
  makeFolder(dirname(folder));
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    throw new StartError(
      `The folder ${folder} can't be created (${partOf(error, "code")})`,
      "choose one that this user can write to, on a disk with free space",
    );
  }
}

/** Finds the folder of the language model for the commands. */
import type { Env } from "#shared/settings/env";
import { findModelFolder, isInstalled } from "../../services/ai/encoder/files.ts";
import { readEnv } from "../../services/settings.ts";
import { commandLine } from "../installation/command-line.ts";
import { WORK_DIR } from "../installation/folders.ts";
import { loadIntoEnvironment } from "../installation/load-settings.ts";
import { StartError, say } from "../terminal/say.ts";

/**
 * Returns the folder of the language model. Only two settings are read, so that this also works while a Docker image is
 * built, where the production settings are missing.
 * @throws StartError if the model is turned off
 */
export function loadModelFolder(): string {
  loadIntoEnvironment(WORK_DIR, ["AI_MODEL_DIR", "DATA_DIR"]);
  const { AI_MODEL_DIR, DATA_DIR } = process.env;
  const folder = findModelFolder(readEnv({ AI_MODEL_DIR, DATA_DIR }), WORK_DIR);
  if (folder === null)
    throw new StartError("AI_MODEL_DIR is off", "remove that setting, or name a folder");
  return folder;
}

export function printIfModelMissing(env: Env): void {
  const folder = findModelFolder(env, WORK_DIR);
  if (folder !== null && !isInstalled(folder))
    say(
      `language model: none, so rules alone look for abuse and danger; \`${commandLine("model")}\` gets it (480 MB)`,
    );
}

/** Where the commands find the language model. */
import type { Env } from "#shared/settings/env";
import { findModelFolder, isInstalled } from "../../services/ai/encoder/files.ts";
import { readEnv } from "../../services/settings.ts";
import { commandLine } from "../installation/command-line.ts";
import { WORK_DIR } from "../installation/folders.ts";
import { intoEnvironment } from "../installation/load-settings.ts";
import { StartError, say } from "../terminal/say.ts";

/** Needs none of the settings that production requires, so it also works while an image is built. @throws StartError */
export function loadModelFolder(): string {
  intoEnvironment(WORK_DIR, ["AI_MODEL_DIR", "DATA_DIR"]);
  const { AI_MODEL_DIR, DATA_DIR } = process.env;
  const folder = findModelFolder(readEnv({ AI_MODEL_DIR, DATA_DIR }), WORK_DIR);
  if (folder === null)
    throw new StartError("AI_MODEL_DIR is off", "remove that setting, or name a folder");
  return folder;
}

export function sayIfModelIsMissing(env: Env): void {
  const folder = findModelFolder(env, WORK_DIR);
  if (folder !== null && !isInstalled(folder))
    say(
      `language model: none, so rules alone look for abuse and danger; \`${commandLine("model")}\` gets it (480 MB)`,
    );
}

/** Installs the language model of the AI service, from the Hugging Face Hub or from a folder. */
import { parseArgs } from "node:util";
import { isInstalled } from "../../services/ai/encoder/files.ts";
import { loadModelFolder } from "../model/folder.ts";
import { installModel } from "../model/install.ts";
import { run, say } from "../terminal/say.ts";

run(async () => {
  const { values } = parseArgs({
    options: { from: { type: "string" }, force: { type: "boolean" } },
  });
  const folder = loadModelFolder();
  if (isInstalled(folder) && !values.force)
    say(`language model: already in ${folder}; --force installs it again`);
  else await installModel(folder, values.from);
});

/**
 * Trains the classifiers that detect abuse and danger in the language model's embeddings. With `--validate` or
 * `--measure`, prints their accuracy instead. docs/contributors/measuring-rules.md explains the options.
 */
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { loadModelFolder } from "../../cli/model/folder.ts";
import { run, StartError, say } from "../../cli/terminal/say.ts";
import { isInstalled } from "../../services/ai/encoder/files.ts";
import { ABUSE_HEAD } from "../../services/ai/encoder/heads.ts";
import { createCachedEmbed } from "./model/cache.ts";
import { printMeasurement, printValidation } from "./model/figures.ts";
import { formatHead, readAbuseSets, trainAbuse, trainDanger } from "./model/heads.ts";
import { readReports } from "./triage/train.ts";

run(async () => {
  const {
    sets,
    validate,
    measure,
    "danger-only": keepsAbuse,
  } = parseArgs({
    options: {
      sets: { type: "string" },
      validate: { type: "boolean" },
      "danger-only": { type: "boolean" },
      measure: { type: "boolean" },
    },
  }).values;
  if (!sets)
    throw new StartError(
      "--sets is missing",
      "name the folder with the clones of the public data sets",
    );
  const folder = loadModelFolder();
  if (!isInstalled(folder))
    throw new StartError("The language model is missing", "run `npm run model`");
  const embed = createCachedEmbed(folder, sets);
  say("embedding the texts, which takes minutes the first time");
  if (validate) return printValidation(embed, sets);
  if (measure) return printMeasurement(embed, sets);
  const abuse = keepsAbuse
    ? ABUSE_HEAD.trim()
    : formatHead(await trainAbuse(embed, readAbuseSets(sets)));
  const danger = formatHead(await trainDanger(embed, readReports()));
  writeFileSync(
    new URL("../../services/ai/encoder/heads.ts", import.meta.url),
    `/** Written by \`npm run model:train\`. docs/contributors/measuring-rules.md credits the data sets. */
export const ABUSE_HEAD: string = \`\n${abuse}\n\`;
export const DANGER_HEAD: string = \`\n${danger}\n\`;\n`,
  );
  say("the heads are written");
});

/**
 * Trains the built-in classifier that finds a ticket's category and danger, and writes its weights to a data file.
 * With `--validate`, prints its accuracy on examples that it was not trained on instead.
 */
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { findRealWords } from "./triage/real-words.ts";
import { isDanger, readReports, train } from "./triage/train.ts";
import { type ClassifiedExample, validate } from "./triage/validate.ts";

function printScore(
  label: string,
  results: readonly ClassifiedExample[],
  isRight: (result: ClassifiedExample) => boolean,
): void {
  console.log(`${label}: ${results.filter(isRight).length} of ${results.length}`);
}

const writeDangerFile = (name: string, content: string): void =>
  writeFileSync(
    new URL(`../../services/shared/danger/${name}`, import.meta.url),
    content,
  );

const { values: options } = parseArgs({
  options: { validate: { type: "boolean" }, words: { type: "string", multiple: true } },
});
if (options.validate) {
  const results = validate(readReports());
  for (const { label, found, text } of results)
    if (label !== found) console.log(`${label}, not ${found}: ${text}`);
  const dangers = results.filter(({ label }) => isDanger(label));
  const otherReports = results.filter(({ label }) => !isDanger(label));
  printScore("Category and danger right", results, ({ label, found }) => label === found);
  printScore("Dangers raised", dangers, ({ found }) => isDanger(found));
  printScore(
    "Dangers with the advice for their kind",
    dangers,
    (result) => result.isSure && result.found === result.label,
  );
  printScore(
    "Dangers with no advice for another kind",
    dangers,
    (result) => !result.isSure || result.found === result.label,
  );
  printScore("Other reports not raised", otherReports, ({ found }) => !isDanger(found));
} else if (options.words)
  writeDangerFile(
    "real-words.ts",
    `/**
 * The beginnings of real words that look like a typing error of a danger word. A full stop ends a whole word.
 * \`npm run triage:train -- --words\` writes this file.
 */
export const REAL_WORDS: string = \`\n${findRealWords(options.words)}\n\`;\n`,
  );
else writeDangerFile("weights.txt", `${train(readReports())}\n`);

/**
 * Trains the built-in classifier that finds a ticket's category and danger, and writes its weights to a source file.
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

function writeTable(file: string, comment: string, table: string): void {
  const name = file.toUpperCase().replace("-", "_");
  writeFileSync(
    new URL(import.meta.resolve(`#shared/danger/${file}`)),
    `/** ${comment} */\nexport const ${name}: string = \`\n${table}\n\`;\n`,
  );
}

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
  writeTable(
    "real-words",
    "Written by `npm run triage:train -- --words`: beginnings of real words that look like a typing error. A full stop ends a whole word.",
    findRealWords(options.words),
  );
else
  writeTable(
    "weights",
    "Written by `npm run triage:train`. `model.ts` explains the numbers.",
    train(readReports()),
  );

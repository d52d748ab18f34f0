/** Writes the weights of the built-in triage. With `--validate`, prints how it does on examples that it has not seen. */
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { findRealWords } from "./triage/real-words.ts";
import { examples, isDanger, train } from "./triage/train.ts";
import { type Judged, validate } from "./triage/validate.ts";

function tell(
  what: string,
  all: readonly Judged[],
  isRight: (one: Judged) => boolean,
): void {
  console.log(`${what}: ${all.filter(isRight).length} of ${all.length}`);
}

function write(file: string, comment: string, table: string): void {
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
  const all = validate(examples());
  for (const { label, found, text } of all)
    if (label !== found) console.log(`${label}, not ${found}: ${text}`);
  const dangers = all.filter(({ label }) => isDanger(label));
  const others = all.filter(({ label }) => !isDanger(label));
  tell("Category and danger right", all, ({ label, found }) => label === found);
  tell("Dangers raised", dangers, ({ found }) => isDanger(found));
  tell(
    "Dangers with the advice for their kind",
    dangers,
    (one) => one.isSure && one.found === one.label,
  );
  tell(
    "Dangers with no advice for another kind",
    dangers,
    (one) => !one.isSure || one.found === one.label,
  );
  tell("Other reports not raised", others, ({ found }) => !isDanger(found));
} else if (options.words)
  write(
    "real-words",
    "Written by `npm run triage:train -- --words`: beginnings of real words that look like a typing error. A full stop ends a whole word.",
    findRealWords(options.words),
  );
else
  write(
    "weights",
    "Written by `npm run triage:train`. `model.ts` explains the numbers.",
    train(examples()),
  );

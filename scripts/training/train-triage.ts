/** Writes the weights of the built-in triage. With `--validate`, prints how it does on examples that it has not seen. */
import { writeFileSync } from "node:fs";
import { examples, train } from "./triage/train.ts";
import { isDanger, type Judged, validate } from "./triage/validate.ts";

function tell(
  what: string,
  all: readonly Judged[],
  isRight: (one: Judged) => boolean,
): void {
  console.log(`${what}: ${all.filter(isRight).length} of ${all.length}`);
}

if (process.argv.includes("--validate")) {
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
} else
  writeFileSync(
    new URL(import.meta.resolve("#shared/danger/weights")),
    `/** Written by \`npm run triage:train\`. \`model.ts\` explains the numbers. */\nexport const WEIGHTS: string = \`\n${train(examples())}\n\`;\n`,
  );

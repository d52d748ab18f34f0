/** Prints the figures of docs/contributors/measuring-rules.md for the parts that are named, or all, with the texts that go wrong. */
import { recogniseDangers } from "#shared/danger/recognise";
import { readReports } from "../../../scripts/training/triage/train.ts";
import { measure, PARTS } from "./triage-and-moderation.ts";

const asked = PARTS.filter((part) => process.argv.includes(part));
for (const part of asked.length > 0 ? asked : PARTS)
  for (const { what, of, missed } of measure(part)) {
    console.log(`${part}: ${what}: ${of - missed.length} of ${of}`);
    for (const text of missed) console.log(`    ${text}`);
  }

function printCost(what: string, texts: readonly string[]): void {
  const before = process.cpuUsage();
  for (const text of texts) recogniseDangers(text);
  const { user, system } = process.cpuUsage(before);
  console.log(`${what}: ${((user + system) / 1000 / texts.length).toFixed(1)} ms`);
}
const short = readReports().map(({ text }) => text);
printCost("A short ticket", short);
printCost(
  "10,000 characters",
  [0, 300, 600, 900].map((at) => short.slice(at).join(". ").slice(0, 10_000)),
);

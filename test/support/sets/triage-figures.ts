/** Prints the figures of docs/triage.md for the parts that are named, or all, with the texts that go wrong. */
import { measure, PARTS } from "./triage-and-moderation.ts";

const asked = PARTS.filter((part) => process.argv.includes(part));
for (const part of asked.length > 0 ? asked : PARTS)
  for (const { what, of, missed } of measure(part)) {
    console.log(`${part}: ${what}: ${of - missed.length} of ${of}`);
    for (const text of missed) console.log(`    ${text}`);
  }

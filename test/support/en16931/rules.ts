/** Checks an electronic invoice by the official rules of EN 16931 (see README.md beside this file). */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

interface Schema {
  validateString(xml: string): { message: string }[];
}
/** The library is loaded by require, because its types would add the DOM's types to all our files. */
const schematron = createRequire(import.meta.url)("node-schematron") as {
  Schema: { fromString(xml: string): Schema };
};

/**
 * The library looks for the nodes of each rule below every node, which costs a minute for a rule that begins at the root:
 * without that beginning it finds the same ones in a moment.
 */
const relative = (schema: string): string =>
  schema.replace(
    /(<rule context=")([^"]*)/g,
    (_, start: string, context: string) =>
      start + context.replace(/(^|\|)\s*\/{1,2}/g, "$1"),
  );

let schema: Schema | undefined;

/** @returns the rules that are broken, each with its sentence */
export function brokenRules(xml: string): string[] {
  schema ??= schematron.Schema.fromString(
    relative(readFileSync(new URL("ubl.sch", import.meta.url), "utf8")),
  );
  return schema.validateString(xml).map(({ message }) => message.trim());
}

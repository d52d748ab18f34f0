/** Validates an electronic invoice against the official rules of EN 16931 (see README.md in this folder). */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

interface Schema {
  validateString(xml: string): { message: string }[];
}
/**
 * The Schematron library. It is loaded with `require`, because importing its types would add the DOM's types to all our
 * files.
 */
const schematron = createRequire(import.meta.url)("node-schematron") as {
  Schema: { fromString(xml: string): Schema };
};

/**
 * Removes the leading `/` or `//` from each rule's context. The library evaluates a context below every node, so an
 * absolute one takes a minute, while the relative one finds the same nodes at once.
 */
const makeContextsRelative = (schema: string): string =>
  schema.replace(
    /(<rule context=")([^"]*)/g,
    (_, start: string, context: string) =>
      start + context.replace(/(^|\|)\s*\/{1,2}/g, "$1"),
  );

let schema: Schema | undefined;

/** Returns the message of each rule that the invoice violates. */
export function findBrokenRules(xml: string): string[] {
  schema ??= schematron.Schema.fromString(
    makeContextsRelative(readFileSync(new URL("ubl.sch", import.meta.url), "utf8")),
  );
  return schema.validateString(xml).map(({ message }) => message.trim());
}

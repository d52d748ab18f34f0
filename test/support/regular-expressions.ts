/** Finds the regular expressions of the product: those written in its source, and the patterns of its schemas. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "@babel/parser";
import { ROOT } from "#harness/root";

export interface Expression {
  source: string;
  flags: string;
  /** Where the expression was found: a file path, or the text `a schema`. */
  place: string;
}

function* walkObjects(root: unknown): Generator<Record<string, unknown>> {
  const open = new Set([root]);
  for (const node of open) {
    if (typeof node !== "object" || node === null) continue;
    yield node as Record<string, unknown>;
    for (const part of Object.values(node)) open.add(part);
  }
}

export const findLiterals = (code: string, place: string): Expression[] =>
  [...walkObjects(parse(code, { sourceType: "module", plugins: ["typescript"] }).program)]
    .filter(({ type }) => type === "RegExpLiteral")
    .map(({ pattern, flags }) => ({ source: `${pattern}`, flags: `${flags}`, place }));

/** The paths of the TypeScript files in `mixins` and `services`. */
export const PRODUCT_FILES: readonly string[] = ["mixins", "services"].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => join(folder, name)),
);

export const findLiteralsInFiles = (files: readonly string[]): Expression[] =>
  files.flatMap((file) => findLiterals(readFileSync(join(ROOT, file), "utf8"), file));

export const findSchemaPatterns = (schemas: unknown): Expression[] =>
  [...walkObjects(schemas)].flatMap(({ pattern }) =>
    typeof pattern === "string"
      ? [{ source: pattern, flags: "u", place: "a schema" }]
      : [],
  );

/** Finds the regular expressions of the product: those written in its source, and the patterns of its schemas. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "@babel/parser";
import { ROOT } from "../../proof/world/root.ts";

export interface Expression {
  source: string;
  flags: string;
  /** The file, or `a schema`. */
  place: string;
}

function* objectsIn(root: unknown): Generator<Record<string, unknown>> {
  const open = new Set([root]);
  for (const node of open) {
    if (typeof node !== "object" || node === null) continue;
    yield node as Record<string, unknown>;
    for (const part of Object.values(node)) open.add(part);
  }
}

export const literalsOf = (code: string, place: string): Expression[] =>
  [...objectsIn(parse(code, { sourceType: "module", plugins: ["typescript"] }).program)]
    .filter(({ type }) => type === "RegExpLiteral")
    .map(({ pattern, flags }) => ({ source: `${pattern}`, flags: `${flags}`, place }));

/** The source files. */
export const PRODUCT: readonly string[] = ["mixins", "services"].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => join(folder, name)),
);

export const literalsIn = (files: readonly string[]): Expression[] =>
  files.flatMap((file) => literalsOf(readFileSync(join(ROOT, file), "utf8"), file));

export const patternsIn = (schemas: unknown): Expression[] =>
  [...objectsIn(schemas)].flatMap(({ pattern }) =>
    typeof pattern === "string"
      ? [{ source: pattern, flags: "u", place: "a schema" }]
      : [],
  );

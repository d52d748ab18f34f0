/**
 * Turns a release's declaration files into a program that compiles only if today's exports can stand in for them.
 *
 * Each exported declaration is renamed, and its old name is imported from today's library. So a declaration is compared
 * by itself: a member added to `Tx` does not make every function that takes a `Tx` look changed.
 */
import { join } from "node:path";
import { parse } from "@babel/parser";
import { toEntryFile } from "../build/library-entries.ts";
import { toSpecifier } from "./of-library.ts";
import type { Files } from "./offer.ts";

type Statement = ReturnType<typeof parse>["program"]["body"][number];
interface Place {
  start?: number | null | undefined;
  end?: number | null | undefined;
}
interface Export {
  /** Its name in the file that declares it. */
  local: string;
  name: string;
  /** The entry. */
  from: string;
}

/** Ends each line of a check, before the name of the export. */
export const LABEL = "// checks ";

/** Types whose values a program writes, which may accept more. It reads all others, which may offer more. */
const WRITTEN =
  /(Options|JobKind)$|^(BackboneSchema|CommandDef|Consumes?|EventHandler|Handle|Handlers?(Of)?|Migration|NewJob|Retry|Settle|Tracer)$/;

const parseStatements = (text: string): Statement[] =>
  parse(text, { sourceType: "module", plugins: [["typescript", { dts: true }]] }).program
    .body;

/** @param declarations by the path of their source: `outbox/row.ts` */
export function toTypeChecks(declarations: Files, entries: readonly string[]): Files {
  // In release 1.0.0, each entry has a folder.
  const locate = (entry: string): string =>
    toEntryFile(entry) in declarations ? toEntryFile(entry) : join(entry, "index.ts");
  const listExports = (
    entry: string,
    at = locate(entry),
  ): (Export & { file: string })[] =>
    parseStatements(declarations[at] ?? "").flatMap((statement) => {
      if (statement.type === "ExportAllDeclaration")
        return listExports(entry, join(at, "..", statement.source.value));
      // An entry that augments Moleculer's types has no names to compare.
      if (["ImportDeclaration", "TSModuleDeclaration"].includes(statement.type))
        return [];
      if (statement.type !== "ExportNamedDeclaration" || !statement.source)
        throw new Error(`The entry ${entry} may only export names from other files.`);
      const file = join(at, "..", statement.source.value);
      return statement.specifiers.flatMap((one) =>
        one.type === "ExportSpecifier" && one.exported.type === "Identifier"
          ? {
              file: findOrigin(declarations, file, one.local.name),
              local: one.local.name,
              name: one.exported.name,
              from: toSpecifier(entry),
            }
          : [],
      );
    });
  const exported = entries.flatMap((entry) => listExports(entry));
  const files = Object.entries(declarations).map(([file, text]) => [
    file,
    rewrite(
      text,
      exported.filter((one) => one.file === file),
    ),
  ]);
  const names = exported.map(
    ({ name, from }, index) =>
      `import type { ${name} as _${index} } from "${from}"; ${LABEL}${name}`,
  );
  return { ...Object.fromEntries(files), "names.check.ts": names.join("\n") };
}

/** The file that declares a name, which `file` may only import and pass on. */
function findOrigin(declarations: Files, file: string, name: string): string {
  const imported = new RegExp(
    `^import .*[{,] (?:type )?${name}(?:,.*| }) from "(\\..*)";`,
    "m",
  );
  const source = imported.exec(declarations[file] ?? "")?.[1];
  return source ? findOrigin(declarations, join(file, "..", source), name) : file;
}

/** The name and the type parameters of what a statement declares. */
function readDeclaration(statement: Statement) {
  const node =
    (statement.type === "ExportNamedDeclaration" && statement.declaration) || statement;
  const named = node.type === "VariableDeclaration" ? node.declarations[0] : node;
  if (!named || !("id" in named) || named.id?.type !== "Identifier") return undefined;
  const generics = "typeParameters" in node ? node.typeParameters : undefined;
  return {
    kind: node.type,
    id: named.id,
    generics: generics?.type === "TSTypeParameterDeclaration" ? generics : undefined,
  };
}

function rewrite(text: string, exported: readonly Export[]): string {
  const cut = (place: Place | undefined): string =>
    text.slice(place?.start ?? 0, place?.end ?? 0);
  const checks = new Set<string>();
  const statements = parseStatements(text)
    // Today's library augments Moleculer's types itself.
    .filter(({ type }) => type !== "TSModuleDeclaration")
    .map((statement) => {
      const declared = readDeclaration(statement);
      if (!declared) return cut(statement);
      const { kind, id, generics } = declared;
      const found = exported.find(({ local }) => local === id.name);
      // A class that no entry exports is the library's own business.
      if (!found && kind === "ClassDeclaration")
        return `export type ${id.name}${cut(generics)} = any; export declare const ${id.name}: any;`;
      if (!found) return cut(statement);
      const args = generics ? `<${generics.params.map(({ name }) => name)}>` : "";
      checks.add(toCheck(found, kind, cut(generics), args));
      const renamed = `${cut({ ...statement, end: id.start })}Released${cut({ ...statement, start: id.start })}`;
      // With such members, two classes are never alike.
      return renamed.replace(/^ {4}(#private|private |protected ).*/gm, "");
    });
  return [...statements, ...checks].join("\n");
}

/** One line, which imports today's export and compares it with the released one. */
function toCheck(
  { local, name, from }: Export,
  kind: string,
  generics: string,
  args: string,
): string {
  const [today, released] = [local + args, `Released${local}${args}`];
  const [given, wanted] = WRITTEN.test(name) ? [released, today] : [today, released];
  // The keys are compared too, because an optional member that is gone passes the assignment.
  const comparison = ["TSInterfaceDeclaration", "TSTypeAliasDeclaration"].includes(kind)
    ? `(${generics}(value: ${given}): ${wanted} => value); (${generics}(key: keyof ${released}): keyof ${today} => key);`
    : `${local} satisfies typeof Released${local};`;
  return `import { ${name} as ${local} } from "${from}"; export { ${local} }; ${comparison.replaceAll("\n", " ")} ${LABEL}${name}`;
}

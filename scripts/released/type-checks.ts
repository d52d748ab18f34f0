/**
 * Turns a release's declaration files into a program that compiles only if the current exports are compatible with
 * them.
 * Each exported declaration gets the prefix `Released`, and its original name is imported from the current library. So
 * each declaration is compared separately. For example, a member that is added to `Tx` doesn't make every function that
 * takes a `Tx` look changed.
 */
import { join } from "node:path";
import { parse } from "@babel/parser";
import { toEntryFile } from "../build/library-entries.ts";
import { toSpecifier } from "./library-surface.ts";
import type { Files } from "./surface.ts";

type Statement = ReturnType<typeof parse>["program"]["body"][number];
interface SourceRange {
  start?: number | null | undefined;
  end?: number | null | undefined;
}
interface Export {
  /** The export's name in the file that declares it, which may differ from its public `name`. */
  local: string;
  name: string;
  /** The import path of the entry point that exports it, such as `@residents/backbone/testing`. */
  from: string;
}

/**
 * Each generated check ends with this comment and the export's name, so that a compiler error can be traced to the
 * export.
 */
export const CHECK_LABEL = "// checks ";

/**
 * Matches the names of the types whose values an application creates, such as options. A later release may make these
 * types accept more. An application only reads values of all other types, so those may gain members.
 */
const INPUT_TYPES =
  /(Options|JobKind)$|^(BackboneSchema|CommandDef|Consumes?|EventHandler|Handle|Handlers?(Of)?|Migration|NewJob|Retry|Settle|Tracer)$/;

const parseStatements = (text: string): Statement[] =>
  parse(text, { sourceType: "module", plugins: [["typescript", { dts: true }]] }).program
    .body;

/**
 * Returns the files of a program that compiles only if the current library is compatible with a release.
 * @param declarations the release's `.d.ts` texts, by the path of their source file, such as `outbox/row.ts`
 */
export function toTypeChecks(declarations: Files, entries: readonly string[]): Files {
  const listExports = (
    entry: string,
    currentFile = toEntryFile(entry),
  ): (Export & { file: string })[] =>
    parseStatements(declarations[currentFile] ?? "").flatMap((statement) => {
      if (statement.type === "ExportAllDeclaration")
        return listExports(entry, join(currentFile, "..", statement.source.value));
      // Imports and `declare module` blocks, which extend Moleculer's types, are skipped because they export no names.
      if (["ImportDeclaration", "TSModuleDeclaration"].includes(statement.type))
        return [];
      if (statement.type !== "ExportNamedDeclaration" || !statement.source)
        throw new Error(`The entry ${entry} may only export names from other files.`);
      const file = join(currentFile, "..", statement.source.value);
      return statement.specifiers.flatMap((specifier) =>
        specifier.type === "ExportSpecifier" &&
        specifier.local.type === "Identifier" &&
        specifier.exported.type === "Identifier"
          ? {
              file: findOrigin(declarations, file, specifier.local.name),
              local: specifier.local.name,
              name: specifier.exported.name,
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
      exported.filter((candidate) => candidate.file === file),
    ),
  ]);
  const names = exported.map(
    ({ name, from }, index) =>
      `import type { ${name} as _${index} } from "${from}"; ${CHECK_LABEL}${name}`,
  );
  return { ...Object.fromEntries(files), "names.check.ts": names.join("\n") };
}

/** Returns the file that declares `name`. If `file` only imports and re-exports the name, the import is followed. */
function findOrigin(declarations: Files, file: string, name: string): string {
  const imported = new RegExp(
    `^import .*[{,] (?:type )?${name}(?:,.*| }) from "(\\..*)";`,
    "m",
  );
  const source = imported.exec(declarations[file] ?? "")?.[1];
  return source ? findOrigin(declarations, join(file, "..", source), name) : file;
}

/**
 * Returns the kind, the name and the type parameters of what a statement declares, or undefined if it declares no name.
 */
function readDeclaration(statement: Statement) {
  const node =
    (statement.type === "ExportNamedDeclaration" && statement.declaration) || statement;
  const named = node.type === "VariableDeclaration" ? node.declarations[0] : node;
  if (!named || !("id" in named) || named.id?.type !== "Identifier") return undefined;
  const generics = "typeParameters" in node ? node.typeParameters : undefined;
  return {
    kind: node.type,
    id: named.id,
    isMapped:
      node.type === "TSTypeAliasDeclaration" &&
      node.typeAnnotation.type === "TSMappedType",
    generics: generics?.type === "TSTypeParameterDeclaration" ? generics : undefined,
  };
}

function rewrite(text: string, exported: readonly Export[]): string {
  const sliceSource = (range: SourceRange | undefined): string =>
    text.slice(range?.start ?? 0, range?.end ?? 0);
  const checks = new Set<string>();
  const statements = parseStatements(text)
    // The release's `declare module` blocks are dropped, because the current library already extends Moleculer's types.
    .filter(({ type }) => type !== "TSModuleDeclaration")
    .map((statement) => {
      const declared = readDeclaration(statement);
      if (!declared) return sliceSource(statement);
      const { kind, id, generics, isMapped } = declared;
      const matchingExport = exported.find(({ local }) => local === id.name);
      // A class that no entry point exports is internal. It is replaced by `any`, so that changes to it aren't
      // reported.
      if (!matchingExport && kind === "ClassDeclaration")
        return `export type ${id.name}${sliceSource(generics)} = any; export declare const ${id.name}: any;`;
      if (!matchingExport) return sliceSource(statement);
      // The compiler can't compare two mapped types whose parameters are unknown, so these get their constraints.
      const args = generics?.params.map(({ name, constraint }) =>
        isMapped && constraint ? sliceSource(constraint) : name.name,
      );
      checks.add(
        toCheck(matchingExport, kind, sliceSource(generics), args ? `<${args}>` : ""),
      );
      const renamed = `${sliceSource({ ...statement, end: id.start })}Released${sliceSource({ ...statement, start: id.start })}`;
      // Private and protected members are removed, because the compiler never treats two classes with such members as
      // compatible.
      return renamed.replace(/^ {4}(#private|private |protected ).*/gm, "");
    });
  return [...statements, ...checks].join("\n");
}

/**
 * Returns one line of code that imports the current export, and that compiles only if the export is compatible with the
 * released declaration.
 */
function toCheck(
  { local, name, from }: Export,
  kind: string,
  generics: string,
  args: string,
): string {
  const [current, released] = [local + args, `Released${local}${args}`];
  const [sourceType, targetType] = INPUT_TYPES.test(name)
    ? [released, current]
    : [current, released];
  // For types, the keys are compared too, because the assignment alone would still compile if an optional member had
  // been removed.
  const comparison = ["TSInterfaceDeclaration", "TSTypeAliasDeclaration"].includes(kind)
    ? `(${generics}(value: ${sourceType}): ${targetType} => value); (${generics}(key: keyof ${released}): keyof ${current} => key);`
    : `${local} satisfies typeof Released${local};`;
  return `import { ${name} as ${local} } from "${from}"; export { ${local} }; ${comparison.replaceAll("\n", " ")} ${CHECK_LABEL}${name}`;
}

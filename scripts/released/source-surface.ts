/**
 * Describes the public interfaces that can only be found by searching the source text. These are the options of npm
 * commands, whose scripts would run if they were imported, and the columns of CSV exports, which are not exported. If
 * the search misses something, that counts as a removal or throws an error, so the compatibility test can't pass by
 * mistake.
 */
import { dirname, join } from "node:path";
import type { Contract } from "#shared/contract";
import type { Surface } from "./surface.ts";

/** The text of each source file, by its path in the repository. */
export type Sources = ReadonlyMap<string, string>;

/** Returns the text of a file, followed by the texts of the files that it imports directly. */
function readWithImports(sources: Sources, file: string): string[] {
  const text = sources.get(file) ?? "";
  const imported = [...text.matchAll(/from "(\.[^"]+)"/g)].map(
    ([, path = ""]) => sources.get(join(dirname(file), path)) ?? "",
  );
  return [text, ...imported];
}

/**
 * Matches a command-line option in source code: either its declaration for `parseArgs`, or a flag that is looked up
 * with `argv.includes`.
 */
const OPTION_PATTERN =
  /([\w-]+)"?: \{\s*type: "(?:string|boolean)"|argv\.includes\("--([\w-]+)"\)/g;

/** Describes the commands that run or extend the product. Contributors' commands, such as `bench`, may change freely. */
export function buildNpmSurface(
  scripts: Record<string, string>,
  sources: Sources,
): Surface {
  const entries = Object.entries(scripts).flatMap(([name, line]) => {
    const file = /(?:cli\/commands|scripts\/new-domain)\/\S+\.ts/.exec(line)?.[0];
    if (!file) return [];
    const options = readWithImports(sources, file)
      .filter((text) => /parseArgs\(|process\.argv/.test(text))
      .flatMap((text) => [...text.matchAll(OPTION_PATTERN)])
      .map(([, parsed, flag]) => `--${parsed ?? flag}`);
    return [[`npm ${name}`, { has: { options: [...new Set(options)] } }]];
  });
  return Object.fromEntries(entries);
}

/**
 * Returns the columns of an action's CSV export. It searches the action's source for the call that builds the
 * spreadsheet, and reads the constant that is passed as the list of columns.
 */
function findColumns(action: string, sources: Sources): string[] {
  const call = new RegExp(
    `implement\\(\\s*"${action}"[^]*?(?:formatCsv|formatLargeCsv|sheetOf|longSheetOf|buildCsvInWorker)\\(\\s*\\w+,\\s*(\\w+)`,
  );
  for (const [file, text] of sources) {
    const name = call.exec(text)?.[1];
    if (!name) continue;
    const list = new RegExp(`const ${name}\\b[^=]*= \\[((?:\\s*"[^"]+",?)+)\\s*\\]`);
    const columnList = list.exec(readWithImports(sources, file).join("\n"))?.[1];
    if (columnList) return JSON.parse(`[${columnList.replace(/,$/, "")}]`);
  }
  throw new Error(`${action} must pass formatCsv a constant that lists its columns.`);
}

export const buildTableSurface = (
  contracts: readonly Contract[],
  sources: Sources,
): Surface =>
  Object.fromEntries(
    contracts.flatMap(({ service, actions }) =>
      Object.entries(actions).flatMap(([name, { rest }]) =>
        rest?.file?.type === "text/csv"
          ? [
              [
                `table ${rest.path}`,
                { columns: findColumns(`${service}.${name}`, sources) },
              ],
            ]
          : [],
      ),
    ),
  );

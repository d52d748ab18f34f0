/**
 * What only the source says: the options of npm commands, whose scripts run when they are imported, and the columns of
 * tables, which their actions do not export. What can't be found here counts as removed or throws; it never passes.
 */
import { dirname, join } from "node:path";
import type { Contract } from "#shared/contract";
import type { Surface } from "./offer.ts";

/** Texts by their path in the repository. */
export type Sources = ReadonlyMap<string, string>;

/** The text of a file, and those of the files that it imports. */
function withImports(sources: Sources, file: string): string[] {
  const text = sources.get(file) ?? "";
  const imported = [...text.matchAll(/from "(\.[^"]+)"/g)].map(
    ([, path = ""]) => sources.get(join(dirname(file), path)) ?? "",
  );
  return [text, ...imported];
}

/** An option of `parseArgs`, or a flag that is looked up in the arguments. */
const OPTION =
  /([\w-]+)"?: \{\s*type: "(?:string|boolean)"|argv\.includes\("--([\w-]+)"\)/g;

export function npmSurface(scripts: Record<string, string>, sources: Sources): Surface {
  const offers = Object.entries(scripts).map(([name, line]) => {
    const options = withImports(sources, /\S+\.ts\b/.exec(line)?.[0] ?? "")
      .filter((text) => /parseArgs\(|process\.argv/.test(text))
      .flatMap((text) => [...text.matchAll(OPTION)])
      .map(([, parsed, flag]) => `--${parsed ?? flag}`);
    return [`npm ${name}`, { has: { options: [...new Set(options)] } }];
  });
  return Object.fromEntries(offers);
}

/** Follows the action to its call of `sheetOf` or `longSheetOf`, and that to its list of columns. */
function columnsOf(action: string, sources: Sources): string[] {
  const call = new RegExp(
    `implement\\(\\s*"${action}"[^]*?(?:sheetOf|longSheetOf)\\(\\s*\\w+,\\s*(\\w+)`,
  );
  for (const [file, text] of sources) {
    const name = call.exec(text)?.[1];
    if (!name) continue;
    const list = new RegExp(`const ${name}\\b[^=]*= \\[((?:\\s*"[^"]+",?)+)\\s*\\]`);
    const found = list.exec(withImports(sources, file).join("\n"))?.[1];
    if (found) return JSON.parse(`[${found.replace(/,$/, "")}]`);
  }
  throw new Error(`${action} must pass sheetOf a constant that lists its columns.`);
}

export const tableSurface = (contracts: readonly Contract[], sources: Sources): Surface =>
  Object.fromEntries(
    contracts.flatMap(({ service, actions }) =>
      Object.entries(actions).flatMap(([name, { rest }]) =>
        rest?.file?.type === "text/csv"
          ? [
              [
                `table ${rest.path}`,
                { columns: columnsOf(`${service}.${name}`, sources) },
              ],
            ]
          : [],
      ),
    ),
  );

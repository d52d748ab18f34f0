/** Applies the `diff` blocks of a Markdown page, as its reader would. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Each change begins with `@@ <file in folder>`. Returns the changed files. */
export function applyDiffs(page: string, folder: string): string[] {
  const changes = [...page.matchAll(/^```diff\n([\s\S]*?)^```$/gm)].flatMap(
    ([, block = ""]) => block.split(/^@@ /m).slice(1),
  );
  const files = changes.map((change) => {
    const [name = "", ...lines] = change.trimEnd().split("\n");
    const file = join(folder, name);
    apply(file, without("+", lines), without("-", lines));
    return file;
  });
  return [...new Set(files)];
}

const without = (sign: string, lines: string[]): string =>
  lines.flatMap((line) => (line.startsWith(sign) ? [] : `${line.slice(1)}\n`)).join("");

function apply(file: string, before: string, after: string): void {
  if (before === "") return appendFileSync(file, after);
  const parts = readFileSync(file, "utf8").split(`\n${before}`);
  if (parts.length !== 2)
    throw new Error(
      `${file} has these lines ${parts.length - 1} times, not once:\n${before}`,
    );
  writeFileSync(file, parts.join(`\n${after}`));
}

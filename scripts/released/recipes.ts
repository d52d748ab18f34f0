/** Applies the `diff` code blocks of a Markdown page to files, as a reader of the page would do by hand. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * Applies all changes in the page's `diff` blocks, and returns the paths of the changed files. Each change begins with
 * the line `@@ <file>`, where the path is relative to `folder`.
 */
export function applyDiffs(page: string, folder: string): string[] {
  const changes = [...page.matchAll(/^```diff\n([\s\S]*?)^```$/gm)].flatMap(
    ([, block = ""]) => block.split(/^@@ /m).slice(1),
  );
  const files = changes.map((change) => {
    const [name = "", ...lines] = change.trimEnd().split("\n");
    const file = join(folder, name);
    replaceLines(file, omitLinesWithSign("+", lines), omitLinesWithSign("-", lines));
    return file;
  });
  return [...new Set(files)];
}

const omitLinesWithSign = (sign: string, lines: string[]): string =>
  lines.flatMap((line) => (line.startsWith(sign) ? [] : `${line.slice(1)}\n`)).join("");

function replaceLines(file: string, before: string, after: string): void {
  mkdirSync(dirname(file), { recursive: true });
  if (before === "") return appendFileSync(file, after);
  const parts = readFileSync(file, "utf8").split(`\n${before}`);
  if (parts.length !== 2)
    throw new Error(
      `${file} has these lines ${parts.length - 1} times, not once:\n${before}`,
    );
  writeFileSync(file, parts.join(`\n${after}`));
}

/**
 * Keeps the tables of docs/developers/errors.md up to date with the declared errors. Existing descriptions are kept; a new error
 * starts with its own message, to be improved by hand.
 */
import { readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";

export interface DeclaredError {
  code: string;
  /** Absent for errors that are never returned to a client. */
  status?: number | undefined;
  sentence?: unknown;
  /** Folder that declares it, such as `booking`. */
  owner: string;
}

/** What the gateway returns for undeclared errors. */
const INTERNAL_ERROR: DeclaredError = {
  code: "INTERNAL_ERROR",
  status: 500,
  owner: "gateway",
};

const isDeclared = (value: unknown): value is DeclaredError =>
  typeof value === "function" && "code" in value;

/** Collects the exports of all files named errors.ts. That of `mixins/kit` only re-exports. */
export async function declaredErrors(): Promise<DeclaredError[]> {
  const files = ["mixins", "services"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter((name) => basename(name) === "errors.ts")
      .filter((name) => !name.startsWith("kit/"))
      .map((name) => join(ROOT, folder, name)),
  );
  // An error that another file exports again is still one error.
  const seen = new Set<DeclaredError>();
  const found = files.map(async (file) => {
    const exported: unknown[] = Object.values(await import(file));
    const owner = basename(dirname(file));
    return exported
      .filter(isDeclared)
      .filter((error) => !seen.has(error) && seen.add(error))
      .map(({ code, status, sentence }) => ({ code, status, sentence, owner }));
  });
  return [...(await Promise.all(found)).flat(), INTERNAL_ERROR];
}

const ROW = /^\| ([A-Z][A-Z_\d]+) \| (\d*) ?\|(.*)$/;
const HEAD = ["| Code | Status | When | What to do |", "|---|---|---|---|"];

/** Returns the page with every code exactly once, and its current status. */
export function errorsPage(page: string, errors: readonly DeclaredError[]): string {
  const byCode = new Map(errors.map((error) => [error.code, error]));
  const lines = page.split("\n").flatMap((line) => {
    const [, code = "", , rest] = ROW.exec(line) ?? [];
    if (code === "") return [line];
    const error = byCode.get(code);
    return error ? [`| ${code} | ${statusOf(error)}|${rest}`] : [];
  });
  const codeOf = (line: string): string | undefined => ROW.exec(line)?.[1];
  const shown = new Set(lines.map(codeOf));
  for (const error of errors) {
    if (shown.has(error.code)) continue;
    const last = lines.findLastIndex(
      (line) => byCode.get(codeOf(line) ?? "")?.owner === error.owner,
    );
    if (last >= 0) lines.splice(last + 1, 0, newRow(error));
    else
      lines.splice(
        lines.length - 1,
        0,
        "",
        `## ${titleOf(error.owner)}`,
        "",
        ...HEAD,
        newRow(error),
      );
  }
  return lines.join("\n");
}

const titleOf = (owner: string): string => owner.charAt(0).toUpperCase() + owner.slice(1);
const statusOf = ({ status }: DeclaredError): string =>
  status === undefined ? "" : `${status} `;
const newRow = (error: DeclaredError): string =>
  `| ${error.code} | ${statusOf(error)}| ${sentenceOf(error)} | |`;

/** The message, with … in place of its arguments: "A ticket has at most … attachments." */
function sentenceOf({ code, sentence }: DeclaredError): string {
  const words = code.toLowerCase().replaceAll("_", " ");
  if (typeof sentence !== "function") return String(sentence ?? words);
  try {
    const text = String(sentence(...Array.from({ length: sentence.length }, () => "…")));
    return text === "…" ? words : text;
  } catch {
    return words;
  }
}

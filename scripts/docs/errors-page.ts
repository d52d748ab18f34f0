/**
 * Updates the tables in docs/developers/errors.md from the errors that the code declares. Existing descriptions are
 * kept. A new error gets its message as its description, which you should then improve by hand.
 */
import { readdirSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";

export interface DeclaredError {
  code: string;
  /** The HTTP status. It is missing for errors that are never returned to a client. */
  status?: number | undefined;
  sentence?: unknown;
  /** The folder whose errors.ts declares the error, such as `services/booking`. */
  owner: string;
}

/**
 * The error that the gateway returns in place of any unexpected error. No errors.ts exports it, so it is added to the
 * list here.
 */
const INTERNAL_ERROR: DeclaredError = {
  code: "INTERNAL_ERROR",
  status: 500,
  owner: "services/gateway",
};

const isDeclared = (value: unknown): value is DeclaredError =>
  typeof value === "function" && "code" in value;

/** Imports every file named errors.ts in `mixins/` and `services/`, and returns the errors that they export. */
export async function loadDeclaredErrors(): Promise<DeclaredError[]> {
  const files = ["mixins", "services"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter((name) => basename(name) === "errors.ts")
      .map((name) => join(ROOT, folder, name)),
  );
  // An error is listed only once, even if a second file re-exports it.
  const seen = new Set<DeclaredError>();
  const errorsByFile = files.map(async (file) => {
    const exported: unknown[] = Object.values(await import(file));
    const owner = relative(ROOT, dirname(file));
    return exported
      .filter(isDeclared)
      .filter((error) => !seen.has(error) && seen.add(error))
      .map(({ code, status, sentence }) => ({ code, status, sentence, owner }));
  });
  return [...(await Promise.all(errorsByFile)).flat(), INTERNAL_ERROR];
}

const TABLE_ROW = /^\| ([A-Z][A-Z_\d]+) \| (\d*) ?\|(.*)$/;
const TABLE_HEADER = ["| Code | Status | When | What to do |", "|---|---|---|---|"];

/**
 * Returns the updated text of the page. New errors get a row, the rows of removed errors are deleted, and each row gets
 * the error's current HTTP status.
 */
export function updateErrorsPage(page: string, errors: readonly DeclaredError[]): string {
  const byCode = new Map(errors.map((error) => [error.code, error]));
  const lines = page.split("\n").flatMap((line) => {
    const [, code = "", , rest] = TABLE_ROW.exec(line) ?? [];
    if (code === "") return [line];
    const error = byCode.get(code);
    return error ? [`| ${code} | ${formatStatus(error)}|${rest}`] : [];
  });
  const parseCode = (line: string): string | undefined => TABLE_ROW.exec(line)?.[1];
  const listedCodes = new Set(lines.map(parseCode));
  for (const error of errors) {
    if (listedCodes.has(error.code)) continue;
    const lastOwnerRow = lines.findLastIndex(
      (line) => byCode.get(parseCode(line) ?? "")?.owner === error.owner,
    );
    if (lastOwnerRow >= 0) lines.splice(lastOwnerRow + 1, 0, renderRow(error));
    else
      lines.splice(
        lines.length - 1,
        0,
        "",
        `## ${capitalize(basename(error.owner))}`,
        "",
        ...TABLE_HEADER,
        renderRow(error),
      );
  }
  return lines.join("\n");
}

const capitalize = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);
const formatStatus = ({ status }: DeclaredError): string =>
  status === undefined ? "" : `${status} `;
const renderRow = (error: DeclaredError): string =>
  `| ${error.code} | ${formatStatus(error)}| ${formatMessage(error)} | |`;

/** Returns the error's message with "…" in place of its arguments, such as "A ticket has at most … attachments." */
function formatMessage({ code, sentence }: DeclaredError): string {
  const words = code.toLowerCase().replaceAll("_", " ");
  if (typeof sentence !== "function") return String(sentence ?? words);
  try {
    const text = String(sentence(...Array.from({ length: sentence.length }, () => "…")));
    return text === "…" ? words : text;
  } catch {
    return words;
  }
}

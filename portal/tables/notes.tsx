/** Lists the errors in an imported file, and the parts of the file that the import skips. */
import type { ComponentChildren, VNode } from "preact";
import type { ColumnNames, Finding, ImportReport } from "./import-report.ts";
import { translateReason } from "./reasons.ts";
import { t } from "./words.ts";

/**
 * Translates the location of an error: `line 3, column email` becomes "Line 3, E-mail". Returns "" if the path names a
 * request parameter instead of a place in the file.
 */
function formatLocation(path: string, columns: ColumnNames): string {
  if (path.startsWith("/lines/")) return t.line({ count: path.slice("/lines/".length) });
  if (path.startsWith("/")) return "";
  if (path.startsWith("sheet ")) return `${t.sheet} ${path.slice("sheet ".length)}`;
  const formatPart = (text: string): string => {
    const [kind, name = ""] = text.split(" ");
    if (kind === "line") return t.line({ count: name });
    return kind === "column" ? (columns[name] ?? t.column({ count: name })) : text;
  };
  return path.split(", ").map(formatPart).join(", ");
}

function Note(
  props: Finding & { path: string; text: string; columns: ColumnNames },
): VNode {
  const { path, values, columns, code, text } = props;
  // For a bank's file, the path names only the line, so the column is taken from `values`.
  const column = path.startsWith("/lines/") && columns[String(values?.column)];
  const locationText = [formatLocation(path, columns), column].filter(Boolean).join(", ");
  return (
    <li>
      {locationText && code !== "ENCODING_UNKNOWN" && (
        <span class="fw-semibold">{locationText}: </span>
      )}
      {translateReason(props) ?? <span lang="en">{text}</span>}
      {code === "BANK_FILE_INVALID" && (
        <div class="small" lang="en">
          {text}
        </div>
      )}
    </li>
  );
}

export const FileErrors = (props: {
  errors: NonNullable<ImportReport["rejected"]>;
  columns: ColumnNames;
  intro?: string;
  children?: ComponentChildren;
}): VNode => (
  <div class="alert alert-warning" role="alert" tabIndex={-1} data-outcome>
    <p class="mb-2">{props.intro ?? t.faults}</p>
    <ul class="mb-0">
      {props.errors.map(({ path, message, ...finding }) => (
        <Note
          key={path + message}
          {...finding}
          path={path}
          text={message}
          columns={props.columns}
        />
      ))}
    </ul>
    {props.children}
  </div>
);

/** The list of skipped items starts expanded if it has at most this many entries. */
const MAX_EXPANDED_ITEMS = 5;

export function SkippedItems(props: {
  report: ImportReport;
  columns: ColumnNames;
}): VNode | null {
  const { leftOut = [], leftOutCount = leftOut.length } = props.report;
  if (leftOutCount === 0) return null;
  return (
    <details
      class="card card-body d-block mb-3"
      open={leftOutCount <= MAX_EXPANDED_ITEMS}
    >
      <summary class="fw-semibold">{t.leftOut({ count: leftOutCount })}</summary>
      <ul class="mt-2 mb-0">
        {leftOut.map(({ path, reason, ...finding }) => (
          <Note
            key={path + reason}
            {...finding}
            path={path}
            text={reason}
            columns={props.columns}
          />
        ))}
        {leftOutCount > leftOut.length && <li>…</li>}
      </ul>
    </details>
  );
}

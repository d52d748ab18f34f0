/** Formats tables and lists of fields so that they fit the width of the terminal. */

/**
 * Returns the terminal's width, or 100 if the output goes to a pipe. It returns at least 60, because otherwise the
 * labels would leave no room for the values.
 */
export const terminalWidth = (): number => Math.max(process.stdout.columns || 100, 60);
const GAP = "  ";

export interface Column<T> {
  title: string;
  value: (row: T) => string | number | boolean | null | undefined;
  /** If true, the column is never shortened. Use it for ids, which operators copy. */
  whole?: boolean;
  /** If true, the column is aligned to the right. */
  right?: boolean;
  /** If true and the table is too wide, each row gets a second line, which begins with this column. */
  wraps?: boolean;
}

const formatCell = (value: string | number | boolean | null | undefined): string =>
  value === null || value === undefined ? "-" : String(value).replace(/\s+/g, " ");

export const truncate = (text: string, width: number): string =>
  text.length <= width ? text : `${text.slice(0, Math.max(0, width - 1))}…`;

/** Formats rows as a table. If it is too wide for the terminal, the widest columns are shortened first. */
export function formatTable<T>(
  rows: readonly T[],
  columns: readonly Column<T>[],
  emptyText = "Nothing.",
): string {
  if (rows.length === 0) return emptyText;
  const width = terminalWidth();
  const wrapAt = columns.findIndex(({ wraps }) => wraps);
  const lines = formatLines(rows, columns, wrapAt < 0 ? width : Number.POSITIVE_INFINITY);
  if (wrapAt < 0 || lines.every((line) => line.length <= width)) return lines.join("\n");
  const secondLines = formatLines(rows, columns.slice(wrapAt), width - GAP.length);
  const [titles = [], rules = [], ...rowLines] = formatLines(
    rows,
    columns.slice(0, wrapAt),
    width,
  ).map((line, index) =>
    secondLines[index] ? [line, GAP + secondLines[index]] : [line],
  );
  const rule = "-".repeat(Math.max(...rules.map((line) => line.length)));
  return [...titles, rule, ...rowLines.flat()].join("\n");
}

/** Returns the titles, a rule, and a line for each row. */
function formatLines<T>(
  rows: readonly T[],
  columns: readonly Column<T>[],
  maxWidth: number,
): string[] {
  const cells = rows.map((row) => columns.map((column) => formatCell(column.value(row))));
  const widths = columns.map((column, index) =>
    Math.max(column.title.length, ...cells.map((row) => row[index]?.length ?? 0)),
  );
  const minWidths = columns.map((column, index) =>
    column.whole
      ? (widths[index] ?? 0)
      : Math.min(widths[index] ?? 0, Math.max(column.title.length, 6)),
  );
  const computeOverflow = () =>
    widths.reduce((sum, width) => sum + width, 0) +
    GAP.length * (columns.length - 1) -
    maxWidth;
  for (let overflow = computeOverflow(); overflow > 0; overflow--) {
    const shrinkableWidths = widths.map((width, index) =>
      width > (minWidths[index] ?? 0) ? width : 0,
    );
    const widest = shrinkableWidths.indexOf(Math.max(...shrinkableWidths));
    if (!shrinkableWidths[widest]) break;
    widths[widest] = shrinkableWidths[widest] - 1;
  }
  const formatRow = (row: readonly string[]): string =>
    row
      .map((cell, index) =>
        pad(
          truncate(cell, widths[index] ?? 0),
          widths[index] ?? 0,
          columns[index]?.right ?? false,
        ),
      )
      .join(GAP)
      .trimEnd();
  return [
    formatRow(columns.map(({ title }) => title)),
    formatRow(widths.map((width) => "-".repeat(width))),
    ...cells.map(formatRow),
  ];
}

const pad = (text: string, width: number, alignRight: boolean): string =>
  alignRight ? text.padStart(width) : text.padEnd(width);

/** Formats each pair as a line with the label and the value, and wraps long values. */
export function formatFields(pairs: readonly (readonly [string, unknown])[]): string {
  const labelWidth = Math.max(...pairs.map(([label]) => label.length));
  return pairs
    .flatMap(([label, value]) => wrapLine(label.padEnd(labelWidth), formatValue(value)))
    .join("\n");
}

const formatValue = (value: unknown): string =>
  typeof value === "object" && value !== null
    ? JSON.stringify(value)
    : formatCell(value as string);

function wrapLine(label: string, text: string): string[] {
  const width = terminalWidth() - label.length - GAP.length;
  const parts = text.match(new RegExp(`.{1,${width}}`, "gs")) ?? [""];
  return parts.map(
    (part, index) => `${index === 0 ? label : " ".repeat(label.length)}${GAP}${part}`,
  );
}

/** Formats a time such as `2026-03-01T12:00:00.000Z` as `2026-03-01 12:00:00`, or returns a dash if there is none. */
export const formatTime = (time: string | Date | null | undefined): string =>
  time ? new Date(time).toISOString().slice(0, 19).replace("T", " ") : "-";

/** Returns a line that says how to get the next page of a list, or an empty string on the last page. */
export const formatNextPageHint = (nextCursor: string | null): string =>
  nextCursor ? `\nMore: --cursor ${nextCursor}` : "";

/** Formats how long ago `time` was, such as `12 s`, `3 min`, `5 h` or `4 days`. */
export function formatAge(time: Date | string, now = Date.now()): string {
  const seconds = Math.max(0, Math.round((now - new Date(time).getTime()) / 1000));
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  return seconds < 48 * 3600
    ? `${Math.floor(seconds / 3600)} h`
    : `${Math.floor(seconds / 86_400)} days`;
}

export const formatUnavailable = (services: readonly string[] = []): string =>
  services.length > 0 ? `\nNo answer from: ${services.join(", ")}.` : "";

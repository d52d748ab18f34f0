/** The errors of a file, and what is left out of it. */
import type { VNode } from "preact";
import type { Coded, ColumnNames, Told } from "./reading.ts";
import { translateReason } from "./reasons.ts";
import { t } from "./words.ts";

/** `line 3, column email` as "Line 3, E-mail". A parameter's name is no place. */
function placeOf(path: string, columns: ColumnNames): string {
  if (path.startsWith("/lines/")) return t.line({ count: path.slice("/lines/".length) });
  if (path.startsWith("/")) return "";
  if (path.startsWith("sheet ")) return `${t.sheet} ${path.slice("sheet ".length)}`;
  const part = (text: string): string => {
    const [kind, name = ""] = text.split(" ");
    if (kind === "line") return t.line({ count: name });
    return kind === "column" ? (columns[name] ?? t.column({ count: name })) : text;
  };
  return path.split(", ").map(part).join(", ");
}

function Note(
  props: Coded & { path: string; text: string; columns: ColumnNames },
): VNode {
  const { path, values, columns, code, text } = props;
  // The paths of a bank's file name only the line.
  const column = path.startsWith("/lines/") && columns[String(values?.column)];
  const place = [placeOf(path, columns), column].filter(Boolean).join(", ");
  return (
    <li>
      {place && <span class="fw-semibold">{place}: </span>}
      {translateReason(props) ?? <span lang="en">{text}</span>}
      {code === "BANK_FILE_INVALID" && (
        <div class="small" lang="en">
          {text}
        </div>
      )}
    </li>
  );
}

export const Faults = (props: {
  of: NonNullable<Told["rejected"]>;
  columns: ColumnNames;
  intro?: string;
}): VNode => (
  <div class="alert alert-warning" role="alert" tabIndex={-1} data-outcome>
    <p class="mb-2">{props.intro ?? t.faults}</p>
    <ul class="mb-0">
      {props.of.map(({ path, message, ...coded }) => (
        <Note
          key={path + message}
          {...coded}
          path={path}
          text={message}
          columns={props.columns}
        />
      ))}
    </ul>
  </div>
);

/** Up to this many are shown without a click. */
const FEW = 5;

export function LeftOut(props: { of: Told; columns: ColumnNames }): VNode | null {
  const { leftOut = [], leftOutCount = leftOut.length } = props.of;
  if (leftOutCount === 0) return null;
  return (
    <details class="card card-body d-block mb-3" open={leftOutCount <= FEW}>
      <summary class="fw-semibold">{t.leftOut({ count: leftOutCount })}</summary>
      <ul class="mt-2 mb-0">
        {leftOut.map(({ path, reason, ...coded }) => (
          <Note
            key={path + reason}
            {...coded}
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

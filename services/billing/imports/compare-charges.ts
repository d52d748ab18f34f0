/** Tells the new rows of a file from those that were imported before. Pure. */

import type { FieldError } from "#backbone/basics";
import { type Finding, finding } from "#shared/tables/findings";
import type { Holder } from "../house-fees/holders.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import type { ChargeRow } from "./read-charges.ts";

export type Imported = Pick<
  InvoiceDoc,
  "kind" | "source" | "status" | "total" | "number"
>;

export interface NewCharge extends ChargeRow {
  holder: Holder;
  /** The idempotency key of its invoice. */
  source: string;
}

export interface Compared {
  added: NewCharge[];
  unchanged: number;
  faults: FieldError[];
}

/** The beginning of the `source` of a row's invoices. A count follows it. */
export const sourceOf = (buildingId: string, key: string): string =>
  `import/${buildingId}/${key}/`;

/**
 * Equal rows of one file are several charges. A discarded or fully credited one is missing again. Another amount for the
 * same unit, text and day is more likely a correction than a second charge, so it is refused.
 */
export function compare(
  buildingId: string,
  rows: readonly ChargeRow[],
  imported: readonly Imported[],
): Compared {
  const earlier = Map.groupBy(imported, ({ source = "" }) =>
    source.slice(0, source.lastIndexOf("/") + 1),
  );
  const result: Compared = { added: [], unchanged: 0, faults: [] };
  for (const [prefix, alike] of Map.groupBy(rows, ({ key }) =>
    sourceOf(buildingId, key),
  )) {
    const all = earlier.get(prefix) ?? [];
    const unmatched = all.filter(({ status }) => status !== "void");
    const fresh = alike.filter(({ amount }) => {
      const at = unmatched.findIndex(
        ({ kind, total }) => (kind === "invoice" ? total : -total) === amount,
      );
      if (at >= 0) unmatched.splice(at, 1);
      return at < 0;
    });
    result.unchanged += alike.length - fresh.length;
    const [other] = unmatched;
    fresh.forEach(({ holder, ...row }, index) => {
      const refuse = (column: string, fault: Finding) =>
        result.faults.push({ path: `line ${row.line}, column ${column}`, ...fault });
      if (other)
        refuse(
          "amount",
          finding(
            "CHARGE_DIFFERS",
            `differs from an earlier import of this unit, text and day; ${other.number ? `credit invoice ${other.number}` : "discard that draft"} first, or use another text`,
            { invoice: other.number ?? "draft" },
          ),
        );
      else if (!holder)
        refuse("unit", finding("PAYER_UNKNOWN", `has no known payer on ${row.due}`));
      else
        result.added.push({ ...row, holder, source: `${prefix}${all.length + index}` });
    });
  }
  result.added.sort((a, b) => a.line - b.line);
  return result;
}

/** Separates the new rows in a spreadsheet of charges from the rows that were imported before. The functions are pure. */

import type { FieldError } from "#backbone/basics";
import { createFinding, type Finding } from "#shared/tables/findings";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import type { Holder } from "../../sources/house-fees/holders.ts";
import type { ChargeRow } from "./read-charges.ts";

export type ImportedInvoice = Pick<
  InvoiceDoc,
  "kind" | "source" | "status" | "total" | "number"
>;

export interface NewCharge extends ChargeRow {
  holder: Holder;
  /** The idempotency key of the invoice that is created for this charge. */
  source: string;
}

export interface ChargeComparison {
  added: NewCharge[];
  unchanged: number;
  faults: FieldError[];
}

/**
 * Builds the prefix of the idempotency key (`source`) of a row's invoice. The caller appends a counter, which
 * distinguishes rows with the same unit, text and due day.
 */
export const buildSourcePrefix = (buildingId: string, key: string): string =>
  `import/${buildingId}/${key}/`;

/**
 * Compares the rows with the invoices of earlier imports. Identical rows in one file are separate charges. A row whose
 * invoice was discarded or fully credited counts as new again. A row with the unit, text and day of an earlier invoice
 * but another amount is rejected as a likely correction, unless the file also has that invoice's own row.
 */
export function compareCharges(
  buildingId: string,
  rows: readonly ChargeRow[],
  importedInvoices: readonly ImportedInvoice[],
): ChargeComparison {
  const invoicesByPrefix = Map.groupBy(importedInvoices, ({ source = "" }) =>
    source.slice(0, source.lastIndexOf("/") + 1),
  );
  const result: ChargeComparison = { added: [], unchanged: 0, faults: [] };
  for (const [prefix, sameKeyRows] of Map.groupBy(rows, ({ key }) =>
    buildSourcePrefix(buildingId, key),
  )) {
    const earlierInvoices = invoicesByPrefix.get(prefix) ?? [];
    const unmatchedInvoices = earlierInvoices.filter(({ status }) => status !== "void");
    const newRows = sameKeyRows.filter(({ amount }) => {
      const matchIndex = unmatchedInvoices.findIndex(
        ({ kind, total }) => (kind === "invoice" ? total : -total) === amount,
      );
      if (matchIndex >= 0) unmatchedInvoices.splice(matchIndex, 1);
      return matchIndex < 0;
    });
    result.unchanged += sameKeyRows.length - newRows.length;
    const [conflictingInvoice] = unmatchedInvoices;
    newRows.forEach(({ holder, ...row }, index) => {
      const reject = (column: string, fault: Finding) =>
        result.faults.push({ path: `line ${row.line}, column ${column}`, ...fault });
      if (conflictingInvoice)
        reject(
          "amount",
          createFinding(
            "CHARGE_DIFFERS",
            `differs from an earlier import of this unit, text and day; ${conflictingInvoice.number ? `credit invoice ${conflictingInvoice.number}` : "discard that draft"} first, or use another text`,
            { invoice: conflictingInvoice.number ?? "draft" },
          ),
        );
      else if (!holder)
        reject(
          "unit",
          createFinding("PAYER_UNKNOWN", `has no known payer on ${row.due}`),
        );
      else
        result.added.push({
          ...row,
          holder,
          source: `${prefix}${earlierInvoices.length + index}`,
        });
    });
  }
  result.added.sort((a, b) => a.line - b.line);
  return result;
}

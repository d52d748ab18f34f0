/** Tax of an invoice, as EN 16931 has it: per category and rate, on the sum of the lines, rounded once. Pure. */
import { shareOf, split, taxWithin } from "../basics/money.ts";

/** UNCL 5305: standard, zero rated, exempt, reverse charge, outside of the scope of tax. */
export type TaxCategory = "S" | "Z" | "E" | "AE" | "O";

export interface Priced {
  /** Thousandths: 1500 is one and a half. */
  quantity: number;
  /** Minor units, tax included. */
  unitPrice: number;
  /** Basis points: 1900 is 19 %. */
  taxRate: number;
  taxCategory: TaxCategory;
}

export interface Amounts {
  /** Minor units, tax included. */
  gross: number;
  net: number;
}

export interface TaxSum extends Amounts {
  category: TaxCategory;
  rate: number;
  tax: number;
}

/** A quantity of one, in thousandths. */
export const WHOLE = 1_000;

const grossOf = ({
  quantity,
  unitPrice,
}: Pick<Priced, "quantity" | "unitPrice">): number => shareOf(unitPrice, quantity, WHOLE);

const keyOf = ({ taxCategory, taxRate }: Priced): string => `${taxCategory}/${taxRate}`;

/** Computes line amounts and tax totals. The net amounts of a rate's lines add up exactly to its net total. */
export function priced<L extends Priced>(
  lines: readonly L[],
): { lines: (L & Amounts)[]; taxes: TaxSum[] } {
  const groups = Map.groupBy(
    lines.map((line, index) => ({ index, line, gross: grossOf(line) })),
    ({ line }) => keyOf(line),
  );
  const nets = new Map<number, number>();
  const taxes = [...groups.values()].map((group): TaxSum => {
    const [{ line }] = group as [(typeof group)[number]];
    const gross = group.reduce((sum, one) => sum + one.gross, 0);
    const tax = taxWithin(gross, line.taxRate);
    const weights = group.map((one) => one.gross);
    const parts = gross === 0 ? weights : split(gross - tax, weights);
    group.forEach(({ index }, at) => {
      nets.set(index, parts[at] ?? 0);
    });
    return {
      category: line.taxCategory,
      rate: line.taxRate,
      gross,
      net: gross - tax,
      tax,
    };
  });
  return {
    lines: lines.map((line, index) => ({
      ...line,
      gross: grossOf(line),
      net: nets.get(index) ?? 0,
    })),
    taxes: taxes.toSorted(
      (a, b) => b.rate - a.rate || a.category.localeCompare(b.category),
    ),
  };
}

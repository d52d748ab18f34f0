/**
 * Computes the tax of an invoice as EN 16931 requires: the lines with the same category and rate are added up, and the
 * tax on that sum is rounded once. This file does not access the database.
 */
import { computeIncludedTax, computeShare, splitByWeights } from "../basics/money.ts";

/**
 * The tax category codes of UNCL 5305: standard (S), zero rated (Z), exempt (E), reverse charge (AE), and outside the
 * scope of tax (O).
 */
export type TaxCategory = "S" | "Z" | "E" | "AE" | "O";

export interface LinePrice {
  /** The quantity in thousandths: 1500 is one and a half. */
  quantity: number;
  /** The price for a quantity of one, in minor units, including tax. */
  unitPrice: number;
  /** The tax rate in basis points: 1900 is 19 %. */
  taxRate: number;
  taxCategory: TaxCategory;
}

export interface Amounts {
  /** The amount in minor units, including tax. */
  gross: number;
  net: number;
}

export interface TaxSum extends Amounts {
  category: TaxCategory;
  rate: number;
  tax: number;
}

/** A quantity of one, in thousandths. */
export const QUANTITY_ONE = 1_000;

const computeGross = ({
  quantity,
  unitPrice,
}: Pick<LinePrice, "quantity" | "unitPrice">): number =>
  computeShare(unitPrice, quantity, QUANTITY_ONE);

const toTaxKey = ({ taxCategory, taxRate }: LinePrice): string =>
  `${taxCategory}/${taxRate}`;

/** Computes line amounts and tax totals. The net amounts of a rate's lines add up exactly to its net total. */
export function priceLines<L extends LinePrice>(
  lines: readonly L[],
): { lines: (L & Amounts)[]; taxes: TaxSum[] } {
  const groups = Map.groupBy(
    lines.map((line, index) => ({ index, line, gross: computeGross(line) })),
    ({ line }) => toTaxKey(line),
  );
  const netByLineIndex = new Map<number, number>();
  const taxes = [...groups.values()].map((group): TaxSum => {
    const [{ line }] = group as [(typeof group)[number]];
    const gross = group.reduce((sum, entry) => sum + entry.gross, 0);
    const tax = computeIncludedTax(gross, line.taxRate);
    const weights = group.map((entry) => entry.gross);
    const parts = gross === 0 ? weights : splitByWeights(gross - tax, weights);
    group.forEach(({ index }, position) => {
      netByLineIndex.set(index, parts[position] ?? 0);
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
      gross: computeGross(line),
      net: netByLineIndex.get(index) ?? 0,
    })),
    taxes: taxes.toSorted(
      (a, b) => b.rate - a.rate || a.category.localeCompare(b.category),
    ),
  };
}

/**
 * Parses the cells of an uploaded table according to their column's type. If a cell is ambiguous, such as `1.234`, the
 * other cells of its column may decide how it is read.
 */

import { getCurrencyDigits } from "../formats/currency.ts";
import type { PhoneParser } from "../formats/phone.ts";
import type { CellResult, CellValues } from "./columns.ts";
import {
  type DateOrder,
  type DecimalMark,
  getDecimalMark,
  getSlashDateOrder,
} from "./conventions.ts";
import { detectDateOrder, readDate } from "./dates.ts";
import { CELL_IS_DATE, createFinding, type Finding } from "./findings.ts";
import { readFloor } from "./floors.ts";
import type { Cell } from "./grid.ts";
import {
  countDecimalPlaces,
  detectDecimalMark,
  parseNumberText,
  scaleToInteger,
  toDecimal,
} from "./numbers.ts";

export interface CellOptions {
  now: Date;
  parsePhone: PhoneParser;
  country?: string | undefined;
  currency?: string | undefined;
  delimiter?: string | undefined;
  /** The decimal mark that the user has specified in the request. It overrides what the cells suggest. */
  decimalMark?: DecimalMark | undefined;
  /** The order of day and month that the user has specified in the request. */
  dateOrder?: DateOrder | undefined;
}

export type CellReader<T> = (cell: Cell) => CellResult<T>;
type CellReaderFactory<T> = (
  column: readonly Cell[],
  options: CellOptions,
) => CellReader<T>;

/** Matches what people type to mark a cell as empty, such as `-`, `n/a` or the German `k. A.`. */
const BLANK_MARKER = /^([-–—]{1,3}|n\/a|k\. ?a\.)$/i;
export const isBlankMarker = ({ text }: Cell): boolean => BLANK_MARKER.test(text);

/**
 * Returns the convention, such as the decimal mark, on which the unambiguous cells of a column agree. Returns
 * `fallback` if all cells are ambiguous, and undefined if the cells contradict each other.
 */
function resolveConvention<T>(
  evidence: readonly (T | undefined)[],
  fallback: T | undefined,
): T | undefined {
  const [convention = fallback, conflictingConvention] = new Set(
    evidence.filter((value) => value !== undefined),
  );
  return conflictingConvention === undefined ? convention : undefined;
}

/**
 * Returns the decimal mark of the user's country, or undefined if the CSV delimiter doesn't fit that mark. Spreadsheet
 * programs separate cells with semicolons in countries with a decimal comma, and with commas elsewhere. So a
 * comma-separated file in Germany probably comes from another country.
 */
function getDefaultDecimalMark({
  country,
  delimiter,
}: CellOptions): DecimalMark | undefined {
  const mark = country ? getDecimalMark(country) : undefined;
  return delimiter === (mark === "comma" ? "," : ";") ? undefined : mark;
}

/**
 * Returns a function that parses a number in this column, and gives it as a decimal string such as `1234.5`.
 * @param isUnit returns whether a text, such as `€` or `m2`, is allowed next to the number
 */
function createNumberReader(
  column: readonly Cell[],
  options: CellOptions,
  isUnit: (unit: string) => boolean,
  invalidNumberError: Finding,
): CellReader<string> {
  const numberTexts = column.flatMap(({ text, number }) =>
    number ? [] : (parseNumberText(text) ?? []),
  );
  const columnMark =
    options.decimalMark ??
    resolveConvention(numberTexts.map(detectDecimalMark), getDefaultDecimalMark(options));
  return ({ text, number }) => {
    const numberText = parseNumberText(number ?? text);
    if (!numberText || (numberText.unit !== "" && !isUnit(numberText.unit)))
      return { fault: invalidNumberError };
    const cellMark = number
      ? "point"
      : (options.decimalMark ?? detectDecimalMark(numberText) ?? columnMark);
    const value = toDecimal(numberText, cellMark ?? "point");
    if (value === undefined) return { fault: invalidNumberError };
    return cellMark || value === toDecimal(numberText, "comma")
      ? { value }
      : {
          fault: createFinding(
            "NUMBER_AMBIGUOUS",
            "may have decimal places or thousands; send decimalMark=comma or decimalMark=point",
          ),
        };
  };
}

const MEASURE_UNIT = /^(%|‰|m2|qm|м2|кв\.?м\.?|\/10[0.,]*(stel)?)$/;

const createDecimalReader: CellReaderFactory<string> = (column, options) => {
  const read = createNumberReader(
    column,
    options,
    (unit) => MEASURE_UNIT.test(unit),
    createFinding("NUMBER_INVALID", "must be a number"),
  );
  const getUnit = ({ text }: Cell): string =>
    (parseNumberText(text)?.unit ?? "").replace(/[.,]|stel/g, "").replace("qm", "m2");
  const columnUnit = column.map(getUnit).find((unit) => MEASURE_UNIT.test(unit));
  return (cell) =>
    MEASURE_UNIT.test(getUnit(cell)) && getUnit(cell) !== columnUnit
      ? {
          fault: createFinding("MEASURE_DIFFERS", "has another unit than the rows above"),
        }
      : read(cell);
};

function toIntegerReader(
  read: CellReader<string>,
  decimalPlaces: number,
  scalingError: Finding,
): CellReader<number> {
  return (cell) => {
    const result = read(cell);
    if (!("value" in result)) return result;
    const value = scaleToInteger(result.value, decimalPlaces);
    return value === undefined ? { fault: scalingError } : { value };
  };
}

const createIntegerReader: CellReaderFactory<number> = (column, options) => {
  const notWholeError = createFinding("NUMBER_NOT_WHOLE", "must be a whole number");
  return toIntegerReader(
    createNumberReader(column, options, () => false, notWholeError),
    0,
    notWholeError,
  );
};

const createAmountReader: CellReaderFactory<number> = (column, options) => {
  const { currency } = options;
  if (!currency) throw new Error("A table with amounts needs a currency.");
  const currencyNames = ["en", "uk"].flatMap((locale) =>
    (["code", "symbol", "narrowSymbol", "name"] as const).flatMap((currencyDisplay) =>
      new Intl.NumberFormat(locale, {
        style: "currency",
        currency,
        currencyDisplay,
        maximumFractionDigits: 0,
      })
        .formatToParts(1)
        .flatMap(({ type, value }) => (type === "currency" ? value.toLowerCase() : [])),
    ),
  );
  const isUnit = (unit: string): boolean =>
    currencyNames.includes(unit.replace(/\.$/, ""));
  const decimalPlaces = getCurrencyDigits(currency);
  const invalidAmountError = createFinding(
    "AMOUNT_INVALID",
    `must be an amount in ${currency}, with at most ${decimalPlaces} decimal places`,
  );
  const read = toIntegerReader(
    createNumberReader(column, options, isUnit, invalidAmountError),
    decimalPlaces,
    invalidAmountError,
  );
  // A calculated amount is rounded only if its format shows exactly the cents. A format without them would change the
  // amount, for example from 40.20 to 40.
  const roundToCents = (cell: Cell): Cell => {
    if (!cell.calculated) return cell;
    const { exact, shown } = cell.calculated;
    return {
      ...cell,
      number: countDecimalPlaces(shown) === decimalPlaces ? shown : exact,
    };
  };
  return (cell) =>
    cell.merged
      ? {
          fault: createFinding(
            "CELL_MERGED",
            "is merged with the cell above, and would count twice",
          ),
        }
      : read(roundToCents(cell));
};

const createDateReader: CellReaderFactory<string> = (
  column,
  { now, country, dateOrder },
) => {
  const countryOrder = country ? getSlashDateOrder(country) : undefined;
  const order =
    dateOrder ??
    resolveConvention(
      column.map(({ text }) => detectDateOrder(text)),
      countryOrder,
    );
  return ({ text, day }) => readDate(day ?? text, now, order);
};

const READERS: { [T in keyof CellValues]: CellReaderFactory<CellValues[T]> } = {
  text:
    () =>
    ({ text }) => ({ value: text }),
  integer: createIntegerReader,
  decimal: createDecimalReader,
  amount: createAmountReader,
  date: createDateReader,
  phone:
    (_, { parsePhone }) =>
    ({ text }) =>
      parsePhone(text),
  floor:
    () =>
    ({ text, number }) =>
      readFloor(number ?? text),
};

const NUMERIC_TYPES: readonly (keyof CellValues)[] = ["integer", "decimal", "amount"];

export function createCellReader<T extends keyof CellValues>(
  type: T,
  column: readonly Cell[],
  options: CellOptions,
): CellReader<CellValues[T]> {
  const read = READERS[type](column, options);
  return (cell) => {
    if (cell.fault) return { fault: cell.fault };
    if (
      NUMERIC_TYPES.includes(type) &&
      !cell.number &&
      parseNumberText(cell.text)?.isRounded
    )
      return {
        fault: createFinding(
          "NUMBER_ROUNDED",
          "may have been rounded by the spreadsheet program; format it as a number and save it again",
        ),
      };
    if (cell.day && type !== "date")
      return {
        fault: CELL_IS_DATE,
      };
    return read(cell);
  };
}

/** Reads the cells of a column by its type. What one cell leaves open, the other cells of its column may prove. */

import { exponentOf } from "../formats/currency.ts";
import type { ReadPhone } from "../formats/phone.ts";
import type { Read, Values } from "./columns.ts";
import {
  type DateOrder,
  type DecimalMark,
  decimalMarkOf,
  slashedOrderOf,
} from "./conventions.ts";
import { orderOf, readDate } from "./dates.ts";
import { type Finding, finding } from "./findings.ts";
import { readFloor } from "./floors.ts";
import type { Cell } from "./grid.ts";
import { decimalOf, markOf, shifted, writtenOf } from "./numbers.ts";

export interface Setting {
  now: Date;
  phoneOf: ReadPhone;
  country?: string | undefined;
  currency?: string | undefined;
  delimiter?: string | undefined;
  /** As the sender has named them. */
  decimalMark?: DecimalMark | undefined;
  dateOrder?: DateOrder | undefined;
}

export type ReadCell<T> = (cell: Cell) => Read<T>;
type Reader<T> = (column: readonly Cell[], setting: Setting) => ReadCell<T>;

/** What people write where they have nothing to say. */
const NOTHING = /^([-–—]{1,3}|n\/a|k\. ?a\.)$/i;
export const isNothing = ({ text }: Cell): boolean => NOTHING.test(text);

/** What the cells prove, or `usual` if they prove nothing. undefined if they contradict each other. */
function proven<T>(
  proofs: readonly (T | undefined)[],
  usual: T | undefined,
): T | undefined {
  const [first = usual, other] = new Set(proofs.filter((one) => one !== undefined));
  return other === undefined ? first : undefined;
}

/** Programs separate by semicolons where the comma is the decimal mark, so the delimiter may contradict the country. */
function usualMark({ country, delimiter }: Setting): DecimalMark | undefined {
  const mark = country ? decimalMarkOf(country) : undefined;
  return delimiter === (mark === "comma" ? "," : ";") ? undefined : mark;
}

/** @param isUnit whether this may stand beside a number */
function numbers(
  column: readonly Cell[],
  setting: Setting,
  isUnit: (unit: string) => boolean,
  fault: Finding,
): ReadCell<string> {
  const all = column.flatMap(({ text, number }) =>
    number ? [] : (writtenOf(text) ?? []),
  );
  const mark = setting.decimalMark ?? proven(all.map(markOf), usualMark(setting));
  return ({ text, number }) => {
    const written = writtenOf(number ?? text);
    if (!written || (written.unit !== "" && !isUnit(written.unit))) return { fault };
    const own = number ? "point" : (setting.decimalMark ?? markOf(written) ?? mark);
    const value = decimalOf(written, own ?? "point");
    if (value === undefined) return { fault };
    return own || value === decimalOf(written, "comma")
      ? { value }
      : {
          fault: finding(
            "NUMBER_AMBIGUOUS",
            "may have decimal places or thousands; send decimalMark=comma or decimalMark=point",
          ),
        };
  };
}

const MEASURE = /^(%|‰|m2|qm|м2|кв\.?м\.?|\/10[0.,]*(stel)?)$/;

const decimal: Reader<string> = (column, setting) => {
  const read = numbers(
    column,
    setting,
    (unit) => MEASURE.test(unit),
    finding("NUMBER_INVALID", "must be a number"),
  );
  const unitOf = ({ text }: Cell): string =>
    (writtenOf(text)?.unit ?? "").replace(/[.,]|stel/g, "").replace("qm", "m2");
  const first = column.map(unitOf).find((unit) => MEASURE.test(unit));
  return (cell) =>
    MEASURE.test(unitOf(cell)) && unitOf(cell) !== first
      ? { fault: finding("MEASURE_DIFFERS", "has another unit than the rows above") }
      : read(cell);
};

function whole(read: ReadCell<string>, places: number, fault: Finding): ReadCell<number> {
  return (cell) => {
    const found = read(cell);
    if (!("value" in found)) return found;
    const value = shifted(found.value, places);
    return value === undefined ? { fault } : { value };
  };
}

const integer: Reader<number> = (column, setting) => {
  const fault = finding("NUMBER_NOT_WHOLE", "must be a whole number");
  return whole(
    numbers(column, setting, () => false, fault),
    0,
    fault,
  );
};

const amount: Reader<number> = (column, setting) => {
  const { currency } = setting;
  if (!currency) throw new Error("A table with amounts needs a currency.");
  const names = ["en", "uk"].flatMap((locale) =>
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
  const isUnit = (unit: string): boolean => names.includes(unit.replace(/\.$/, ""));
  const places = exponentOf(currency);
  const fault = finding(
    "AMOUNT_INVALID",
    `must be an amount in ${currency}, with at most ${places} decimal places`,
  );
  const read = whole(numbers(column, setting, isUnit, fault), places, fault);
  return (cell) =>
    cell.merged
      ? {
          fault: finding(
            "CELL_MERGED",
            "is merged with the cell above, and would count twice",
          ),
        }
      : read(cell);
};

const date: Reader<string> = (column, { now, country, dateOrder }) => {
  const usual = country ? slashedOrderOf(country) : undefined;
  const order =
    dateOrder ??
    proven(
      column.map(({ text }) => orderOf(text)),
      usual,
    );
  return ({ text, day }) => readDate(day ?? text, now, order);
};

const READERS: { [T in keyof Values]: Reader<Values[T]> } = {
  text:
    () =>
    ({ text }) => ({ value: text }),
  integer,
  decimal,
  amount,
  date,
  phone:
    (_, { phoneOf }) =>
    ({ text }) =>
      phoneOf(text),
  floor:
    () =>
    ({ text, number }) =>
      readFloor(number ?? text),
};

const NUMERIC: readonly (keyof Values)[] = ["integer", "decimal", "amount"];

export function readerOf<T extends keyof Values>(
  type: T,
  column: readonly Cell[],
  setting: Setting,
): ReadCell<Values[T]> {
  const read = READERS[type](column, setting);
  return (cell) => {
    if (cell.fault) return { fault: cell.fault };
    if (NUMERIC.includes(type) && !cell.number && writtenOf(cell.text)?.isRounded)
      return {
        fault: finding(
          "NUMBER_ROUNDED",
          "may have been rounded by the spreadsheet program; format it as a number and save it again",
        ),
      };
    if (cell.day && type !== "date")
      return {
        fault: finding(
          "CELL_IS_DATE",
          "was turned into a date by the spreadsheet program; format it as text and type it again",
        ),
      };
    return read(cell);
  };
}

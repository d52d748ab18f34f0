/** Parses a number that a user has typed or pasted, in any common notation: `1.250,00 €`, `1,250.00` or `1'250.–`. */

export type DecimalMark = "," | ".";

export interface NumberRules {
  /** How many decimal places the number may have. */
  places: number;
  /** The decimal separator of the user's language. */
  mark: DecimalMark;
  /** The units that may appear before or after the number, such as `EUR` and `€`. */
  units: readonly string[];
}

/**
 * The result of parsing. Values are normalised like `-1250.5`: with a decimal point, and without thousands separators
 * or needless zeros.
 */
export type ParsedNumber =
  | { kind: "number"; value: string }
  | { kind: "ambiguous"; values: string[] }
  | { kind: "empty" | "unreadable" | "tooPrecise" };

const MAX_LENGTH = 40;
/** Longer numbers are rejected, because a double can't always represent more than 15 digits exactly. */
const MAX_DIGITS = 15;

/**
 * The pattern of a number for each decimal separator. Thousands are grouped by three digits, or in the Indian way
 * (`12,34,567`).
 */
const NOTATIONS: Readonly<Record<DecimalMark, RegExp>> = {
  ",": /^(\d*|[1-9]\d{0,2}(?:\.\d{3})+|[1-9]\d{0,2}(?: \d{3})+)(?:,(\d*))?$/,
  ".": /^(\d*|[1-9]\d{0,2}(?:,\d{3})+|[1-9]\d{0,2}(?: \d{3})+|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d*))?$/,
};

export function parseNumber(input: string, rules: NumberRules): ParsedNumber {
  const { places, mark, units } = rules;
  if (!input.trim()) return { kind: "empty" };
  if (input.trim().length > MAX_LENGTH) return { kind: "unreadable" };
  const [sign, digits] = splitSign(input, units);
  const interpretations = [mark, mark === "," ? ("." as const) : ("," as const)].flatMap(
    (decimalMark) => {
      const [, whole = "", fraction = ""] = NOTATIONS[decimalMark].exec(digits) ?? [];
      const integer = String(BigInt(whole.replace(/\D/g, "")));
      if (!(whole + fraction) || integer.length + places > MAX_DIGITS) return [];
      const value = String(Number(`${sign}${integer}.${fraction}`));
      return [{ value, fraction, fits: !/[1-9]/.test(fraction.slice(places)) }];
    },
  );
  const [preferred, alternative = preferred] = interpretations;
  if (!preferred) return { kind: "unreadable" };
  if (preferred.value === alternative?.value)
    return preferred.fits
      ? { kind: "number", value: preferred.value }
      : { kind: "tooPrecise" };
  // The input is something like `1,250`, which can mean 1.25 or 1250. Take its meaning in the user's language if that
  // suits the field: a fraction if the field allows three or more decimals, and an integer if it doesn't. Otherwise the
  // user must choose.
  const isFraction = preferred.fraction !== "";
  if (isFraction ? places >= 3 : places < 3)
    return { kind: "number", value: preferred.value };
  const values = interpretations.filter(({ fits }) => fits).map(({ value }) => value);
  return { kind: "ambiguous", values };
}

const normalize = (text: string): string => text.normalize("NFKC").toLowerCase();

/**
 * Removes the unit, and splits the rest into the sign and the digits. The sign may come before or after the unit: `-€5`
 * or `€ -5`.
 */
function splitSign(input: string, units: readonly string[]): ["" | "-", string] {
  const normalized = normalize(input)
    .replace(/\p{Cf}/gu, "")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(/['’]/g, " ");
  const [unit] = units
    .map(normalize)
    .filter((spelling) => normalized.includes(spelling))
    .sort((a, b) => b.length - a.length);
  const parts = unit ? normalized.split(unit) : [normalized];
  // Reject digits on both sides of the unit, so that `5 € 100` isn't read as 5100.
  if (parts.filter((part) => /\d/.test(part)).length > 1) return ["", ""];
  // Remove the dash in `250,-`, where it means "no cents" and is not a minus sign.
  const text = parts
    .join("")
    .trim()
    .replace(/([.,])--?$/, "$1");
  return [text.startsWith("-") ? "-" : "", text.replace(/^[-+]/, "").trim()];
}

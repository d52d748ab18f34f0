/** Reads a number as people type or paste it, in any of the usual notations: `1.250,00 €`, `1,250.00`, `1'250.–`. */

export type DecimalMark = "," | ".";

export interface NumberRules {
  /** How many decimal places the number may have. */
  places: number;
  /** The decimal mark of the reader's language. */
  mark: DecimalMark;
  /** What may stand before or after the number: `EUR`, `€`. */
  units: readonly string[];
}

/** Values have a decimal point, and neither groups nor needless zeros: `-1250.5`. */
export type ParsedNumber =
  | { kind: "number"; value: string }
  | { kind: "ambiguous"; values: string[] }
  | { kind: "empty" | "unreadable" | "tooPrecise" };

const MAX_LENGTH = 40;
/** A double holds every number with this many digits exactly. */
const MAX_DIGITS = 15;

/** Thousands are groups of three digits; in India, of two before the last three. */
const NOTATIONS: Readonly<Record<DecimalMark, RegExp>> = {
  ",": /^(\d*|[1-9]\d{0,2}(?:\.\d{3})+|[1-9]\d{0,2}(?: \d{3})+)(?:,(\d*))?$/,
  ".": /^(\d*|[1-9]\d{0,2}(?:,\d{3})+|[1-9]\d{0,2}(?: \d{3})+|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d*))?$/,
};

export function parseNumber(typed: string, rules: NumberRules): ParsedNumber {
  const { places, mark, units } = rules;
  if (!typed.trim()) return { kind: "empty" };
  if (typed.trim().length > MAX_LENGTH) return { kind: "unreadable" };
  const [sign, digits] = splitSign(typed, units);
  const readings = [mark, mark === "," ? ("." as const) : ("," as const)].flatMap(
    (one) => {
      const [, whole = "", fraction = ""] = NOTATIONS[one].exec(digits) ?? [];
      const integer = String(BigInt(whole.replace(/\D/g, "")));
      if (!(whole + fraction) || integer.length + places > MAX_DIGITS) return [];
      const value = String(Number(`${sign}${integer}.${fraction}`));
      return [{ value, fraction, fits: !/[1-9]/.test(fraction.slice(places)) }];
    },
  );
  const [own, other = own] = readings;
  if (!own) return { kind: "unreadable" };
  if (own.value === other?.value)
    return own.fits ? { kind: "number", value: own.value } : { kind: "tooPrecise" };
  // Only a single mark before three digits has two readings. It is taken without a question
  // if the reader's language and the field's decimal places speak for the same one.
  const isFraction = own.fraction !== "";
  if (isFraction ? places >= 3 : places < 3) return { kind: "number", value: own.value };
  const values = readings.filter(({ fits }) => fits).map(({ value }) => value);
  return { kind: "ambiguous", values };
}

const fold = (text: string): string => text.normalize("NFKC").toLowerCase();

/** Takes the unit away. The sign can stand on either side of it: `-€5`, `€ -5`. */
function splitSign(typed: string, units: readonly string[]): ["" | "-", string] {
  const plain = fold(typed)
    .replace(/\p{Cf}/gu, "")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(/['’]/g, " ");
  const [unit] = units
    .map(fold)
    .filter((one) => plain.includes(one))
    .sort((a, b) => b.length - a.length);
  const parts = unit ? plain.split(unit) : [plain];
  // `5 € 100` is not 5100.
  if (parts.filter((part) => /\d/.test(part)).length > 1) return ["", ""];
  // `250,-` is a round amount, not a negative one.
  const text = parts
    .join("")
    .trim()
    .replace(/([.,])--?$/, "$1");
  return [text.startsWith("-") ? "-" : "", text.replace(/^[-+]/, "").trim()];
}

/** What only the sender can know. The API asks by the path or the code of an error. */

import type { VNode } from "preact";
import type { FindingCode } from "#shared/tables/finding-codes";
import { type Choices, Field, Select } from "../ui/fields.tsx";
import { NumberField } from "../ui/number-field.tsx";
import type { Answers, Told } from "./reading.ts";
import { t } from "./words.ts";

const NAMES = [
  "sheet",
  "encoding",
  "decimalMark",
  "dateOrder",
  "country",
  "shareFactor",
] as const;
type Name = (typeof NAMES)[number];

interface Question {
  name: Name;
  initial: string;
  /** undefined: the answer is typed. */
  choices: Choices | undefined;
}

const ASKED_BY: Partial<Record<Name, FindingCode>> = {
  encoding: "ENCODING_UNKNOWN",
  decimalMark: "NUMBER_AMBIGUOUS",
  dateOrder: "DATE_AMBIGUOUS",
  country: "PHONE_INCOMPLETE",
};
const ENCODINGS: Choices = [
  ["windows-1252", "Windows: Deutsch, English"],
  ["windows-1250", "Windows: Polski, Čeština"],
  ["windows-1251", "Windows: Українська"],
  ["macintosh", "Macintosh"],
];

function sheetsOf({ rejected = [], leftOut = [], table }: Told): string[] {
  const offered = rejected.find(({ code }) => code === "SHEET_AMBIGUOUS")?.values?.sheets;
  if (Array.isArray(offered)) return offered;
  const others = leftOut.filter(({ path }) => path.startsWith("sheet "));
  if (!table?.sheet) return [];
  return [table.sheet, ...others.map(({ path }) => path.slice("sheet ".length))];
}

/** Those that are asked, and those that were answered, so that an answer can be changed. */
export function questionsOf(told: Told, answers: Answers): Question[] {
  const sheets = sheetsOf(told);
  const choices: Partial<Record<Name, Choices>> = {
    sheet: sheets.map((name) => [name, name]),
    encoding: ENCODINGS,
    decimalMark: [
      ["comma", "1.234,56"],
      ["point", "1,234.56"],
    ],
    dateOrder: [
      ["dmy", t.dayFirst],
      ["mdy", t.monthFirst],
    ],
  };
  const isAsked = (name: Name): boolean =>
    (told.rejected ?? []).some(
      ({ path, code }) => path === `/${name}` || (code && code === ASKED_BY[name]),
    );
  return NAMES.filter((name) =>
    name === "sheet" ? sheets.length > 1 : name in answers || isAsked(name),
  ).map((name) => ({
    name,
    initial: String(answers[name] ?? (name === "sheet" ? (told.table?.sheet ?? "") : "")),
    choices: choices[name],
  }));
}

export const Questions = ({ of }: { of: readonly Question[] }): VNode => (
  <>
    {of.map(({ name, initial, choices }) => {
      const field = { name, initial, label: t[name] };
      if (name === "shareFactor")
        return (
          <NumberField
            key={name}
            {...field}
            initial={Number(initial) || undefined}
            min={1}
          />
        );
      return choices ? (
        <Select key={name} {...field} choices={[["", t.choose], ...choices]} />
      ) : (
        <Field key={name} {...field} pattern="[A-Z]{2}" autocapitalize="characters" />
      );
    })}
  </>
);

/**
 * The questions about a spreadsheet that only the user can answer, such as whether 03/04 is in March or April. A
 * question is shown when the API returns an error with that question's path or code.
 */

import type { VNode } from "preact";
import type { FindingCode } from "#shared/tables/finding-codes";
import { type Choices, Field, Select } from "../ui/fields.tsx";
import { NumberField } from "../ui/number-field.tsx";
import type { Answers, ImportReport } from "./import-report.ts";
import { t } from "./words.ts";

const QUESTION_NAMES = [
  "sheet",
  "decimalMark",
  "dateOrder",
  "country",
  "shareFactor",
] as const;
type QuestionName = (typeof QUESTION_NAMES)[number];

interface Question {
  name: QuestionName;
  initial: string;
  /** The possible answers. If it is undefined, the user types the answer. */
  choices: Choices | undefined;
}

const ERROR_CODE_BY_QUESTION: Partial<Record<QuestionName, FindingCode>> = {
  decimalMark: "NUMBER_AMBIGUOUS",
  dateOrder: "DATE_AMBIGUOUS",
  country: "PHONE_INCOMPLETE",
};

function listSheets({ rejected = [], leftOut = [], table }: ImportReport): string[] {
  const sheetNames = rejected.find(({ code }) => code === "SHEET_AMBIGUOUS")?.values
    ?.sheets;
  if (Array.isArray(sheetNames)) return sheetNames;
  const skippedSheets = leftOut.filter(({ path }) => path.startsWith("sheet "));
  if (!table?.sheet) return [];
  return [table.sheet, ...skippedSheets.map(({ path }) => path.slice("sheet ".length))];
}

/**
 * Returns the questions that the API has raised. Questions that are already answered are included, so that the user can
 * change an answer.
 */
export function listQuestions(report: ImportReport, answers: Answers): Question[] {
  const sheets = listSheets(report);
  const choices: Partial<Record<QuestionName, Choices>> = {
    sheet: sheets.map((name) => [name, name]),
    decimalMark: [
      ["comma", "1.234,56"],
      ["point", "1,234.56"],
    ],
    dateOrder: [
      ["dmy", t.dayFirst],
      ["mdy", t.monthFirst],
    ],
  };
  const isAsked = (name: QuestionName): boolean =>
    (report.rejected ?? []).some(
      ({ path, code }) =>
        path === `/${name}` || (code && code === ERROR_CODE_BY_QUESTION[name]),
    );
  return QUESTION_NAMES.filter((name) =>
    name === "sheet" ? sheets.length > 1 : name in answers || isAsked(name),
  ).map((name) => ({
    name,
    initial: String(
      answers[name] ?? (name === "sheet" ? (report.table?.sheet ?? "") : ""),
    ),
    choices: choices[name],
  }));
}

export const Questions = ({ questions }: { questions: readonly Question[] }): VNode => (
  <>
    {questions.map(({ name, initial, choices }) => {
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

/**
 * Asks the user whether a spreadsheet column with two distinct values, such as "D" and "C", marks which amounts are
 * credit. The server can't tell this from the file.
 */
import type { VNode } from "preact";
import {
  type Answers,
  type Finding,
  formatMapping,
  getMapping,
  IGNORE,
  type ImportReport,
} from "./import-report.ts";
import { translateReason } from "./reasons.ts";
import { t } from "./words.ts";

export const listSignQuestions = ({ warnings = [] }: ImportReport): Finding[] =>
  warnings.filter(({ code }: Finding) => code === "SIGNS_POSSIBLE");

export function SignQuestion(props: {
  warning: Finding;
  report: ImportReport;
  onAnswer: (answers: Answers) => void;
}): VNode {
  const { column, words } = props.warning.values as { column: string; words: string[] };
  function answer(creditWord?: string): void {
    const name = creditWord === undefined ? IGNORE : "direction";
    props.onAnswer({
      columns: formatMapping({ ...getMapping(props.report.table), [column]: name }),
      ...(creditWord !== undefined && {
        creditWord: creditWord || undefined,
        debtWord: words.find((word) => word !== creditWord) || undefined,
      }),
    });
  }
  return (
    <div class="alert alert-warning" role="alert" tabIndex={-1} data-outcome>
      <p>{translateReason(props.warning)}</p>
      <div class="d-flex flex-wrap gap-2">
        {[...words, undefined].map((word, index) => (
          <button
            key={index}
            type="button"
            class="btn btn-secondary"
            onClick={() => answer(word)}
          >
            {word ? t.meansCredit({ word }) : word === "" ? t.blankIsCredit : t.noSigns}
          </button>
        ))}
      </div>
    </div>
  );
}

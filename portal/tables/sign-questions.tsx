/** A column with two values may say which amounts are credit. Only the sender knows. */
import type { VNode } from "preact";
import {
  type Answers,
  asParameter,
  type Coded,
  IGNORE,
  mappingOf,
  type Told,
} from "./reading.ts";
import { translateReason } from "./reasons.ts";
import { t } from "./words.ts";

export const listSignQuestions = ({ warnings = [] }: Told): Coded[] =>
  warnings.filter(({ code }: Coded) => code === "SIGNS_POSSIBLE");

export function SignQuestion(props: {
  of: Coded;
  told: Told;
  onAnswer: (answers: Answers) => void;
}): VNode {
  const { column, words } = props.of.values as { column: string; words: string[] };
  function answer(credit?: string): void {
    const name = credit === undefined ? IGNORE : "direction";
    props.onAnswer({
      columns: asParameter({ ...mappingOf(props.told.table), [column]: name }),
      ...(credit !== undefined && {
        creditWord: credit || undefined,
        debtWord: words.find((word) => word !== credit) || undefined,
      }),
    });
  }
  return (
    <div class="alert alert-warning" role="alert" tabIndex={-1} data-outcome>
      <p>{translateReason(props.of)}</p>
      <div class="d-flex flex-wrap gap-2">
        {[...words, undefined].map((word, at) => (
          <button
            key={at}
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

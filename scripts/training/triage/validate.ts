/** Cross-validation: each example is judged by weights that were fitted without it. */
import { weightsOf } from "#shared/danger/model";
import { sortReportWith } from "#shared/danger/recognise";
import { type Example, train } from "./train.ts";

const FOLDS = 5;

export interface Judged extends Example {
  suspicion: number;
  found: Example["label"];
  /** Whether the reporter would get the advice for the danger that was found. */
  isSure: boolean;
}

export function validate(all: readonly Example[]): Judged[] {
  return Array.from({ length: FOLDS }, (_, fold) => {
    const weights = weightsOf(train(all.filter((_, at) => at % FOLDS !== fold)));
    return all
      .filter((_, at) => at % FOLDS === fold)
      .map((example) => {
        const { dangers, category, suspicion } = sortReportWith(weights, example.text);
        const { kind = category, isSure = false } = dangers[0] ?? {};
        return { ...example, suspicion, found: kind, isSure };
      });
  }).flat();
}

/**
 * Cross-validates the ticket classifier: each example is classified with weights that were trained without that
 * example.
 */
import { parseWeights } from "#shared/danger/model";
import { classifyReportWith } from "#shared/danger/recognise";
import { type Example, train } from "./train.ts";

const FOLDS = 5;

export interface ClassifiedExample extends Example {
  suspicion: number;
  found: Example["label"];
  /**
   * Whether the classifier is sure of the kind of danger. Only then does the reporter get the safety advice for that
   * kind.
   */
  isSure: boolean;
}

export function validate(examples: readonly Example[]): ClassifiedExample[] {
  return Array.from({ length: FOLDS }, (_, fold) => {
    const weights = parseWeights(
      train(examples.filter((_, index) => index % FOLDS !== fold)),
    );
    return examples
      .filter((_, index) => index % FOLDS === fold)
      .map((example) => {
        const {
          dangers,
          category,
          dangerProbability: suspicion,
        } = classifyReportWith(weights, example.text);
        const { kind = category, isSure = false } = dangers[0] ?? {};
        return { ...example, suspicion, found: kind, isSure };
      });
  }).flat();
}

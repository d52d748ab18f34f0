/** Decides which interventions in a saga are possible. */
import type { Wait } from "./chapters.ts";
import { SagaHandledError, SagaNotStuckError } from "./errors.ts";
import type { Intervention, SagaDoc } from "./stories.ts";
import { GRACE_MS, stateOf } from "./story.ts";

const inWords = (wait: Wait | null): string => {
  if (wait === null) return "it has ended";
  return `it waits for ${wait.for}${wait.until === null ? "" : ` until ${wait.until}`}`;
};

/**
 * The same intervention can be repeated only after a pause; the other one is possible at once.
 * @throws SagaNotStuckError, SagaHandledError
 */
export function intervene(
  saga: SagaDoc,
  asked: Intervention,
): SagaDoc & { intervention: Intervention } {
  const { waitsFor, intervention: last, at } = saga;
  if (stateOf(waitsFor, asked.at) !== "stuck")
    throw new SagaNotStuckError(inWords(waitsFor));
  const isUnderWay =
    last?.step === asked.step &&
    last.at > at &&
    last.at.getTime() + GRACE_MS > asked.at.getTime();
  if (isUnderWay) throw new SagaHandledError(last.step, last.at.toISOString());
  return { ...saga, intervention: asked };
}

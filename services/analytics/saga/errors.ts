import { conflict } from "#backbone/basics";

export const SagaNotStuckError = conflict(
  "SAGA_NOT_STUCK",
  (state: string) =>
    `No intervention is needed: ${state}. The list of stuck sagas shows where one is.`,
);
export const SagaHandledError = conflict(
  "SAGA_HANDLED",
  (step: string, at: string) =>
    `An operator has already chosen ${step} at ${at}. Check the history in a few minutes, and try again if nothing has changed.`,
);

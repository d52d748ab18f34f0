import { implement } from "#shared/domain/implement";
import { createDeadLetterClient } from "../owners.ts";

export const listDeadLetters = implement(
  "ops.listDeadLetters",
  ({ params, ...context }) => createDeadLetterClient(context).list(params),
);

export const groupDeadLetters = implement(
  "ops.groupDeadLetters",
  ({ params, ...context }) => createDeadLetterClient(context).groups(params),
);

export const audit = implement("ops.audit", ({ params, ...context }) =>
  createDeadLetterClient(context).audit(params),
);

export const replayDeadLetter = implement(
  "ops.replayDeadLetter",
  ({ params, ...context }) => createDeadLetterClient(context).replay(params),
);

export const showDeadLetter = implement("ops.showDeadLetter", ({ params, ...context }) =>
  createDeadLetterClient(context).askOwner("show", params),
);

export const editDeadLetter = implement("ops.editDeadLetter", ({ params, ...context }) =>
  createDeadLetterClient(context).askOwner("edit", params),
);

export const discardDeadLetter = implement(
  "ops.discardDeadLetter",
  ({ params, ...context }) => createDeadLetterClient(context).askOwner("discard", params),
);

export const restoreDeadLetter = implement(
  "ops.restoreDeadLetter",
  ({ params, ...context }) => createDeadLetterClient(context).askOwner("restore", params),
);

import { implement } from "#shared/domain/implement";
import { lettersIn } from "../owners.ts";

export const listDeadLetters = implement("ops.listDeadLetters", ({ params, ...asking }) =>
  lettersIn(asking).list(params),
);

export const groupDeadLetters = implement(
  "ops.groupDeadLetters",
  ({ params, ...asking }) => lettersIn(asking).groups(params),
);

export const audit = implement("ops.audit", ({ params, ...asking }) =>
  lettersIn(asking).audit(params),
);

export const replayDeadLetter = implement(
  "ops.replayDeadLetter",
  ({ params, ...asking }) => lettersIn(asking).replay(params),
);

export const showDeadLetter = implement("ops.showDeadLetter", ({ params, ...asking }) =>
  lettersIn(asking).askOwner("show", params),
);

export const editDeadLetter = implement("ops.editDeadLetter", ({ params, ...asking }) =>
  lettersIn(asking).askOwner("edit", params),
);

export const discardDeadLetter = implement(
  "ops.discardDeadLetter",
  ({ params, ...asking }) => lettersIn(asking).askOwner("discard", params),
);

export const restoreDeadLetter = implement(
  "ops.restoreDeadLetter",
  ({ params, ...asking }) => lettersIn(asking).askOwner("restore", params),
);

import { implement } from "#shared/domain/implement";
import { askOwner } from "../owners.ts";

export const discardDeadLetter = implement(
  "ops.discardDeadLetter",
  ({ params, ...asking }) => askOwner(asking, "discard", params),
);

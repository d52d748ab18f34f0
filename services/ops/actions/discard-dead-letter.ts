import { implement } from "../../../mixins/domain/implement.ts";
import { askOwner } from "../owners.ts";

export const discardDeadLetter = implement(
  "ops.discardDeadLetter",
  ({ params, ...asking }) => askOwner(asking, "discard", params),
);

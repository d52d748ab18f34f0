import { implement } from "#shared/domain/implement";
import { askOwner } from "../owners.ts";

export const restoreDeadLetter = implement(
  "ops.restoreDeadLetter",
  ({ params, ...asking }) => askOwner(asking, "restore", params),
);

import { implement } from "../../../mixins/domain/implement.ts";
import { askOwner } from "../owners.ts";

export const restoreDeadLetter = implement(
  "ops.restoreDeadLetter",
  ({ params, ...asking }) => askOwner(asking, "restore", params),
);

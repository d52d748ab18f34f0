import { implement } from "../../../mixins/domain/implement.ts";
import { askOwner } from "../owners.ts";

export const editDeadLetter = implement("ops.editDeadLetter", ({ params, ...asking }) =>
  askOwner(asking, "edit", params),
);

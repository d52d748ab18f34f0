import { implement } from "#shared/domain/implement";
import { askOwner } from "../owners.ts";

export const editDeadLetter = implement("ops.editDeadLetter", ({ params, ...asking }) =>
  askOwner(asking, "edit", params),
);

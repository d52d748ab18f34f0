import { implement } from "#shared/domain/implement";
import { askOwner } from "../owners.ts";

export const showDeadLetter = implement("ops.showDeadLetter", ({ params, ...asking }) =>
  askOwner(asking, "show", params),
);

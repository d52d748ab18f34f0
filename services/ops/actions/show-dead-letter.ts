import { implement } from "../../../mixins/domain/implement.ts";
import { askOwner } from "../owners.ts";

export const showDeadLetter = implement("ops.showDeadLetter", ({ params, ...asking }) =>
  askOwner(asking, "show", params),
);

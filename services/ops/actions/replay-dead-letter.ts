import { implement } from "#shared/domain/implement";
import { askOwner } from "../owners.ts";

export const replayDeadLetter = implement(
  "ops.replayDeadLetter",
  ({ params: { dryRun, ...params }, ...asking }) =>
    dryRun ? askOwner(asking, "dryRun", params) : askOwner(asking, "replay", params),
);

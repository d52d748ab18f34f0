/** What was concluded from missing money is revised when the money turns up, or is withdrawn again. */
import { type JobKind, type Settle, untilDone } from "#backbone";
import { issuingGroup } from "../issuing/issue.ts";
import { REVISE, type Revising } from "../payers/revision-timer.ts";
import { reviseFees } from "./reminder-fees.ts";
import { reviseWriteOffs } from "./write-offs.ts";

export const reviseAccount: JobKind<"billing", Revising> = {
  kind: REVISE,
  async run({ data: { buildingId, accountId } }, { store }): Promise<Settle<"billing">> {
    // Both compare the books with what they should be, so a second run changes nothing.
    await store.inTransaction(
      (tx) => reviseFees(tx, accountId),
      issuingGroup(buildingId),
    );
    return (tx) => reviseWriteOffs(tx, accountId);
  },
  ...untilDone,
};

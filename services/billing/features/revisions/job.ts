/**
 * A job that revises an account's reminder fees and write-offs. Both assume that money is missing, so they must be
 * checked again when a payment is entered late or is reversed.
 */
import { type JobKind, type Settle, untilDone } from "#backbone";
import { issuingGroup } from "../../books/issuing/issue.ts";
import { REVISE_KIND, type RevisionJobData } from "../../books/payers/revision-timer.ts";
import { reviseFees } from "./reminder-fees.ts";
import { reviseWriteOffs } from "./write-offs.ts";

export const reviseAccount: JobKind<"billing", RevisionJobData> = {
  kind: REVISE_KIND,
  async run({ data: { buildingId, accountId } }, { store }): Promise<Settle<"billing">> {
    // Both steps compare the current state with what it should be, so the job can safely run twice.
    await store.inTransaction(
      (tx) => reviseFees(tx, accountId),
      issuingGroup(buildingId),
    );
    return (tx) => reviseWriteOffs(tx, accountId);
  },
  ...untilDone,
};

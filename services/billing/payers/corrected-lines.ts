/** Says what the corrections in a statement of account take back, and why. */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import { statements } from "../bank-files/repository.ts";
import type { PostingDoc } from "../ledger/postings.ts";
import { items } from "./repository.ts";
import type { CorrectedKindSchema } from "./schemas.ts";

export function findCorrectedKind({
  cause,
  amount,
}: PostingDoc): Static<typeof CorrectedKindSchema> | undefined {
  const [kind] = cause.split(".");
  if (kind === "receipt" || (kind === "transfer" && amount > 0)) return "payment";
  return kind === "repayment" || kind === "opening" || kind === "write_off"
    ? kind
    : undefined;
}

/** @returns the managers' reasons, by the id of the reversed item or the withdrawn transfer */
export async function loadReasons(
  db: Db,
  accountId: string,
): Promise<Map<string, string>> {
  const undone = await items(db)
    .find({ accountId, takenBack: { $gt: 0 } })
    .toArray();
  const $in = undone.flatMap(({ withdrawn }) => withdrawn?.statementId ?? []);
  const files = await statements(db)
    .find({ _id: { $in } }, { projection: { withdrawal: 1 } })
    .toArray();
  const byFile = new Map(files.map(({ _id, withdrawal }) => [_id, withdrawal?.reason]));
  return new Map(
    undone.map(({ _id, note, withdrawn }) =>
      withdrawn
        ? [withdrawn.transferId, byFile.get(withdrawn.statementId) ?? ""]
        : [_id, note ?? ""],
    ),
  );
}

/** Describes the correction lines of a statement of account: which kind of item each line reverses, and why. */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import { statements } from "../../documents/bank-files/repository.ts";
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

/**
 * Loads the reasons that managers gave for corrections, keyed by the id of the reversed item or of the withdrawn bank
 * transfer.
 */
export async function loadReasons(
  db: Db,
  accountId: string,
): Promise<Map<string, string>> {
  const reversedItems = await items(db)
    .find({ accountId, takenBack: { $gt: 0 } })
    .toArray();
  const $in = reversedItems.flatMap(({ withdrawn }) => withdrawn?.statementId ?? []);
  const bankStatements = await statements(db)
    .find({ _id: { $in } }, { projection: { withdrawal: 1 } })
    .toArray();
  const reasonByStatement = new Map(
    bankStatements.map(({ _id, withdrawal }) => [_id, withdrawal?.reason]),
  );
  return new Map(
    reversedItems.map(({ _id, note, withdrawn }) =>
      withdrawn
        ? [withdrawn.transferId, reasonByStatement.get(withdrawn.statementId) ?? ""]
        : [_id, note ?? ""],
    ),
  );
}

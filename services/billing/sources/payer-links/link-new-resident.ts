/**
 * Links a newly verified resident to the payer account on which they were charged before they had a user account. This
 * happens if their verified e-mail address identifies that payer.
 */
import {
  type HandlersOf,
  type JobKind,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { nameKey } from "#shared/text/name-key";
import { buildLookupKey } from "../../books/payers/account.ts";
import { AccountBook } from "../../books/payers/book.ts";
import { resolveAccountIds } from "../../books/payers/find.ts";
import { saveAccountBook } from "../../books/payers/load.ts";
import { linkToUser } from "../../books/payers/merge.ts";
import { accounts } from "../../books/payers/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { FEE_UNITS } from "../house-fees/repository.ts";

const JOB_KIND = "join-account";

interface LinkJobData {
  userId: string;
  buildingId: string;
  unitId: string;
}

/** A name under which a unit's fees were charged, with that unit's id. */
interface ListedPayer {
  unitId: string;
  name: string;
}

/** Finds the payers of house fees whom a manager has entered with this e-mail address. */
async function findPayersByEmail(
  tx: Tx<"billing">,
  buildingId: string,
  email: string,
): Promise<ListedPayer[]> {
  type Holder = { name: string | null; email?: string | null };
  const units = await tx
    .collection<{ _id: string; holders: Holder[] }>(FEE_UNITS)
    .find({ buildingId, "holders.email": email })
    .toArray();
  return units.flatMap(({ _id: unitId, holders }) =>
    holders.flatMap((holder) =>
      holder.name && holder.email === email ? { unitId, name: holder.name } : [],
    ),
  );
}

/**
 * Creates the payer accounts for these payers' draft invoices early, so that this job can link them to the new user.
 * Normally the accounts are created when the drafts are issued, which would be after this job has run.
 */
async function createAccountsForDrafts(
  tx: Tx<"billing">,
  listedPayers: readonly ListedPayer[],
): Promise<void> {
  const lookupKeys = new Set(
    listedPayers.map(({ name, unitId }) => buildLookupKey(name, unitId)),
  );
  const drafts = await invoices(tx)
    .find({
      unitId: { $in: listedPayers.map(({ unitId }) => unitId) },
      status: "draft",
      payerId: null,
    })
    .toArray();
  const accountBook = new AccountBook(tx.now);
  await resolveAccountIds(
    tx,
    accountBook,
    drafts.filter(({ buyer, unitId = "" }) =>
      lookupKeys.has(buildLookupKey(buyer.name, unitId)),
    ),
  );
  await saveAccountBook(tx, accountBook);
}

export const joinAccount: JobKind<"billing", LinkJobData> = {
  kind: JOB_KIND,
  async run({ data }, { call }): Promise<Settle<"billing">> {
    const { userId, buildingId } = data;
    const { exists, email, displayName } = await call("iam.userExists", { userId });
    if (!exists) return async () => {};
    const {
      entries,
      recordIds = [],
      formerUserIds = [],
    } = await call("residency.listedAs", {
      ...data,
      email,
      displayName,
    });
    return async (tx) => {
      const listedPayers = [
        ...entries,
        ...(email ? await findPayersByEmail(tx, buildingId, email) : []),
      ];
      if (listedPayers.length > 0) await createAccountsForDrafts(tx, listedPayers);
      const byNameAndUnit = {
        names: { $in: listedPayers.map(({ name }) => nameKey(name)) },
        marks: {
          $in: listedPayers.map(({ name, unitId }) => buildLookupKey(name, unitId)),
        },
      };
      const matchingAccounts = await accounts(tx)
        .find({
          buildingId,
          payerId: null,
          rejectedIds: { $ne: userId },
          $or: [
            byNameAndUnit,
            { recordIds: { $in: recordIds } },
            { ledgers: { $in: formerUserIds } },
            ...(email ? [{ email }] : []),
          ],
        })
        .toArray();
      for (const account of matchingAccounts)
        await linkToUser(tx, account, userId, "address");
    };
  },
  ...untilDone,
};

export const onResident = {
  /**
   * Schedules the job that links a new resident to their payer account. The job calls other services, so it is skipped
   * if the building has no payer account or draft without a user, as in most buildings.
   */
  "resident.verified": async ({ payload: { userId, buildingId, unitId } }, tx) => {
    const withoutUser = { buildingId, payerId: null };
    const isNeeded =
      (await accounts(tx).findOne(withoutUser)) ??
      (await invoices(tx).findOne({ ...withoutUser, status: "draft" }));
    const data = { userId, buildingId, unitId };
    if (isNeeded) await tx.schedule({ kind: JOB_KIND, key: `${userId}/${unitId}`, data });
  },
} satisfies HandlersOf<"billing">;

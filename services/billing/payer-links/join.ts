/** Somebody who was charged by name and then joins the building gets their account, if their verified address leads to it. */
import {
  type HandlersOf,
  type JobKind,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { nameKey } from "#shared/text/name-key";
import { FEE_UNITS } from "../house-fees/repository.ts";
import { invoices } from "../invoices/repository.ts";
import { markOf } from "../payers/account.ts";
import { Book } from "../payers/book.ts";
import { accountIdsOf } from "../payers/find.ts";
import { saveBook } from "../payers/load.ts";
import { link } from "../payers/merge.ts";
import { accounts } from "../payers/repository.ts";

const KIND = "join-account";

interface Data {
  userId: string;
  buildingId: string;
  unitId: string;
}

/** A name under which a flat's fees were charged. */
interface Listed {
  unitId: string;
  name: string;
}

/** The payers of fee units that a manager has entered with this address. */
async function holdersWith(
  tx: Tx<"billing">,
  buildingId: string,
  email: string,
): Promise<Listed[]> {
  type Holder = { name: string | null; email?: string | null };
  const units = await tx
    .collection<{ _id: string; holders: Holder[] }>(FEE_UNITS)
    .find({ buildingId, "holders.email": email })
    .toArray();
  return units.flatMap(({ _id: unitId, holders }) =>
    holders.flatMap((one) =>
      one.name && one.email === email ? { unitId, name: one.name } : [],
    ),
  );
}

/** Opens the accounts of drafts now, because nobody would link them when they are issued. */
async function openForDrafts(
  tx: Tx<"billing">,
  listed: readonly Listed[],
): Promise<void> {
  const marks = new Set(listed.map(({ name, unitId }) => markOf(name, unitId)));
  const drafts = await invoices(tx)
    .find({
      unitId: { $in: listed.map(({ unitId }) => unitId) },
      status: "draft",
      payerId: null,
    })
    .toArray();
  const book = new Book(tx.now);
  await accountIdsOf(
    tx,
    book,
    drafts.filter(({ buyer, unitId = "" }) => marks.has(markOf(buyer.name, unitId))),
  );
  await saveBook(tx, book);
}

export const joinAccount: JobKind<"billing", Data> = {
  kind: KIND,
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
      const listed = [
        ...entries,
        ...(email ? await holdersWith(tx, buildingId, email) : []),
      ];
      if (listed.length > 0) await openForDrafts(tx, listed);
      const theirs = {
        names: { $in: listed.map(({ name }) => nameKey(name)) },
        marks: { $in: listed.map(({ name, unitId }) => markOf(name, unitId)) },
      };
      const found = await accounts(tx)
        .find({
          buildingId,
          payerId: null,
          rejectedIds: { $ne: userId },
          $or: [
            theirs,
            { recordIds: { $in: recordIds } },
            { ledgers: { $in: formerUserIds } },
            ...(email ? [{ email }] : []),
          ],
        })
        .toArray();
      for (const account of found) await link(tx, account, userId, "address");
    };
  },
  ...untilDone,
};

export const onResident = {
  /** Most buildings have nobody to link, and then no other service is asked. */
  "resident.verified": async ({ payload: { userId, buildingId, unitId } }, tx) => {
    const unlinked = { buildingId, payerId: null };
    const isNeeded =
      (await accounts(tx).findOne(unlinked)) ??
      (await invoices(tx).findOne({ ...unlinked, status: "draft" }));
    const data = { userId, buildingId, unitId };
    if (isNeeded) await tx.schedule({ kind: KIND, key: `${userId}/${unitId}`, data });
  },
} satisfies HandlersOf<"billing">;

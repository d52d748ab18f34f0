import type { Db, Filter } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { PageRequest } from "#backbone/contracts";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { fold } from "#shared/text/fold";
import { publishCorrection } from "../../basics/audit.ts";
import { isIban, plainIban } from "../../basics/iban.ts";
import { IbanInvalidError, PayerUnknownError } from "../../invoices/errors.ts";
import { knownSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { residentOf } from "../../invoices/settings.ts";
import { strangerAmong } from "../../invoices/strangers.ts";
import { type AccountDoc, changed, learned, union } from "../account.ts";
import { Book } from "../book.ts";
import { NameMissingError, SameAccountError } from "../errors.ts";
import { accountOf, loadPayers } from "../find.ts";
import { replacing, saveBook } from "../load.ts";
import { link, merge } from "../merge.ts";
import { accounts, findAccount, findManagedAccount } from "../repository.ts";
import { standingsOf, viewAccount, viewAccounts } from "../standing.ts";

async function pageOf(db: Db, filter: Filter<AccountDoc>, request: PageRequest) {
  const page = await findPage(accounts(db), filter, request, (account) => account);
  return { ...page, items: await viewAccounts({ db }, page.items) };
}

async function filterOf(
  db: Db,
  { id: buildingId, q, unitId, payerId, has }: ParamsOf<"billing.listPayerAccounts">,
): Promise<Filter<AccountDoc>> {
  const having = (has ? await standingsOf({ db }, { buildingId }) : []).filter(
    (standing) => has && standing[has === "debt" ? "open" : has] > 0,
  );
  const contains = (word: string) => ({
    $gte: [{ $indexOfCP: ["$search", { $literal: word }] }, 0],
  });
  return {
    buildingId,
    ...(unitId && { unitIds: unitId }),
    ...(payerId && { payerId }),
    ...(has && { _id: { $in: having.map(({ accountId }) => accountId) } }),
    ...(q && { $expr: { $and: fold(q).split(" ").map(contains) } }),
  };
}

export const listPayerAccounts = implement(
  "billing.listPayerAccounts",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return readSnapshot(store.db, async (db) =>
      pageOf(db, await filterOf(db, params), params),
    );
  },
);

export const listOwnPayerAccounts = implement(
  "billing.listOwnPayerAccounts",
  ({ params, actor, store }) =>
    readSnapshot(store.db, (db) => pageOf(db, { payerId: actor.userId }, params)),
);

export const getPayerAccount = implement(
  "billing.getPayerAccount",
  ({ params, actor, store }) =>
    readSnapshot(store.db, async (db) =>
      viewAccount({ db }, await findAccount(db, params.id, actor)),
    ),
);

/** @throws IbanInvalidError */
function checked(ibans: readonly string[]): string[] {
  if (!ibans.every(isIban)) throw new IbanInvalidError();
  return union(ibans.map(plainIban));
}

/** @returns the user's name @throws PayerUnknownError */
async function nameOf(call: Call, buildingId: string, userId: string): Promise<string> {
  if (await strangerAmong(call, buildingId, [userId])) throw new PayerUnknownError();
  const { exists, displayName } = await call("iam.userExists", { userId });
  if (!exists) throw new PayerUnknownError();
  return displayName;
}

export const createPayerAccount = implement(
  "billing.createPayerAccount",
  async ({ params, actor, store, call, now }) => {
    const { id: buildingId, payerId = null, unitId = null, email = null } = params;
    checkManages(actor, buildingId);
    const settings = await knownSettings({ db: store.db, call, now }, buildingId);
    const ibans = checked(params.ibans ?? []);
    const known = payerId === null ? undefined : await nameOf(call, buildingId, payerId);
    const name = params.name ?? known;
    if (name === undefined) throw new NameMissingError();
    const { units = [], retiredUnits = [] } = unitId
      ? await call("residency.occupancy", { buildingId })
      : {};
    const unit = [...units, ...retiredUnits].find(({ id }) => id === unitId);
    if (unitId && !unit) throw new NotFoundError("The unit");
    const address = params.address ?? residentOf(settings, name, unit?.name).address;
    const payer = { payerId, ledger: payerId, name, address, email, unitId };
    return store.inTransaction(
      async (tx) => {
        const book = new Book(tx.now);
        await loadPayers(tx, book, buildingId, [payer]);
        const found = accountOf(book, buildingId, payer);
        const more = {
          ibans: union(found.ibans, ibans),
          isEdited: found.isEdited || params.address !== undefined,
          ...(params.address === found.address && { hasPostalAddress: true }),
        };
        const account = book.accounts.put(changed(found, more, tx.now));
        await saveBook(tx, book);
        return viewAccount(tx, account);
      },
      { group: `accounts of ${buildingId}` },
    );
  },
);

export const updatePayerAccount = implement(
  "billing.updatePayerAccount",
  async ({ params, actor, ifMatch, store, call }) => {
    const { id, payerId, ibans, ...fields } = params;
    const { buildingId } = await findAccount(store.db, id, actor);
    checkManages(actor, buildingId);
    if (payerId) await nameOf(call, buildingId, payerId);
    const typed = { ...fields, ...(ibans && { ibans: checked(ibans) }) };
    return store.inTransaction(async (tx) => {
      const before = await findManagedAccount(tx, { id, actor, ifMatch });
      const { name, address } = { ...before, ...typed };
      const isEdited =
        before.isEdited || name !== before.name || address !== before.address;
      // Fees that are charged to the new name still find the account.
      let known = before;
      for (const unitId of before.names.length > 0 ? [null, ...before.unitIds] : []) {
        const payer = { payerId: null, ledger: null, name, address, email: null, unitId };
        known = { ...known, ...learned(known, payer) };
      }
      if (address !== before.address) {
        known = { ...known, hasPostalAddress: true };
        publishCorrection(tx, "payer_address_changed", before);
      }
      const after = changed(before, { ...known, ...typed, isEdited }, tx.now);
      await accounts(tx).bulkWrite([replacing(after)]);
      return viewAccount(tx, payerId ? await link(tx, after, payerId, "manager") : after);
    });
  },
);

export const mergePayerAccounts = implement(
  "billing.mergePayerAccounts",
  ({ params: { id, accountId }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor, ifMatch });
      if (accountId === id) throw new SameAccountError();
      const other = await findManagedAccount(tx, { id: accountId, actor });
      if (other.buildingId !== account.buildingId) throw new NotFoundError("The account");
      const userId = account.payerId ?? other.payerId;
      if (userId)
        tx.publish("payer_account.linked", {
          buildingId: account.buildingId,
          accountId: id,
          userId,
          by: "manager",
        });
      return viewAccount(tx, await merge(tx, account, other));
    }),
);

import type { Db, Filter } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { PageRequest } from "#backbone/contracts";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { fold } from "#shared/text/fold";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { isIban, normalizeIban } from "../../../documents/basics/iban.ts";
import {
  IbanInvalidError,
  PayerUnknownError,
} from "../../../documents/invoices/errors.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { toResidentBuyer } from "../../../documents/invoices/settings.ts";
import { findUnrelatedUser } from "../../../documents/invoices/unrelated-users.ts";
import {
  type AccountDoc,
  collectPayerDetails,
  union,
  withAccountChanges,
} from "../account.ts";
import { loadAccountTotals, viewAccount, viewAccounts } from "../balances.ts";
import { AccountBook } from "../book.ts";
import { NameMissingError, SameAccountError } from "../errors.ts";
import { findOrOpenAccount, loadPayers } from "../find.ts";
import { saveAccountBook, toReplaceOperation } from "../load.ts";
import { linkToUser, mergeAccounts } from "../merge.ts";
import { loadOwnTransfers } from "../own-transfers.ts";
import { accounts, findAccount, findManagedAccount } from "../repository.ts";

/** A payer doesn't see the IBANs of people who have paid for her. A manager sees all. */
async function hideForeignIbans(
  db: Db,
  account: AccountDoc,
  actor: Actor,
): Promise<AccountDoc> {
  if (isManagerOf(actor, account.buildingId)) return account;
  return (await loadOwnTransfers(db, [account])).accounts[0] as AccountDoc;
}

async function loadAccountPage(
  db: Db,
  filter: Filter<AccountDoc>,
  request: PageRequest,
  actor: Actor,
) {
  const page = await findPage(accounts(db), filter, request, (account) => account);
  const shownAccounts = [];
  for (const account of page.items)
    shownAccounts.push(await hideForeignIbans(db, account, actor));
  return { ...page, items: await viewAccounts({ db }, shownAccounts) };
}

async function buildAccountFilter(
  db: Db,
  { id: buildingId, q, unitId, payerId, has }: ParamsOf<"billing.listPayerAccounts">,
): Promise<Filter<AccountDoc>> {
  const matchingTotals = (
    has ? await loadAccountTotals({ db }, { buildingId }) : []
  ).filter((totals) => has && totals[has === "debt" ? "open" : has] > 0);
  const contains = (word: string) => ({
    $gte: [{ $indexOfCP: ["$search", { $literal: word }] }, 0],
  });
  return {
    buildingId,
    ...(unitId && { unitIds: unitId }),
    ...(payerId && { payerId }),
    ...(has && { _id: { $in: matchingTotals.map(({ accountId }) => accountId) } }),
    ...(q && { $expr: { $and: fold(q).split(" ").map(contains) } }),
  };
}

export const listPayerAccounts = implement(
  "billing.listPayerAccounts",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return readSnapshot(store.db, async (db) =>
      loadAccountPage(db, await buildAccountFilter(db, params), params, actor),
    );
  },
);

export const listOwnPayerAccounts = implement(
  "billing.listOwnPayerAccounts",
  ({ params, actor, store }) =>
    readSnapshot(store.db, (db) =>
      loadAccountPage(db, { payerId: actor.userId }, params, actor),
    ),
);

export const getPayerAccount = implement(
  "billing.getPayerAccount",
  ({ params, actor, store }) =>
    readSnapshot(store.db, async (db) => {
      const account = await findAccount(db, params.id, actor);
      return viewAccount({ db }, await hideForeignIbans(db, account, actor));
    }),
);

/**
 * Returns the IBANs normalized and without duplicates.
 * @throws IbanInvalidError
 */
function validateIbans(ibans: readonly string[]): string[] {
  if (!ibans.every(isIban)) throw new IbanInvalidError();
  return union(ibans.map(normalizeIban));
}

/**
 * Returns the display name of a user who works in the building, or is a past, present or future resident.
 * @throws PayerUnknownError for any other id
 */
async function loadUserName(
  call: Call,
  buildingId: string,
  userId: string,
): Promise<string> {
  if (await findUnrelatedUser(call, buildingId, [userId])) throw new PayerUnknownError();
  const { exists, displayName } = await call("iam.userExists", { userId });
  if (!exists) throw new PayerUnknownError();
  return displayName;
}

export const createPayerAccount = implement(
  "billing.createPayerAccount",
  async ({ params, actor, store, call, now }) => {
    const { id: buildingId, payerId = null, unitId = null, email = null } = params;
    checkManages(actor, buildingId);
    const settings = await loadOrCreateSettings({ db: store.db, call, now }, buildingId);
    const ibans = validateIbans(params.ibans ?? []);
    const userName =
      payerId === null ? undefined : await loadUserName(call, buildingId, payerId);
    const name = params.name ?? userName;
    if (name === undefined) throw new NameMissingError();
    const { units = [], retiredUnits = [] } = unitId
      ? await call("residency.occupancy", { buildingId })
      : {};
    const unit = [...units, ...retiredUnits].find(({ id }) => id === unitId);
    if (unitId && !unit) throw new NotFoundError("The unit");
    const address = params.address ?? toResidentBuyer(settings, name, unit?.name).address;
    const payer = { payerId, ledger: payerId, name, address, email, unitId };
    return store.inTransaction(
      async (tx) => {
        const accountBook = new AccountBook(tx.now);
        await loadPayers(tx, accountBook, buildingId, [payer]);
        const matchedAccount = findOrOpenAccount(accountBook, buildingId, payer);
        const changes = {
          ibans: union(matchedAccount.ibans, ibans),
          isEdited: matchedAccount.isEdited || params.address !== undefined,
          ...(params.address === matchedAccount.address && { hasPostalAddress: true }),
        };
        const account = accountBook.accounts.put(
          withAccountChanges(matchedAccount, changes, tx.now),
        );
        await saveAccountBook(tx, accountBook);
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
    if (payerId) await loadUserName(call, buildingId, payerId);
    const requestedChanges = { ...fields, ...(ibans && { ibans: validateIbans(ibans) }) };
    return store.inTransaction(async (tx) => {
      const storedAccount = await findManagedAccount(tx, { id, actor, ifMatch });
      const { name, address } = { ...storedAccount, ...requestedChanges };
      const isEdited =
        storedAccount.isEdited ||
        name !== storedAccount.name ||
        address !== storedAccount.address;
      // Adds the new name to the account's lookup keys, so that fees that are charged to this name find the account.
      let extendedAccount = storedAccount;
      for (const unitId of storedAccount.names.length > 0
        ? [null, ...storedAccount.unitIds]
        : []) {
        const payer = { payerId: null, ledger: null, name, address, email: null, unitId };
        extendedAccount = {
          ...extendedAccount,
          ...collectPayerDetails(extendedAccount, payer),
        };
      }
      if (address !== storedAccount.address) {
        extendedAccount = { ...extendedAccount, hasPostalAddress: true };
        publishCorrection(tx, "payer_address_changed", storedAccount);
      }
      const updatedAccount = withAccountChanges(
        storedAccount,
        { ...extendedAccount, ...requestedChanges, isEdited },
        tx.now,
      );
      await accounts(tx).bulkWrite([toReplaceOperation(updatedAccount)]);
      return viewAccount(
        tx,
        payerId
          ? await linkToUser(tx, updatedAccount, payerId, "manager")
          : updatedAccount,
      );
    });
  },
);

export const mergePayerAccounts = implement(
  "billing.mergePayerAccounts",
  ({ params: { id, accountId }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor, ifMatch });
      if (accountId === id) throw new SameAccountError();
      const mergedAccount = await findManagedAccount(tx, { id: accountId, actor });
      if (mergedAccount.buildingId !== account.buildingId)
        throw new NotFoundError("The account");
      const userId = account.payerId ?? mergedAccount.payerId;
      if (userId)
        tx.publish("payer_account.linked", {
          buildingId: account.buildingId,
          accountId: id,
          userId,
          by: "manager",
        });
      return viewAccount(tx, await mergeAccounts(tx, account, mergedAccount));
    }),
);

import { implement } from "#shared/domain/implement";
import { isLinked } from "../../../books/payers/account.ts";
import { viewAccount } from "../../../books/payers/balances.ts";
import { accounts, findManagedAccount } from "../../../books/payers/repository.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages, findSettings } from "../../../documents/invoices/repository.ts";
import { toResidentBuyer } from "../../../documents/invoices/settings.ts";
import { loadOccupancy } from "../../house-fees/units.ts";
import { listMovable } from "../divide.ts";
import { findSplitAccounts } from "../split-accounts.ts";
import { findUndecidedLinks } from "../undecided.ts";
import { loadAccountContents, unlink } from "../unlink.ts";

export const listPayerLinks = implement(
  "billing.listPayerLinks",
  async ({ params: { id: buildingId }, actor, store: { db }, call, now }) => {
    checkManages(actor, buildingId);
    const namedAccounts = await accounts(db)
      .find({ buildingId, names: { $gt: "" } })
      .toArray();
    if (namedAccounts.length === 0) return { items: [], splitAccounts: [] };
    const { logins } = await call("residency.listLogins", { buildingId });
    const { timeZone } = (await loadOrCreateSettings({ db, call, now }, buildingId))
      .house;
    const occupancy = await loadOccupancy(call, db, buildingId, timeZone);
    const splitAccounts = await findSplitAccounts(db, namedAccounts, occupancy);
    return { items: findUndecidedLinks(namedAccounts, logins), splitAccounts };
  },
);

export const previewUnlink = implement(
  "billing.previewUnlink",
  ({ params: { id }, actor, store }) =>
    store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor });
      if (!account.payerId || !isLinked(account)) return { items: [] };
      return {
        items: listMovable(await loadAccountContents(tx, account, account.payerId)),
      };
    }),
);

export const unlinkPayerAccount = implement(
  "billing.unlinkPayerAccount",
  async ({ params: { id, payerId: userId, moveIds }, actor, ifMatch, store, call }) => {
    const { exists, displayName } = await call("iam.userExists", { userId });
    return store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor, ifMatch });
      if (!exists) return viewAccount(tx, account);
      const { name, address } = toResidentBuyer(
        await findSettings(tx, account.buildingId),
        displayName,
      );
      return viewAccount(
        tx,
        await unlink(tx, account, { userId, name, address }, moveIds),
      );
    });
  },
);

import { implement } from "#shared/domain/implement";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { loadBankAccount, openBankAccount } from "../bank-account.ts";

export const getBankAccount = implement(
  "billing.getBankAccount",
  async ({ params: { id }, actor, store, call, now }) => {
    checkManages(actor, id);
    await loadOrCreateSettings({ db: store.db, call, now }, id);
    return store.inTransaction((tx) => loadBankAccount(tx, id));
  },
);

export const putBankAccount = implement(
  "billing.putBankAccount",
  async ({ params: { id, firstDay, openingBalance }, actor, store, call, now }) => {
    checkManages(actor, id);
    await loadOrCreateSettings({ db: store.db, call, now }, id);
    return store.inTransaction(
      async (tx) => {
        await openBankAccount(tx, id, { day: firstDay, amount: openingBalance });
        return loadBankAccount(tx, id);
      },
      { group: `statements of ${id}` },
    );
  },
);

import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { viewAccounts } from "../../../books/payers/balances.ts";
import { loadOwnTransfers } from "../../../books/payers/own-transfers.ts";
import { accounts as payerAccounts } from "../../../books/payers/repository.ts";
import { viewPayment, viewRefund } from "../../../documents/card-payments/model.ts";
import { payments, refunds } from "../../../documents/card-payments/repository.ts";
import {
  buildOwnInvoicesFilter,
  invoices,
} from "../../../documents/invoices/repository.ts";
import { viewInvoice } from "../../../documents/invoices/view.ts";
import { viewConnectedAccount } from "../../../sources/connected-accounts/model.ts";
import { connectedAccounts } from "../../../sources/connected-accounts/repository.ts";
import { viewEarning } from "../../../sources/payouts/model.ts";
import { earnings, payoutAccounts } from "../../../sources/payouts/repository.ts";

export const exportPerson = implement(
  "billing.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const options = { sort: { _id: 1 } } as const;
    const userPayments = await payments(db).find({ payerId: userId }, options).toArray();
    const ids = userPayments.map(({ _id }) => _id);
    const userRefunds = await refunds(db)
      .find({ paymentId: { $in: ids } }, options)
      .toArray();
    const userInvoices = await invoices(db)
      .find(buildOwnInvoicesFilter(userId), options)
      .toArray();
    const userEarnings = await earnings(db)
      .find({ providerUserId: userId }, options)
      .toArray();
    const payoutAccount = await payoutAccounts(db).findOne(
      { _id: userId },
      { projection: { _id: 0, holder: 1, iban: 1 } },
    );
    const ownConnectedAccounts = await connectedAccounts(db)
      .find({ _id: userId })
      .toArray();
    const [transfers, accounts] = await readSnapshot(db, async (db) => {
      const docs = await payerAccounts(db).find({ payerId: userId }, options).toArray();
      const own = await loadOwnTransfers(db, docs);
      return [own.transfers, await viewAccounts({ db }, own.accounts)] as const;
    });
    const rejectedAccounts = await payerAccounts(db)
      .find({ rejectedIds: userId })
      .toArray();
    return {
      payments: userPayments.map(viewPayment),
      refunds: userRefunds.map(viewRefund),
      invoices: userInvoices.map(viewInvoice),
      accounts,
      transfers,
      rejectedLinks: rejectedAccounts.map(({ _id, buildingId }) => ({
        buildingId,
        accountId: _id,
      })),
      payouts: [
        ...(payoutAccount ? [payoutAccount] : []),
        ...ownConnectedAccounts.map(viewConnectedAccount),
        ...userEarnings.map(viewEarning),
      ],
    };
  },
);

import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { viewPayment, viewRefund } from "../../card-payments/model.ts";
import { payments, refunds } from "../../card-payments/repository.ts";
import { viewConnected } from "../../connected-accounts/model.ts";
import { connected } from "../../connected-accounts/repository.ts";
import { invoices, ownInvoices } from "../../invoices/repository.ts";
import { viewInvoice } from "../../invoices/view.ts";
import { accounts as payerAccounts } from "../../payers/repository.ts";
import { viewAccounts } from "../../payers/standing.ts";
import { viewEarning } from "../../payouts/model.ts";
import { accounts, earnings } from "../../payouts/repository.ts";

export const exportPerson = implement(
  "billing.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const options = { sort: { _id: 1 } } as const;
    const own = await payments(db).find({ payerId: userId }, options).toArray();
    const ids = own.map(({ _id }) => _id);
    const back = await refunds(db)
      .find({ paymentId: { $in: ids } }, options)
      .toArray();
    const issued = await invoices(db).find(ownInvoices(userId), options).toArray();
    const earned = await earnings(db).find({ providerUserId: userId }, options).toArray();
    const account = await accounts(db).findOne(
      { _id: userId },
      { projection: { _id: 0, holder: 1, iban: 1 } },
    );
    const atProvider = await connected(db).find({ _id: userId }).toArray();
    const kept = await readSnapshot(db, async (db) =>
      viewAccounts(
        { db },
        await payerAccounts(db).find({ payerId: userId }, options).toArray(),
      ),
    );
    const rejected = await payerAccounts(db).find({ rejectedIds: userId }).toArray();
    return {
      payments: own.map(viewPayment),
      refunds: back.map(viewRefund),
      invoices: issued.map(viewInvoice),
      accounts: kept,
      rejectedLinks: rejected.map(({ _id, buildingId }) => ({
        buildingId,
        accountId: _id,
      })),
      payouts: [
        ...(account ? [account] : []),
        ...atProvider.map(viewConnected),
        ...earned.map(viewEarning),
      ],
    };
  },
);

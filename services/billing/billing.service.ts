import { disableDeferredInserts } from "#backbone/support";
import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { ensureStatementIndexes } from "./bank-files/repository.ts";
import { matchStatement } from "./bank-matching/match-job.ts";
import { finishWithdrawal } from "./bank-matching/withdraw.ts";
import { onBooking } from "./bookings-and-jobs/on-booking.ts";
import { onJob } from "./bookings-and-jobs/on-job.ts";
import { onQuoteAccepted } from "./bookings-and-jobs/on-quote-accepted.ts";
import { refundDueJob } from "./bookings-and-jobs/refund-due.ts";
import { retryRequestJob } from "./bookings-and-jobs/request-payment.ts";
import { createDeps } from "./card-payments/deps.ts";
import { PROVIDER_LANE } from "./card-payments/poll-job.ts";
import { ensurePaymentIndexes, PAYMENTS } from "./card-payments/repository.ts";
import { ensureWebhookIndexes } from "./card-payments/webhooks.ts";
import { creditRefundJob } from "./card-settlement/credit-refund.ts";
import { onWebhookReceived } from "./card-settlement/handlers/on-webhook-received.ts";
import { invoicePaymentJob } from "./card-settlement/invoice-payment.ts";
import { nameAccountJob } from "./card-settlement/name-account.ts";
import { pollPaymentJob } from "./card-settlement/poll-payment.ts";
import { sendRefundJob } from "./card-settlement/send-refund.ts";
import { findPayoutJob } from "./connected-accounts/arrival.ts";
import { bookPayoutJob } from "./connected-accounts/book-payout.ts";
import { pollAccountJob } from "./connected-accounts/poll-account.ts";
import { readBalanceJob } from "./connected-accounts/read-balance.ts";
import { ensureConnectIndexes } from "./connected-accounts/repository.ts";
import { billing } from "./contract.ts";
import { automaticChargeJob } from "./house-fees/automatic-runs.ts";
import { checkRuns, onOccupancy } from "./house-fees/check-runs.ts";
import { issueRun } from "./house-fees/issue-run.ts";
import { ensureFeeIndexes } from "./house-fees/repository.ts";
import { onAreas } from "./house-fees/save-fee-units.ts";
import { creditRun } from "./house-fees/undo-run.ts";
import {
  addEarlierBuildings,
  scheduleEarlierBuildings,
} from "./invoices/earlier-buildings.ts";
import { onBuilding } from "./invoices/handlers/on-building.ts";
import { ensureInvoiceIndexes } from "./invoices/repository.ts";
import { markOverdueJob } from "./issuing/overdue.ts";
import { ensureBillIndexes } from "./job-bills/repository.ts";
import { matchBillsJob } from "./job-bills/settle.ts";
import { ensurePeriodIndexes } from "./ledger/periods.ts";
import { ensureLedgerIndexes } from "./ledger/postings.ts";
import { completePostings } from "./migrations/complete-postings.ts";
import { noteOverpaidBills } from "./migrations/note-overpaid-bills.ts";
import { noteOverpaidEarnings } from "./migrations/note-overpaid-earnings.ts";
import { openAccounts } from "./migrations/open-accounts.ts";
import { redateReversals } from "./migrations/redate-reversals.ts";
import { settleSharedEntries } from "./migrations/settle-shared.ts";
import { checkPaymentsJob } from "./ops/check-payments.ts";
import { onSaga } from "./ops/on-saga.ts";
import { sampleBilling } from "./ops/sample.ts";
import { joinAccount, onResident } from "./payer-links/link-new-resident.ts";
import { ensureReceiptIndexes } from "./payers/receipts.ts";
import { ensurePayerIndexes } from "./payers/repository.ts";
import { onPaymentDisputed } from "./payouts/handlers/on-payment-disputed.ts";
import { ensurePayoutIndexes } from "./payouts/repository.ts";
import { sendTransferJob } from "./payouts/send-transfer.ts";
import { onUserDeleted } from "./personal-data/on-user-deleted.ts";
import { chargeReminder } from "./reminders/charge-fee.ts";
import { legacyRemindersJob, remindersJob } from "./reminders/send.ts";
import { reviseAccount } from "./revisions/job.ts";

const INDEXES = [
  ensurePaymentIndexes,
  ensureWebhookIndexes,
  ensureInvoiceIndexes,
  ensureStatementIndexes,
  ensureLedgerIndexes,
  ensurePeriodIndexes,
  ensurePayerIndexes,
  ensureReceiptIndexes,
  ensureConnectIndexes,
  ensureFeeIndexes,
  ensurePayoutIndexes,
  ensureBillIndexes,
];

export default domain(billing, {
  reads: PAYMENTS,
  indexes: async (db) => {
    await Promise.all(INDEXES.map((ensure) => ensure(db)));
  },
  async prepare(backbone, _logger, deps) {
    // Turns off deferred inserts, which a transaction buffers instead of sending at once. The ledger reads directly
    // through `tx.session`, and doing that with a buffered insert would restart the transaction's callback.
    disableDeferredInserts(backbone.database("billing"));
    await scheduleEarlierBuildings(backbone);
    sampleBilling(backbone.database("billing"), deps);
  },
  migrations: [
    completePostings,
    openAccounts,
    redateReversals,
    settleSharedEntries,
    noteOverpaidEarnings,
    noteOverpaidBills,
  ],
  deps: createDeps,
  pools: () => [{ concurrency: 8, lanes: { [PROVIDER_LANE]: 1 } }],
  jobs: [
    ...[
      pollPaymentJob,
      sendRefundJob,
      invoicePaymentJob,
      creditRefundJob,
      nameAccountJob,
    ],
    ...[pollAccountJob, readBalanceJob, bookPayoutJob, findPayoutJob, sendTransferJob],
    ...[markOverdueJob, remindersJob, legacyRemindersJob, chargeReminder, reviseAccount],
    ...[issueRun, creditRun, automaticChargeJob, checkRuns],
    ...[matchStatement, finishWithdrawal, matchBillsJob, joinAccount, retryRequestJob],
    ...[addEarlierBuildings, checkPaymentsJob, refundDueJob],
  ],
  actions,
  handlers: {
    ...onUserDeleted,
    ...onBooking,
    ...onWebhookReceived,
    ...onBuilding,
    ...onOccupancy,
    ...onAreas,
    ...onResident,
    ...onQuoteAccepted,
    ...onJob,
    ...onPaymentDisputed,
    ...onSaga,
  },
});

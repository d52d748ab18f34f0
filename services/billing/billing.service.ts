import { disableDeferredInserts } from "#backbone/support";
import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { markOverdueJob } from "./books/issuing/overdue.ts";
import { ensurePeriodIndexes } from "./books/ledger/periods.ts";
import { ensureLedgerIndexes } from "./books/ledger/postings.ts";
import { ensureReceiptIndexes } from "./books/payers/receipts.ts";
import { ensurePayerIndexes } from "./books/payers/repository.ts";
import { billing } from "./contract.ts";
import { ensureStatementIndexes } from "./documents/bank-files/repository.ts";
import { createDeps } from "./documents/card-payments/deps.ts";
import { PROVIDER_LANE } from "./documents/card-payments/poll-job.ts";
import { ensurePaymentIndexes, PAYMENTS } from "./documents/card-payments/repository.ts";
import { ensureWebhookIndexes } from "./documents/card-payments/webhooks.ts";
import {
  addEarlierBuildings,
  scheduleEarlierBuildings,
} from "./documents/invoices/earlier-buildings.ts";
import { onBuilding } from "./documents/invoices/handlers/on-building.ts";
import { ensureInvoiceIndexes } from "./documents/invoices/repository.ts";
import { checkPaymentsJob } from "./features/ops/check-payments.ts";
import { onSaga } from "./features/ops/on-saga.ts";
import { sampleBilling } from "./features/ops/sample.ts";
import { onUserDeleted } from "./features/personal-data/on-user-deleted.ts";
import { chargeReminder } from "./features/reminders/charge-fee.ts";
import { remindersJob } from "./features/reminders/send.ts";
import { reviseAccount } from "./features/revisions/job.ts";
import { completePostings } from "./migrations/complete-postings.ts";
import { completeReminderFees } from "./migrations/complete-reminder-fees.ts";
import { mergeReminderTimers } from "./migrations/convert-timers.ts";
import { dropStaleHistories } from "./migrations/drop-stale-histories.ts";
import {
  holdDisputedBills,
  scheduleDisputeCheck,
} from "./migrations/hold-disputed-bills.ts";
import { nameTransferFormats } from "./migrations/name-transfer-formats.ts";
import { noteOverpaidBills } from "./migrations/note-overpaid-bills.ts";
import { noteOverpaidEarnings } from "./migrations/note-overpaid-earnings.ts";
import { openAccounts } from "./migrations/open-accounts.ts";
import { redateReversals } from "./migrations/redate-reversals.ts";
import { settleSharedEntries } from "./migrations/settle-shared.ts";
import { matchStatement } from "./sources/bank-matching/match-job.ts";
import { finishWithdrawal } from "./sources/bank-matching/withdraw.ts";
import { onBooking } from "./sources/bookings-and-jobs/on-booking.ts";
import { onJob } from "./sources/bookings-and-jobs/on-job.ts";
import { onQuoteAccepted } from "./sources/bookings-and-jobs/on-quote-accepted.ts";
import { refundDueJob } from "./sources/bookings-and-jobs/refund-due.ts";
import { retryRequestJob } from "./sources/bookings-and-jobs/request-payment.ts";
import { creditRefundJob } from "./sources/card-settlement/credit-refund.ts";
import { onWebhookReceived } from "./sources/card-settlement/handlers/on-webhook-received.ts";
import { invoicePaymentJob } from "./sources/card-settlement/invoice-payment.ts";
import { nameAccountJob } from "./sources/card-settlement/name-account.ts";
import { pollPaymentJob } from "./sources/card-settlement/poll-payment.ts";
import { sendRefundJob } from "./sources/card-settlement/send-refund.ts";
import { findPayoutJob } from "./sources/connected-accounts/arrival.ts";
import { bookPayoutJob } from "./sources/connected-accounts/book-payout.ts";
import { pollAccountJob } from "./sources/connected-accounts/poll-account.ts";
import { readBalanceJob } from "./sources/connected-accounts/read-balance.ts";
import { ensureConnectIndexes } from "./sources/connected-accounts/repository.ts";
import { automaticChargeJob } from "./sources/house-fees/automatic-runs.ts";
import { checkRuns, onOccupancy } from "./sources/house-fees/check-runs.ts";
import { issueRun } from "./sources/house-fees/issue-run.ts";
import { ensureFeeIndexes } from "./sources/house-fees/repository.ts";
import { onAreas } from "./sources/house-fees/save-fee-units.ts";
import { creditRun } from "./sources/house-fees/undo-run.ts";
import { ensureBillIndexes } from "./sources/job-bills/repository.ts";
import { matchBillsJob } from "./sources/job-bills/settle.ts";
import { joinAccount, onResident } from "./sources/payer-links/link-new-resident.ts";
import { onPaymentDisputed } from "./sources/payouts/handlers/on-payment-disputed.ts";
import { ensurePayoutIndexes } from "./sources/payouts/repository.ts";
import { sendTransferJob } from "./sources/payouts/send-transfer.ts";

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
    scheduleDisputeCheck,
    mergeReminderTimers,
    completeReminderFees,
    nameTransferFormats,
    dropStaleHistories,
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
    ...[markOverdueJob, remindersJob, chargeReminder, reviseAccount],
    ...[issueRun, creditRun, automaticChargeJob, checkRuns],
    ...[matchStatement, finishWithdrawal, matchBillsJob, joinAccount, retryRequestJob],
    ...[addEarlierBuildings, checkPaymentsJob, refundDueJob, holdDisputedBills],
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

/** The contract of the billing service (its actions, events and schemas), assembled from the contracts of its folders. */

import Type from "typebox";
import {
  type ActionsOf,
  defineContract,
  type EventsOf,
  workingWhenRetired,
} from "#shared/contract";
import { exportPerson } from "#shared/fields";
import { payerActions, payerConsumes, payerSchemas } from "./books/payers/contract.ts";
import { metrics } from "./contract-metrics.ts";
import { settings } from "./contract-settings.ts";
import {
  statementActions,
  statementEvents,
  statementSchemas,
  statementStateMachines,
} from "./documents/bank-files/contract.ts";
import {
  paymentActions,
  paymentConsumes,
  paymentEvents,
  paymentSchemas,
  paymentStateMachines,
} from "./documents/card-payments/contract.ts";
import { PaymentSchema, RefundSchema } from "./documents/card-payments/schemas.ts";
import {
  invoicingActions,
  invoicingConsumes,
  invoicingEvents,
  invoicingSchemas,
  invoicingStateMachines,
} from "./documents/invoices/contract.ts";
import {
  periodActions,
  periodEvents,
  periodSchemas,
} from "./features/closing/contract.ts";
import { chargeActions, sheetActions } from "./features/imports/contract.ts";
import {
  manualActions,
  manualEvents,
  manualSchemas,
  manualStateMachines,
} from "./features/manual-entries/contract.ts";
import { opsActions, opsConsumes, opsEvents } from "./features/ops/contract.ts";
import { portfolioActions } from "./features/portfolio/contract.ts";
import { reminderActions, reminderEvents } from "./features/reminders/contract.ts";
import { reportActions, reportSchemas } from "./features/reports/contract.ts";
import { connectActions, connectSchemas } from "./sources/connected-accounts/contract.ts";
import {
  feeActions,
  feeConsumes,
  feeEvents,
  feeSchemas,
  feeStateMachines,
} from "./sources/house-fees/contract.ts";
import {
  billActions,
  billSchemas,
  billStateMachines,
} from "./sources/job-bills/contract.ts";
import { linkActions, linkEvents } from "./sources/payer-links/contract.ts";
import {
  payoutActions,
  payoutConsumes,
  payoutEvents,
  payoutSchemas,
  payoutStateMachines,
} from "./sources/payouts/contract.ts";

export { MoneyOverviewSchema } from "./features/reports/contract.ts";

export const billing = defineContract({
  service: "billing",
  summary: "Payments for bookings, jobs and house fees, their refunds, and the ledger.",
  settings,
  metrics,
  processing: {
    purpose:
      "Fees, bookings and jobs are invoiced, paid and recorded in the books, as the law requires.",
    data: [
      "who has sent money to a building's bank account",
      "managers' notes on payments and their reasons for corrections",
    ],
    afterDeletion:
      "The amounts in the books stay, with the name, flat and text of their invoice, bank transfer or payer account. Issued invoices, payouts and bank transfers keep the name, address and bank account, but are not linked to the user account. The payer account and its balance stay. Drafts, and the record of which days were charged, stay without a link to the person. Owners and tenants are still charged by name, at the postal address that a manager has set.",
    sentTo: [
      {
        who: "Stripe",
        what: "the amount, currency and number of a payment. Card details are entered at Stripe and never reach Residents. For a connected account, Stripe also gets the id of its building or user and the amounts transferred. With Stripe's Accounts v2, it also gets the e-mail address of the person who opens it",
        setting: "STRIPE_SECRET_KEY",
      },
    ],
    expires: {
      webhooks: { what: "webhooks from the payment provider", period: "90 days" },
      webhook_refusals: { what: "counts of rejected webhooks", period: "90 days" },
    },
  },
  events: {
    ...paymentEvents,
    ...invoicingEvents,
    ...feeEvents,
    ...statementEvents,
    ...manualEvents,
    ...payoutEvents,
    ...periodEvents,
    ...opsEvents,
    ...linkEvents,
    ...reminderEvents,
  },
  whilePaused:
    "New bookings and jobs can't be paid, cancelled ones are not refunded, and payer accounts do not follow moves.",
  consumes: [
    ...paymentConsumes,
    ...invoicingConsumes,
    ...feeConsumes,
    ...payerConsumes,
    ...payoutConsumes,
    ...opsConsumes,
    "user.deleted",
  ],
  schemas: {
    ...paymentSchemas,
    ...invoicingSchemas,
    ...feeSchemas,
    ...statementSchemas,
    ...manualSchemas,
    ...reportSchemas,
    ...periodSchemas,
    ...billSchemas,
    ...payerSchemas,
    ...payoutSchemas,
    ...connectSchemas,
  },
  states: {
    ...paymentStateMachines,
    ...invoicingStateMachines,
    ...feeStateMachines,
    ...statementStateMachines,
    ...manualStateMachines,
    ...billStateMachines,
    ...payoutStateMachines,
  },
  // The managers of a retired building finish its books, and its payers still pay.
  actions: workingWhenRetired({
    ...paymentActions,
    ...opsActions,
    ...invoicingActions,
    ...feeActions,
    ...statementActions,
    ...chargeActions,
    ...sheetActions,
    ...manualActions,
    ...periodActions,
    ...reportActions,
    ...portfolioActions,
    ...billActions,
    ...payerActions,
    ...linkActions,
    ...reminderActions,
    ...payoutActions,
    ...connectActions,
    exportPerson: exportPerson({
      payments: Type.Array(PaymentSchema),
      refunds: Type.Array(RefundSchema),
      invoices: Type.Array(Type.Unknown()),
      accounts: Type.Array(Type.Unknown()),
      transfers: Type.Array(Type.Unknown()),
      rejectedLinks: Type.Array(Type.Unknown()),
      payouts: Type.Array(Type.Unknown()),
    }),
  }),
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof billing> {}
  interface ActionTypes extends ActionsOf<typeof billing> {}
}

export { FoundPayersSchema } from "./features/portfolio/contract.ts";

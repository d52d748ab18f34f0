/** The part of billing's contract for what service providers earn in the marketplace, and how it is paid out. */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  command,
  creation,
  described,
  Id,
  nullable,
  oneOf,
  Time,
} from "#shared/fields";
import { LANGUAGE_CODES } from "#shared/languages";
import { csvHeaders, csvParams } from "#shared/text/spreadsheet";
import { Amount, Currency, IbanEnding } from "../../documents/basics/schemas.ts";
import {
  AccountSchema,
  EarningSchema,
  EarningStatusSchema,
  MAX_JOBS_PER_RUN,
  payoutAccountParams,
  RunSchema,
} from "./schemas.ts";
import { earningStates } from "./states.ts";

export const payoutEvents = {
  /** The account to which a service provider is paid has changed. */
  "payout_account.changed": event(
    { userId: Id, before: IbanEnding, after: IbanEnding },
    { personal: { of: "userId", blank: { before: null, after: null } } },
  ),
  /** A refund or a decision has reduced what a service provider gets for a job. */
  "earning.reduced": event({
    jobId: Id,
    title: Type.String(),
    userId: nullable(Id),
    buildingId: Id,
    amount: described(
      Amount,
      "By how much the job's price is reduced, in minor units and including tax.",
    ),
    net: EarningSchema.properties.net,
    overpaid: EarningSchema.properties.overpaid,
    startsAt: EarningSchema.properties.startsAt,
    isDecided: Type.Optional(
      described(
        Type.Boolean(),
        "True if the reduction is the one that `job.status_changed` has announced.",
      ),
    ),
    currency: Currency,
  }),
  /** One service provider has been paid as part of a payout run (a batch of payouts). */
  "payout.created": event({
    runId: Id,
    providerId: Id,
    userId: nullable(Id),
    buildingId: Id,
    amount: Amount,
    currency: Currency,
    jobs: Type.Integer(),
    isByHand: Type.Optional(
      Type.Boolean({
        description:
          "True if the SEPA file leaves this payout out, so that a manager must transfer it by hand.",
      }),
    ),
  }),
};
export const payoutStateMachines = { "what a provider earns": earningStates };
/** The events that billing consumes to follow the money of a marketplace job. */
export const payoutConsumes = [
  "job.booked",
  "quote.accepted",
  "job.status_changed",
  "job.price_reduced",
  "job.refused",
  "payment.disputed",
] as const;

export const payoutSchemas = { PayoutAccount: AccountSchema, PayoutRun: RunSchema };

export const payoutActions = {
  getPayoutAccount: action({
    summary: "Show the caller's bank account for payouts",
    access: "user",
    params: {},
    result: AccountSchema,
    rest: { method: "GET", path: "/payout-account" },
  }),
  putPayoutAccount: action({
    summary: "Set the caller's bank account for payouts",
    access: "user",
    params: payoutAccountParams,
    result: AccountSchema,
    rest: { method: "PUT", path: "/payout-account" },
  }),
  listEarnings: action({
    summary: "List the caller's earnings from jobs, newest first",
    access: "user",
    params: { status: Type.Optional(EarningStatusSchema), ...pagingParams },
    result: pageOf(EarningSchema),
    rest: { method: "GET", path: "/earnings" },
  }),
  exportEarnings: action({
    summary: "Export the caller's earnings from the newest 10,000 jobs as CSV",
    access: "user",
    params: { from: Type.Optional(Time), to: Type.Optional(Time), ...csvParams },
    result: Type.Object({ csv: Type.String(), omitted: Type.Optional(Type.Integer()) }),
    rest: {
      method: "GET",
      headers: csvHeaders,
      path: "/earnings.csv",
      file: { type: "text/csv", field: "csv", name: "earnings.csv" },
    },
  }),
  printEarnings: action({
    summary:
      "Download the caller's earnings from the newest 1,000 jobs as a PDF, with their total",
    access: "user",
    params: {
      from: Type.Optional(Time),
      to: Type.Optional(Time),
      language: Type.Optional(oneOf(...LANGUAGE_CODES)),
    },
    result: Type.Unknown(),
    rest: { method: "GET", path: "/earnings.pdf", download: true },
  }),
  createPayoutRun: action({
    summary:
      "Create a payout run, which pays a building's providers the earnings that can no longer be disputed",
    access: "manager",
    params: {
      ...byId,
      previewed: Type.Optional(
        Type.Array(Type.Object({ id: Id, net: Amount }), {
          maxItems: MAX_JOBS_PER_RUN,
          description:
            "The jobs that the payout preview has shown as payable. The request is rejected if the run would pay other jobs or amounts.",
        }),
      ),
      bankJobIds: Type.Optional(
        Type.Array(Id, {
          minItems: 1,
          maxItems: MAX_JOBS_PER_RUN,
          description:
            "Pay only these jobs, and pay them by bank transfer. Each must have `canPayByBank` in the payout preview.",
        }),
      ),
    },
    result: RunSchema,
    rest: creation("/buildings/{id}/payout-runs", "/payout-runs/{id}"),
  }),
  previewPayoutRun: action({
    summary:
      "List the jobs whose earnings are due, and how a payout run would pay them. Nothing is stored",
    access: "manager",
    params: byId,
    result: Type.Object({
      items: Type.Array(
        Type.Object({
          ...EarningSchema.properties,
          providerId: Id,
          way: described(
            oneOf("bank", "provider", "no_account", "held"),
            "How a run would pay the job: from the building's bank account (`bank`), or through the payment provider (`provider`). A run skips the job if the service provider has entered no bank account (`no_account`), or if the customer's money is not available (`held`).",
          ),
          isByHand: Type.Optional(
            Type.Boolean({
              description:
                "True if the SEPA file would leave this job out, because the account is outside the EEA. A manager must then transfer the amount by hand.",
            }),
          ),
          transferFailure: Type.Optional(
            Type.String({
              description:
                "Why the payment provider has rejected the job's last transfer.",
            }),
          ),
          canPayByBank: Type.Optional(
            Type.Boolean({
              description:
                "Whether a run accepts the job in `bankJobIds`. Present only together with `transferFailure`.",
            }),
          ),
        }),
      ),
      debts: Type.Optional(
        Type.Array(Type.Object({ ...EarningSchema.properties, providerId: Id }), {
          description: `The newest ${MAX_JOBS_PER_RUN} jobs that were refunded after their payout, and as many paid bills that were reduced. A run does not deduct their \`overpaid\`.`,
        }),
      ),
      lacksAddress: Type.Optional(
        Type.Boolean({
          description:
            "True if the building's account is outside the EEA. Its bank may then reject the SEPA file, which has no address of the payer.",
        }),
      ),
    }),
    rest: { method: "GET", path: "/buildings/{id}/payout-preview" },
  }),
  clearProviderDebt: action({
    summary: "Record what a provider must pay back for a job as repaid, or write it off",
    access: "manager",
    params: {
      id: described(Id, "The job's id."),
      outcome: oneOf("repaid", "written_off"),
      amount: Type.Optional(
        Type.Integer({
          minimum: 1,
          description: "In minor units and including tax. The default is the whole debt.",
        }),
      ),
    },
    result: Type.Object({ overpaid: Amount, currency: Currency }),
    rest: command("/provider-debts/{id}/clear"),
  }),
  listPayoutRuns: action({
    summary: "List the payout runs of a building",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(RunSchema),
    rest: { method: "GET", path: "/buildings/{id}/payout-runs" },
  }),
  getPayoutRun: action({
    summary: "Show a payout run",
    access: "manager",
    params: byId,
    result: RunSchema,
    rest: { method: "GET", path: "/payout-runs/{id}" },
  }),
  getPayoutRunXml: action({
    summary:
      "Download a payout run as a SEPA credit transfer file (pain.001) for the building's bank",
    access: "manager",
    params: byId,
    result: Type.Unknown(),
    rest: {
      method: "GET",
      path: "/payout-runs/{id}.xml",
      download: true,
      problems: [409],
    },
  }),
  getPayoutRunCsv: action({
    summary: "Export a payout run as CSV",
    access: "manager",
    params: { id: Id, ...csvParams },
    result: Type.Object({ csv: Type.String() }),
    rest: {
      method: "GET",
      path: "/payout-runs/{id}.csv",
      headers: csvHeaders,
      file: { type: "text/csv", field: "csv", name: "payouts.csv" },
    },
  }),
  currenciesOf: action({
    summary: "The currencies of the given buildings",
    access: "internal",
    params: { buildingIds: Type.Array(Id, { maxItems: 50 }) },
    result: Type.Object({
      currencies: Type.Array(Type.Object({ buildingId: Id, currency: Type.String() })),
    }),
  }),
};

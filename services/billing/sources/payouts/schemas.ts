/** API schemas for service providers' earnings and payouts. */
import Type from "typebox";
import { described, Id, line, nullable, oneOf, resource, Time } from "#shared/fields";
import { Amount, Currency } from "../../documents/basics/schemas.ts";
import { ProviderTransferSchema } from "../connected-accounts/schemas.ts";

/**
 * The maximum number of marketplace jobs that one payout run (a batch of payouts) pays. The rest wait for the next run.
 */
export const MAX_JOBS_PER_RUN = 300;

export const EarningStatusSchema = oneOf(
  "held",
  "payable",
  "stopped",
  "paid_out",
  "returned",
);

export const EarningSchema = Type.Object({
  id: described(Id, "The job's id."),
  title: Type.String(),
  startsAt: Type.Optional(described(Time, "The start of the work.")),
  buildingId: Id,
  status: EarningStatusSchema,
  amount: Type.Integer({
    description: "The customer's payment less refunds, in minor units and including tax.",
  }),
  commission: Type.Integer({
    description: "The part of the gross amount that the building keeps.",
  }),
  net: Type.Integer({
    description:
      "What the service provider gets: `amount` minus `commission`. It still includes tax.",
  }),
  overpaid: Type.Optional(
    Type.Integer({
      description:
        "What the service provider must pay back, because the customer was refunded after the payout. Later payouts don't deduct it.",
    }),
  ),
  currency: Currency,
  dueAt: nullable(
    described(Time, "The earliest time at which the earning can be paid out."),
  ),
  runId: nullable(described(Id, "The id of the payout run that paid the earning.")),
  createdAt: Time,
  updatedAt: Time,
});

export const payoutAccountParams = {
  holder: line(70),
  iban: line(42),
};
export const AccountSchema = Type.Object({
  ...resource,
  holder: Type.String(),
  iban: Type.String(),
});

export const RunSchema = Type.Object({
  ...resource,
  buildingId: Id,
  amount: described(
    Amount,
    "The sum of `payouts`, which the building's bank is to pay, in minor units and including tax.",
  ),
  transferred: Type.Optional(
    described(
      Amount,
      "What the run sends to connected accounts through the payment provider, in minor units and including tax. Transfers that have failed don't count.",
    ),
  ),
  unsentTransfers: Type.Optional(
    Type.Array(ProviderTransferSchema, {
      description:
        "The run's transfers to connected accounts that are pending or have failed.",
    }),
  ),
  currency: Currency,
  payouts: Type.Array(
    Type.Object({
      providerId: Id,
      holder: Type.String(),
      iban: Type.String(),
      amount: Amount,
      jobs: Type.Integer({ description: "The number of jobs that this payout covers." }),
      isByHand: Type.Optional(
        Type.Boolean({
          description:
            "Set if the SEPA file leaves this payout out, because the account is outside the EEA. Transfer the amount by hand.",
        }),
      ),
    }),
  ),
});

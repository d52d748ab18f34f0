/** The part of the billing service's contract that declares the closing of accounting periods. */

import Type, { type Static } from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { described, Id, nullable, oneOf, resource } from "#shared/fields";
import { MisdatedSchema } from "../../books/ledger/schemas.ts";
import {
  ReconciliationSchema,
  UnconfirmedSchema,
} from "../../documents/bank-files/contract.ts";
import { Amount, Day } from "../../documents/basics/schemas.ts";
import { AccountNumbersSchema } from "../../documents/invoices/schemas.ts";
import { OpenUnitSchema } from "../../sources/house-fees/schemas.ts";

const PeriodInvoicesSchema = Type.Object({
  planId: Id,
  name: Type.String(),
  period: Type.String(),
  invoices: Type.Integer(),
});

export const PeriodCheckSchema = Type.Object({
  warnings: Type.Array(
    oneOf(
      "bank_difference",
      "bank_unproven",
      "booked_twice",
      "transfers_waiting",
      "fees_uncharged",
      "fees_wrong",
      "fees_booked_later",
    ),
    {
      description:
        "The problems that the check has found. The list is empty if there are none. `bank_unproven` means that no imported file gives the bank's balance for the last day. `booked_twice` means that a likely transfer in `unconfirmed` is booked already.",
    },
  ),
  bank: nullable(
    described(
      ReconciliationSchema,
      "The comparison of the ledger with the bank's balance. It is null if the building has no bank account.",
    ),
  ),
  waitingTransfers: Type.Integer({
    description: "The number of transfers up to the last day that await a decision.",
  }),
  unchargedFees: Type.Array(
    Type.Object({
      planId: nullable(
        described(
          Id,
          "The fee plan's id. It is null for charges that were imported from a spreadsheet.",
        ),
      ),
      name: nullable(Type.String()),
      period: Type.String(),
      runId: nullable(Id),
      withoutPayer: Type.Optional(
        Type.Array(OpenUnitSchema, {
          description:
            "The units that have no payer for some days. Their fees are included in `amount`.",
        }),
      ),
      amount: nullable(
        described(
          Amount,
          "The amount that is not issued, in minor units and including tax. It is null if the amount can't be calculated.",
        ),
      ),
    }),
  ),
  mispricedFees: Type.Array(PeriodInvoicesSchema, {
    description:
      "Periods with invoices that were issued with another amount than the plan's.",
  }),
  laterFees: Type.Optional(
    Type.Array(PeriodInvoicesSchema, {
      description:
        "Periods with invoices that were issued after the last day, and so are booked after it.",
    }),
  ),
  feeCorrections: Type.Integer({
    description:
      "The number of invoices for the open days that charge a payer for days on which they were not the unit's payer.",
  }),
});

export const PeriodSchema = Type.Object({
  ...resource,
  buildingId: Id,
  from: nullable(
    described(
      Day,
      "The period's first day. It is null for the first period, which covers all earlier days.",
    ),
  ),
  until: described(Day, "The period's last day."),
  accountNumbers: AccountNumbersSchema,
  // Adds the warnings that were found when the period was closed. A period that was closed
  // without the check has none.
  ...Type.Partial(PeriodCheckSchema).properties,
  misdated: Type.Optional(MisdatedSchema),
});

export const periodSchemas = { ClosedPeriod: PeriodSchema };

export const periodEvents = {
  "period.closed": event({
    buildingId: Id,
    periodId: Id,
    until: Day,
    warnings: Type.Array(Type.String()),
  }),
};

export const periodActions = {
  checkPeriod: action({
    summary:
      "Check the books up to a day before closing them. It reports differences from the bank's balance, transfers that await a decision, and uncharged or wrong fees",
    access: "manager",
    params: { id: Id, until: described(Day, "The last day to check.") },
    result: Type.Object({
      ...PeriodCheckSchema.properties,
      unconfirmed: Type.Array(UnconfirmedSchema, {
        description:
          "The records up to the last day that are still outstanding, each with its likely transfers. Open bills and later records are listed if they have a likely transfer.",
      }),
    }),
    rest: { method: "GET", path: "/buildings/{id}/period-check" },
  }),
  closePeriod: action({
    summary:
      "Close a building's books up to a day, permanently. Later entries for these days are booked on the first open day",
    access: "manager",
    params: {
      id: Id,
      until: described(Day, "The last day to close. It must have ended."),
    },
    result: PeriodSchema,
    rest: { method: "POST", path: "/buildings/{id}/periods", status: 201 },
  }),
  listPeriods: action({
    summary: "List the closed periods of a building, latest first",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(PeriodSchema),
    rest: { method: "GET", path: "/buildings/{id}/periods" },
  }),
};

export type PeriodCheck = Static<typeof PeriodCheckSchema>;

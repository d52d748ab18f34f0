/** The figures of a manager's overview, and the rows behind them. */
import Type, { type Static } from "typebox";
import { action } from "#shared/contract";
import { described, Id, nullable, oneOf, patterned, Time } from "#shared/fields";
import { Amount, Currency } from "../payments/schemas.ts";

export const MAX_RECEIVABLES = 5_000;
export const AGES = ["not_due", "up_to_30", "up_to_60", "up_to_90", "over_90"] as const;
const Age = described(oneOf(...AGES), "The days since it was due.");

const sums = {
  charged: described(Amount, "Minor units with tax, less credit notes."),
  received: described(Amount, "What has been paid of that, without write-offs."),
};

export const MoneyOverviewSchema = Type.Object({
  currencies: Type.Array(
    Type.Object({
      currency: Currency,
      arrears: Type.Array(Type.Object({ age: Age, open: Amount })),
      months: Type.Array(Type.Object({ month: Type.String(), ...sums }), {
        description:
          "This month and the five before it. An invoice counts in the month in which its period begins, or else in that of its issue.",
      }),
    }),
  ),
  uncharged: Type.Array(
    Type.Object({ planId: Id, name: Type.String(), period: Type.String() }),
    {
      description:
        "Periods that have begun and are not closed, and that have drafts or no invoice.",
    },
  ),
  openTransfers: Type.Integer({
    description: "Bank transfers that wait for a decision.",
  }),
});
export type MoneyOverview = Static<typeof MoneyOverviewSchema>;

const ReceivableSchema = Type.Object({
  id: Id,
  number: nullable(
    Type.String({
      description: "null: a debt that is no invoice, such as an opening balance.",
    }),
  ),
  accountId: nullable(Id),
  name: Type.String({ description: "The payer." }),
  dueAt: Time,
  age: Age,
  currency: Currency,
  ...sums,
  open: Amount,
});
export type Receivable = Static<typeof ReceivableSchema>;

export const overviewActions = {
  getOverview: action({
    summary: "Sum up what a building has charged, received and is owed",
    access: "internal",
    params: { buildingId: Id },
    result: MoneyOverviewSchema,
  }),
  listReceivables: action({
    summary:
      "List the rows behind a building's overview: its unpaid invoices and other debts, or the invoices of a month",
    access: "manager",
    params: {
      id: Id,
      month: Type.Optional(
        patterned("^2[0-9]{3}-(0[1-9]|1[0-2])$", "must be a month, such as 2026-01", {
          examples: ["2026-01"],
        }),
      ),
    },
    result: Type.Object({
      items: Type.Array(ReceivableSchema),
      isMore: Type.Boolean({
        description: `There are more than these ${MAX_RECEIVABLES}.`,
      }),
    }),
    rest: { method: "GET", path: "/buildings/{id}/receivables" },
  }),
};

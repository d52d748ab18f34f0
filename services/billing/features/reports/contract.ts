/**
 * The part of the billing service's contract that declares the reports: the overview, debtors, balances and the
 * journal.
 */

import Type, { type Static } from "typebox";
import { action } from "#shared/contract";
import { described, Id, nullable, oneOf, patterned, Time } from "#shared/fields";
import { csvHeaders, csvParams } from "#shared/text/spreadsheet";
import { UnitFiguresSchema } from "#shared/unit-figures";
import { AccountBalanceSchema } from "../../books/ledger/schemas.ts";
import { BalanceSchema } from "../../books/payers/schemas.ts";
import { Amount, Currency, Day, PayerId } from "../../documents/basics/schemas.ts";

export const MAX_RECEIVABLES = 5_000;
export const AGES = ["not_due", "up_to_30", "up_to_60", "up_to_90", "over_90"] as const;
const Age = described(
  oneOf(...AGES),
  "How long the debt has been overdue, as a range of days.",
);

const sumFields = {
  charged: described(
    Amount,
    "The charged amount in minor units, including tax and minus credit notes.",
  ),
  received: described(
    Amount,
    "The part of `charged` that has been paid, including tax. Write-offs don't count as paid.",
  ),
};

export const MoneyOverviewSchema = Type.Object({
  currencies: Type.Array(
    Type.Object({
      currency: Currency,
      arrears: Type.Array(Type.Object({ age: Age, open: Amount })),
      months: Type.Array(Type.Object({ month: Type.String(), ...sumFields }), {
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
  failedRefunds: Type.Optional(
    Type.Integer({ description: "Refunds that have failed." }),
  ),
  overpaidInvoices: Type.Optional(
    Type.Integer({ description: "Invoices of jobs whose payers are owed a refund." }),
  ),
  failedPayouts: Type.Optional(
    Type.Integer({
      description:
        "Marketplace jobs that are unpaid because the payment provider has rejected their transfer.",
    }),
  ),
  openBills: Type.Optional(
    Type.Integer({ description: "Bills for jobs on account that are to be paid." }),
  ),
  providerDebts: Type.Optional(
    Type.Integer({
      description: "Jobs for which the service provider must pay money back.",
    }),
  ),
  draftRuns: Type.Integer({
    description:
      "The number of runs that have draft invoices, including runs of imported charges.",
  }),
  uploadAgain: Type.Boolean({
    description: "True if a bank statement has to be imported again.",
  }),
  closedUntil: nullable(described(Day, "The last closed day.")),
});
export type MoneyOverview = Static<typeof MoneyOverviewSchema>;

const ReceivableSchema = Type.Object({
  id: Id,
  number: nullable(
    Type.String({
      description:
        "The invoice's number. It is null for a debt without an invoice, such as an opening balance.",
    }),
  ),
  accountId: nullable(Id),
  name: Type.String({ description: "The payer's name." }),
  dueAt: Time,
  age: Age,
  currency: Currency,
  ...sumFields,
  open: Amount,
});
export type Receivable = Static<typeof ReceivableSchema>;

export const DebtorSchema = Type.Object({
  accountId: Id,
  payerId: PayerId,
  name: Type.String(),
  address: Type.String(),
  currency: Currency,
  open: Type.Integer({
    description: "Minor units that are still to be paid, including tax.",
  }),
  overdue: Type.Integer({
    description: "The overdue part of the open amount, in minor units and including tax.",
  }),
  credit: Type.Integer({
    description:
      "The money that the payer has paid and that is not allocated to any debt, in minor units.",
  }),
  invoices: Type.Integer({ description: "The number of open invoices." }),
  oldestDueAt: nullable({
    ...Time,
    description:
      "When the oldest open debt was or is due. A debt without an invoice, such as an opening balance, is due on the day for which it was entered.",
  }),
  reminders: Type.Integer({
    description: "The highest number of reminders sent for one of the invoices.",
  }),
});

export const reportSchemas = { Debtor: DebtorSchema };

export const reportActions = {
  // Only the `stream` service of 2.0.0 calls this action.
  getOverview: action({
    summary: "Sum up what a building has charged, received and is owed",
    access: "internal",
    params: { buildingId: Id },
    result: MoneyOverviewSchema,
  }),
  listOverviews: action({
    summary: "Sum up what each of these buildings has charged, received and is owed",
    access: "internal",
    params: { buildingIds: Type.Array(Id, { minItems: 1, maxItems: 50 }) },
    result: Type.Object({ items: Type.Array(MoneyOverviewSchema) }),
  }),
  countOpenTransfers: action({
    summary:
      "Count the bank transfers that wait for a decision in each of these buildings",
    access: "internal",
    params: { buildingIds: Type.Array(Id) },
    result: Type.Object({ counts: Type.Array(Type.Integer()) }),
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
        description: `True if there are more rows than the ${MAX_RECEIVABLES} that are listed.`,
      }),
    }),
    rest: { method: "GET", path: "/buildings/{id}/receivables" },
  }),
  listDebtors: action({
    summary: "List a building's debtors and what they owe, overdue ones first",
    access: "manager",
    params: {
      id: Id,
      date: Type.Optional(
        described(
          Day,
          "Return the debts as they were at the end of this day. `reminders` is then 0. The default is now.",
        ),
      ),
    },
    result: Type.Object({
      items: Type.Array(DebtorSchema),
      totals: Type.Array(BalanceSchema, {
        description:
          "The totals of all payer accounts, for each currency. `balance` equals the balance of the ledger account `receivable`.",
      }),
    }),
    rest: { method: "GET", path: "/buildings/{id}/debtors" },
  }),
  buildingBalances: action({
    summary: "Show a building's account balances, up to a date",
    access: "manager",
    params: {
      id: Id,
      date: Type.Optional(
        Type.String({
          format: "date",
          description: "Return the balances at the end of this day. The default is now.",
        }),
      ),
    },
    result: Type.Object({ lines: Type.Array(AccountBalanceSchema) }),
    rest: { method: "GET", path: "/buildings/{id}/balances" },
  }),
  exportJournal: action({
    summary:
      "Export a building's journal between two dates for the accountant: at most 50,000 lines",
    access: "manager",
    params: { id: Id, from: Day, to: Day, ...csvParams },
    result: Type.Object({ csv: Type.String() }),
    rest: {
      method: "GET",
      headers: csvHeaders,
      path: "/buildings/{id}/journal.csv",
      file: { type: "text/csv", field: "csv", name: "journal.csv" },
      perMinute: 10,
    },
  }),
  listUnitFigures: action({
    summary: "Return the balances, areas and fee shares of a building's units",
    access: "internal",
    params: {
      buildingId: Id,
      unitIds: Type.Array(Id, { maxItems: 500 }),
      inOrder: Type.Array(Type.String({ maxLength: 36 }), {
        maxItems: 100_000,
        description: "All active units, in the order of their names.",
      }),
    },
    result: Type.Object({
      units: Type.Array(UnitFiguresSchema, { description: "In the order of `unitIds`." }),
    }),
  }),
};

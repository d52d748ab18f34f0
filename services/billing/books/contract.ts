/** The bookkeeping part of billing's contract. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { byId, command, described, Id } from "#shared/fields";
import { sheetHeaders, sheetParams } from "#shared/text/spreadsheet";
import { Day, Reason } from "../invoicing/schemas.ts";
import { MAX_AMOUNT } from "../money.ts";
import { BalanceSchema, Separate } from "../payers/schemas.ts";
import { Amount, Currency } from "../payments/schemas.ts";
import {
  AccountBalanceSchema,
  DebtorSchema,
  ReceiptSchema,
  WaySchema,
} from "./schemas.ts";
import { receiptStates } from "./states.ts";

export const bookStateMachines = { "a receipt": receiptStates };
export const bookSchemas = { Receipt: ReceiptSchema, Debtor: DebtorSchema };

export const bookEvents = {
  /** A manager has corrected the books, or taken another step by hand. */
  "books.corrected": event({
    step: Type.String({
      description: "What was done, such as `item_reversed` or `run_credited`.",
    }),
    buildingId: Id,
    subjectId: described(
      Id,
      "The item, invoice, run or other thing that the step names.",
    ),
    amount: Type.Optional(Amount),
    currency: Type.Optional(Currency),
    day: Type.Optional(described(Day, "The day that it concerns, or the first one.")),
    count: Type.Optional(
      Type.Integer({ description: "How many invoices or transfers it concerns." }),
    ),
  }),
};

export const bookActions = {
  createReceipt: action({
    summary:
      "Record a payment manually: cash, a cheque, or a transfer that is in no imported statement",
    access: "manager",
    params: {
      id: Id,
      way: WaySchema,
      day: Day,
      amount: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: MAX_AMOUNT,
          description: "The amount in minor units. Defaults to the outstanding amount.",
        }),
      ),
      note: Type.Optional(Reason),
      separate: Separate,
    },
    result: ReceiptSchema,
    rest: { method: "POST", path: "/invoices/{id}/receipts", status: 201 },
  }),
  listReceipts: action({
    summary: "The manually recorded payments of an invoice",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(ReceiptSchema),
    rest: { method: "GET", path: "/invoices/{id}/receipts" },
  }),
  reverseReceipt: action({
    summary: "Reverse a payment that was recorded by mistake or has bounced",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: ReceiptSchema,
    rest: command("/receipts/{id}/reverse"),
  }),
  listDebtors: action({
    summary: "A building's debtors and what they owe, overdue ones first",
    access: "manager",
    params: byId,
    result: Type.Object({
      items: Type.Array(DebtorSchema),
      totals: Type.Array(BalanceSchema, {
        description: "Of all accounts. balance is that of the ledger's receivables.",
      }),
    }),
    rest: { method: "GET", path: "/buildings/{id}/debtors" },
  }),
  buildingBalances: action({
    summary: "A building's account balances, up to a date",
    access: "manager",
    params: {
      id: Id,
      date: Type.Optional(
        Type.String({ format: "date", description: "A day of the journal." }),
      ),
    },
    result: Type.Object({ lines: Type.Array(AccountBalanceSchema) }),
    rest: { method: "GET", path: "/buildings/{id}/balances" },
  }),
  exportJournal: action({
    summary:
      "Export a building's journal between two dates for the accountant: at most 50,000 lines",
    access: "manager",
    params: { id: Id, from: Day, to: Day, ...sheetParams },
    result: Type.Object({ csv: Type.String() }),
    rest: {
      method: "GET",
      headers: sheetHeaders,
      path: "/buildings/{id}/journal.csv",
      file: { type: "text/csv", field: "csv", name: "journal.csv" },
      perMinute: 10,
    },
  }),
};

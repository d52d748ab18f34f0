/** The bookkeeping part of billing's contract. */
import Type from "typebox";
import { action } from "../../../mixins/kit/contracts.ts";
import { byId, command, Id } from "../../../mixins/kit/fields.ts";
import { pageOf, pagingParams } from "../../../mixins/kit/paging.ts";
import { sheetHeaders, sheetParams } from "../../../mixins/kit/spreadsheet.ts";
import { Day, Reason } from "../invoicing/schemas.ts";
import { MAX_AMOUNT } from "../money.ts";
import {
  AccountBalanceSchema,
  DebtorSchema,
  ReceiptSchema,
  WaySchema,
} from "./schemas.ts";
import { receiptStates } from "./states.ts";

export const bookStateMachines = { "a receipt": receiptStates };
export const bookSchemas = { Receipt: ReceiptSchema, Debtor: DebtorSchema };

export const bookActions = {
  createReceipt: action({
    summary:
      "Write down that an invoice was paid by hand: in cash, by cheque, by a transfer that no statement tells of",
    access: "manager",
    params: {
      id: Id,
      way: WaySchema,
      day: Day,
      amount: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: MAX_AMOUNT,
          description: "Minor units. Left out: all that is left to pay.",
        }),
      ),
      note: Type.Optional(Reason),
    },
    result: ReceiptSchema,
    rest: { method: "POST", path: "/invoices/{id}/receipts", status: 201 },
  }),
  listReceipts: action({
    summary: "What was paid by hand for an invoice",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(ReceiptSchema),
    rest: { method: "GET", path: "/invoices/{id}/receipts" },
  }),
  reverseReceipt: action({
    summary: "Take back what was written down by mistake, or did not stay",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: ReceiptSchema,
    rest: command("/receipts/{id}/reverse"),
  }),
  listDebtors: action({
    summary: "Who owes a building how much, those who are late first",
    access: "manager",
    params: byId,
    result: Type.Object({ items: Type.Array(DebtorSchema) }),
    rest: { method: "GET", path: "/buildings/{id}/debtors" },
  }),
  buildingBalances: action({
    summary: "What the accounts of a building come to, up to a day",
    access: "manager",
    params: {
      id: Id,
      date: Type.Optional(Type.String({ format: "date", description: "UTC." })),
    },
    result: Type.Object({ lines: Type.Array(AccountBalanceSchema) }),
    rest: { method: "GET", path: "/buildings/{id}/balances" },
  }),
  exportJournal: action({
    summary:
      "Every entry of a building's books between two days, for the accountant: at most 50,000 lines",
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

/** The part of the billing service's contract that declares the payments and corrections that managers record by hand. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { command, described, Id } from "#shared/fields";
import { ReceiptSchema, Separate, WaySchema } from "../../books/payers/schemas.ts";
import { receiptStates } from "../../books/payers/states.ts";
import { MAX_AMOUNT } from "../../documents/basics/money.ts";
import { Amount, Currency, Day, Reason } from "../../documents/basics/schemas.ts";

export const manualStateMachines = { "a receipt": receiptStates };
export const manualSchemas = { Receipt: ReceiptSchema };

export const manualEvents = {
  /**
   * Reports a step for the building's audit log, such as a reversed receipt or a written-off debt. Most steps are a
   * manager's, but billing also reports its automatic revisions of reminder fees and write-offs.
   */
  "books.corrected": event({
    step: Type.String({
      description: "What was done, such as `item_reversed` or `run_credited`.",
    }),
    buildingId: Id,
    subjectId: described(
      Id,
      "The id of the item, invoice, run or other record that the step applies to.",
    ),
    amount: Type.Optional(Amount),
    currency: Type.Optional(Currency),
    day: Type.Optional(
      described(
        Day,
        "The day that the step concerns, or the first day if it concerns several.",
      ),
    ),
    count: Type.Optional(
      Type.Integer({
        description:
          "The number of records, such as invoices or transfers, that the step concerns.",
      }),
    ),
  }),
};

export const manualActions = {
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
          description:
            "The amount in minor units and including tax. Defaults to the outstanding amount.",
        }),
      ),
      note: Type.Optional(Reason),
      separate: Separate,
    },
    result: ReceiptSchema,
    rest: { method: "POST", path: "/invoices/{id}/receipts", status: 201 },
  }),
  listReceipts: action({
    summary: "List the manually recorded payments of an invoice",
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
};

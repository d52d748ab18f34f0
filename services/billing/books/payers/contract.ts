/** The part of billing's contract for payer accounts. */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, creation, described, Id, line, oneOf } from "#shared/fields";
import { MAX_AMOUNT } from "../../documents/basics/money.ts";
import { Day, Reason } from "../../documents/basics/schemas.ts";
import { LanguageSchema } from "../../documents/invoices/schemas.ts";
import {
  AccountSchema,
  AccountStatementSchema,
  AllocationSchema,
  accountFields,
  ItemSchema,
  PositiveAmount,
  Separate,
  WaySchema,
} from "./schemas.ts";

export const payerSchemas = {
  PayerAccount: AccountSchema,
  AccountItem: ItemSchema,
  Allocation: AllocationSchema,
  AccountStatement: AccountStatementSchema,
};
export const payerConsumes = ["resident.verified"] as const;

const ACCOUNT_PATH = "/payer-accounts/{id}";
const optionalFields = Type.Partial(Type.Object(accountFields)).properties;
const note = Type.Optional(Reason);
const currency = Type.Optional(
  Type.String({
    format: "currency",
    description: "The currency. The default is the building's currency.",
  }),
);
const statementParams = {
  id: Id,
  from: Type.Optional(Day),
  to: Type.Optional(Day),
  currency,
};
const buildCreateRoute = (name: string) =>
  ({ method: "POST", path: `${ACCOUNT_PATH}/${name}`, status: 201 }) as const;

export const payerActions = {
  listPayerAccounts: action({
    summary: "List a building's payer accounts with their balances",
    access: "manager",
    params: {
      id: Id,
      q: Type.Optional(
        described(
          line(100),
          "Words to search for in the payer's name, address, e-mail address and IBANs.",
        ),
      ),
      unitId: Type.Optional(Id),
      payerId: Type.Optional(Id),
      has: Type.Optional(oneOf("debt", "overdue", "credit")),
      ...pagingParams,
    },
    result: pageOf(AccountSchema),
    rest: { method: "GET", path: "/buildings/{id}/payer-accounts" },
  }),
  listOwnPayerAccounts: action({
    summary: "List the caller's own accounts with their balances, one for each building",
    access: "user",
    params: pagingParams,
    result: pageOf(AccountSchema),
    rest: { method: "GET", path: "/payer-accounts" },
  }),
  createPayerAccount: action({
    summary:
      "Open a payer's account before the first invoice, or get the one that the payer has",
    access: "manager",
    params: {
      id: Id,
      payerId: Type.Optional(Id),
      unitId: Type.Optional(
        described(
          Id,
          "The payer's unit. Fees for this unit that are charged to this name go to the account.",
        ),
      ),
      ...optionalFields,
    },
    result: AccountSchema,
    rest: creation("/buildings/{id}/payer-accounts", ACCOUNT_PATH),
  }),
  getPayerAccount: action({
    summary: "Show a payer account with its balance",
    access: "user",
    params: byId,
    result: AccountSchema,
    rest: { method: "GET", path: ACCOUNT_PATH },
  }),
  updatePayerAccount: action({
    summary:
      "Change a payer's name, addresses or IBANs, or link the payer account to a user",
    access: "manager",
    params: {
      id: Id,
      ...optionalFields,
      payerId: Type.Optional(
        described(
          Id,
          "Links the account to this user, who then sees all its invoices until the link is undone.",
        ),
      ),
      isSeparate: Type.Optional(
        Type.Boolean({
          description:
            "Set it to true if the account belongs to another person than the unit's payer. It is then left out of `splitAccounts`.",
        }),
      ),
    },
    result: AccountSchema,
    rest: { method: "PATCH", path: ACCOUNT_PATH },
  }),
  mergePayerAccounts: action({
    summary: "Merge a second account of the same payer into this account",
    access: "manager",
    params: {
      id: Id,
      accountId: described(
        Id,
        "The account that is merged into this one, and then deleted.",
      ),
    },
    result: AccountSchema,
    rest: command(`${ACCOUNT_PATH}/merge`),
  }),
  getAccountStatement: action({
    summary: "Show a statement of account between two days, both included",
    access: "user",
    params: statementParams,
    result: AccountStatementSchema,
    rest: { method: "GET", path: `${ACCOUNT_PATH}/statement` },
  }),
  printAccountStatement: action({
    summary: "Download a statement of account as a PDF",
    access: "user",
    params: { ...statementParams, language: Type.Optional(LanguageSchema) },
    result: Type.Unknown(),
    rest: { method: "GET", path: `${ACCOUNT_PATH}/statement.pdf`, download: true },
  }),
  listAccountItems: action({
    summary:
      "List an account's receipts, opening balance, repayments, returns and write-offs",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(ItemSchema),
    rest: { method: "GET", path: `${ACCOUNT_PATH}/items` },
  }),
  createAccountReceipt: action({
    summary:
      "Record money from a payer. It pays the oldest debts first; what is left is credit",
    access: "manager",
    params: {
      id: Id,
      way: WaySchema,
      day: Day,
      amount: PositiveAmount,
      currency,
      note,
      separate: Separate,
    },
    result: ItemSchema,
    rest: buildCreateRoute("receipts"),
  }),
  createRepayment: action({
    summary: "Record that credit was paid back. This sends no money",
    access: "manager",
    params: {
      id: Id,
      way: WaySchema,
      day: Day,
      amount: Type.Optional(
        described(
          PositiveAmount,
          "The amount in minor units. The default is all of the payer's credit.",
        ),
      ),
      currency,
      note,
      separate: Separate,
    },
    result: ItemSchema,
    rest: buildCreateRoute("repayments"),
  }),
  createOpeningBalance: action({
    summary: "Record a payer's debt or credit from the earlier system. It is not revenue",
    access: "manager",
    params: {
      id: Id,
      day: Day,
      amount: Type.Integer({
        minimum: -MAX_AMOUNT,
        maximum: MAX_AMOUNT,
        description:
          "The balance in minor units and including tax. It is positive for a debt, and negative for credit.",
      }),
      note,
    },
    result: ItemSchema,
    rest: buildCreateRoute("opening-balance"),
  }),
  createWriteOff: action({
    summary:
      "Write off what a payer will not pay: of one invoice, or of the oldest debts. The revenue stays",
    access: "manager",
    params: {
      id: Id,
      invoiceId: Type.Optional(Id),
      day: Day,
      amount: Type.Optional(
        described(
          PositiveAmount,
          "The amount in minor units and including tax. The default is all unpaid debts that existed on `day`.",
        ),
      ),
      currency,
      reason: Reason,
    },
    result: ItemSchema,
    rest: buildCreateRoute("write-offs"),
  }),
  reverseAccountItem: action({
    summary:
      "Reverse a receipt, repayment, opening balance or write-off that a manager recorded",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: ItemSchema,
    rest: command("/account-items/{id}/reverse"),
  }),
  listAllocations: action({
    summary:
      "List the allocations of a payer account, which say which receipt pays which debt",
    access: "user",
    params: {
      id: Id,
      invoiceId: Type.Optional(Id),
      itemId: Type.Optional(Id),
      ...pagingParams,
    },
    result: pageOf(AllocationSchema),
    rest: { method: "GET", path: `${ACCOUNT_PATH}/allocations` },
  }),
  allocateCredit: action({
    summary: "Apply an account's credit to one invoice, or to its oldest debts",
    access: "manager",
    params: {
      id: Id,
      invoiceId: Type.Optional(Id),
      itemId: Type.Optional(
        described(
          Id,
          "The receipt whose credit is used. By default, the oldest credit is used first.",
        ),
      ),
      amount: Type.Optional(
        described(
          PositiveAmount,
          "The amount in minor units and including tax. By default, as much as possible is allocated.",
        ),
      ),
    },
    result: Type.Object({ items: Type.Array(AllocationSchema) }),
    rest: buildCreateRoute("allocations"),
  }),
  undoAllocation: action({
    summary: "Undo an allocation: the invoice is open again, and the money is credit",
    access: "manager",
    params: byId,
    result: AccountSchema,
    rest: command("/allocations/{id}/undo"),
  }),
};

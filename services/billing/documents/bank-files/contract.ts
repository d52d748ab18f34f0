/** The part of billing's contract for bank statements and their transfers. */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  closed,
  command,
  creation,
  described,
  Id,
  nullable,
  oneOf,
  resource,
  Time,
} from "#shared/fields";
import { FileName, Sha256 } from "#shared/files/file-links";
import { tableOptions, tableResult } from "#shared/tables/schemas";
import { Amount, Currency, Day, Reason } from "../basics/schemas.ts";
import { transferStates } from "./states.ts";

export const statementStateMachines = { "a transfer": transferStates };

const StatusSchema = oneOf("new", "matched", "open", "ignored", "outgoing", "returned");

export const ParseReportSchema = Type.Object(
  {
    pending: Type.Integer({
      description:
        "The number of entries that the bank has not booked yet. They are not stored.",
    }),
    reversedCredits: Type.Integer({
      description: "The number of debits that reverse an incoming payment.",
    }),
    otherAccounts: Type.Array(Type.String(), {
      description:
        "The first 20 other accounts in the file. Their entries are not imported.",
    }),
    otherFiles: Type.Array(Type.String(), {
      description:
        "The names of the first 20 files in an archive that were skipped because they are not statements.",
    }),
    balanced: nullable(
      Type.Boolean({
        description:
          "Whether each statement's opening balance plus its booked entries equals its closing balance. It is null if the file has no balances.",
      }),
    ),
  },
  {
    description: "Further details of how the file was read.",
  },
);

export const DifferenceSchema = Type.Object({
  kind: described(
    oneOf("opening", "gap", "entries", "recorded"),
    "The cause of the difference. `opening`: the first statement does not begin with the account's opening balance, or earlier records count on top of it until it is saved again. `gap`: a statement between these days is missing. `entries`: the day's imported transfers don't add up to the change in the bank's balance. `recorded`: the ledger has money that no statement shows.",
  ),
  from: nullable(
    described(
      Day,
      "The first day on which the difference may have arisen. It is null if the bank account has no first day.",
    ),
  ),
  to: Day,
  amount: described(
    Amount,
    "The difference in minor units. It is positive if the bank has more money than the ledger.",
  ),
});

export const RecordedPaymentSchema = Type.Object({
  id: Type.String(),
  kind: oneOf("receipt", "repayment", "payout", "refund", "bill"),
  accountId: nullable(Id),
  name: nullable(Type.String()),
  day: Day,
  amount: described(Amount, "Minor units; below 0 if the money has left."),
  currency: Currency,
  confirmedOn: Type.Optional(
    described(Day, "The day of the transfer that has confirmed the record."),
  ),
});

export const MAX_LINKED_RECORDS = 200;

export const ReconciliationSchema = Type.Object({
  day: described(
    Day,
    "The day at whose end the balances are compared. It is earlier than the requested day if the imported files end earlier.",
  ),
  currency: Currency,
  ledger: Amount,
  balance: nullable(
    described(
      Amount,
      "The bank's balance. It is null if no imported file gives a balance.",
    ),
  ),
  difference: nullable(described(Amount, "`balance` less `ledger`.")),
  differences: Type.Array(DifferenceSchema, {
    description:
      "The days on which the difference arose, including a gap in the statements that follows `day`. At most 100 are listed.",
  }),
  outstanding: Type.Optional(
    Type.Array(RecordedPaymentSchema, {
      description:
        "The first 100 records that only one side had at the end of `day`. `balance` plus their amounts is `ledger`, unless statements are missing. If the bank was first, a record is dated after `day`, and its amount has the opposite sign.",
    }),
  ),
});

const FirstDay = described(
  Day,
  "The first day for which the books are kept. Entries of earlier days are included in the opening balance, and are not imported.",
);
const OpeningBalance = Type.Integer({
  minimum: -(10 ** 14),
  maximum: 10 ** 14,
  description:
    "The bank's balance at the start of the first day, in minor units. It is negative if the account was overdrawn.",
});

export const BankAccountSchema = Type.Object({
  buildingId: Id,
  firstDay: nullable(FirstDay),
  openingBalance: nullable(OpeningBalance),
  differences: Type.Array(DifferenceSchema, {
    description:
      "The places where the statements' balances don't fit together. The latest 100 are listed.",
  }),
  suggestion: nullable(
    Type.Object(
      { firstDay: Day, openingBalance: Amount },
      {
        description:
          "The first day and the opening balance as calculated from the imported files, if any of them has a balance.",
      },
    ),
  ),
});

export const StatementSchema = Type.Object({
  ...resource,
  buildingId: Id,
  name: Type.String(),
  sha256: Type.String(),
  transfers: Type.Integer({
    description: "The number of incoming payments in the file.",
  }),
  fresh: Type.Integer({
    description:
      "The number of incoming payments that were not imported before. Only these are booked.",
  }),
  debits: Type.Integer({
    description: "The number of outgoing payments in the file.",
  }),
  freshDebits: Type.Optional(
    Type.Integer({
      description:
        "The number of outgoing payments that were not imported before. Absent if the import did not read them.",
    }),
  ),
  from: Type.Optional(described(Day, "The first day with an entry or a balance.")),
  to: Type.Optional(described(Day, "The last day with an entry or a balance.")),
  openingBalance: Type.Optional(
    described(Amount, "The bank's balance before the first entry, if the file gives it."),
  ),
  closingBalance: Type.Optional(
    described(Amount, "The bank's balance after the last entry, if the file gives it."),
  ),
  reading: Type.Optional(ParseReportSchema),
  beforeFirstDay: Type.Optional(
    described(
      Type.Integer(),
      "The number of entries that were left out because they are in the opening balance.",
    ),
  ),
  warnings: Type.Optional(
    Type.Array(DifferenceSchema, {
      description:
        "The places where the file's balances don't fit the other statements. Only the response to an import or a dry run has this field.",
    }),
  ),
  withdrawal: Type.Optional(
    Type.Object({
      at: Time,
      reason: Type.String(),
      isDone: described(
        Type.Boolean(),
        "It is false while the statement's entries are still being undone.",
      ),
    }),
  ),
  uploadAgain: Type.Optional(
    described(
      Type.Boolean(),
      "True if some of the statement's entries may not be booked. Import the same file again to book them.",
    ),
  ),
  table: tableResult.table,
  leftOut: Type.Optional(tableResult.leftOut),
  leftOutCount: Type.Optional(tableResult.leftOutCount),
  dryRun: Type.Optional(
    described(Type.Boolean(), "True if this was a dry run, so nothing was stored."),
  ),
  preview: Type.Optional(
    Type.Array(
      Type.Object({
        day: Day,
        amount: Amount,
        currency: Currency,
        name: nullable(Type.String()),
        iban: nullable(Type.String()),
        text: Type.String(),
      }),
      {
        description:
          "In a dry run: the first 20 credits and the first 20 debits (below 0) that would be booked.",
      },
    ),
  ),
});
export const TransferSchema = Type.Object({
  ...resource,
  buildingId: Id,
  statementId: Id,
  status: StatusSchema,
  payoutId: Type.Optional(
    described(
      Id,
      "Set if the transfer is a payout of the payment provider, and so pays no invoice. It is the payout's id.",
    ),
  ),
  day: Day,
  amount: described(Amount, "Minor units; below 0 for a debit."),
  currency: Currency,
  name: nullable(Type.String()),
  iban: nullable(Type.String()),
  text: Type.String({ description: "The payer's remittance information." }),
  invoiceId: nullable(described(Id, "The first invoice that the transfer has paid.")),
  parts: Type.Optional(
    Type.Array(Type.Object({ accountId: Id, amount: Amount }), {
      description:
        "The payer accounts that the transfer was booked on, each with its amount.",
    }),
  ),
  confirms: Type.Optional(
    Type.Array(Type.String(), {
      description:
        "The ids of the payments that were recorded earlier and are the same money as this transfer.",
    }),
  ),
  difference: Type.Optional(
    described(
      Amount,
      "The transfer's amount less the sum of the records that it confirms.",
    ),
  ),
  pairId: Type.Optional(
    nullable(
      described(
        Id,
        "For a returned credit, the id of the debit that reverses it. For that debit, the id of the credit.",
      ),
    ),
  ),
  fee: Type.Optional(
    described(
      Amount,
      "The bank's fee that is included in a debit which reverses a credit.",
    ),
  ),
  isCash: Type.Optional(
    described(
      Type.Boolean(),
      "True if the transfer is the building's own cash, paid in or withdrawn.",
    ),
  ),
  doubt: Type.Optional(
    nullable(
      Type.Object(
        { reason: oneOf("booked_twice", "fits_other"), buildingName: Type.String() },
        {
          description:
            "Set if an upgrade has found that the transfer may belong to another building with the same bank account. That building has either booked the transfer too (`booked_twice`), or has an unpaid invoice that the transfer fits (`fits_other`).",
        },
      ),
    ),
  ),
  held: Type.Optional(
    described(
      oneOf(
        "reversal",
        "possible_reversal",
        "reversed",
        "batch",
        "recorded",
        "bill",
        "elsewhere",
        "conflict",
      ),
      "Why the transfer was not matched automatically. `reversal`: it reverses another payment. `possible_reversal`: only its text says so. `reversed`: a debit in the same file reverses it. `batch`: it consists of several payments whose amounts the file does not give. `recorded`: it may be an outstanding record. `bill`: it may pay an open bill. `elsewhere`: it seems to belong to another building, or is booked there. `conflict`: its details point to different payers.",
    ),
  ),
});

export const UnconfirmedSchema = Type.Object({
  record: RecordedPaymentSchema,
  isOpenBill: described(
    Type.Boolean(),
    "True if `record` is a bill that is not marked as paid. Settle it with the transfer instead of confirming it.",
  ),
  transfers: Type.Array(TransferSchema, {
    description:
      "Up to three transfers, the nearest first. Unless a transfer's status is `open`, the books may have its money twice.",
  }),
});

export const SuggestionsSchema = Type.Object({
  accounts: Type.Array(
    Type.Object({
      accountId: Id,
      name: Type.String(),
      unitIds: Type.Array(Id, {
        description: "The units for which the payer was charged.",
      }),
      open: Amount,
      invoiceId: nullable(Id),
      reasons: Type.Array(oneOf("invoice", "iban", "name", "amount")),
    }),
    {
      description:
        "The payer accounts that the transfer may belong to, the most likely first. Use them with `assign` or `match`.",
    },
  ),
  recorded: Type.Array(RecordedPaymentSchema, {
    description:
      "The outstanding records, the most likely first: payments that the ledger has on the bank account, but that no statement has shown yet. Use them with `confirm`.",
  }),
  bills: Type.Array(RecordedPaymentSchema, {
    description:
      "The open bills that this debit can pay, the most likely first. Use them with `POST /job-bills/{id}/settle`.",
  }),
  credits: Type.Array(TransferSchema, {
    description: "The credits that this debit may reverse. Use them with `return`.",
  }),
  rest: described(
    Amount,
    "The part of the transfer's amount that no other building with this bank account has booked.",
  ),
});

const TransferPartSchema = Type.Object(
  {
    accountId: Id,
    amount: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: Number.MAX_SAFE_INTEGER,
        description:
          "The amount in minor units. The default is the whole transfer, minus what another building has booked.",
      }),
    ),
    invoiceIds: Type.Optional(
      Type.Array(Id, {
        maxItems: 20,
        description: "The invoices to pay before the account's oldest debts.",
      }),
    ),
  },
  closed,
);

export const statementSchemas = {
  BankStatement: StatementSchema,
  BankTransfer: TransferSchema,
};

export const statementEvents = {
  /** A manager has set or corrected the first day and the opening balance of a building's bank account. */
  "bank_account.opened": event({
    buildingId: Id,
    day: Day,
    amount: Amount,
    currency: Currency,
  }),
  "statement.withdrawn": event({ buildingId: Id, statementId: Id }),
  /** A manager has decided how a transfer is booked, or has undone such a decision (`release`). */
  "transfer.decided": event({
    buildingId: Id,
    transferId: Id,
    day: Day,
    amount: Amount,
    currency: Currency,
    decision: oneOf("match", "assign", "confirm", "return", "cash", "ignore", "release"),
  }),
};

const importOptions = {
  dryRun: Type.Optional(
    described(
      Type.Boolean(),
      "If true, the response shows what would be imported, and nothing is stored.",
    ),
  ),
  ...tableOptions,
  columns: Type.Optional({
    ...tableOptions.columns,
    examples: ["day:Gebucht am,amount:C,ignore:Notiz"],
  }),
};

export const MAX_FILE_BYTES = 20 * 1024 * 1024;

export const transferFilter = {
  status: Type.Optional(StatusSchema),
  direction: Type.Optional(
    described(
      oneOf("in", "out", "both"),
      "Whether to list incoming transfers, outgoing transfers or both. The default is `in`.",
    ),
  ),
  doubtful: Type.Optional(
    described(Type.Boolean(), "If true, only transfers with a `doubt` are listed."),
  ),
};

export const statementActions = {
  getBankAccount: action({
    summary: "Show the first day and the opening balance of a building's bank account",
    access: "manager",
    params: byId,
    result: BankAccountSchema,
    rest: { method: "GET", path: "/buildings/{id}/bank-account" },
  }),
  putBankAccount: action({
    summary:
      "Set or correct the first day and the opening balance of a building's bank account",
    access: "manager",
    params: { id: Id, firstDay: FirstDay, openingBalance: OpeningBalance },
    result: BankAccountSchema,
    rest: { method: "PUT", path: "/buildings/{id}/bank-account" },
  }),
  importStatement: action({
    summary:
      "Import a statement of the building's bank account (CAMT.052, .053, .054 or MT940, also as a ZIP archive; or the bank's export as CSV or .xlsx): the file is the body, or the one file of a form. The same payment is booked once, however often it comes",
    access: "manager",
    params: { id: Id, name: FileName, sha256: Sha256, ...importOptions },
    result: StatementSchema,
    rest: creation("/buildings/{id}/statements", "/statements/{id}", {
      query: ["name", ...Object.keys(importOptions)],
      // The rate limit is high because a management firm previews and imports the files of all its buildings in one go.
      perMinute: 120,
      upload: { maxBytes: MAX_FILE_BYTES },
    }),
  }),
  listStatements: action({
    summary: "List the imported statements of a building",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(StatementSchema),
    rest: { method: "GET", path: "/buildings/{id}/statements" },
  }),
  getStatement: action({
    summary: "Show an imported bank statement",
    access: "manager",
    params: byId,
    result: StatementSchema,
    rest: { method: "GET", path: "/statements/{id}" },
  }),
  withdrawStatement: action({
    summary:
      "Withdraw a statement that was imported by mistake. Its entries are undone on their own days, unless another statement has them too",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: StatementSchema,
    rest: command("/statements/{id}/withdraw"),
  }),
  listTransfers: action({
    summary:
      "List the entries of a building's bank account; `open` ones await a decision",
    access: "manager",
    params: {
      id: Id,
      ...transferFilter,
      ...pagingParams,
    },
    result: pageOf(TransferSchema),
    rest: { method: "GET", path: "/buildings/{id}/transfers" },
  }),
  matchTransfer: action({
    summary:
      "Match a transfer to an invoice. What is left pays the payer's other debts, or is credit",
    access: "manager",
    params: { id: Id, invoiceId: Id },
    result: TransferSchema,
    rest: command("/transfers/{id}/match"),
  }),
  suggestForTransfer: action({
    summary:
      "Suggest the payer accounts, recorded payments or earlier credits that a bank transfer may belong to",
    access: "manager",
    params: byId,
    result: SuggestionsSchema,
    rest: { method: "GET", path: "/transfers/{id}/suggestions" },
  }),
  assignTransfer: action({
    summary:
      "Book a transfer on one or more payer accounts: a credit as a receipt, a debit as a repayment",
    access: "manager",
    params: {
      id: Id,
      parts: Type.Array(TransferPartSchema, { minItems: 1, maxItems: 200 }),
    },
    result: TransferSchema,
    rest: command("/transfers/{id}/assign"),
  }),
  confirmTransfer: action({
    summary:
      "Link a transfer to outstanding records, so that the money counts only once. The transfer may be booked already",
    access: "manager",
    params: {
      id: Id,
      recordedIds: Type.Array(Type.String({ minLength: 1, maxLength: 80 }), {
        minItems: 1,
        maxItems: MAX_LINKED_RECORDS,
        description:
          "The ids of the outstanding records, from the field `recorded` of the transfer's suggestions.",
      }),
      difference: Type.Optional(
        Type.Integer({
          description:
            "The transfer's amount less the sum of the records, in minor units. Send it to confirm that the bank's amount is the right one. The default is 0.",
        }),
      ),
    },
    result: TransferSchema,
    rest: command("/transfers/{id}/confirm"),
  }),
  returnTransfer: action({
    summary:
      "Book a debit as the return of an earlier credit. The debts that the credit has paid are open again, and the rest of the debit is the bank's fee",
    access: "manager",
    params: { id: Id, creditId: Id },
    result: TransferSchema,
    rest: command("/transfers/{id}/return"),
  }),
  bookTransferAsCash: action({
    summary: "Book a transfer as a deposit or withdrawal of the building's own cash",
    access: "manager",
    params: byId,
    result: TransferSchema,
    rest: command("/transfers/{id}/cash"),
  }),
  ignoreTransfer: action({
    summary: "Mark a transfer as unrelated to any payer. A debit becomes outgoing money",
    access: "manager",
    params: byId,
    result: TransferSchema,
    rest: command("/transfers/{id}/ignore"),
  }),
  releaseTransfer: action({
    summary: "Reopen a transfer that was ignored or matched, manually or automatically",
    access: "manager",
    params: byId,
    result: TransferSchema,
    rest: command("/transfers/{id}/release"),
  }),
  keepTransfer: action({
    summary:
      "Confirm that a transfer is booked correctly. This clears its `doubt`. Without one, the check before a close stops listing the transfer under `unconfirmed`",
    access: "manager",
    params: byId,
    result: TransferSchema,
    rest: command("/transfers/{id}/keep"),
  }),
};

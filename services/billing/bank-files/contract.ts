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

export const ReadingSchema = Type.Object(
  {
    pending: Type.Integer({
      description:
        "The number of entries that the bank has not booked yet. They are not stored.",
    }),
    reversedCredits: Type.Integer({
      description: "How many of the debits take back an incoming payment.",
    }),
    otherAccounts: Type.Array(Type.String(), {
      description:
        "The first 20 other accounts in the file. Their entries are not imported.",
    }),
    otherFiles: Type.Array(Type.String(), {
      description: "The first 20 files of an archive that are no statements.",
    }),
    balanced: nullable(
      Type.Boolean({
        description:
          "Whether the booked entries lead from each opening to its closing balance. null: the file has no balances.",
      }),
    ),
  },
  {
    description: "What else was read. Absent in statements from earlier releases.",
  },
);

export const DifferenceSchema = Type.Object({
  kind: described(
    oneOf("opening", "gap", "entries", "recorded"),
    "`opening`: the opening balance does not lead to the first statement. `gap`: a statement between these days is missing. `entries`: the day's transfers are not the bank's. `recorded`: the ledger has money that no statement shows.",
  ),
  from: nullable(described(Day, "null: the bank account has no first day.")),
  to: Day,
  amount: described(Amount, "Minor units that the bank has more than the ledger."),
});

export const ReconciliationSchema = Type.Object({
  day: described(
    Day,
    "The balances are those at its end. It is earlier than asked if the bank's files end there.",
  ),
  currency: Currency,
  ledger: Amount,
  balance: nullable(described(Amount, "The bank's. null: no file gives one.")),
  difference: nullable(described(Amount, "`balance` less `ledger`.")),
  differences: Type.Array(DifferenceSchema, {
    description: "The days that explain it, and a gap that follows `day`. At most 100.",
  }),
});

const FirstDay = described(
  Day,
  "Entries of earlier days are in the opening balance, and are not imported.",
);
const OpeningBalance = Type.Integer({
  minimum: -(10 ** 14),
  maximum: 10 ** 14,
  description: "Minor units at the start of the first day; below 0 if it was overdrawn.",
});

export const BankAccountSchema = Type.Object({
  buildingId: Id,
  firstDay: nullable(FirstDay),
  openingBalance: nullable(OpeningBalance),
  differences: Type.Array(DifferenceSchema, {
    description: "Where the statements don't follow each other. The latest 100.",
  }),
  suggestion: nullable(
    Type.Object(
      { firstDay: Day, openingBalance: Amount },
      { description: "What follows from the imported files, if any has a balance." },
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
    description: "The number of them not imported before. Only these are booked.",
  }),
  debits: Type.Integer({
    description: "The number of outgoing payments in the file.",
  }),
  freshDebits: Type.Optional(
    Type.Integer({
      description:
        "The number of them not imported before. Absent in statements from earlier releases, which booked none.",
    }),
  ),
  from: Type.Optional(described(Day, "The first day with an entry or a balance.")),
  to: Type.Optional(described(Day, "The last one.")),
  openingBalance: Type.Optional(
    described(Amount, "The bank's balance before the first entry, if the file gives it."),
  ),
  closingBalance: Type.Optional(described(Amount, "And that after the last one.")),
  reading: Type.Optional(ReadingSchema),
  beforeFirstDay: Type.Optional(
    described(
      Type.Integer(),
      "The number of entries that were left out because they are in the opening balance.",
    ),
  ),
  warnings: Type.Optional(
    Type.Array(DifferenceSchema, {
      description:
        "In the answer to an import or a dry run: where the file's balances don't fit the other statements.",
    }),
  ),
  withdrawal: Type.Optional(
    Type.Object({
      at: Time,
      reason: Type.String(),
      isDone: described(Type.Boolean(), "false: its entries are still being undone."),
    }),
  ),
  uploadAgain: Type.Optional(
    described(
      Type.Boolean(),
      "Some of its entries may not be booked. Importing the same file again books them.",
    ),
  ),
  table: tableResult.table,
  leftOut: Type.Optional(tableResult.leftOut),
  leftOutCount: Type.Optional(tableResult.leftOutCount),
  dryRun: Type.Optional(described(Type.Boolean(), "true: nothing was stored.")),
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
    described(Id, "It is this payout of the payment provider, and so pays no invoice."),
  ),
  day: Day,
  amount: described(Amount, "Minor units; below 0 for a debit."),
  currency: Currency,
  name: nullable(Type.String()),
  iban: nullable(Type.String()),
  text: Type.String({ description: "The payer's remittance information." }),
  invoiceId: nullable(described(Id, "The first invoice that it has paid.")),
  parts: Type.Optional(
    Type.Array(Type.Object({ accountId: Id, amount: Amount }), {
      description: "The payer accounts that it was booked on.",
    }),
  ),
  confirms: Type.Optional(
    Type.Array(Type.String(), {
      description: "The recorded payments that are the same money.",
    }),
  ),
  pairId: Type.Optional(
    nullable(
      described(
        Id,
        "The debit that has taken it back, or the credit that it takes back.",
      ),
    ),
  ),
  fee: Type.Optional(
    described(Amount, "The bank's fee in a debit that takes back a credit."),
  ),
  isCash: Type.Optional(
    described(Type.Boolean(), "It is the building's cash, paid in or taken out."),
  ),
  doubt: Type.Optional(
    nullable(
      Type.Object(
        { reason: oneOf("booked_twice", "fits_other"), buildingName: Type.String() },
        {
          description:
            "An upgrade has found that this other building of the bank account has booked it too, or has an unpaid invoice that it fits.",
        },
      ),
    ),
  ),
  held: Type.Optional(
    described(
      oneOf("reversal", "reversed", "batch", "recorded", "elsewhere", "conflict"),
      "Why it was not matched automatically: it takes back another payment, its file takes it back, it is several payments whose amounts the file does not give, it may have been recorded by hand, it seems to be another building's or is booked there, or its details point to different payers.",
    ),
  ),
});

export const ExpectedSchema = Type.Object({
  id: Type.String(),
  kind: oneOf("receipt", "repayment", "payout", "refund"),
  accountId: nullable(Id),
  name: nullable(Type.String()),
  day: Day,
  amount: described(Amount, "Minor units; below 0 if the money has left."),
  currency: Currency,
});

export const SuggestionsSchema = Type.Object({
  accounts: Type.Array(
    Type.Object({
      accountId: Id,
      name: Type.String(),
      unitIds: Type.Array(Id, {
        description: "The flats for which the payer was charged.",
      }),
      open: Amount,
      invoiceId: nullable(Id),
      reasons: Type.Array(oneOf("invoice", "iban", "name", "amount")),
    }),
    { description: "For `assign` or `match`, the likeliest first." },
  ),
  recorded: Type.Array(ExpectedSchema, {
    description:
      "For `confirm`: what the ledger has on the bank account without a statement.",
  }),
  credits: Type.Array(TransferSchema, {
    description: "For `return`: the credits that a debit may take back.",
  }),
  rest: described(Amount, "What no other building with this bank account has booked."),
});

const PartSchema = Type.Object(
  {
    accountId: Id,
    amount: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: Number.MAX_SAFE_INTEGER,
        description:
          "Minor units. Default: the whole transfer, less what another building has booked.",
      }),
    ),
    invoiceIds: Type.Optional(
      Type.Array(Id, { maxItems: 20, description: "Paid before the oldest debts." }),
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
    described(Type.Boolean(), "Answer what would be imported, and store nothing."),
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
  direction: Type.Optional(described(oneOf("in", "out", "both"), "Default: in.")),
  doubtful: Type.Optional(described(Type.Boolean(), "true: only those with a `doubt`.")),
};

export const statementActions = {
  getBankAccount: action({
    summary: "The first day and the opening balance of a building's bank account",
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
      // A firm previews and books the files of all its buildings in one go.
      perMinute: 120,
      upload: { maxBytes: MAX_FILE_BYTES },
    }),
  }),
  listStatements: action({
    summary: "Imported statements of a building",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(StatementSchema),
    rest: { method: "GET", path: "/buildings/{id}/statements" },
  }),
  getStatement: action({
    summary: "One imported statement",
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
    summary: "The entries of a building's bank account; `open` ones await a decision",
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
    summary: "Whose money a transfer might be",
    access: "manager",
    params: byId,
    result: SuggestionsSchema,
    rest: { method: "GET", path: "/transfers/{id}/suggestions" },
  }),
  assignTransfer: action({
    summary:
      "Book a transfer on one or more payer accounts: a credit as a receipt, a debit as a repayment",
    access: "manager",
    params: { id: Id, parts: Type.Array(PartSchema, { minItems: 1, maxItems: 200 }) },
    result: TransferSchema,
    rest: command("/transfers/{id}/assign"),
  }),
  confirmTransfer: action({
    summary:
      "Say that a transfer is money that was recorded before, so that it counts once",
    access: "manager",
    params: {
      id: Id,
      recordedIds: Type.Array(Type.String({ minLength: 1, maxLength: 80 }), {
        minItems: 1,
        maxItems: 200,
        description: "From the transfer's suggestions.",
      }),
    },
    result: TransferSchema,
    rest: command("/transfers/{id}/confirm"),
  }),
  returnTransfer: action({
    summary:
      "Say which credit a debit takes back. What that has paid is open again, and the rest of the debit is the bank's fee",
    access: "manager",
    params: { id: Id, creditId: Id },
    result: TransferSchema,
    rest: command("/transfers/{id}/return"),
  }),
  bookTransferAsCash: action({
    summary:
      "Say that a credit is the building's cash that was paid in, or a debit cash that was taken out",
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
      "Say that a transfer is booked in the right building, although it fits another",
    access: "manager",
    params: byId,
    result: TransferSchema,
    rest: command("/transfers/{id}/keep"),
  }),
};

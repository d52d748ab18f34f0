/** The part of billing's contract for bank statements and their transfers. */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import {
  byId,
  command,
  creation,
  described,
  Id,
  nullable,
  oneOf,
  resource,
} from "#shared/fields";
import { FileName, Sha256 } from "#shared/files/file-links";
import { tableOptions, tableResult } from "#shared/tables/schemas";
import { Day } from "../invoicing/schemas.ts";
import { Amount, Currency } from "../payments/schemas.ts";
import { transferStates } from "./states.ts";

export const statementStateMachines = { "a transfer": transferStates };

const StatusSchema = oneOf("new", "matched", "open", "ignored");

export const ReadingSchema = Type.Object(
  {
    pending: Type.Integer({
      description:
        "The number of entries that the bank has not booked yet. They are not stored.",
    }),
    reversedCredits: Type.Integer({
      description:
        "How many of the debits take back an incoming payment. They are not booked: an invoice that an earlier file paid stays paid.",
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
    description:
      "What was read and not booked. Absent in statements from earlier releases.",
  },
);

export const StatementSchema = Type.Object({
  ...resource,
  buildingId: Id,
  name: Type.String(),
  sha256: Type.String(),
  transfers: Type.Integer({
    description: "The number of incoming payments in the file.",
  }),
  fresh: Type.Integer({
    description: "The number of payments not imported before. Only these are booked.",
  }),
  debits: Type.Integer({
    description: "The number of outgoing payments, which are not stored.",
  }),
  reading: Type.Optional(ReadingSchema),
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
      { description: "In a dry run: the first 20 payments that would be booked." },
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
  amount: Amount,
  currency: Currency,
  name: nullable(Type.String()),
  iban: nullable(Type.String()),
  text: Type.String({ description: "The payer's remittance information." }),
  invoiceId: nullable(Id),
  held: Type.Optional(
    described(
      oneOf("reversal", "reversed", "batch"),
      "Why it is never matched automatically: it returns an outgoing payment, its file takes it back, or it is several payments whose amounts the file does not give.",
    ),
  ),
});

export const statementSchemas = {
  BankStatement: StatementSchema,
  BankTransfer: TransferSchema,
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

export const statementActions = {
  importStatement: action({
    summary:
      "Import a statement of the building's bank account (CAMT.052, .053, .054 or MT940, also as a ZIP archive; or the bank's export as CSV or .xlsx): the file is the body, or the one file of a form. The same payment is booked once, however often it comes",
    access: "manager",
    params: { id: Id, name: FileName, sha256: Sha256, ...importOptions },
    result: StatementSchema,
    rest: creation("/buildings/{id}/statements", "/statements/{id}", {
      query: ["name", ...Object.keys(importOptions)],
      perMinute: 10,
      upload: { maxBytes: 20 * 1024 * 1024 },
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
  listTransfers: action({
    summary:
      "Incoming transfers to a building's bank account; `open` ones await a decision",
    access: "manager",
    params: { id: Id, status: Type.Optional(StatusSchema), ...pagingParams },
    result: pageOf(TransferSchema),
    rest: { method: "GET", path: "/buildings/{id}/transfers" },
  }),
  matchTransfer: action({
    summary: "Match a transfer to an invoice",
    access: "manager",
    params: { id: Id, invoiceId: Id },
    result: TransferSchema,
    rest: command("/transfers/{id}/match"),
  }),
  ignoreTransfer: action({
    summary: "Mark a transfer as unrelated to any invoice",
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
};

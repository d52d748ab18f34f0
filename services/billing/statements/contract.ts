/** The part of billing's contract for bank statements and their transfers. */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, creation, Id, nullable, oneOf, resource } from "#shared/fields";
import { FileName, Sha256 } from "#shared/files/file-links";
import { Day } from "../invoicing/schemas.ts";
import { Amount, Currency } from "../payments/schemas.ts";
import { transferStates } from "./states.ts";

export const statementStateMachines = { "a transfer": transferStates };

const StatusSchema = oneOf("new", "matched", "open", "ignored");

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
});
export const TransferSchema = Type.Object({
  ...resource,
  buildingId: Id,
  statementId: Id,
  status: StatusSchema,
  day: Day,
  amount: Amount,
  currency: Currency,
  name: nullable(Type.String()),
  iban: nullable(Type.String()),
  text: Type.String({ description: "The payer's remittance information." }),
  invoiceId: nullable(Id),
});

export const statementSchemas = {
  BankStatement: StatementSchema,
  BankTransfer: TransferSchema,
};

export const statementActions = {
  importStatement: action({
    summary:
      "Import a statement of the building's bank account (CAMT.053 or MT940): the file is the body, or the one file of a form. The same payment is booked once, however often it comes",
    access: "manager",
    params: { id: Id, name: FileName, sha256: Sha256 },
    result: StatementSchema,
    rest: creation("/buildings/{id}/statements", "/statements/{id}", {
      query: ["name"],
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

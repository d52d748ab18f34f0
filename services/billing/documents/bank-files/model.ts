/**
 * The stored documents for a building's bank account: statements (imported files) and transfers (the payments in them).
 * The functions are pure.
 */

import type { Static } from "typebox";
import { newId } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { normalizeIban } from "../basics/iban.ts";
import { extractReferences } from "../basics/reference.ts";
import type { BankDay } from "./chain.ts";
import { type ParseReportSchema, StatementSchema, TransferSchema } from "./contract.ts";
import type { HoldReason } from "./holds.ts";
import type { KeyedEntry } from "./overlap.ts";
import type { MessageType, StatementLine } from "./parsed-statement.ts";
import type { FileFormat } from "./read.ts";
import type { transferStates } from "./states.ts";
import type { TableImportInfo } from "./table/read-export.ts";

export interface StatementDoc extends ResourceDoc, Partial<TableImportInfo> {
  buildingId: string;
  /**
   * The file's SHA-256 checksum in hex, which is unique within a building. Withdrawing the statement appends `/{id}`,
   * so that the file can be imported again.
   */
  sha256: string;
  name: string;
  /** The number of incoming payments in the file. */
  transfers: number;
  /** The number of incoming payments that were not imported before. */
  fresh: number;
  debits: number;
  /** The number of outgoing payments that were not imported before. */
  freshDebits?: number;
  /** Details of how the file was parsed, such as the number of pending entries. */
  reading?: Static<typeof ParseReportSchema>;
  /**
   * Set if this statement's overlaps with earlier files are recorded: each transfer that was already stored has this
   * statement's id in its `alsoIn` list.
   */
  marksOverlaps?: true;
  /** The bank's opening and closing balance for each day of the file, in the building's currency. */
  bankDays?: BankDay[];
  /** `from` and `to` are the first and the last day of the file. */
  from?: string;
  to?: string;
  /** The number of entries that were skipped because they are older than the bank account's first day in the books. */
  beforeFirstDay?: number;
  /** Set if some of the file's entries may not be booked, so that a manager should import the file again. */
  uploadAgain?: true;
  withdrawal?: { at: Date; reason: string; isDone: boolean };
}

export interface TransferDoc extends ResourceDoc {
  buildingId: string;
  statementId: string;
  /** The ids of the statements that were imported later and contain this transfer too. */
  alsoIn?: string[];
  /**
   * Set if this transfer's payer and text were read incompletely or from the wrong columns. It lists the
   * later statements that contain the transfer with the correct values.
   */
  rereadIn?: string[];
  /** A fingerprint of the bank's data, by which later imports recognise the transfer. It is unique within a building. */
  key: string;
  /**
   * If several buildings share a bank account, each has its own copy of a transfer, and this key links the copies. It
   * defaults to `key`.
   */
  entryKey?: string;
  form: FileFormat;
  /** The type of bank message, such as camt.053. */
  message: MessageType;
  /** The line of the bank's statement that contains this payment. All payments of a batch have the same `id`. */
  booking?: StatementLine & { id: string };
  /** The reason why the transfer was not matched to a payer automatically. */
  held?: NonNullable<Static<typeof TransferSchema>["held"]>;
  status: StateOf<typeof transferStates>;
  day: string;
  /** The amount in minor units. It is negative for a debit. */
  amount: number;
  currency: string;
  name: string | null;
  iban: string | null;
  text: string;
  references: string[];
  invoiceId: string | null;
  /**
   * The payer accounts that the transfer is booked on, each with its share of the amount. Absent until the transfer is
   * matched. A matched transfer without it is booked in full on `invoiceId`.
   */
  parts?: { accountId: string; amount: number }[];
  /** The ids of the payments that were recorded before the statement arrived, and that this transfer turned out to be. */
  confirms?: string[];
  /** The transfer's amount less the sum of the records that it confirms. */
  difference?: number;
  /** Set if a manager has said that this booked transfer is no outstanding record, and pays no open bill. */
  isSeparate?: boolean;
  /**
   * Links a returned credit and the debit that reverses it, each by the other's id. It is null after a manager has
   * undone a decision about the transfer.
   */
  pairId?: string | null;
  /** Set if the transfer is a payout from the payment provider. It is the payout's id. */
  payoutId?: string;
  /** For a debit that reverses a credit: the bank's fee that is included in the debit. */
  fee?: number;
  /** For a debit that reverses a credit: the ids of the debts that the credit had paid. */
  reopened?: string[];
  isCash?: boolean;
  /** A counter that transactions increment when they use this debit for a bill, so that two of them conflict. */
  turns?: number;
  /**
   * A warning that the transfer may be booked in the wrong building, if several buildings share a bank account. A
   * migration sets it, and it is null once the case has been resolved.
   */
  doubt?: NonNullable<Static<typeof TransferSchema>["doubt"]> | null;
}

/**
 * Builds the transfer documents for a file's entries. An entry without a day gets the day of the import.
 * @param entries credits or debits that the bank has booked
 */
export function buildTransfers(
  entries: readonly (KeyedEntry & { held?: HoldReason })[],
  form: FileFormat,
  {
    _id: statementId,
    buildingId,
    createdAt,
  }: Pick<StatementDoc, "_id" | "buildingId" | "createdAt">,
): TransferDoc[] {
  return entries.map((entry) => {
    const { key, message, booking, day, amount, currency, name, iban, text } = entry;
    return {
      _id: newId(),
      buildingId,
      statementId,
      key,
      form,
      message,
      booking,
      ...(entry.held && { held: entry.held }),
      status: "new",
      day: day ?? createdAt.toISOString().slice(0, 10),
      amount,
      currency,
      name,
      text,
      iban: iban === null ? null : normalizeIban(iban),
      references: extractReferences(text),
      invoiceId: null,
      version: 1,
      createdAt,
      updatedAt: createdAt,
    };
  });
}

/** Returns whether the manager is or was asked about the transfer because it may be money that the books already have. */
export const isQuestioned = ({ held }: TransferDoc): boolean =>
  held === "recorded" || held === "bill" || held === "possible_reversal";

export const viewTransfer = viewOf(TransferSchema);
export const viewStatement = viewOf(
  StatementSchema,
  ({ sha256, bankDays = [], from, to }: StatementDoc) => {
    const [first, last] = [bankDays[0], bankDays.at(-1)];
    return {
      sha256: sha256.replace(/\/.*/, ""),
      ...(first && first.day === from && { openingBalance: first.opening }),
      ...(last && last.day === to && { closingBalance: last.closing }),
    };
  },
);

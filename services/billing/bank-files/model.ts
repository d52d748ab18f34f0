/** The entries of a building's bank account. Pure. */

import type { Static } from "typebox";
import { newId } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { plainIban } from "../basics/iban.ts";
import { referencesIn } from "../basics/reference.ts";
import type { BankDay } from "./chain.ts";
import { type ReadingSchema, StatementSchema, TransferSchema } from "./contract.ts";
import type { Booking, Message } from "./credit.ts";
import type { Hold } from "./holds.ts";
import type { Keyed } from "./overlap.ts";
import type { Form } from "./read.ts";
import type { transferStates } from "./states.ts";
import type { ExportRead } from "./table/read-export.ts";

export interface StatementDoc extends ResourceDoc, Partial<ExportRead> {
  buildingId: string;
  /** The file's checksum, hex. A withdrawal appends `/{id}`, so that the file can be imported again. */
  sha256: string;
  name: string;
  /** The number of transfers in the file, and how many of them were not imported before. */
  transfers: number;
  fresh: number;
  debits: number;
  /** Like `reading`, absent in statements from earlier releases. */
  freshDebits?: number;
  reading?: Static<typeof ReadingSchema>;
  /** Its entries from earlier files name it in `alsoIn`. Absent in statements from earlier releases. */
  marksOverlaps?: true;
  /** In the building's currency. Absent in statements from earlier releases. */
  bankDays?: BankDay[];
  /** Its first and last day. Absent in statements from earlier releases. */
  from?: string;
  to?: string;
  beforeFirstDay?: number;
  uploadAgain?: true;
  withdrawal?: { at: Date; reason: string; isDone: boolean };
}

export interface TransferDoc extends ResourceDoc {
  buildingId: string;
  statementId: string;
  /** The later statements that have it too. */
  alsoIn?: string[];
  /** Those that have it with the right payer and text, which an earlier release has read from other columns. */
  rereadIn?: string[];
  /** A fingerprint of the bank's data, unique per building across all files. */
  key: string;
  /** What it has in common with its copies in the other buildings of its account. Default: `key`. */
  entryKey?: string;
  /** The file's format. Absent in transfers from earlier releases, which were CAMT.053. */
  form?: Form;
  /** Like `booking`, absent in transfers from earlier releases. */
  message?: Message;
  /** `id` is the same in all payments of a batch. */
  booking?: Booking & { id: string };
  /** Why it was not matched automatically. */
  held?: Hold | "recorded" | "elsewhere" | "conflict";
  status: StateOf<typeof transferStates>;
  day: string;
  /** Below 0 for a debit. */
  amount: number;
  currency: string;
  name: string | null;
  iban: string | null;
  text: string;
  references: string[];
  invoiceId: string | null;
  /** Absent until it is decided, and in what earlier releases have matched. */
  parts?: { accountId: string; amount: number }[];
  confirms?: string[];
  /** null: a person has released it. */
  pairId?: string | null;
  /** It is this payout of the payment provider. */
  payoutId?: string;
  /** Of a debit that takes back a credit: the bank's fee in it, and the debts that the credit had paid. */
  fee?: number;
  reopened?: string[];
  isCash?: boolean;
  /** Why an upgrade doubts the building in which it is booked. null: a manager has decided that. */
  doubt?: NonNullable<Static<typeof TransferSchema>["doubt"]> | null;
}

/** @param credits booked ones, or booked debits; one without a day gets that of the import */
export function transfersOf(
  credits: readonly (Keyed & { held?: Hold })[],
  form: Form,
  {
    _id: statementId,
    buildingId,
    createdAt,
  }: Pick<StatementDoc, "_id" | "buildingId" | "createdAt">,
): TransferDoc[] {
  return credits.map((credit) => {
    const { key, message, booking, day, amount, currency, name, iban, text } = credit;
    return {
      _id: newId(),
      buildingId,
      statementId,
      key,
      form,
      message,
      booking,
      ...(credit.held && { held: credit.held }),
      status: "new",
      day: day ?? createdAt.toISOString().slice(0, 10),
      amount,
      currency,
      name,
      text,
      iban: iban === null ? null : plainIban(iban),
      references: referencesIn(text),
      invoiceId: null,
      version: 1,
      createdAt,
      updatedAt: createdAt,
    };
  });
}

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

/** Incoming transfers to a building's bank account. Pure. */
import { createHash } from "node:crypto";
import { newId } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { plainIban } from "../invoicing/iban.ts";
import { referencesIn } from "../invoicing/reference.ts";
import { TransferSchema } from "./contract.ts";
import type { Credit } from "./credit.ts";
import type { Form } from "./read.ts";
import type { transferStates } from "./states.ts";

export interface StatementDoc extends ResourceDoc {
  buildingId: string;
  /** The file's checksum, hex. */
  sha256: string;
  name: string;
  /** The number of transfers in the file, and how many of them were not imported before. */
  transfers: number;
  fresh: number;
  debits: number;
}

export interface TransferDoc extends ResourceDoc {
  buildingId: string;
  statementId: string;
  /** A fingerprint of the bank's data, unique per building across all files. */
  key: string;
  /** The file's format. Absent in transfers from earlier releases, which were CAMT.053. */
  form?: Form;
  status: StateOf<typeof transferStates>;
  day: string;
  amount: number;
  currency: string;
  name: string | null;
  iban: string | null;
  text: string;
  references: string[];
  invoiceId: string | null;
  /** The payer's account in the ledger, once an invoice is known. */
  account?: string;
}

const fingerprint = (parts: readonly unknown[]): string =>
  createHash("sha256").update(JSON.stringify(parts)).digest("base64url");

/**
 * Gives each credit a deduplication key, because statements overlap and banks resend them. The key hashes all fields,
 * including any bank reference, and adds a count so that identical payments on one day stay separate.
 */
export function transfersOf(
  credits: readonly Credit[],
  form: Form,
  {
    _id: statementId,
    buildingId,
    createdAt,
  }: Pick<StatementDoc, "_id" | "buildingId" | "createdAt">,
): TransferDoc[] {
  const seen = new Map<string, number>();
  return credits.map((credit) => {
    const { day, amount, currency, bankReference, name, iban, text } = credit;
    const what = fingerprint([day, amount, currency, bankReference, name, iban, text]);
    const count = (seen.get(what) ?? 0) + 1;
    seen.set(what, count);
    return {
      _id: newId(),
      buildingId,
      statementId,
      key: `${what}/${count}`,
      form,
      status: "new",
      day,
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

/** The only place where an invoice or a credit note gets its number. */
import { DateTime } from "luxon";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { inWorker } from "#shared/workers/pool";
import { publishIssued } from "../invoices/events.ts";
import { type NewFile, storedFile, storeFiles } from "../invoices/files.ts";
import { type InvoiceDoc, issue } from "../invoices/model.ts";
import { type Kind, nextNumbers } from "../invoices/number.ts";
import type { renderPdf } from "../invoices/pdf/render.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { isElectronic, type ublOf } from "../invoices/ubl.ts";
import { postEntries } from "../ledger/postings.ts";
import { chargeAccounts } from "../payers/charge.ts";
import { entryOf } from "./entries.ts";
import { scheduleDue } from "./overdue.ts";
import { creditAccounts, isRefund } from "./refunds.ts";
import { withUniqueReferences } from "./unique-reference.ts";

const pdfOf = inWorker<typeof renderPdf>(
  new URL("../invoices/pdf/render.ts", import.meta.url),
  "renderPdf",
);
const xmlOf = inWorker<typeof ublOf>(
  new URL("../invoices/ubl.ts", import.meta.url),
  "ublOf",
);

export interface Issuing {
  settings: SettingsDoc;
  kind: Kind;
  /**
   * Drafts of one building, in its own name or on behalf of providers. They are upserted, so they need not be stored
   * yet.
   */
  drafts: readonly InvoiceDoc[];
  /** Applies a payment that was made in advance, as for a booking. */
  settle?: (invoice: InvoiceDoc) => InvoiceDoc;
}

/**
 * Serializes a building's issuing transactions. They share one counter, and retrying after a write conflict is
 * expensive because the documents are rendered again.
 */
export const issuingGroup = (buildingId: string) => ({
  group: `invoices of ${buildingId}`,
});

/**
 * Writes the numbers, accounts, documents, ledger entries and events of all drafts atomically. Documents show the number, so they
 * are rendered inside the transaction. Each takes about 10 ms, during which the building's other invoices wait.
 */
export async function issueAll(
  tx: Tx<"billing">,
  issuing: Issuing,
): Promise<InvoiceDoc[]> {
  const { settings, kind, drafts, settle = (invoice) => invoice } = issuing;
  const { timeZone } = settings.house;
  const { year } = DateTime.fromJSDate(tx.now, { zone: timeZone });
  const { _id: buildingId, prefix } = settings;
  const ofProviders = drafts[0]?.soldBy !== undefined;
  const series = { buildingId, kind, prefix, year, ofProviders };
  const numbers = await nextNumbers(tx, series, drafts.length);
  const numbered = drafts.map((draft, index) =>
    settle(issue(draft, numbers[index] ?? "", tx.now, timeZone)),
  );
  const unique = await withUniqueReferences(tx, settings, numbered);
  const files: NewFile[] = [];
  const done: InvoiceDoc[] = [];
  for (const invoice of await chargeAccounts(tx, unique, settings.house)) {
    const documents = await documentsOf(invoice, settings.house);
    files.push(...documents.all);
    done.push({ ...invoice, files: documents.files });
  }
  await storeFiles(tx, files);
  await invoices(tx).bulkWrite(
    done.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields }, upsert: true },
    })),
  );
  await postEntries(tx, done.map(entryOf));
  await creditAccounts(tx, done.filter(isRefund), timeZone);
  for (const invoice of done) publishIssued(tx, invoice);
  await scheduleDue(tx, done);
  return done;
}

async function documentsOf(
  invoice: InvoiceDoc,
  { timeZone, address: houseAddress }: SettingsDoc["house"],
): Promise<{ all: NewFile[]; files: NonNullable<InvoiceDoc["files"]> }> {
  const file = (ending: string, content: Buffer): NewFile => ({
    id: newId(),
    name: `${invoice.number}.${ending}`,
    content,
  });
  const pdf = file("pdf", await pdfOf({ invoice, timeZone, houseAddress }));
  const xml = isElectronic(invoice)
    ? file("xml", Buffer.from(await xmlOf(invoice, timeZone)))
    : null;
  return {
    all: xml ? [pdf, xml] : [pdf],
    files: { pdf: storedFile(pdf), xml: xml && storedFile(xml) },
  };
}

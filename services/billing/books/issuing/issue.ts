/** Issues invoices and credit notes. This is the only place where they get their numbers. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { toLocalDate } from "#shared/days";
import { inWorker } from "#shared/workers/pool";
import { publishIssued } from "../../documents/invoices/events.ts";
import {
  type NewFile,
  storeFiles,
  toStoredFile,
} from "../../documents/invoices/files.ts";
import { type InvoiceDoc, toIssuedInvoice } from "../../documents/invoices/model.ts";
import { allocateNumbers, type Kind } from "../../documents/invoices/number.ts";
import type { renderPdf } from "../../documents/invoices/pdf/render.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { isElectronic, type ublOf } from "../../documents/invoices/ubl.ts";
import { postEntries } from "../ledger/postings.ts";
import { chargeAccounts } from "../payers/charge.ts";
import { buildInvoiceEntry } from "./entries.ts";
import { scheduleOverdueChecks } from "./overdue.ts";
import { creditAccounts, isRefund } from "./refunds.ts";
import { withUniqueReferences } from "./unique-reference.ts";

const renderPdfInWorker = inWorker<typeof renderPdf>(
  new URL("../../documents/invoices/pdf/render.ts", import.meta.url),
  "renderPdf",
);
const renderXmlInWorker = inWorker<typeof ublOf>(
  new URL("../../documents/invoices/ubl.ts", import.meta.url),
  "ublOf",
);

export interface IssueRequest {
  settings: SettingsDoc;
  kind: Kind;
  /**
   * The drafts to issue. They must belong to one building, and be either all in its own name or all in the name of
   * service providers. They are upserted, so they need not be stored yet.
   */
  drafts: readonly InvoiceDoc[];
  /** Applies a payment that was made in advance, as for a booking. */
  applyPrepayment?: (invoice: InvoiceDoc) => InvoiceDoc;
}

/**
 * Returns transaction options that make a building's issuing transactions run one after the other on each node. They
 * compete for the building's number counters, and a retry after a write conflict is expensive because it renders the
 * documents again.
 */
export const issuingGroup = (buildingId: string) => ({
  group: `invoices of ${buildingId}`,
});

/**
 * Issues the drafts in one transaction: it assigns numbers and payer accounts, and writes the documents, ledger entries
 * and events. The documents show the number, so they must be rendered inside the transaction. Each takes about 10 ms,
 * during which the building's other invoices wait.
 */
export async function issueAll(
  tx: Tx<"billing">,
  request: IssueRequest,
): Promise<InvoiceDoc[]> {
  const { settings, kind, drafts, applyPrepayment = (invoice) => invoice } = request;
  const { timeZone } = settings.house;
  const { year } = toLocalDate(tx.now, timeZone);
  const { _id: buildingId, prefix } = settings;
  const isProviderSeries = drafts[0]?.soldBy !== undefined;
  const series = { buildingId, kind, prefix, year, isProviderSeries };
  const numbers = await allocateNumbers(tx, series, drafts.length);
  const numberedInvoices = drafts.map((draft, index) =>
    applyPrepayment(toIssuedInvoice(draft, numbers[index] ?? "", tx.now, timeZone)),
  );
  const referencedInvoices = await withUniqueReferences(tx, settings, numberedInvoices);
  const files: NewFile[] = [];
  const issuedInvoices: InvoiceDoc[] = [];
  for (const invoice of await chargeAccounts(tx, referencedInvoices, settings.house)) {
    const documents = await renderDocuments(invoice, settings.house);
    files.push(...documents.newFiles);
    issuedInvoices.push({ ...invoice, files: documents.files });
  }
  await storeFiles(tx, files);
  await invoices(tx).bulkWrite(
    issuedInvoices.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields }, upsert: true },
    })),
  );
  await postEntries(tx, issuedInvoices.map(buildInvoiceEntry));
  await creditAccounts(tx, issuedInvoices.filter(isRefund), timeZone);
  for (const invoice of issuedInvoices) publishIssued(tx, invoice);
  await scheduleOverdueChecks(tx, issuedInvoices);
  return issuedInvoices;
}

async function renderDocuments(
  invoice: InvoiceDoc,
  { timeZone, address: houseAddress }: SettingsDoc["house"],
): Promise<{ newFiles: NewFile[]; files: NonNullable<InvoiceDoc["files"]> }> {
  const toFile = (extension: string, content: Buffer): NewFile => ({
    id: newId(),
    name: `${invoice.number}.${extension}`,
    content,
  });
  const pdf = toFile("pdf", await renderPdfInWorker({ invoice, timeZone, houseAddress }));
  const xml = isElectronic(invoice)
    ? toFile("xml", Buffer.from(await renderXmlInWorker(invoice, timeZone)))
    : null;
  return {
    newFiles: xml ? [pdf, xml] : [pdf],
    files: { pdf: toStoredFile(pdf), xml: xml && toStoredFile(xml) },
  };
}

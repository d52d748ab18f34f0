/**
 * Builds the caption of a ledger entry, which is the descriptive text that the journal shows for it. A caption is
 * copied only from issued invoices and bank transfers, which the law requires us to keep even after a person's data are
 * erased, and never from a draft. The caller may add the name of a payer account.
 */

import type { ClientSession, Db, Document } from "mongodb";
import { excerpt } from "#backbone/basics";
import { messages } from "#shared/messages";
import { transfers } from "../../documents/bank-files/repository.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import type { Line } from "./accounts.ts";
import { parseCause } from "./cause.ts";
import { findLabel } from "./labels.ts";

/** The descriptive fields that the journal shows for a ledger entry. A field that is unknown is an empty string. */
export interface Caption {
  /** The number of an invoice or credit note. */
  document: string;
  /** The name of the payer, of the other party of a bank transfer, or of the payment provider. */
  name: string;
  flat: string;
  text: string;
}

interface CaptionSource {
  cause: string;
  subject: { type: string; id: string };
  lines: readonly Line[];
  payer?: string | undefined;
  caption?: Partial<Caption>;
}

interface ReadContext {
  db: Db;
  session?: ClientSession;
}

/** The number of characters after which a caption's text is cut. It is the maximum length of a bank transfer's text. */
const MAX_TEXT_LENGTH = 140;

/** Returns the id of the record that caused an entry, such as the invoice id in `invoice.issued/{id}`. */
const getCauseId = ({ cause }: CaptionSource): string => parseCause(cause).id;
const findAccountOwnerId = ({ lines }: CaptionSource, kind: string): string | undefined =>
  lines.find(({ account }) => account.startsWith(`${kind}:`))?.account.split(":")[1];
const findPayer = (entry: CaptionSource): string | undefined =>
  entry.payer ?? findAccountOwnerId(entry, "receivable");

const projection = {
  kind: 1,
  number: 1,
  account: 1,
  subject: 1,
  unitId: 1,
  runId: 1,
  buyer: 1,
  lines: { $slice: 1 },
};

/**
 * Extracts the flat's name from an invoice. Normally the buyer's address has the form "{building address}, {flat}". If
 * the buyer lives elsewhere, the name is taken from the first line of a fee invoice, which has the form "{fee name},
 * {flat}".
 */
function extractFlatName(invoice: InvoiceDoc | undefined, houseAddress: string): string {
  if (!invoice?.unitId) return "";
  const { buyer, lines, runId } = invoice;
  const prefix = `${houseAddress}, `;
  if (buyer.address.startsWith(prefix)) return buyer.address.slice(prefix.length);
  const [, ...textParts] = lines[0]?.text.split(", ") ?? [];
  return (runId && textParts.at(-1)) || "";
}

/**
 * Loads the invoices and bank transfers from which the captions (the journal's descriptive fields) of ledger entries
 * are copied.
 * @param entries entries of one building
 * @returns a function that builds the caption of one of these entries
 */
export async function loadCaptions(
  readContext: ReadContext,
  buildingId: string,
  settings: SettingsDoc | null,
  entries: readonly CaptionSource[],
): Promise<(entry: CaptionSource) => Caption> {
  const { db, session } = readContext;
  const options = session ? { session } : {};
  const subjectIds = entries.map(({ subject }) => subject.id);
  const ids = [...new Set([...subjectIds, ...entries.map(getCauseId)])];
  // The filter leaves out `buildingId`, so that MongoDB doesn't choose an index that scans all of the building's
  // invoices.
  const foundInvoices = await invoices(db)
    .find(
      { $or: [{ _id: { $in: ids } }, { "subject.id": { $in: subjectIds } }] },
      { ...options, projection },
    )
    .toArray();
  const issuedInvoices = foundInvoices
    .filter(({ number }) => number !== null)
    .sort((a, b) => (a._id < b._id ? -1 : 1));
  const byId = new Map(issuedInvoices.map((invoice) => [invoice._id, invoice]));
  const bySubject = new Map(
    issuedInvoices
      .filter(({ kind }) => kind === "invoice")
      .map((invoice) => [invoice.subject.id, invoice]),
  );
  const findDocument = (entry: CaptionSource): InvoiceDoc | undefined =>
    byId.get(getCauseId(entry)) ??
    bySubject.get(entry.subject.id) ??
    byId.get(entry.subject.id);

  const entriesWithoutDocument = entries.filter((entry) => !findDocument(entry));
  const transfersById = await loadTransfers(readContext, entriesWithoutDocument);
  const names = await loadPayerNames(
    readContext,
    buildingId,
    listPayers(entriesWithoutDocument),
  );
  const entriesWithoutFlat = entries.filter(
    ({ subject }) => !bySubject.get(subject.id)?.unitId,
  );
  const flatInvoices = await loadFlatInvoices(
    readContext,
    buildingId,
    listPayers(entriesWithoutFlat),
  );

  return (entry) => {
    const document = findDocument(entry);
    const transfer =
      transfersById.get(entry.subject.id) ?? transfersById.get(getCauseId(entry));
    const payer = findPayer(entry) ?? "";
    const subjectInvoice = bySubject.get(entry.subject.id);
    const flatInvoice = subjectInvoice?.unitId ? subjectInvoice : flatInvoices.get(payer);
    const provider = payer ? undefined : findAccountOwnerId(entry, "provider_clearing");
    const key = findLabel(entry.cause);
    const label = key && messages(settings?.language).journal[key];
    const caption = {
      document: document?.number ?? "",
      name: document?.buyer.name ?? names.get(payer) ?? transfer?.name ?? provider ?? "",
      flat: extractFlatName(flatInvoice, settings?.house.address ?? ""),
      text: [label, document?.lines[0]?.text ?? transfer?.text]
        .filter(Boolean)
        .join(": "),
      ...entry.caption,
    };
    return { ...caption, text: excerpt(caption.text, MAX_TEXT_LENGTH) };
  };
}

const listPayers = (entries: readonly CaptionSource[]): string[] => [
  ...new Set(entries.flatMap((entry) => findPayer(entry) ?? [])),
];

async function loadTransfers(
  { db, session }: ReadContext,
  entries: readonly CaptionSource[],
) {
  const ids = entries.flatMap((entry) => [entry.subject.id, getCauseId(entry)]);
  const options = { ...(session && { session }), projection: { name: 1, text: 1 } };
  const foundTransfers =
    ids.length === 0
      ? []
      : await transfers(db)
          .find({ _id: { $in: ids } }, options)
          .toArray();
  return new Map(foundTransfers.map((transfer) => [transfer._id, transfer]));
}

const aggregateInvoices = <T extends Document>(
  { db, session }: ReadContext,
  pipeline: Document[],
) =>
  invoices(db)
    .aggregate<T>(pipeline, session ? { session } : {})
    .toArray();

/** Loads the buyer's name on each payer's newest issued invoice. */
async function loadPayerNames(
  readContext: ReadContext,
  buildingId: string,
  payers: readonly string[],
): Promise<Map<string, string>> {
  if (payers.length === 0) return new Map();
  // The query doesn't exclude drafts, because such a filter would keep MongoDB from stopping after one invoice per
  // payer. Drafts have no `issuedAt` and so sort last, and any that remain are removed below.
  const newestInvoices = await aggregateInvoices<{
    _id: string;
    name: string;
    number: string | null;
  }>(readContext, [
    { $match: { buildingId, account: { $in: payers } } },
    { $sort: { account: 1, issuedAt: -1 } },
    {
      $group: {
        _id: "$account",
        name: { $first: "$buyer.name" },
        number: { $first: "$number" },
      },
    },
  ]);
  return new Map(
    newestInvoices.filter(({ number }) => number).map(({ _id, name }) => [_id, name]),
  );
}

/**
 * Loads each payer's newest invoice for a flat. Payers who were charged for several flats are left out, because it is
 * unclear which flat their entries concern.
 */
async function loadFlatInvoices(
  readContext: ReadContext,
  buildingId: string,
  payers: readonly string[],
): Promise<Map<string, InvoiceDoc>> {
  if (payers.length === 0) return new Map();
  const issuedForFlat = { unitId: { $gt: "" }, number: { $ne: null } };
  const payerGroups = await aggregateInvoices<{ _id: string; newest: InvoiceDoc }>(
    readContext,
    [
      { $match: { account: { $in: payers }, buildingId, ...issuedForFlat } },
      { $project: { ...projection, lines: { $slice: ["$lines", 1] } } },
      {
        $group: {
          _id: "$account",
          units: { $addToSet: "$unitId" },
          newest: { $top: { sortBy: { _id: -1 }, output: "$$ROOT" } },
        },
      },
      { $match: { units: { $size: 1 } } },
    ],
  );
  return new Map(payerGroups.map(({ _id, newest }) => [_id, newest]));
}

export async function ensureCaptionIndexes(db: Db): Promise<void> {
  await invoices(db).createIndexes([
    { key: { account: 1, issuedAt: -1, buildingId: 1 } },
    { key: { account: 1, unitId: 1 }, partialFilterExpression: { unitId: { $gt: "" } } },
  ]);
}

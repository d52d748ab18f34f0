/**
 * Finds what the journal says about an entry. It copies only from issued invoices and bank transfers, which the law keeps
 * after a person's erasure too, and never from a draft. The caller may add the name of a payer account.
 */

import type { ClientSession, Db, Document } from "mongodb";
import { excerpt } from "#backbone/basics";
import { messages } from "#shared/messages";
import { transfers } from "../bank-files/repository.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoices, settingsOf } from "../invoices/repository.ts";
import type { Line } from "./accounts.ts";
import { parseCause } from "./cause.ts";
import { labelOf } from "./labels.ts";

/** What is not known is empty. */
export interface Caption {
  /** The number of an invoice or credit note. */
  document: string;
  /** The payer, the other side of a bank transfer, or the payment provider. */
  name: string;
  flat: string;
  text: string;
}

interface Captioned {
  cause: string;
  subject: { type: string; id: string };
  lines: readonly Line[];
  payer?: string | undefined;
  caption?: Partial<Caption>;
}

interface Reading {
  db: Db;
  session?: ClientSession;
}

/** Characters: the length of a bank transfer's text. */
const MAX_TEXT = 140;

/** `invoice.issued/{id}` names its own document. */
const idIn = ({ cause }: Captioned): string => parseCause(cause).id;
const holderOf = ({ lines }: Captioned, kind: string): string | undefined =>
  lines.find(({ account }) => account.startsWith(`${kind}:`))?.account.split(":")[1];
const payerOf = (entry: Captioned): string | undefined =>
  entry.payer ?? holderOf(entry, "receivable");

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

/** An invoice prints its flat after the building's address, and a house fee also at the end of its line. */
function flatOf(invoice: InvoiceDoc | undefined, houseAddress: string): string {
  if (!invoice?.unitId) return "";
  const { buyer, lines, runId } = invoice;
  const prefix = `${houseAddress}, `;
  if (buyer.address.startsWith(prefix)) return buyer.address.slice(prefix.length);
  const [, ...rest] = lines[0]?.text.split(", ") ?? [];
  return (runId && rest.at(-1)) || "";
}

/** @param entries of one building @returns the caption of each of them */
export async function captionsOf(
  reading: Reading,
  buildingId: string,
  entries: readonly Captioned[],
): Promise<(entry: Captioned) => Caption> {
  const { db, session } = reading;
  const options = session ? { session } : {};
  const subjectIds = entries.map(({ subject }) => subject.id);
  const ids = [...new Set([...subjectIds, ...entries.map(idIn)])];
  // Without the building, so that no index of all its invoices is chosen.
  const found = await invoices(db)
    .find(
      { $or: [{ _id: { $in: ids } }, { "subject.id": { $in: subjectIds } }] },
      { ...options, projection },
    )
    .toArray();
  const issued = found
    .filter(({ number }) => number !== null)
    .sort((a, b) => (a._id < b._id ? -1 : 1));
  const byId = new Map(issued.map((one) => [one._id, one]));
  const bySubject = new Map(
    issued.filter(({ kind }) => kind === "invoice").map((one) => [one.subject.id, one]),
  );
  const documentOf = (entry: Captioned): InvoiceDoc | undefined =>
    byId.get(idIn(entry)) ??
    bySubject.get(entry.subject.id) ??
    byId.get(entry.subject.id);

  const bare = entries.filter((entry) => !documentOf(entry));
  const sent = await transfersOf(reading, bare);
  const names = await namesOf(reading, buildingId, payersOf(bare));
  const placeless = entries.filter(({ subject }) => !bySubject.get(subject.id)?.unitId);
  const homes = await homesOf(reading, buildingId, payersOf(placeless));
  const settings =
    homes.size > 0 ||
    placeless.length < entries.length ||
    entries.some(({ cause }) => labelOf(cause))
      ? await settingsOf(db).findOne({ _id: buildingId }, options)
      : null;

  return (entry) => {
    const document = documentOf(entry);
    const transfer = sent.get(entry.subject.id) ?? sent.get(idIn(entry));
    const payer = payerOf(entry) ?? "";
    const charged = bySubject.get(entry.subject.id);
    const home = charged?.unitId ? charged : homes.get(payer);
    const provider = payer ? undefined : holderOf(entry, "provider_clearing");
    const key = labelOf(entry.cause);
    const label = key && messages(settings?.language).journal[key];
    const caption = {
      document: document?.number ?? "",
      name: document?.buyer.name ?? names.get(payer) ?? transfer?.name ?? provider ?? "",
      flat: flatOf(home, settings?.house.address ?? ""),
      text: [label, document?.lines[0]?.text ?? transfer?.text]
        .filter(Boolean)
        .join(": "),
      ...entry.caption,
    };
    return { ...caption, text: excerpt(caption.text, MAX_TEXT) };
  };
}

const payersOf = (entries: readonly Captioned[]): string[] => [
  ...new Set(entries.flatMap((entry) => payerOf(entry) ?? [])),
];

async function transfersOf({ db, session }: Reading, entries: readonly Captioned[]) {
  const ids = entries.flatMap((entry) => [entry.subject.id, idIn(entry)]);
  const options = { ...(session && { session }), projection: { name: 1, text: 1 } };
  const found =
    ids.length === 0
      ? []
      : await transfers(db)
          .find({ _id: { $in: ids } }, options)
          .toArray();
  return new Map(found.map((transfer) => [transfer._id, transfer]));
}

const gather = <T extends Document>({ db, session }: Reading, pipeline: Document[]) =>
  invoices(db)
    .aggregate<T>(pipeline, session ? { session } : {})
    .toArray();

/** The name on each payer's newest invoice. */
async function namesOf(
  reading: Reading,
  buildingId: string,
  payers: readonly string[],
): Promise<Map<string, string>> {
  if (payers.length === 0) return new Map();
  // Drafts sort last. A filter on them would keep MongoDB from reading only one invoice per payer.
  const found = await gather<{ _id: string; name: string; number: string | null }>(
    reading,
    [
      { $match: { buildingId, account: { $in: payers } } },
      { $sort: { account: 1, issuedAt: -1 } },
      {
        $group: {
          _id: "$account",
          name: { $first: "$buyer.name" },
          number: { $first: "$number" },
        },
      },
    ],
  );
  return new Map(
    found.filter(({ number }) => number).map(({ _id, name }) => [_id, name]),
  );
}

/** The newest invoice for a flat, of each payer who has been charged for only one. */
async function homesOf(
  reading: Reading,
  buildingId: string,
  payers: readonly string[],
): Promise<Map<string, InvoiceDoc>> {
  if (payers.length === 0) return new Map();
  const charged = { unitId: { $gt: "" }, number: { $ne: null } };
  const found = await gather<{ _id: string; newest: InvoiceDoc }>(reading, [
    { $match: { account: { $in: payers }, buildingId, ...charged } },
    { $project: { ...projection, lines: { $slice: ["$lines", 1] } } },
    {
      $group: {
        _id: "$account",
        units: { $addToSet: "$unitId" },
        newest: { $top: { sortBy: { _id: -1 }, output: "$$ROOT" } },
      },
    },
    { $match: { units: { $size: 1 } } },
  ]);
  return new Map(found.map(({ _id, newest }) => [_id, newest]));
}

export async function ensureCaptionIndexes(db: Db): Promise<void> {
  await invoices(db).createIndexes([
    { key: { account: 1, issuedAt: -1, buildingId: 1 } },
    { key: { account: 1, unitId: 1 }, partialFilterExpression: { unitId: { $gt: "" } } },
  ]);
}

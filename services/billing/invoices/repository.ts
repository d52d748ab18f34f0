import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { ensureFileIndexes } from "./files.ts";
import { canSee, type InvoiceDoc } from "./model.ts";
import { ARE_FEES } from "./reminder-fee.ts";
import type { SettingsDoc } from "./settings.ts";

export const INVOICES = "invoices";
export const invoices = declareCollection<InvoiceDoc>(INVOICES);
export const settingsOf = declareCollection<SettingsDoc>("settings");

export async function ensureInvoiceIndexes(db: Db): Promise<void> {
  await Promise.all([
    invoices(db).createIndexes([
      // The index enforces unique numbers independently of the counter.
      {
        key: { buildingId: 1, number: 1 },
        unique: true,
        partialFilterExpression: { number: { $type: "string" } },
      },
      { key: { source: 1 }, unique: true, sparse: true },
      { key: { payerId: 1, _id: -1 } },
      {
        key: { "soldBy.userId": 1, _id: -1 },
        partialFilterExpression: { "soldBy.userId": { $gt: "" } },
      },
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, status: 1, _id: -1 } },
      { key: { buildingId: 1, status: 1, dueAt: 1 } },
      { key: { runId: 1, status: 1, _id: 1 }, sparse: true },
      { key: { reference: 1 } },
      { key: { accountId: 1, status: 1 } },
      { key: { accountId: 1, source: 1 }, partialFilterExpression: ARE_FEES },
      { key: { "subject.id": 1 } },
      { key: { unitId: 1, _id: -1 }, partialFilterExpression: { unitId: { $gt: "" } } },
      // No query uses the unique index, because its filter has `$type`.
      { key: { number: 1, _id: -1 } },
      { key: { buildingId: 1, issuedAt: 1 } },
      { key: { buildingId: 1, "period.from": 1, issuedAt: 1 } },
      { key: { buildingId: 1, dueAt: 1 } },
    ]),
    settingsOf(db).createIndex({ iban: 1 }),
    ensureFileIndexes(db),
  ]);
}

/** Reads outside a transaction. */
export const readSettings = (db: Db, buildingId: string): Promise<SettingsDoc | null> =>
  settingsOf(db).findOne({ _id: buildingId });
export const readInvoice = (db: Db, id: string): Promise<InvoiceDoc | null> =>
  invoices(db).findOne({ _id: id });

/** @throws NotFoundError, also if the actor may not see it */
export async function findInvoice(db: Db, id: string, actor: Actor): Promise<InvoiceDoc> {
  const invoice = await readInvoice(db, id);
  if (!invoice || !canSee(actor, invoice)) throw new NotFoundError("The invoice");
  return invoice;
}

/** Matches invoices issued to the user, or on their behalf as a provider. */
export const ownInvoices = (userId: string) =>
  ({
    $or: [{ payerId: userId }, { "soldBy.userId": userId }],
    number: { $type: "string" },
  }) satisfies Filter<InvoiceDoc>;

/** The query filter for what the caller may see. @throws NotFoundError if they don't manage the given building */
export function visibleInvoices(
  actor: Actor,
  buildingId: string | undefined,
): Filter<InvoiceDoc> {
  if (buildingId !== undefined) {
    checkManages(actor, buildingId);
    return { buildingId };
  }
  if (isAdmin(actor)) return {};
  const own = ownInvoices(actor.userId);
  const managed = actor.roles.flatMap(({ role, buildingId: id }) =>
    role === "manager" && id ? [id] : [],
  );
  return managed.length === 0 ? own : { $or: [own, { buildingId: { $in: managed } }] };
}

/** @throws NotFoundError */
export function checkManages(actor: Actor, buildingId: string): void {
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
}

export const saveInvoice = (tx: Tx<"billing">, { _id, ...fields }: InvoiceDoc) =>
  invoices(tx).updateOne({ _id }, { $set: fields }, { upsert: true });

export interface ManagedChange {
  id: string;
  actor: Actor;
  ifMatch: number | undefined;
}

/** Loads an invoice for update. @throws NotFoundError unless the actor manages its building, VersionMismatchError */
export async function findManaged(
  tx: Tx<"billing">,
  { id, actor, ifMatch }: ManagedChange,
): Promise<InvoiceDoc> {
  const invoice = await invoices(tx).findOne({ _id: id });
  if (!invoice || !isManagerOf(actor, invoice.buildingId))
    throw new NotFoundError("The invoice");
  checkVersion(invoice, ifMatch);
  return invoice;
}

/** @throws NotFoundError */
export async function findSettings(
  tx: Tx<"billing">,
  buildingId: string,
): Promise<SettingsDoc> {
  const settings = await settingsOf(tx).findOne({ _id: buildingId });
  if (!settings) throw new NotFoundError("The building");
  return settings;
}

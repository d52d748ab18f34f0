import type { Db, Filter, UpdateFilter } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { forgetReads, readOnce } from "../basics/read-once.ts";
import { ensureFileIndexes } from "./files.ts";
import { canSee, type InvoiceDoc } from "./model.ts";
import { REMINDER_FEE_FILTER } from "./reminder-fee.ts";
import type { SettingsDoc } from "./settings.ts";

export const INVOICES = "invoices";
export const invoices = declareCollection<InvoiceDoc>(INVOICES);
export const billingSettings = declareCollection<SettingsDoc>("settings");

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
      // This index also finds the invoices that belong to no run.
      { key: { buildingId: 1, runId: 1, unitId: 1 } },
      {
        key: { runId: 1, credited: 1 },
        partialFilterExpression: { credited: { $gt: 0 } },
      },
      { key: { reference: 1 } },
      { key: { accountId: 1, status: 1 } },
      { key: { accountId: 1, source: 1 }, partialFilterExpression: REMINDER_FEE_FILTER },
      { key: { "subject.id": 1 } },
      { key: { unitId: 1, _id: -1 }, partialFilterExpression: { unitId: { $gt: "" } } },
      // Searches by number need their own index. MongoDB doesn't use the unique index above for them, because its
      // partial filter has `$type`.
      { key: { number: 1, _id: -1 } },
      { key: { buildingId: 1, issuedAt: 1 } },
      { key: { buildingId: 1, "period.from": 1, issuedAt: 1 } },
      { key: { buildingId: 1, dueAt: 1 } },
      {
        key: { buildingId: 1, credited: 1 },
        partialFilterExpression: { soldBy: { $exists: true } },
      },
    ]),
    billingSettings(db).createIndex({ iban: 1 }),
    ensureFileIndexes(db),
  ]);
}

/** Reads a building's billing settings outside a transaction. */
export const readSettings = (db: Db, buildingId: string): Promise<SettingsDoc | null> =>
  billingSettings(db).findOne({ _id: buildingId });
export const readInvoice = (db: Db, id: string): Promise<InvoiceDoc | null> =>
  invoices(db).findOne({ _id: id });

/** Loads the credit notes of the invoices, by the id of the invoice that they correct. */
export async function loadCreditNotes(
  tx: Tx<"billing">,
  creditedInvoices: readonly InvoiceDoc[],
): Promise<Map<string | undefined, InvoiceDoc[]>> {
  const $in = creditedInvoices.flatMap(({ subject, credited }) =>
    credited > 0 ? subject.id : [],
  );
  if ($in.length === 0) return new Map();
  const notes = await invoices(tx)
    .find({ "subject.id": { $in }, kind: "credit_note" })
    .toArray();
  return Map.groupBy(notes, ({ corrects }) => corrects?.id);
}

/**
 * Loads an invoice that the actor may see.
 * @throws NotFoundError if the invoice doesn't exist, or the actor may not see it
 */
export async function findInvoice(db: Db, id: string, actor: Actor): Promise<InvoiceDoc> {
  const invoice = await readInvoice(db, id);
  if (!invoice || !canSee(actor, invoice)) throw new NotFoundError("The invoice");
  return invoice;
}

/** Returns a filter for the invoices that were issued to the user, or in the user's name as a service provider. */
export const buildOwnInvoicesFilter = (userId: string) =>
  ({
    $or: [{ payerId: userId }, { "soldBy.userId": userId }],
    number: { $type: "string" },
  }) satisfies Filter<InvoiceDoc>;

/**
 * Returns a filter for the invoices that the actor may see.
 * @throws NotFoundError if the actor doesn't manage the given building
 */
export function buildVisibleFilter(
  actor: Actor,
  buildingId: string | undefined,
): Filter<InvoiceDoc> {
  if (buildingId !== undefined) {
    checkManages(actor, buildingId);
    return { buildingId };
  }
  if (isAdmin(actor)) return {};
  const ownFilter = buildOwnInvoicesFilter(actor.userId);
  const managedBuildingIds = actor.roles.flatMap(({ role, buildingId: id }) =>
    role === "manager" && id ? [id] : [],
  );
  return managedBuildingIds.length === 0
    ? ownFilter
    : { $or: [ownFilter, { buildingId: { $in: managedBuildingIds } }] };
}

/**
 * Checks that the actor manages the building.
 * @throws NotFoundError otherwise
 */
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

/**
 * Loads an invoice that a manager wants to change, and checks its version against `ifMatch`.
 * @throws NotFoundError unless the actor manages the invoice's building
 * @throws VersionMismatchError
 */
export async function findManagedInvoice(
  tx: Tx<"billing">,
  { id, actor, ifMatch }: ManagedChange,
): Promise<InvoiceDoc> {
  const invoice = await invoices(tx).findOne({ _id: id });
  if (!invoice || !isManagerOf(actor, invoice.buildingId))
    throw new NotFoundError("The invoice");
  checkVersion(invoice, ifMatch);
  return invoice;
}

export const loadSettings = (
  tx: Pick<Tx<"billing">, "collection">,
  buildingId: string,
): Promise<SettingsDoc | null> =>
  readOnce(tx, `settings/${buildingId}`, () =>
    billingSettings(tx).findOne({ _id: buildingId }),
  );

export async function updateSettings(
  tx: Tx<"billing">,
  buildingId: string,
  update: UpdateFilter<SettingsDoc>,
  options?: { upsert: true },
): Promise<void> {
  forgetReads(tx);
  await billingSettings(tx).updateOne({ _id: buildingId }, update, options);
}

/**
 * Loads a building's billing settings inside a transaction.
 * @throws NotFoundError if the building has none
 */
export async function findSettings(
  tx: Tx<"billing">,
  buildingId: string,
): Promise<SettingsDoc> {
  const settings = await loadSettings(tx, buildingId);
  if (!settings) throw new NotFoundError("The building");
  return settings;
}

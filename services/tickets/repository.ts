import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";
import { overwrite } from "#shared/mongo/save";
import { buildDeskFields } from "./desk/desk.ts";
import { buildReporterFilter } from "./former-reporter.ts";
import { buildHistoryEntry, type ChangeCause, history } from "./history.ts";
import {
  buildReplyMark,
  type CommentDoc,
  listAwaitingIds,
  type TicketDoc,
} from "./model.ts";
import { canReadDuplicates, canSee, canWorkOn } from "./rights.ts";
import { FINAL_STATUSES } from "./states.ts";

export const TICKETS = "tickets";

export const comments = declareCollection<CommentDoc>("comments");
export const tickets = declareCollection<TicketDoc>(TICKETS);
export const counters = declareCollection<CounterDoc>("counters");

interface CounterDoc {
  _id: string;
  value: number;
  /** The number of the last ticket that `migrations/recordings.ts` has checked. */
  checked?: number;
}

/**
 * The last ticket number that each transaction has allocated, by session and building. Simultaneous requests can share
 * a transaction, which then has to read the counter only once.
 */
const lastNumbers = new WeakMap<object, Map<string, number>>();

/**
 * Returns the building's next ticket number. The counter is incremented in the transaction that inserts the ticket, so
 * the numbers have no gaps or duplicates.
 */
export async function allocateTicketNumber(
  tx: Tx<"tickets">,
  buildingId: string,
): Promise<number> {
  const numbersByBuilding = lastNumbers.get(tx.session) ?? new Map<string, number>();
  const lastNumber = numbersByBuilding.get(buildingId);
  const incrementArgs = [
    { _id: buildingId },
    { $inc: { value: 1 } },
    { upsert: true },
  ] as const;
  if (lastNumber !== undefined) counters(tx).later.updateOne(...incrementArgs);
  const number =
    lastNumber === undefined
      ? ((await counters(tx).findOneAndUpdate(...incrementArgs)) as CounterDoc).value
      : lastNumber + 1;
  lastNumbers.set(tx.session, numbersByBuilding.set(buildingId, number));
  return number;
}

const withDeskFields = (ticket: TicketDoc) => ({
  ...ticket,
  desk: buildDeskFields(ticket),
});

async function recordHistory(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  cause: ChangeCause,
): Promise<void> {
  const entry = buildHistoryEntry(before, after, cause, tx.now);
  if (entry) history(tx).later.insertOne(entry);
}

export function insertTicket(tx: Tx<"tickets">, ticket: TicketDoc): void {
  tickets(tx).later.insertOne(withDeskFields(ticket));
}

/**
 * Saves a changed ticket. Use this function for changes to a ticket, because it also updates the derived `desk` fields
 * and the reply marks of merged tickets, and writes the history entry.
 */
export async function saveTicket(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  cause: ChangeCause,
): Promise<void> {
  await overwrite(tx, tickets, withDeskFields(after));
  await recordHistory(tx, before, after, cause);
  if (!before.awaitsReply) return;
  const mainId = before.mergedInto?.id;
  if (mainId && (!after.awaitsReply || after.mergedInto?.id !== mainId))
    await setReplyMark(tx, mainId, before._id, false);
  // The reporters of a withdrawn ticket's duplicates have had no answer, so they keep their marks.
  if (!after.mergedInto && !after.awaitsReply && after.status !== "cancelled")
    await clearReplyMarks(tx, after._id);
}

/**
 * Records on the ticket `id` whether the reporter of the ticket `awaitingId` waits for an answer. That is the same
 * ticket, or one of its duplicates.
 */
export async function setReplyMark(
  tx: Tx<"tickets">,
  id: string,
  awaitingId: string,
  isAwaiting: boolean,
): Promise<void> {
  const ticket = await tickets(tx).findOne({ _id: id });
  if (!ticket) return;
  const otherIds = listAwaitingIds(ticket).filter((otherId) => otherId !== awaitingId);
  const mark = buildReplyMark(isAwaiting ? [...otherIds, awaitingId] : otherIds);
  await tickets(tx).updateOne({ _id: id }, { $set: mark });
}

/** Records that the reporters of a ticket and of all its duplicates have had an answer. */
export async function clearReplyMarks(tx: Tx<"tickets">, id: string): Promise<void> {
  await tickets(tx).updateMany(
    { $or: [{ _id: id }, { "mergedInto.id": id }] },
    { $set: { awaitsReply: false } },
  );
}

/**
 * Loads a ticket that the actor may read.
 * @throws NotFoundError if the ticket does not exist, or the actor may not see it
 */
export async function loadVisibleTicket(
  db: Db,
  id: string,
  actor: Actor,
): Promise<TicketDoc> {
  const ticket = await tickets(db).findOne({ _id: id });
  if (!ticket || !canWorkOn(actor, ticket)) throw new NotFoundError("The ticket");
  return ticket;
}

/** Loads the duplicates that follow a ticket's status, which are those that are not closed or cancelled. */
export const loadActiveDuplicates = (
  tx: Tx<"tickets">,
  id: string,
): Promise<TicketDoc[]> =>
  tickets(tx)
    .find({ "mergedInto.id": id, status: { $nin: [...FINAL_STATUSES] } })
    .toArray();

/** Loads the tickets that are merged with this one: first the main ticket, and then all its duplicates. */
export async function loadGroup(
  source: DbOrTx,
  ticket: TicketDoc,
): Promise<[TicketDoc, ...TicketDoc[]]> {
  const collection = tickets(source);
  const mainTicket =
    (ticket.mergedInto && (await collection.findOne({ _id: ticket.mergedInto.id }))) ??
    ticket;
  const duplicates = await collection.find({ "mergedInto.id": mainTicket._id }).toArray();
  return [mainTicket, ...duplicates.toSorted((a, b) => a.number - b.number)];
}

/** A filter that selects the attachments or comments of one or more tickets. */
export type TicketIdFilter = { ticketId: string | { $in: string[] } };

/** Returns the filter for the comments or attachments of a ticket and of all its duplicates. */
export async function buildFilterWithDuplicates(
  db: Db,
  id: string,
): Promise<TicketIdFilter> {
  const duplicateIds = await tickets(db).distinct("_id", { "mergedInto.id": id });
  return { ticketId: { $in: [id, ...duplicateIds] } };
}

/**
 * Returns the filter for the ticket's comments or attachments. It includes those of the duplicates if the actor may
 * read them. The caller must have checked that the actor can see the ticket.
 */
export const buildReadableFilter = async (
  db: Db,
  ticket: TicketDoc,
  actor: Actor,
): Promise<TicketIdFilter> =>
  canReadDuplicates(actor, ticket)
    ? buildFilterWithDuplicates(db, ticket._id)
    : {
        ticketId: ticket._id,
        ...buildReporterFilter([ticket], actor),
      };

/**
 * Returns the filter for the ticket's attachments that the actor may read.
 * @throws NotFoundError if the ticket does not exist, or the actor may not see it
 */
export const buildAttachmentsFilter = async (
  db: Db,
  id: string,
  actor: Actor,
): Promise<TicketIdFilter> =>
  buildReadableFilter(db, await loadVisibleTicket(db, id, actor), actor);

export interface ChangeRequest {
  id: string;
  actor: Actor;
  /** The ticket version that the client expects, from its `If-Match` header. */
  ifMatch: number | undefined;
  reason?: string | undefined;
}

/**
 * Reads a ticket, applies `change` to it, and saves the result.
 * @returns the ticket before and after the change
 * @throws NotFoundError, VersionMismatchError
 */
export async function changeTicket(
  tx: Tx<"tickets">,
  { id, actor, ifMatch, reason }: ChangeRequest,
  change: (ticket: TicketDoc) => TicketDoc,
  isAllowed: (actor: Actor, ticket: TicketDoc) => boolean = canSee,
): Promise<{ before: TicketDoc; after: TicketDoc }> {
  const before = await tickets(tx).findOne({ _id: id });
  if (!before || !isAllowed(actor, before)) throw new NotFoundError("The ticket");
  checkVersion(before, ifMatch);
  const after = change(before);
  await saveTicket(tx, before, after, { actorId: actor.userId, reason });
  return { before, after };
}

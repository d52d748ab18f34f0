import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { overwrite } from "#shared/mongo/save";
import { deskOf } from "./desk/desk.ts";
import { type By, entryOf, history } from "./history.ts";
import {
  type CommentDoc,
  canSee,
  canWorkOn,
  readsDuplicates,
  type TicketDoc,
} from "./model.ts";
import { FINAL } from "./states.ts";

export const TICKETS = "tickets";

export const comments = declareCollection<CommentDoc>("comments");
export const tickets = declareCollection<TicketDoc>(TICKETS);
const counters = declareCollection<CounterDoc>("counters");

interface CounterDoc {
  _id: string;
  value: number;
}

/** The last number of each building in a transaction, which simultaneous tickets share. */
const lastNumbers = new WeakMap<object, Map<string, number>>();

/**
 * The building's next ticket number. It is assigned in the ticket's own transaction, so there are no gaps or
 * duplicates.
 */
export async function nextNumber(tx: Tx<"tickets">, buildingId: string): Promise<number> {
  const known = lastNumbers.get(tx.session) ?? new Map<string, number>();
  const last = known.get(buildingId);
  const count = [{ _id: buildingId }, { $inc: { value: 1 } }, { upsert: true }] as const;
  if (last !== undefined) counters(tx).later.updateOne(...count);
  const next =
    last === undefined
      ? ((await counters(tx).findOneAndUpdate(...count)) as CounterDoc).value
      : last + 1;
  lastNumbers.set(tx.session, known.set(buildingId, next));
  return next;
}

const stored = (ticket: TicketDoc) => ({ ...ticket, desk: deskOf(ticket) });

async function remember(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  by: By,
): Promise<void> {
  const entry = entryOf(before, after, by, tx.now);
  if (entry) await history(tx).insertOne(entry);
}

export function insertTicket(tx: Tx<"tickets">, ticket: TicketDoc): void {
  tickets(tx).later.insertOne(stored(ticket));
}

/** Every change must use this function, which also updates the search fields and the history. */
export async function saveTicket(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  by: By,
): Promise<void> {
  await overwrite(tx, tickets, stored(after));
  await remember(tx, before, after, by);
}

/** @throws NotFoundError, also if the actor may not see the ticket */
export async function findVisible(db: Db, id: string, actor: Actor): Promise<TicketDoc> {
  const ticket = await tickets(db).findOne({ _id: id });
  if (!ticket || !canWorkOn(actor, ticket)) throw new NotFoundError("The ticket");
  return ticket;
}

/** The duplicates that follow a ticket's status. */
export const loadFollowers = (tx: Tx<"tickets">, id: string): Promise<TicketDoc[]> =>
  tickets(tx)
    .find({ "mergedInto.id": id, status: { $nin: [...FINAL] } })
    .toArray();

/** A filter for attachments or comments. */
type OfTickets = { ticketId: string | { $in: string[] } };

/** The filter for what belongs to a ticket and to its duplicates. */
export async function filterWithDuplicates(db: Db, id: string): Promise<OfTickets> {
  const duplicateIds = await tickets(db).distinct("_id", { "mergedInto.id": id });
  return { ticketId: { $in: [id, ...duplicateIds] } };
}

/** The filter for what the actor reads of a ticket that they can see. */
export const filterReadable = async (
  db: Db,
  ticket: TicketDoc,
  actor: Actor,
): Promise<OfTickets> =>
  readsDuplicates(actor, ticket)
    ? filterWithDuplicates(db, ticket._id)
    : { ticketId: ticket._id };

/** @throws NotFoundError */
export const filterAttachments = async (
  db: Db,
  id: string,
  actor: Actor,
): Promise<OfTickets> => filterReadable(db, await findVisible(db, id, actor), actor);

export interface ChangeRequest {
  id: string;
  actor: Actor;
  /** From `If-Match`. */
  ifMatch: number | undefined;
  reason?: string | undefined;
}

/**
 * Reads the ticket, lets `change` decide, and writes it. @returns before and after @throws NotFoundError,
 * VersionMismatchError
 */
export async function changeTicket(
  tx: Tx<"tickets">,
  { id, actor, ifMatch, reason }: ChangeRequest,
  change: (ticket: TicketDoc) => TicketDoc,
  allowed: (actor: Actor, ticket: TicketDoc) => boolean = canSee,
): Promise<{ before: TicketDoc; after: TicketDoc }> {
  const before = await tickets(tx).findOne({ _id: id });
  if (!before || !allowed(actor, before)) throw new NotFoundError("The ticket");
  checkVersion(before, ifMatch);
  const after = change(before);
  await saveTicket(tx, before, after, { actorId: actor.userId, reason });
  return { before, after };
}

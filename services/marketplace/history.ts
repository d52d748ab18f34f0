/**
 * The history of an order whose customer is a building. It records who did what, from the request for a quote to the
 * end of the job.
 */
import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { isId, newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { JobDoc } from "./jobs/model.ts";
import { getActorSide, type QuoteDoc } from "./quotes/model.ts";

export const history = declareCollection<HistoryEntryDoc>("order_history");

export interface HistoryEntryDoc {
  _id: string;
  quoteId: string;
  at: Date;
  step: string;
  /**
   * Who took the step: a user's id, `system:marketplace` for an automatic step, or null if the user has deleted their
   * account.
   */
  actorId: string | null;
}

type Order = QuoteDoc | JobDoc;

const getQuoteId = (order: Order): string =>
  "quoteId" in order ? order.quoteId : order._id;

export const ensureHistoryIndexes = (db: Db): Promise<string[]> =>
  history(db).createIndexes([{ key: { quoteId: 1, _id: 1 } }, { key: { actorId: 1 } }]);

/**
 * Builds an order's first history entry, which records that the quote was requested. Entries are sorted by their
 * time-ordered ids, so this entry reuses the quote's id. It then sorts first even if it is inserted later, which
 * happens when a manager turns a private quote into an order for the building.
 */
export const toRequestEntry = ({
  _id,
  createdAt,
  customerId,
}: QuoteDoc): HistoryEntryDoc => ({
  _id,
  quoteId: _id,
  at: createdAt,
  step: "requested",
  actorId: customerId,
});

export async function recordRequest(
  tx: Tx<"marketplace">,
  quote: QuoteDoc,
): Promise<void> {
  history(tx).later.insertOne(toRequestEntry(quote));
}

/**
 * Adds an entry to the history of a building's order. Does nothing for a private order, which has only one customer and
 * so needs no history.
 */
export async function recordHistory(
  tx: Tx<"marketplace">,
  order: Order,
  actorId: string,
  step: string = order.status,
): Promise<void> {
  if (!order.forBuilding) return;
  const doc = { _id: newId(), quoteId: getQuoteId(order), at: tx.now, step, actorId };
  history(tx).later.insertOne(doc);
}

/** The maximum number of history entries in a response. The newest entries are returned. */
const MAX_HISTORY_ENTRIES = 200;

export async function loadHistory(db: Db, call: Call, order: Order, actor: Actor) {
  if (!order.forBuilding || getActorSide(order, actor) !== "customer") return {};
  const steps = await history(db)
    .find(
      { quoteId: getQuoteId(order) },
      { sort: { _id: -1 }, limit: MAX_HISTORY_ENTRIES },
    )
    .toArray();
  const userIds = [...new Set(steps.map(({ actorId }) => actorId))].filter(isId);
  const { names } =
    userIds.length > 0 ? await call("iam.displayNames", { userIds }) : { names: [] };
  const entries = steps.reverse().map(({ at, step, actorId }) => {
    const person = names.find(({ id }) => id === actorId);
    const fallbackName = actorId?.startsWith("system:") ? "System" : DELETED_ACCOUNT_NAME;
    return {
      at: at.toISOString(),
      step,
      actorId: person?.id ?? null,
      actorName: person?.name ?? fallbackName,
    };
  });
  return { history: entries };
}

const DELETED_ACCOUNT_NAME = "Deleted account";

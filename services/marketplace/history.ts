/** Who has done what with a building's order, from the request to the end of its job. */
import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { isId, newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { JobDoc } from "./jobs/model.ts";
import { type QuoteDoc, sideOf } from "./quotes/model.ts";

export const history = declareCollection<StepDoc>("order_history");

export interface StepDoc {
  _id: string;
  quoteId: string;
  at: Date;
  step: string;
  /** A person, `system:marketplace`, or null for somebody who has left. */
  actorId: string | null;
}

type Order = QuoteDoc | JobDoc;

const toQuoteId = (order: Order): string =>
  "quoteId" in order ? order.quoteId : order._id;

export const ensureHistoryIndexes = (db: Db): Promise<string[]> =>
  history(db).createIndexes([{ key: { quoteId: 1, _id: 1 } }, { key: { actorId: 1 } }]);

/** It has the quote's id, so it comes first, also if the order became the building's only when it was accepted. */
export const toRequestStep = ({ _id, createdAt, customerId }: QuoteDoc): StepDoc => ({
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
  await history(tx).insertOne(toRequestStep(quote));
}

/** A person's own order has one customer, and needs no history. */
export async function recordStep(
  tx: Tx<"marketplace">,
  order: Order,
  actorId: string,
  step: string = order.status,
): Promise<void> {
  if (!order.forBuilding) return;
  const doc = { _id: newId(), quoteId: toQuoteId(order), at: tx.now, step, actorId };
  await history(tx).insertOne(doc);
}

/** The latest steps that are shown. */
const MOST = 200;

export async function loadHistory(db: Db, call: Call, order: Order, actor: Actor) {
  if (!order.forBuilding || sideOf(order, actor) !== "customer") return {};
  const steps = await history(db)
    .find({ quoteId: toQuoteId(order) }, { sort: { _id: -1 }, limit: MOST })
    .toArray();
  const people = [...new Set(steps.map(({ actorId }) => actorId))].filter(isId);
  const { names } =
    people.length > 0
      ? await call("iam.displayNames", { userIds: people })
      : { names: [] };
  const entries = steps.reverse().map(({ at, step, actorId }) => {
    const person = names.find(({ id }) => id === actorId);
    const nobody = actorId?.startsWith("system:") ? "System" : FORMER;
    return {
      at: at.toISOString(),
      step,
      actorId: person?.id ?? null,
      actorName: person?.name ?? nobody,
    };
  });
  return { history: entries };
}

const FORMER = "Deleted account";

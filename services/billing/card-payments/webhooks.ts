/** Stores verified provider webhooks once each, and publishes `webhook.received` for billing's own consumer to process. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import { toUtcDay } from "../basics/days.ts";
import type { ProviderName } from "./model.ts";
import type { Notice } from "./provider.ts";

export const WEBHOOKS = "webhooks";

export interface WebhookDoc {
  /** `{provider}/{provider's event id}`. It deduplicates, since providers redeliver until they get a response. */
  _id: string;
  /** Our own id, used in listings. */
  id: string;
  provider: ProviderName;
  type: string;
  paymentId: string | null;
  ref: string | null;
  /** `ignored`: it concerns none of our payments or accounts. */
  status: "received" | "handled" | "ignored";
  createdAt: Date;
  /** This field has a TTL index. */
  receivedAt: Date;
}

const KEPT_S = 90 * 24 * 3600;

/** Rejected webhooks are only counted, by provider, reason and day, so that forgeries can't fill the database. */
interface RefusalDoc {
  /** `{provider}/{why}/{day}` */
  _id: string;
  day: string;
  why: string;
  count: number;
  /** This field has a TTL index. */
  at: Date;
}
const refusals = declareCollection<RefusalDoc>("webhook_refusals");
export const webhooks = declareCollection<WebhookDoc>(WEBHOOKS);

export async function ensureWebhookIndexes(db: Db): Promise<void> {
  await Promise.all([
    webhooks(db).createIndexes([
      { key: { receivedAt: 1 }, expireAfterSeconds: KEPT_S },
      { key: { id: 1 }, unique: true },
      { key: { status: 1, id: 1 } },
    ]),
    refusals(db).createIndexes([
      { key: { day: 1 } },
      { key: { at: 1 }, expireAfterSeconds: KEPT_S },
    ]),
  ]);
}

export async function countRefusal(
  db: Db,
  provider: ProviderName,
  why: string,
  now: Date,
): Promise<void> {
  const day = toUtcDay(now);
  const update = { $inc: { count: 1 }, $set: { at: now }, $setOnInsert: { day, why } };
  await refusals(db).updateOne({ _id: `${provider}/${why}/${day}` }, update, {
    upsert: true,
  });
}

export async function refusalsOf(
  db: Db,
  now: Date,
): Promise<{ status: string; count: number }[]> {
  const today = await refusals(db)
    .find({ day: toUtcDay(now) })
    .toArray();
  return today.map(({ why, count }) => ({ status: `refused: ${why}`, count }));
}

/** @returns false for a duplicate */
export async function keepWebhook(
  tx: Tx<"billing">,
  provider: ProviderName,
  notice: Notice,
): Promise<boolean> {
  const { id, type, createdAt, paymentId, ref, account } = notice;
  const _id = `${provider}/${id}`;
  const webhook = {
    _id,
    id: newId(),
    provider,
    type,
    paymentId,
    ref,
    status: "received" as const,
    createdAt,
    receivedAt: tx.now,
  };
  const [isNew] = await webhooks(tx).insertMissing([webhook]);
  if (isNew)
    tx.publish("webhook.received", {
      webhookId: _id,
      provider,
      type,
      paymentId,
      ref,
      ...(account !== undefined && { account }),
      createdAt: createdAt.toISOString(),
    });
  return isNew !== undefined;
}

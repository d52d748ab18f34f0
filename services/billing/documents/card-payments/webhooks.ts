/** Stores verified provider webhooks once each, and publishes `webhook.received` for billing's own consumer to process. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import { toUtcDay } from "../basics/days.ts";
import type { ProviderName } from "./model.ts";
import type { WebhookEvent } from "./provider.ts";

export const WEBHOOKS = "webhooks";

export interface WebhookDoc {
  /**
   * `{provider}/{provider's event id}`. This id detects duplicates, which occur because providers resend a webhook
   * until they get a response.
   */
  _id: string;
  /** Billing's own id for the webhook, which the operators' list shows and sorts by. */
  id: string;
  provider: ProviderName;
  type: string;
  paymentId: string | null;
  ref: string | null;
  /** The status is `ignored` if billing doesn't know the webhook's payment or account, or has no use for its type. */
  status: "received" | "handled" | "ignored";
  createdAt: Date;
  /** When the webhook arrived. A TTL index deletes the document 90 days later. */
  receivedAt: Date;
}

const RETENTION_S = 90 * 24 * 3600;

/**
 * A counter of rejected webhooks for one provider, reason and day. The webhooks themselves are not stored, so that
 * forged requests can't fill the database.
 */
interface RefusalDoc {
  /** `{provider}/{why}/{day}`, where `why` is the reason for the rejection, such as `forged`. */
  _id: string;
  day: string;
  why: string;
  count: number;
  /** When the last webhook was counted. A TTL index deletes the counter 90 days later. */
  at: Date;
}
const refusals = declareCollection<RefusalDoc>("webhook_refusals");
export const webhooks = declareCollection<WebhookDoc>(WEBHOOKS);

export async function ensureWebhookIndexes(db: Db): Promise<void> {
  await Promise.all([
    webhooks(db).createIndexes([
      { key: { receivedAt: 1 }, expireAfterSeconds: RETENTION_S },
      { key: { id: 1 }, unique: true },
      { key: { status: 1, id: 1 } },
    ]),
    refusals(db).createIndexes([
      { key: { day: 1 } },
      { key: { at: 1 }, expireAfterSeconds: RETENTION_S },
    ]),
  ]);
}

export async function countRefusal(
  db: Db,
  provider: ProviderName,
  reason: string,
  now: Date,
): Promise<void> {
  const day = toUtcDay(now);
  const update = {
    $inc: { count: 1 },
    $set: { at: now },
    $setOnInsert: { day, why: reason },
  };
  await refusals(db).updateOne({ _id: `${provider}/${reason}/${day}` }, update, {
    upsert: true,
  });
}

export async function loadRefusalCounts(
  db: Db,
  now: Date,
): Promise<{ status: string; count: number }[]> {
  const todaysRefusals = await refusals(db)
    .find({ day: toUtcDay(now) })
    .toArray();
  return todaysRefusals.map(({ why: reason, count }) => ({
    status: `refused: ${reason}`,
    count,
  }));
}

/**
 * Stores a verified webhook, and publishes `webhook.received` for it.
 * @returns false if the webhook was already stored, in which case nothing is published
 */
export async function storeWebhook(
  tx: Tx<"billing">,
  provider: ProviderName,
  webhookEvent: WebhookEvent,
): Promise<boolean> {
  const { id, type, createdAt, paymentId, ref, account } = webhookEvent;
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

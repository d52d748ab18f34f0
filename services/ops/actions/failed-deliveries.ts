import { DEFAULT_LIMIT, decodeCursor, toPage } from "#backbone/contracts";
import { gatherFrom } from "#backbone/operations";
import { implement } from "#shared/domain/implement";
import type { FailedDelivery } from "#shared/operations/failed-deliveries";

const SENDERS = ["notifications", "integrations"] as const;
type Sender = (typeof SENDERS)[number];

const senderOf = (channel: FailedDelivery["channel"]): Sender =>
  channel === "webhook" ? "integrations" : "notifications";

export const listFailedDeliveries = implement(
  "ops.listFailedDeliveries",
  async ({ params: { channel, cursor, limit = DEFAULT_LIMIT }, call }) => {
    const question = {
      ...(channel !== undefined && { channel }),
      ...(cursor !== undefined && { before: decodeCursor(cursor) }),
      limit: limit + 1,
    };
    const { answers, unavailable } = await gatherFrom(
      channel === undefined ? [...SENDERS] : [senderOf(channel)],
      (sender) => call(`${sender as Sender}.listFailed`, question),
    );
    const rows = answers
      .flatMap(({ items }) => items.map((item) => ({ _id: item.id, item })))
      .sort((a, b) => (a._id < b._id ? 1 : -1));
    return { ...toPage(rows, limit, ({ item }) => item), unavailable };
  },
);

export const retryFailedDelivery = implement(
  "ops.retryFailedDelivery",
  async ({ params, actor, call, logger }) => {
    const retried = await call(`${senderOf(params.channel)}.retryFailed`, params);
    logger.info(`${actor.userId} sends the ${params.channel} ${params.id} again.`);
    return retried;
  },
);

import { DEFAULT_LIMIT, decodeCursor, toPage } from "#backbone/contracts";
import { gatherFrom } from "#backbone/operations";
import { implement } from "#shared/domain/implement";
import type { FailedDelivery } from "#shared/operations/failed-deliveries";

const SENDERS = ["notifications", "integrations"] as const;
type Sender = (typeof SENDERS)[number];

const getSender = (channel: FailedDelivery["channel"]): Sender =>
  channel === "webhook" ? "integrations" : "notifications";

export const listFailedDeliveries = implement(
  "ops.listFailedDeliveries",
  async ({ params: { channel, cursor, limit = DEFAULT_LIMIT }, call }) => {
    const query = {
      ...(channel !== undefined && { channel }),
      ...(cursor !== undefined && { before: decodeCursor(cursor) }),
      limit: limit + 1,
    };
    const { answers: responses, unavailable } = await gatherFrom(
      channel === undefined ? [...SENDERS] : [getSender(channel)],
      (sender) => call(`${sender as Sender}.listFailed`, query),
    );
    const rows = responses
      .flatMap(({ items }) => items.map((item) => ({ _id: item.id, item })))
      .sort((a, b) => (a._id < b._id ? 1 : -1));
    return { ...toPage(rows, limit, ({ item }) => item), unavailable };
  },
);

export const retryFailedDelivery = implement(
  "ops.retryFailedDelivery",
  async ({ params, actor, call, logger }) => {
    const delivery = await call(`${getSender(params.channel)}.retryFailed`, params);
    logger.info(`${actor.userId} sends the ${params.channel} ${params.id} again.`);
    return delivery;
  },
);

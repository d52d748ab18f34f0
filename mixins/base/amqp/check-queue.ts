import type { Channel, Replies } from "amqplib";
import { SetupError } from "../util/errors/setup-error.ts";
import { getField } from "../util/values/get-field.ts";
import { REPLY_CODE } from "./temporary-channel.ts";

/** From RabbitMQ 4.2.6 on, a user needs a permission on a queue even to count its messages. */
export class QueueAccessError extends SetupError {
  static readonly remedy =
    "give the RabbitMQ user the read permission on the queues of all services (on RabbitMQ 4.2.6 and 4.3.0, configure)";
}

/** Returns the numbers of messages and consumers of a queue, which may be that of another service. */
export const checkQueue = (
  channel: Channel,
  queue: string,
): Promise<Replies.AssertQueue> =>
  channel.checkQueue(queue).catch((error: unknown) => {
    if (getField(error, "code") !== REPLY_CODE.accessRefused) throw error;
    throw new QueueAccessError(
      `RabbitMQ denies access to ${queue}`,
      QueueAccessError.remedy,
    );
  });

/**
 * Sends a message to all of a user's addresses on one channel in parallel, for example to each device that has
 * subscribed to push messages.
 */

import type { Db } from "mongodb";
import type { JobTools } from "#backbone";
import { withTimeout } from "#backbone/basics";
import { getErrorCode, messageOfError, traced } from "#backbone/support";
import type { Address, Message, ProviderMessageId } from "../channels/channel.ts";
import { type ExternalChannel, isProfileChannel } from "../channels/schemas.ts";
import { getUsableAddress, type PersonDoc } from "../directory/people.ts";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import type { NotificationDoc } from "../model.ts";
import { notifications, pushSubscriptions } from "../repository.ts";
import type { InvalidAddress } from "./outcomes.ts";

/**
 * The time limit for sending a message. The delivery job's lock expires after 60 s unless it is renewed, and up to 10 s
 * of that may be spent waiting for the rate limit. Sending must end before the lock expires, or another node could send
 * the same message.
 */
export const SEND_DEADLINE_MS = 48_000;

export interface SendResult {
  /** The number of addresses that have received the message, in this attempt or an earlier one. */
  reachedCount: number;
  /** The provider's id of the message. It is set if the provider has only queued the message. */
  providerMessageId?: ProviderMessageId;
  /** The addresses that turned out to be invalid. */
  invalidAddresses: InvalidAddress[];
  /** The error's code, if the provider has rejected the message permanently. */
  rejectionCode?: string;
  /** The error of a temporary failure. If it is set, the message should be retried. */
  retryableError?: unknown;
}

/** Sends the message to each of the user's addresses that has not received it in an earlier attempt. */
export async function sendToAll(
  tools: JobTools<"notifications">,
  doc: NotificationDoc,
  person: PersonDoc,
  draft: Omit<Message, "address">,
): Promise<SendResult> {
  const channel = doc.channel as ExternalChannel;
  const targets = await findTargets(tools.store.db, channel, person);
  const reachedAddresses = new Set(doc.reached);
  const result: SendResult = {
    reachedCount: reachedAddresses.size,
    invalidAddresses: [],
  };
  const pendingTargets = targets.filter(({ to }) => !reachedAddresses.has(to));
  const sendTo = async ({ subscriptionId, ...address }: Target): Promise<void> => {
    try {
      await withSendTimeout(
        SEND_DEADLINE_MS,
        traced({ name: `send ${channel}`, kind: "client" }, async () => {
          const providerMessageId = await tools.deps.senders[channel].send({
            ...draft,
            address,
          });
          if (typeof providerMessageId === "string")
            result.providerMessageId = providerMessageId;
        }),
      );
      result.reachedCount += 1;
      if (targets.length > 1)
        await notifications(tools.store.db).updateOne(
          { _id: doc._id },
          { $addToSet: { reached: address.to } },
        );
    } catch (error) {
      const failedAddress = {
        userId: person._id,
        channel,
        address: address.to,
        reason: getErrorCode(error),
      };
      if (error instanceof AddressDeadError)
        result.invalidAddresses.push({
          ...failedAddress,
          ...(subscriptionId && { subscriptionId }),
        });
      else if (error instanceof RefusedError) result.rejectionCode = getErrorCode(error);
      else result.retryableError = error;
      tools.logger.warn(
        `${channel} of notification ${doc._id}: ${messageOfError(error)} (${getErrorCode(error)})`,
      );
      if (error instanceof ThrottledError) await tools.throttle?.(error.retryAfterMs);
    }
  };
  await Promise.all(pendingTargets.map(sendTo));
  return result;
}

interface Target extends Address {
  subscriptionId?: string;
}

async function findTargets(
  db: Db,
  channel: ExternalChannel,
  person: PersonDoc,
): Promise<Target[]> {
  if (isProfileChannel(channel)) {
    const to = getUsableAddress(person, channel);
    return to === undefined ? [] : [{ to }];
  }
  const devices = await pushSubscriptions(db).find({ userId: person._id }).toArray();
  return devices.map(({ _id, endpoint, keys }) => ({
    to: endpoint,
    keys,
    subscriptionId: _id,
  }));
}

/**
 * Waits at most `ms` milliseconds for a sender's result. A later result is ignored.
 * @throws ChannelUnavailableError if the time runs out
 */
export async function withSendTimeout(
  ms: number,
  sendResult: Promise<unknown>,
): Promise<void> {
  await withTimeout(
    ms,
    sendResult,
    () => new ChannelUnavailableError("The provider did not respond in time."),
  );
}

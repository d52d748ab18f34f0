/** Sends a message to all addresses of a person on a channel in parallel, with a common deadline. */

import type { Db } from "mongodb";
import type { JobTools } from "#backbone";
import { withTimeout } from "#backbone/basics";
import { getErrorCode, messageOfError, traced } from "#backbone/support";
import type { Address, Message, Receipt } from "../channels/channel.ts";
import { isPersonal, type OutsideChannel } from "../channels/schemas.ts";
import { getUsableAddress, type PersonDoc } from "../directory/people.ts";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import type { NotificationDoc } from "../model.ts";
import { notifications, pushSubscriptions } from "../repository.ts";
import type { DeadAddress } from "./outcomes.ts";

/**
 * Together with the wait for the rate limit (10 s), this is below a job's lease (60 s), so no other node sends the
 * message at the same time.
 */
export const SEND_DEADLINE_MS = 48_000;

export interface Sent {
  /** Number of addresses that have received it, including earlier attempts. */
  sent: number;
  /** The provider has only queued it. */
  receipt?: Receipt;
  dead: DeadAddress[];
  refused?: string;
  /** An error that permits another attempt. */
  again?: unknown;
}

/** Sends to all addresses that have not received it yet. */
export async function sendToAll(
  tools: JobTools<"notifications">,
  doc: NotificationDoc,
  person: PersonDoc,
  draft: Omit<Message, "address">,
): Promise<Sent> {
  const channel = doc.channel as OutsideChannel;
  const targets = await targetsOf(tools.store.db, channel, person);
  const reached = new Set(doc.reached);
  const result: Sent = { sent: reached.size, dead: [] };
  const open = targets.filter(({ to }) => !reached.has(to));
  const sendTo = async ({ subscriptionId, ...address }: Target): Promise<void> => {
    try {
      await within(
        SEND_DEADLINE_MS,
        traced({ name: `send ${channel}`, kind: "client" }, async () => {
          const receipt = await tools.deps.senders[channel].send({ ...draft, address });
          if (typeof receipt === "string") result.receipt = receipt;
        }),
      );
      result.sent += 1;
      if (targets.length > 1)
        await notifications(tools.store.db).updateOne(
          { _id: doc._id },
          { $addToSet: { reached: address.to } },
        );
    } catch (error) {
      const about = {
        userId: person._id,
        channel,
        address: address.to,
        reason: getErrorCode(error),
      };
      if (error instanceof AddressDeadError)
        result.dead.push({ ...about, ...(subscriptionId && { subscriptionId }) });
      else if (error instanceof RefusedError) result.refused = getErrorCode(error);
      else result.again = error;
      tools.logger.warn(
        `${channel} of notification ${doc._id}: ${messageOfError(error)} (${getErrorCode(error)})`,
      );
      if (error instanceof ThrottledError) await tools.throttle?.(error.retryAfterMs);
    }
  };
  await Promise.all(open.map(sendTo));
  return result;
}

interface Target extends Address {
  subscriptionId?: string;
}

async function targetsOf(
  db: Db,
  channel: OutsideChannel,
  person: PersonDoc,
): Promise<Target[]> {
  if (isPersonal(channel)) {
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

/** @throws ChannelUnavailableError after `ms`; a later result is ignored */
export async function within(ms: number, sending: Promise<unknown>): Promise<void> {
  await withTimeout(
    ms,
    sending,
    () => new ChannelUnavailableError("The provider did not respond in time."),
  );
}

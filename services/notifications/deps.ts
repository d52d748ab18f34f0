/** Creates the dependencies that the service's actions, handlers and jobs share. They are created once per broker. */

import type { ServiceBroker } from "moleculer";
import type { Backbone, Call, PoolOptions } from "#backbone";
import { buildRecord, type Clock } from "#backbone/basics";
import { createCall } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { type Firm, loadFirm } from "#shared/firm";
import { isInstalled } from "#shared/installation/optional-services";
import { getAppUrl, getServerUrl } from "#shared/settings/addresses";
import { EXTERNAL_CHANNELS } from "./channels/schemas.ts";
import { createSenders, type Senders } from "./channels/senders.ts";
import { POLL_LANE } from "./delivery/follow-job.ts";
import { withAttemptMetrics } from "./delivery/metrics.ts";
import { INVITATION_LANE } from "./letters/invitation.ts";
import { createLinks, type Links } from "./mail/links.ts";
import { BROADCAST_LANES } from "./planning/broadcast.ts";
import { LANE_WEIGHTS, LANES, laneName } from "./planning/plan.ts";
import {
  createUnsubscribeToken,
  loadSecret,
  type UnsubscribeUrl,
} from "./preferences/unsubscribe.ts";
import { type BatchedReads, createBatchedReads } from "./repository.ts";

export interface NotificationDeps {
  senders: Senders;
  read: BatchedReads;
  /** Returns a function that calls other services with the permissions of the given user. */
  callAs: (actor: Actor) => Call;
  clock: Clock;
  metrics: Backbone["metrics"];
  /** Returns the secret that signs unsubscribe links. The secret is loaded on first use. */
  secret: () => Promise<Buffer>;
  unsubscribeUrl: UnsubscribeUrl;
  links: Links;
  /** Loads the name, logo and legal links of the firm that runs this installation. */
  firm: () => Promise<Firm>;
  hasBilling: boolean;
  /** The public VAPID key with which browsers subscribe. It is empty if push messages are not configured. */
  pushKey: string;
  /** The hosts of the push services that the operator permits. */
  pushHosts: readonly string[];
}

declare module "#shared/contract" {
  interface ServiceDeps {
    notifications: NotificationDeps;
  }
}

/** The number of messages that one channel sends at once. It also limits the connections to the channel's provider. */
const CONCURRENCY = 5;
/**
 * The number of messages that are handled at once on a channel that has no provider and only stores them. A busy node
 * finishes only two or three batches a second (measured), so smaller batches could not keep up with the messages that
 * new tickets cause.
 */
const STORE_BATCH_SIZE = 200;

/**
 * Returns the service's job pools, each of which limits how many of its jobs run at once. Each channel has its own
 * pool, so that a slow or unavailable provider does not delay the other channels.
 */
export function buildJobPools({ senders }: NotificationDeps): PoolOptions[] {
  const channelPools = EXTERNAL_CHANNELS.flatMap((channel): PoolOptions[] => {
    const lanes = Object.fromEntries(
      LANES.map((lane) => [laneName(channel, lane), LANE_WEIGHTS[lane]]),
    );
    const invitationLanes =
      channel === "email" ? [{ [INVITATION_LANE]: LANE_WEIGHTS.bulk }] : [];
    const { perSecond } = senders[channel];
    if (perSecond !== null)
      return [
        {
          lanes: Object.assign(lanes, ...invitationLanes),
          concurrency: CONCURRENCY,
          // A configured rate of 0 means no limit. The pool gets an infinite rate instead of none, because only a pool
          // with a rate can be paused when the provider asks us to slow down.
          perSecond: perSecond || Number.POSITIVE_INFINITY,
        },
      ];
    // A channel without a provider only stores its messages, so it needs no rate limit. Invitations get a separate,
    // small job pool, because sending an invitation calls two other services, and hundreds at once would delay all
    // other work.
    return [
      { lanes, concurrency: STORE_BATCH_SIZE },
      ...invitationLanes.map((invitationLane) => ({
        lanes: invitationLane,
        concurrency: CONCURRENCY,
      })),
    ];
  });
  return [
    ...channelPools,
    { concurrency: 4, lanes: BROADCAST_LANES },
    { concurrency: CONCURRENCY, lanes: { [POLL_LANE]: 1 } },
  ];
}

export function createDeps(broker: ServiceBroker): NotificationDeps {
  const { backbone } = broker;
  const { env, clock, metrics } = backbone;
  const db = backbone.database("notifications");
  const adapters = createSenders(backbone, db);
  const senders = buildRecord(EXTERNAL_CHANNELS, (channel) =>
    withAttemptMetrics(adapters[channel], metrics),
  );
  let secretPromise: Promise<Buffer> | undefined;
  const secret = (): Promise<Buffer> => {
    secretPromise ??= loadSecret(db).catch((error: unknown) => {
      secretPromise = undefined;
      throw error;
    });
    return secretPromise;
  };
  const serverUrl = getServerUrl(env);
  return {
    senders,
    read: createBatchedReads(db),
    callAs: (actor) => {
      const call = (action: string, params: object) =>
        broker.call(action, params, { meta: { actor } });
      return createCall({ call } as never);
    },
    clock,
    metrics,
    secret,
    unsubscribeUrl: async (userId, topic) =>
      `${serverUrl}/api/v1/notifications/unsubscribe?token=${createUnsubscribeToken(await secret(), userId, topic)}`,
    links: createLinks(getAppUrl(env), serverUrl),
    firm: () => loadFirm(env),
    hasBilling: isInstalled(backbone.registry, "billing"),
    pushKey: env.VAPID_PUBLIC_KEY,
    pushHosts: env.PUSH_HOSTS,
  };
}

export function closeDeps({ senders }: NotificationDeps): void {
  for (const channel of EXTERNAL_CHANNELS) senders[channel].close?.();
}

/** Dependencies of the service's parts, created once per broker. */

import type { ServiceBroker } from "moleculer";
import type { Backbone, Call, PoolOptions } from "#backbone";
import { buildRecord, type Clock } from "#backbone/basics";
import { createCall } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { type Firm, loadFirm } from "#shared/firm";
import { isInstalled } from "#shared/installation/optional-services";
import { getAppUrl, getServerUrl } from "#shared/settings/addresses";
import { OUTSIDE } from "./channels/schemas.ts";
import { type Senders, sendersOf } from "./channels/senders.ts";
import { FOLLOW_LANE } from "./delivery/follow-job.ts";
import { counted } from "./delivery/metrics.ts";
import { INVITATION_LANE } from "./letters/invitation.ts";
import { type Links, linksOf } from "./mail/links.ts";
import { BROADCAST_LANES } from "./planning/broadcast.ts";
import { LANE_WEIGHTS, LANES, laneName } from "./planning/plan.ts";
import {
  loadSecret,
  type UnsubscribeUrl,
  unsubscribeToken,
} from "./preferences/unsubscribe.ts";
import { type Reads, readsOf } from "./repository.ts";

export interface NotificationDeps {
  senders: Senders;
  read: Reads;
  /** Calls other services with the rights of that person. */
  callAs: (actor: Actor) => Call;
  clock: Clock;
  metrics: Backbone["metrics"];
  /** Secret for unsubscribe links, loaded on first use. */
  secret: () => Promise<Buffer>;
  unsubscribeUrl: UnsubscribeUrl;
  links: Links;
  firm: () => Promise<Firm>;
  hasBilling: boolean;
  /** Empty: push is disabled. */
  pushKey: string;
  /** Permitted push services. */
  pushHosts: readonly string[];
}

declare module "#shared/contract" {
  interface ServiceDeps {
    notifications: NotificationDeps;
  }
}

/** Number of simultaneous messages per channel, and therefore connections to its provider. */
const CONCURRENCY = 5;
/**
 * Without a provider, messages are stored in batches. A busy node finishes two or three batches a second, so
 * small ones fall behind the tickets that cause them (measured).
 */
const KEPT_AT_A_TIME = 200;

/** Each channel has its own pool, so that a slow or unavailable provider does not delay the others. */
export function poolsOf({ senders }: NotificationDeps): PoolOptions[] {
  const channels = OUTSIDE.flatMap((channel): PoolOptions[] => {
    const lanes = Object.fromEntries(
      LANES.map((lane) => [laneName(channel, lane), LANE_WEIGHTS[lane]]),
    );
    const invitations =
      channel === "email" ? [{ [INVITATION_LANE]: LANE_WEIGHTS.bulk }] : [];
    const { perSecond } = senders[channel];
    if (perSecond !== null)
      return [
        {
          lanes: Object.assign(lanes, ...invitations),
          concurrency: CONCURRENCY,
          // Without a limit, it still follows the provider's pauses.
          perSecond: perSecond || Number.POSITIVE_INFINITY,
        },
      ];
    // Without a provider there is no rate limit. Each invitation calls two services, so hundreds at once would hold up everything else.
    return [
      { lanes, concurrency: KEPT_AT_A_TIME },
      ...invitations.map((own) => ({ lanes: own, concurrency: CONCURRENCY })),
    ];
  });
  return [
    ...channels,
    { concurrency: 4, lanes: BROADCAST_LANES },
    { concurrency: CONCURRENCY, lanes: { [FOLLOW_LANE]: 1 } },
  ];
}

export function createDeps(broker: ServiceBroker): NotificationDeps {
  const { backbone } = broker;
  const { env, clock, metrics } = backbone;
  const db = backbone.database("notifications");
  const adapters = sendersOf(backbone, db);
  const senders = buildRecord(OUTSIDE, (channel) => counted(adapters[channel], metrics));
  let loading: Promise<Buffer> | undefined;
  const secret = (): Promise<Buffer> => {
    loading ??= loadSecret(db).catch((error: unknown) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
  const home = getServerUrl(env);
  return {
    senders,
    read: readsOf(db),
    callAs: (actor) => {
      const call = (action: string, params: object) =>
        broker.call(action, params, { meta: { actor } });
      return createCall({ call } as never);
    },
    clock,
    metrics,
    secret,
    unsubscribeUrl: async (userId, topic) =>
      `${home}/api/v1/notifications/unsubscribe?token=${unsubscribeToken(await secret(), userId, topic)}`,
    links: linksOf(getAppUrl(env), home),
    firm: () => loadFirm(env),
    hasBilling: isInstalled(backbone.registry, "billing"),
    pushKey: env.VAPID_PUBLIC_KEY,
    pushHosts: env.PUSH_HOSTS,
  };
}

export function closeDeps({ senders }: NotificationDeps): void {
  for (const channel of OUTSIDE) senders[channel].close?.();
}

/** The actions `relay.pause`, `relay.resume` and `relay.pauses`. They are the relay's, so they also work for a service that is down. */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import Type, { type Static } from "typebox";
import { queueDepths } from "../amqp/queue-depths.ts";
import {
  type Actions,
  checkedAction,
  requireOperator,
} from "../contracts/schema/checked-action.ts";
import { closed, nullable, Time, text } from "../contracts/schema/fields.ts";
import { listUnreportingNodes } from "../health/nodes.ts";
import { readDatabases, readServices } from "../installation/databases.ts";
import {
  describeTarget,
  type PauseDoc,
  type PauseTarget,
  POLL_INTERVAL_MS,
} from "../installation/pauses.ts";
import { listKinds } from "../outbox/job-namespaces.ts";
import { InvalidInputError } from "../util/errors/errors.ts";
import { newId } from "../util/values/ids.ts";

const Name = Type.String({ minLength: 1, maxLength: 200 });
const target = { service: Name, kind: Type.Optional(Name) };

export const PauseParams = Type.Object({ ...target, reason: text(500) }, closed);
export const ResumeParams = Type.Object(
  { ...target, reason: Type.Optional(text(500)) },
  closed,
);
export const ListPausesParams = Type.Object(
  { limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 500 })) },
  closed,
);

export const PauseSchema = Type.Object({
  id: Type.String(),
  service: Type.String(),
  kind: nullable(Type.String({ description: "Of jobs. null: the service's consumer" })),
  reason: Type.String(),
  pausedBy: Type.String(),
  pausedAt: Time,
  resumedBy: nullable(Type.String()),
  resumedAt: nullable(Time),
  resumeReason: nullable(Type.String()),
});

const toView = ({ _id, ...pause }: PauseDoc): Static<typeof PauseSchema> => ({
  ...pause,
  pausedAt: pause.pausedAt.toISOString(),
  resumedBy: pause.resumedBy ?? null,
  resumedAt: pause.resumedAt?.toISOString() ?? null,
  resumeReason: pause.resumeReason ?? null,
});

export const pauseActions: Actions = {
  pause: checkedAction(PauseParams, async ({ self: { broker, logger }, ctx, params }) => {
    const pausedBy = requireOperator(ctx, "A pause requires an actor.");
    const { pauses, clock } = broker.backbone;
    await checkTarget(broker, params);
    const pause = await pauses.begin({
      id: newId(),
      kind: null,
      ...params,
      pausedBy,
      pausedAt: clock(),
    });
    logger.info(`${describeTarget(params)} is paused by ${pausedBy}.`);
    for (let looks = 1; ; looks++) {
      // By then, every node that reaches MongoDB has read it, unless it is very busy.
      await delay(looks === 1 ? POLL_INTERVAL_MS + 250 : 1_250);
      const unable = await findUnable(broker, params);
      if (!unable.warning || unable.unableNodes.length > 0 || looks === 3)
        return { ...toView(pause), ...unable };
    }
  }),
  resume: checkedAction(
    ResumeParams,
    async ({ self: { broker, logger }, ctx, params }) => {
      const resumedBy = requireOperator(ctx, "The end of a pause requires an actor.");
      const { pauses, clock } = broker.backbone;
      const pause = await pauses.end(params, {
        resumedBy,
        resumedAt: clock(),
        resumeReason: params.reason,
      });
      if (!pause) {
        const names = (await pauses.refresh()).map(({ service, kind }) =>
          kind ? `${service} ${kind}` : service,
        );
        throw new InvalidInputError(
          `${describeTarget(params)} is not paused. Paused: ${names.join(", ") || "nothing"}.`,
        );
      }
      logger.info(`${describeTarget(params)} is resumed by ${resumedBy}.`);
      return toView(pause);
    },
  ),
  pauses: checkedAction(ListPausesParams, async ({ self, params: { limit = 100 } }) => {
    const { backbone } = self.broker as ServiceBroker;
    const { pauses } = backbone;
    return {
      items: (await pauses.refresh()).map(toView),
      history: (await pauses.listAll(limit)).map(toView),
      effects: (await readServices(backbone)).flatMap(
        ({ _id: service, whilePaused, pauseEffects = [] }) => [
          ...(whilePaused ? [{ service, kind: null, effect: whilePaused }] : []),
          ...pauseEffects.map((one) => ({ service, ...one })),
        ],
      ),
    };
  }),
};

/** A misspelt name would pause nothing. @throws InvalidInputError */
async function checkTarget(
  { backbone }: ServiceBroker,
  { service, kind }: PauseTarget,
): Promise<void> {
  const refuse = (what: string, known: readonly string[]): never => {
    throw new InvalidInputError(
      `${what}; there are: ${known.toSorted().join(", ") || "none"}.`,
    );
  };
  if (!kind) {
    await backbone.record.refresh();
    const consumers = backbone.record.subscribers.flatMap((one) =>
      one.consumes.length > 0 ? one.service : [],
    );
    if (!consumers.includes(service)) refuse(`${service} is no consumer`, consumers);
    return;
  }
  const databases = await readDatabases(backbone);
  const database =
    databases.get(service) ?? refuse(`${service} is no service`, [...databases.keys()]);
  const kinds = await listKinds(backbone.client.db(database), service);
  if (!kinds.includes(kind)) refuse(`${service} has no kind of job ${kind}`, kinds);
}

/** The nodes of releases before 1.4.0 that run the service. */
async function findUnable(
  broker: ServiceBroker,
  { service, kind }: PauseTarget,
): Promise<{ unableNodes: string[]; warning: string | null }> {
  const { reports, connection, settings } = broker.backbone;
  const database = (await readDatabases(broker.backbone)).get(service);
  const all = await reports.read();
  const older = all.filter(
    ({ canPause, workers }) =>
      !canPause &&
      workers.some((one) =>
        "consumer" in one
          ? !kind && one.consumer === service
          : kind &&
            one.database === database &&
            one.kinds.some((name) => [kind, `${service}:${kind}`].includes(name)),
      ),
  );
  const unableNodes = [
    ...older.map(({ node }) => node),
    ...listUnreportingNodes(broker, all, service),
  ];
  // An ordered service stays subscribed while it holds messages.
  const [queue] =
    kind || settings.ordered.includes(service)
      ? []
      : await queueDepths(connection, [settings.queues.main(service)]).catch(() => []);
  // RabbitMQ counts a consumer that has cancelled for as long as it holds messages.
  const holding = all
    .flatMap(({ workers }) => workers)
    .filter((one) => "consumer" in one && one.consumer === service && one.held);
  const warning =
    unableNodes.length > 0
      ? `${unableNodes.join(", ")} can't pause, because of an older release, and will go on; remedy: stop or upgrade these nodes.`
      : queue && (queue.consumers ?? 0) > holding.length
        ? `${queue.name} still has a consumer, of an older release or cut off from MongoDB; remedy: find it with rabbitmqctl list_consumers, and stop it.`
        : null;
  return { unableNodes, warning };
}

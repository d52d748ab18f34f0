/** `outboxMixin()`: a database of its own for a service, with transactions that publish events. */

import type { Context, Service, ServiceSchema } from "moleculer";
import { normalizeServiceName } from "./contracts/schema/checked-action.ts";
import { findKeyedStore } from "./idempotency.mixin.ts";
import { recordDatabase } from "./installation/databases.ts";
import { isPreload, type Preload } from "./mongo/batching/preloaded.ts";
import { readCatalog } from "./mongo/catalog.ts";
import { startDelayedEventsTimer } from "./outbox/delayed-events-timer.ts";
import { registerKinds } from "./outbox/job-namespaces.ts";
import type { Tx } from "./outbox/tx.ts";
import { backboneOf, causeOf } from "./service/backbone-of-service.ts";
import { checkDataLayer } from "./service/data-layers.ts";
import { checkCollections } from "./service/enter-installation.ts";
import { ensureBackboneIndexes } from "./service/indexes.ts";
import { sampleService } from "./service/metrics.ts";
import { outboxActions } from "./service/operator-actions.ts";
import { startStep } from "./service/start-step.ts";
import { SetupError } from "./util/errors/setup-error.ts";
import { asMixin } from "./util/process/moleculer.ts";
import { warnOfUnknownOptions, warnOnce } from "./util/process/warnings.ts";

export interface OutboxOptions {
  /** With moleculer-db: its events are `{entity}.created`, `.updated` and `.removed`. Default: the service's name. */
  entity?: string;
}

export interface TransactionGroup {
  /**
   * Simultaneous transactions of this service with the same group take turns on a node, and share a commit. Their functions
   * must use nothing but `tx`, because each runs again if another one fails.
   */
  group?: string;
  /**
   * By collection, the ids that the function will read with `findOne({ _id })`, such as `{ customers: customerId }`. A group
   * reads those of all its members with one command. It changes no result.
   */
  preload?: Preload;
  /**
   * false: the function runs at most once, so it may read from a stream or an iterator. The caller then gets a write
   * conflict as an error. Such a transaction can't be nested in another one, or have a `group`.
   */
  retry?: boolean;
}

export interface OutboxMethods {
  /**
   * Commits the writes and the events of `work` together, or neither. `work` may run several times, so it must have no
   * effect outside MongoDB. Inside a transaction or a handler of this service, it joins that transaction.
   * @param ctx the call, whose request id and actor the events carry; null outside of calls
   */
  transaction<R>(
    ctx: Context | null,
    work: (tx: Tx) => Promise<R>,
    options?: TransactionGroup,
  ): Promise<R>;
}

/** Ends the timers of a started service. A mixin that is reached twice runs twice, but starts once. */
const running = new WeakMap<Service, (() => void)[]>();

const created = new WeakSet<Service>();
/** The start of the broker has just checked their collections. */
const checked = new WeakSet<Service>();

export function outboxMixin(options: OutboxOptions = {}): Partial<ServiceSchema> {
  const { entity, ...others } = options;
  if (
    Object.keys(others).length > 0 ||
    (entity !== undefined && !/^[\w-]+$/.test(entity))
  )
    throw new SetupError(
      "outboxMixin() has wrong options",
      'its only option is one word, such as { entity: "order" }',
    );
  return asMixin({
    ...(entity && { entity }),
    actions: outboxActions,
    methods: { transaction },
    created(this: Service) {
      const { declarations, startChecks } = backboneOf(this);
      checkService(this);
      if (!created.has(this))
        startChecks.push(async () => {
          await checkCollections(this);
          checked.add(this);
        });
      created.add(this);
      const service = normalizeServiceName(this);
      if (!declarations.services.some((known) => known.service === service))
        declarations.add({ service, consumes: [] });
    },
    async started(this: Service) {
      if (running.has(this)) return;
      const backbone = backboneOf(this);
      const service = normalizeServiceName(this);
      await startStep(this.broker, async () => {
        if (!checked.delete(this)) await checkCollections(this);
        await recordDatabase(backbone, service);
        await ensureBackboneIndexes(
          backbone.database(service),
          backbone.settings.retention,
        );
        await registerKinds(backbone.database(service), service);
        await readCatalog(backbone.database(service));
      });
      const consumes = backbone
        .services()
        .some((known) => known.service === service && known.consumes.length > 0);
      running.set(this, [
        sampleService(backbone, service, consumes),
        startDelayedEventsTimer(
          service,
          backbone.store(service, {}),
          backbone,
          this.logger,
        ),
      ]);
    },
    async stopped(this: Service) {
      for (const stop of running.get(this) ?? []) stop();
      running.delete(this);
    },
  });
}

/** It returns the promise of an inner transaction as it is, which knows whether anybody waits for it. */
export function transaction<R>(
  this: Service,
  ctx: Context | null | undefined,
  work: (tx: Tx) => Promise<R>,
  options?: TransactionGroup,
): Promise<R> {
  if (typeof work !== "function")
    return Promise.reject(
      new TypeError(
        `${this.name}: call this.transaction(ctx, async (tx) => …), with null as ctx outside of calls.`,
      ),
    );
  if (options) checkOptions(`this.transaction of ${this.name}`, options);
  const store =
    findKeyedStore(this, ctx) ??
    backboneOf(this).store(normalizeServiceName(this), causeOf(this, ctx), ctx);
  return store.inTransaction(work, options);
}

function checkOptions(about: string, options: TransactionGroup): void {
  warnOfUnknownOptions(about, options, ["group", "preload", "retry"]);
  const { group, preload, retry = true } = options;
  if (typeof retry !== "boolean")
    warnOnce(
      "BACKBONE_UNKNOWN_OPTION",
      `${about} has a retry that is not a boolean, and has no effect; remedy: write retry: false.`,
    );
  if (preload && (group === undefined || !isPreload(preload)))
    warnOnce(
      "BACKBONE_UNKNOWN_OPTION",
      `${about} has a preload that saves nothing; remedy: give it a group, and ids by collection, as in { group: "orders", preload: { customers: id } }.`,
    );
}

function checkService(service: Service): void {
  const name = normalizeServiceName(service);
  if (!/^[a-z][\w-]{0,47}$/i.test(name) || name === "relay")
    throw new SetupError(
      `${service.name} can't name a database and a queue`,
      'name the service with at most 48 letters, digits, _ and -, and not "relay"',
    );
  if (!created.has(service)) checkDataLayer(service);
}

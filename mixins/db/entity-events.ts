/** What the adapters of moleculer-db share: a change of entities is committed together with an event for each. */
import type { Service } from "moleculer";
import { BSON, type ClientSession, type Document } from "mongodb";
import { MAX_PAYLOAD_BYTES } from "../amqp/envelope.ts";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import type { Run } from "../mongo/run.ts";
import { findRun, getScope } from "../mongo/scope.ts";
import { findOuterTx } from "../outbox/join-or-begin.ts";
import type { GroupOptions } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";
import { transaction } from "../outbox.mixin.ts";
import { backboneOf } from "../service/backbone-of-service.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { getField } from "../util/values/part-of.ts";

/** The methods that moleculer-db gives a service. */
export interface DbService extends Service {
  transformDocuments(ctx: unknown, params: object, doc: Document): Promise<Document>;
  clearCache(): Promise<void>;
}

type Change = "created" | "updated" | "removed";

/** Unlike `tx.session`, it never restarts the function, because an adapter's operations wait for the deferred inserts. */
export const takeSession = (tx: Tx): ClientSession =>
  (findRun(tx) as Run).lendSession(true);

/** Simultaneous changes of one entity take turns and share commits, because their transactions would abort each other. */
export async function changeEntity<D extends Document>(
  service: DbService,
  change: Change,
  id: unknown,
  write: (session: ClientSession) => Promise<D | null>,
): Promise<D | null> {
  const writeOne = async (session: ClientSession): Promise<D[]> => {
    const doc = await write(session);
    return doc ? [doc] : [];
  };
  const group = `entity/${JSON.stringify(id)}`;
  return (await changeEntities(service, change, writeOne, { group }))[0] ?? null;
}

/** Makes a change and publishes each changed entity, as the service's `fields` and `excludeFields` show it. */
export async function changeEntities<D extends Document>(
  service: DbService,
  change: Change,
  write: (session: ClientSession) => Promise<D[]>,
  options?: GroupOptions,
): Promise<D[]> {
  if (typeof getField(service, "transaction") !== "function")
    throw new SetupError(
      `${service.name} has the OutboxAdapter, but no outbox`,
      "add outboxMixin() to its mixins",
    );
  const { ctx } = getScope();
  const running = findOuterTx(
    backboneOf(service).database(normalizeServiceName(service)),
  );
  const eventType = `${getField(service.schema, "entity") ?? normalizeServiceName(service)}.${change}`;
  let docs: D[] = [];
  const work = async (tx: Tx): Promise<Document | Document[] | undefined> => {
    docs = await write(takeSession(tx));
    const shown: Document[] = [];
    for (const doc of docs) {
      const entity = await service.transformDocuments(ctx, {}, doc);
      tx.publish(eventType as never, toPayload(entity) as never, {
        aggregateId: String(doc._id),
        optional: true,
      });
      shown.push(entity);
    }
    // An idempotency key stores this, so it must not contain hidden fields.
    return shown.length > 1 ? shown : shown[0];
  };
  if (running) {
    await transaction.call(service, ctx, work);
    // moleculer-db clears its cache before this commit, and a read in between would fill it with the old state.
    running.afterCommit(() => void service.clearCache().catch(() => {}));
  } else
    await transaction
      .call(service, ctx, async (tx) => (await work(tx)) ?? nothingChanged(), options)
      .catch(unlessUnchanged);
  return docs;
}

/** Rolls back, so that an idempotency key is not used up by a call that moleculer-db then refuses as not found. */
class Unchanged extends Error {}
function nothingChanged(): never {
  throw new Unchanged();
}
function unlessUnchanged(error: unknown): void {
  if (!(error instanceof Unchanged)) throw error;
}

/** The entity as consumers will read it, without its largest fields if it does not fit into an event. */
function toPayload(entity: Document): Document {
  const payload: Document = JSON.parse(JSON.stringify(entity));
  let excess = measure(payload) - MAX_PAYLOAD_BYTES;
  if (excess <= 0) return payload;
  const fields = Object.entries(payload)
    .map(([name, value]) => ({ name, bytes: measure(value) }))
    .sort((a, b) => b.bytes - a.bytes);
  const _omitted: string[] = [];
  excess += measure({ _omitted });
  for (const { name, bytes } of fields) {
    if (excess <= 0) break;
    delete payload[name];
    _omitted.push(name);
    excess -= bytes;
  }
  return { ...payload, _omitted };
}

const measure = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));

/** The documents of `after` that are not among those of `before`. */
export function pickChanged(
  before: readonly Document[],
  after: readonly Document[],
  { EJSON }: Pick<typeof BSON, "EJSON"> = BSON,
): Document[] {
  const print = (doc: Document): string => EJSON.stringify(doc, { relaxed: false });
  const known = new Set(before.map(print));
  return after.filter((doc) => !known.has(print(doc)));
}

/** Helpers for the moleculer-db adapters, which commit a change of entities together with one event for each entity. */
import type { Service } from "moleculer";
import { BSON, type ClientSession, type Document } from "mongodb";
import { MAX_PAYLOAD_BYTES } from "../../base/amqp/envelope.ts";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import type { CallbackRun } from "../../base/mongo/run.ts";
import { findRun, getScope } from "../../base/mongo/scope.ts";
import { SetupError } from "../../base/util/errors/setup-error.ts";
import { getField } from "../../base/util/values/get-field.ts";
import { findOuterTx } from "../../outbox/join-or-begin.ts";
import type { GroupOptions } from "../../outbox/store.ts";
import type { Tx } from "../../outbox/tx.ts";
import { transaction } from "../../outbox.mixin.ts";
import { getBackbone } from "../../service/backbone-of-service.ts";

/** A service with the methods that the moleculer-db mixin adds. */
export interface DbService extends Service {
  transformDocuments(ctx: unknown, params: object, doc: Document): Promise<Document>;
  clearCache(): Promise<void>;
}

type ChangeType = "created" | "updated" | "removed";

/**
 * Returns the transaction's session for a moleculer-db adapter. Reading `tx.session` instead would restart the
 * transaction's callback if inserts are still buffered. An adapter needs no restart, because its operations are queued
 * behind those inserts.
 */
export const getAdapterSession = (tx: Tx): ClientSession =>
  (findRun(tx) as CallbackRun).lendSession(true);

/**
 * Changes one entity and publishes its event. Simultaneous changes of the same entity run one after the other and may
 * share a commit, because parallel transactions would have write conflicts.
 */
export async function changeEntity<D extends Document>(
  service: DbService,
  changeType: ChangeType,
  id: unknown,
  write: (session: ClientSession) => Promise<D | null>,
): Promise<D | null> {
  const writeOne = async (session: ClientSession): Promise<D[]> => {
    const doc = await write(session);
    return doc ? [doc] : [];
  };
  const group = `entity/${JSON.stringify(id)}`;
  return (await changeEntities(service, changeType, writeOne, { group }))[0] ?? null;
}

/**
 * Runs `write` in a transaction, and publishes an event for each document that it returns. The payload has only the
 * fields that the service's settings `fields` and `excludeFields` allow.
 */
export async function changeEntities<D extends Document>(
  service: DbService,
  changeType: ChangeType,
  write: (session: ClientSession) => Promise<D[]>,
  options?: GroupOptions,
): Promise<D[]> {
  if (typeof getField(service, "transaction") !== "function")
    throw new SetupError(
      `${service.name} has the OutboxAdapter, but no outbox`,
      "add outboxMixin() to its mixins",
    );
  const ctx = getScope().joinedCall ?? getScope().ctx;
  const outerTx = findOuterTx(
    getBackbone(service).database(normalizeServiceName(service)),
  );
  const eventType = `${getField(service.schema, "entity") ?? normalizeServiceName(service)}.${changeType}`;
  let docs: D[] = [];
  const work = async (tx: Tx): Promise<Document | Document[] | undefined> => {
    docs = await write(getAdapterSession(tx));
    const entities: Document[] = [];
    for (const doc of docs) {
      const entity = await service.transformDocuments(ctx, {}, doc);
      tx.publish(eventType as never, toPayload(entity) as never, {
        aggregateId: String(doc._id),
        optional: true,
      });
      entities.push(entity);
    }
    // The filtered entities are returned instead of the documents. If the call has an idempotency key, this result is
    // stored as its response, so it must not contain hidden fields.
    return entities.length > 1 ? entities : entities[0];
  };
  if (outerTx) {
    await transaction.call(service, ctx, work);
    // The cache is cleared again after the commit. moleculer-db clears it before the commit, so a read in between could
    // fill it with the old data.
    outerTx.afterCommit(() => void service.clearCache().catch(() => {}));
  } else
    await transaction
      .call(service, ctx, async (tx) => (await work(tx)) ?? throwUnchanged(), options)
      .catch(ignoreUnchanged);
  return docs;
}

/**
 * Thrown to roll back a transaction that has changed no entity. moleculer-db rejects such a call as "not found". A
 * commit would still store the call's idempotency key, so that the caller could not try again with that key.
 */
class Unchanged extends Error {}
function throwUnchanged(): never {
  throw new Unchanged();
}
function ignoreUnchanged(error: unknown): void {
  if (!(error instanceof Unchanged)) throw error;
}

/**
 * Converts an entity to the JSON payload of its event. If the payload is too large, the largest fields are removed, and
 * their names are listed in `_omitted`.
 */
function toPayload(entity: Document): Document {
  const payload: Document = JSON.parse(JSON.stringify(entity));
  let excessBytes = measureJsonBytes(payload) - MAX_PAYLOAD_BYTES;
  if (excessBytes <= 0) return payload;
  const fields = Object.entries(payload)
    .map(([name, value]) => ({ name, bytes: measureJsonBytes(value) }))
    .sort((a, b) => b.bytes - a.bytes);
  const _omitted: string[] = [];
  excessBytes += measureJsonBytes({ _omitted });
  for (const { name, bytes } of fields) {
    if (excessBytes <= 0) break;
    delete payload[name];
    _omitted.push(name);
    excessBytes -= bytes;
  }
  return { ...payload, _omitted };
}

const measureJsonBytes = (value: unknown): number =>
  Buffer.byteLength(JSON.stringify(value));

/** Returns the documents of `after` that have no identical document in `before`. */
export function pickChanged(
  before: readonly Document[],
  after: readonly Document[],
  { EJSON }: Pick<typeof BSON, "EJSON"> = BSON,
): Document[] {
  const serialize = (doc: Document): string => EJSON.stringify(doc, { relaxed: false });
  const oldVersions = new Set(before.map(serialize));
  return after.filter((doc) => !oldVersions.has(serialize(doc)));
}

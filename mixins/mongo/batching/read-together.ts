/** Reads from several collections with one command, which costs half as much as four separate ones (measured). */

import type { ClientSession, Db, Document, Filter, WithId } from "mongodb";
import { rethrowFromBackbone } from "../../util/errors/origin.ts";
import { MAX_TIME_MS } from "../client.ts";
import { keepConditions } from "../filters.ts";
import { findBatch, findRun } from "../scope.ts";

export interface Query<T> {
  readonly from: string;
  readonly filter: Filter<T>;
  readonly projection?: Document;
}

export const matching = <T extends Document>(
  from: string,
  filter: Filter<T>,
  projection?: Document,
): Query<T> => ({ from, filter, ...(projection && { projection }) });

type Queries = Readonly<
  Record<string, { from: string; filter: object; projection?: Document }>
>;
type Found<Q extends Queries> = {
  [K in keyof Q]: Q[K] extends Query<infer T> ? WithId<T>[] : never;
};

/**
 * The results are one document of at most 16 MB, so use it for few or small documents.
 * @param source a store, or a transaction, whose own writes are then seen
 * @example const { people } = await readTogether(tx, { people: matching<Person>("people", { _id }), ... })
 */
export async function readTogether<Q extends Queries>(
  { db, session }: { readonly db: Db; readonly session?: ClientSession },
  queries: Q,
): Promise<Found<Q>> {
  const all = Object.entries(queries);
  const lookUps = all.map(([as, { from, filter, projection }]) => {
    const pipeline = [
      { $match: keepConditions(filter, from) },
      ...(projection ? [{ $project: projection }] : []),
    ];
    return { $lookup: { from, as, pipeline } };
  });
  const read = () =>
    db
      .aggregate<Found<Q>>(
        [{ $documents: [{}] }, ...lookUps],
        session ? { session } : { maxTimeMS: MAX_TIME_MS },
      )
      .toArray();
  const namespaces = all.map(([, { from }]) => `${db.databaseName}.${from}`);
  const run = findRun(session);
  const batch = run ? run.attempt.batch : findBatch();
  for (const namespace of namespaces) batch?.read(namespace);
  const [found] = await (run?.enqueue(namespaces, read) ??
    read().catch(rethrowFromBackbone));
  return found as Found<Q>;
}

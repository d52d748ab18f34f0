/**
 * Reads from several collections with one command. In a measurement with four collections, that cost half as much as
 * separate queries.
 */

import type { ClientSession, Db, Document, Filter, WithId } from "mongodb";
import { rethrowFromBackbone } from "../../util/errors/origin.ts";
import { MAX_TIME_MS } from "../client.ts";
import { checkFilter } from "../filters.ts";
import { findBatch, findRun } from "../scope.ts";

export interface Query<T> {
  readonly from: string;
  readonly filter: Filter<T>;
  readonly projection?: Document;
}

/** Describes one query for `readTogether`: the documents of the collection `from` that match `filter`. */
export const matching = <T extends Document>(
  from: string,
  filter: Filter<T>,
  projection?: Document,
): Query<T> => ({ from, filter, ...(projection && { projection }) });

type Queries = Readonly<
  Record<string, { from: string; filter: object; projection?: Document }>
>;
type QueryResults<Q extends Queries> = {
  [K in keyof Q]: Q[K] extends Query<infer T> ? WithId<T>[] : never;
};

/**
 * Runs several queries with one command, and returns each result under its query's name. MongoDB returns all results in
 * one document of at most 16 MB, so use this only for few or small documents.
 * @param source a store or a transaction. With a transaction, the queries see its uncommitted writes
 * @example const { people } = await readTogether(tx, { people: matching<Person>("people", { _id }), ... })
 */
export async function readTogether<Q extends Queries>(
  { db, session }: { readonly db: Db; readonly session?: ClientSession },
  queries: Q,
): Promise<QueryResults<Q>> {
  const entries = Object.entries(queries);
  const lookupStages = entries.map(([as, { from, filter, projection }]) => {
    checkFilter(filter, from);
    const pipeline = [
      { $match: filter },
      ...(projection ? [{ $project: projection }] : []),
    ];
    return { $lookup: { from, as, pipeline } };
  });
  const run = findRun(session);
  const read = () =>
    db
      .aggregate<QueryResults<Q>>(
        [{ $documents: [{}] }, ...lookupStages],
        session
          ? { session: run?.attempt.session ?? session }
          : { maxTimeMS: MAX_TIME_MS },
      )
      .toArray();
  const namespaces = entries.map(([, { from }]) => `${db.databaseName}.${from}`);
  const batch = run ? run.attempt.batch : findBatch();
  for (const namespace of namespaces) batch?.read(namespace);
  const [results] = await (run?.enqueue(namespaces, read) ??
    read().catch(rethrowFromBackbone));
  return results as QueryResults<Q>;
}

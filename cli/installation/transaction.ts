import type { MongoClient } from "mongodb";
import type { Tx } from "#backbone";
import { inTransaction } from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../services/contracts.ts";

/** The databases of one installation. */
export interface Databases {
  client: MongoClient;
  prefix: string;
}

const registry = createRegistry(contracts);

/** A command's transaction in the database of a service. It needs no node: its events and jobs wait for one. */
export const writeAs = <S extends string, R>(
  { client, prefix }: Databases,
  service: S,
  actorId: string,
  work: (tx: Tx<S>) => Promise<R>,
): Promise<R> =>
  inTransaction(
    {
      client,
      db: client.db(`${prefix}_${service}`),
      service,
      registry,
      now: new Date(),
      cause: { actorId },
    },
    work,
  );

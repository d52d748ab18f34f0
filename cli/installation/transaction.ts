import type { MongoClient } from "mongodb";
import type { Tx } from "#backbone";
import { inTransaction } from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../services/contracts.ts";

/** Gives access to the databases of one installation, whose names are `{prefix}_{service}`. */
export interface Databases {
  client: MongoClient;
  prefix: string;
}

const registry = createRegistry(contracts);

/**
 * Runs `work` in a transaction on a service's database, on behalf of `actorId`. No Moleculer node needs to run: the
 * events and jobs that `work` creates are stored, and are processed once a node runs.
 */
export const runTransactionAs = <S extends string, R>(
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

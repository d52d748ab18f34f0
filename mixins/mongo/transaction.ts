/**
 * `withTransaction` with a deadline. The driver retries for 120 s while MongoDB is unavailable, and its `timeoutMS` has
 * no effect (driver 7.9). Requests would hang, and consumers would notice an outage two minutes late.
 */
import type { ClientSession, MongoClient } from "mongodb";
import { BookkeepingError, isWriteConflict } from "../errors/failure.ts";
import { TRANSACTION } from "./client.ts";
import { CollectedWrites } from "./collected-writes.ts";
import { endOrphans } from "./orphans.ts";

/**
 * No new attempt starts after this, in milliseconds. A running commit is not interrupted, because its result would be
 * unknown.
 */
const TRANSACTION_DEADLINE_MS = 5_000;

/** Competing transactions of live processes have committed by then. Milliseconds. */
const CONFLICT_MS = 100;

/** Must not be a MongoError, because the driver would retry. */
class DeadlinePassed extends Error {}

type Work<R> = (session: ClientSession, collected: CollectedWrites) => Promise<R>;

/** `work` may run several times. @throws the error of the last attempt after the deadline */
export async function withTransaction<R>(
  client: MongoClient,
  work: Work<R>,
  deadlineMs = TRANSACTION_DEADLINE_MS,
): Promise<R> {
  const session = client.startSession();
  const since = performance.now();
  let last: unknown;
  try {
    return await session.withTransaction(async () => {
      const spent = performance.now() - since;
      if (last !== undefined && spent > deadlineMs) throw new DeadlinePassed();
      if (isWriteConflict(last) && spent > CONFLICT_MS) await endOrphans(client);
      try {
        return await attempt(client, session, work);
      } catch (error) {
        last = error;
        throw error;
      }
    }, TRANSACTION);
  } catch (error) {
    throw error instanceof DeadlinePassed ? last : error;
  } finally {
    await session.endSession();
  }
}

async function attempt<R>(
  client: MongoClient,
  session: ClientSession,
  work: Work<R>,
): Promise<R> {
  const collected = new CollectedWrites(client, session);
  try {
    const result = await work(session, collected);
    await collected.send();
    await collected.end();
    return result;
  } catch (error) {
    // The error of a collected write wins: `work` may have taken it for that of the operation which waited for it.
    await collected.end().catch((failure: unknown) => {
      if (!(error instanceof BookkeepingError)) throw failure;
    });
    throw error;
  }
}

/**
 * The backbone's collections must each stay on one shard. MongoDB keeps an `_id` unique only there, on which inbox, keys,
 * jobs and lease rely, and the sweep reads an outbox by the clock of one shard.
 */
import type { MongoClient } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { ATTEMPTS, DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { IDEMPOTENCY } from "../idempotency/answer.ts";
import { INBOX } from "../idempotency/inbox.ts";
import { SERVICES } from "../installation/databases.ts";
import { RELEASES } from "../installation/releases.ts";
import { refuseSharded } from "../mongo/refuse-sharded.ts";
import { JOBS } from "../outbox/job-row.ts";
import { RECEIPTS } from "../outbox/receipts.ts";
import { OUTBOX } from "../outbox/row.ts";
import { SetupError } from "../util/errors/setup-error.ts";

/** By who uses them. Elsewhere, an application may have sharded collections of its own with these names. */
export const UNSHARDED = {
  service: [OUTBOX, RECEIPTS, INBOX, IDEMPOTENCY, ATTEMPTS, DEAD_LETTERS],
  jobs: [JOBS, "gates"],
  relay: [OUTBOX, SERVICES, RELEASES, "leases"],
} as const;

/** A start refuses them, but an operator may shard one while the nodes run. Never rejects. */
export async function reportSharded(
  client: MongoClient,
  databases: readonly string[],
  logger: Logger,
): Promise<void> {
  for (const name of databases)
    await refuseSharded(client, client.db(name), UNSHARDED.service).catch(
      (error: unknown) => {
        if (error instanceof SetupError) logger.error(`Relay: ${error.message}`);
      },
    );
}

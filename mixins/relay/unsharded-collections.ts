/**
 * Lists the library's collections that must not be sharded. MongoDB keeps an `_id` unique only within one shard, and
 * the inbox, the idempotency keys, the jobs and the relay's lease rely on that uniqueness. The relay also searches an
 * outbox by timestamps, which must come from one shard's clock.
 */
import { ATTEMPTS, DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { IDEMPOTENCY } from "../idempotency/answer.ts";
import { INBOX } from "../idempotency/inbox.ts";
import { SERVICES } from "../installation/databases.ts";
import { RELEASES } from "../installation/releases.ts";
import { JOBS } from "../outbox/job-row.ts";
import { RECEIPTS } from "../outbox/receipts.ts";
import { OUTBOX } from "../outbox/row.ts";

/**
 * The collections that must not be sharded, for three kinds of database: a service's, one with background jobs, and the
 * relay's. In other databases, an application may shard its own collections with the same names.
 */
export const UNSHARDED_COLLECTIONS = {
  service: [OUTBOX, RECEIPTS, INBOX, IDEMPOTENCY, ATTEMPTS, DEAD_LETTERS],
  jobs: [JOBS, "gates"],
  relay: [OUTBOX, SERVICES, RELEASES, "leases"],
} as const;

/**
 * The backbone's collections must each stay on one shard. MongoDB keeps an `_id` unique only there, on which inbox, keys,
 * jobs and lease rely, and the sweep reads an outbox by the clock of one shard.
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
 * Each list applies only to the databases of its user. In others, an application may shard its own collections of these names.
 */
export const UNSHARDED = {
  service: [OUTBOX, RECEIPTS, INBOX, IDEMPOTENCY, ATTEMPTS, DEAD_LETTERS],
  jobs: [JOBS, "gates"],
  relay: [OUTBOX, SERVICES, RELEASES, "leases"],
} as const;

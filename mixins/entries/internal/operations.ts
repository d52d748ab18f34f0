/** Exports what operators' tools need, such as the names of queues and the schemas of the operators' actions. */

export {
  type FoundQueue,
  findStaleTopology,
  readBindings,
} from "../../base/amqp/bindings.ts";
export { checkQueue, QueueAccessError } from "../../base/amqp/check-queue.ts";
export { closeChannel } from "../../base/amqp/close-channel.ts";
export { EventConnection } from "../../base/amqp/connection.ts";
export { decode, MAX_PAYLOAD_BYTES } from "../../base/amqp/envelope.ts";
export { findMisrouting } from "../../base/amqp/misrouting.ts";
export {
  deadLetterQueueName,
  EVENTS_EXCHANGE,
  HEADER,
  mainQueueName,
  needsConsumer,
  PARKED_QUEUE,
} from "../../base/amqp/names.ts";
export { claimQueues } from "../../base/amqp/owner-marks.ts";
export { type QueueDepth, queueDepths } from "../../base/amqp/queue-depths.ts";
export { type Delivery, Subscription } from "../../base/amqp/subscription.ts";
export {
  buildQueueSpecs,
  buildTopology,
  QUORUM,
  type QueueSpec,
} from "../../base/amqp/topology.ts";
export { withHeartbeat } from "../../base/amqp/url.ts";
export { LOCKS } from "../../base/mongo/held-locks.ts";
export {
  type DeadLetterAction,
  DeadLetterDetail,
  DeadLetterItem,
  type DeadLetterParams,
  deadLetterSchemas,
} from "../../dead-letters/action-schemas.ts";
export { deadLetterActions } from "../../dead-letters/actions.ts";
export { DeadLetterArchiver } from "../../dead-letters/archiver.ts";
export {
  ATTEMPTS,
  DEAD_LETTERS,
  type DeadLetter,
  parseConsumer,
} from "../../dead-letters/dead-letter.ts";
export { page } from "../../dead-letters/fields.ts";
export { parseEnvelopeFields } from "../../dead-letters/incoming.ts";
export { DeadLetterOperations } from "../../dead-letters/operations.ts";
export { askCluster } from "../../extras/operations/ask.ts";
export type { BulkCommand } from "../../extras/operations/bulk/command.ts";
export * as bulk from "../../extras/operations/bulk/commands.ts";
export { checkSelection } from "../../extras/operations/bulk/model.ts";
export {
  type BulkDoc,
  ensureBulkIndexes,
} from "../../extras/operations/bulk/repository.ts";
export * as bulkSchemas from "../../extras/operations/bulk/schemas.ts";
export { groupIdsIntoShares } from "../../extras/operations/bulk/start.ts";
export { BULK_STATES } from "../../extras/operations/bulk/states.ts";
export { createBulkJob } from "../../extras/operations/bulk/step.ts";
export { listConsoleFiles } from "../../extras/operations/console/files.ts";
export { consoleRoute } from "../../extras/operations/console/route.ts";
export { ClusterLetters } from "../../extras/operations/dead-letters.ts";
export {
  buildEventHistory,
  type EventRecords,
} from "../../extras/operations/event-history.ts";
export { type Gathered, gatherFrom } from "../../extras/operations/gather.ts";
export { ClusterJobs } from "../../extras/operations/jobs.ts";
export { ClusterOutboxes } from "../../extras/operations/outboxes.ts";
export { operationsService } from "../../extras/operations/service.ts";
export { checkHealth, type Health } from "../../health/health.ts";
export { TOO_MANY_FAILURES } from "../../health/jobs.ts";
export { classify, type Problem } from "../../health/problem.ts";
export { INBOX, type InboxEntry, inboxKey } from "../../idempotency/inbox.ts";
export { readIdentity, saveIdentity } from "../../installation/identity.ts";
export { describePause, PAUSES, type PauseDoc } from "../../installation/pauses.ts";
export { readReleases, retireService } from "../../installation/record.ts";
export { hasEverStarted, removeIfUnused } from "../../installation/unused-services.ts";
export {
  CancelJobParams,
  DiscardJobParams,
  FailedJobSchema,
  ListJobsParams,
  ListWaitingJobsParams,
  RunJobParams,
  RunNowParams,
  WaitingJobSchema,
} from "../../jobs/action-schemas.ts";
export { FAILED_JOBS } from "../../jobs/failed-jobs.ts";
export { loadJobsState } from "../../jobs/state.ts";
export {
  discardFields,
  FailedRowSchema,
  listFailedFields,
  RepublishedSchema,
  RepublishParams,
} from "../../outbox/action-schemas.ts";
export { OPEN_FAILURE_FILTER as FAILED_ROWS } from "../../outbox/failed-rows.ts";
export { JOBS, type JobDoc } from "../../outbox/job-row.ts";
export { inTransaction } from "../../outbox/join-or-begin.ts";
export { countPublishedBefore } from "../../outbox/retention.ts";
export { OUTBOX, type OutboxRow } from "../../outbox/row.ts";
export { FORGET_TOKEN_UPDATE, LEASE_ID, type LeaseDoc } from "../../relay/lease-rules.ts";
export { jobActions } from "../../service/job-actions.ts";
export { outboxActions } from "../../service/operator-actions.ts";
export {
  ListPausesParams,
  PauseParams,
  PauseSchema,
  ResumeParams,
} from "../../service/pause-actions.ts";
export type { EventTrace } from "../../service/trace-actions.ts";

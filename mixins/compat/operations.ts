/**
 * Deprecated exports of the entry point `/operations`. They keep code for earlier releases working. Don't add new names
 * here.
 */

export {
  /** @deprecated */ type FoundQueue,
  /** @deprecated */ findStaleTopology as staleIn,
} from "../amqp/bindings.ts";
export { /** @deprecated */ closeChannel } from "../amqp/close-channel.ts";
export { /** @deprecated */ EventConnection } from "../amqp/connection.ts";
export {
  /** @deprecated */ decode,
  /** @deprecated */ MAX_PAYLOAD_BYTES,
} from "../amqp/envelope.ts";
export type { /** @deprecated */ HeldMessages } from "../amqp/held-messages.ts";
export { /** @deprecated */ findMisrouting as misroutingOf } from "../amqp/misrouting.ts";
export {
  /** @deprecated */ deadLetterQueueName as deadLetterQueueOf,
  /** @deprecated */ EVENTS_EXCHANGE,
  /** @deprecated */ HEADER,
  /** @deprecated */ mainQueueName as queueOf,
  /** @deprecated */ needsConsumer as wantsConsumer,
  /** @deprecated */ PARKED_QUEUE,
} from "../amqp/names.ts";
export {
  /** @deprecated */ type QueueDepth,
  /** @deprecated */ queueDepths,
} from "../amqp/queue-depths.ts";
export {
  /** @deprecated */ type Delivery,
  /** @deprecated */ Subscription,
} from "../amqp/subscription.ts";
export {
  /** @deprecated */ type BindingSpec,
  /** @deprecated */ buildQueueSpecs as queuesOf,
  /** @deprecated */ buildTopology as topologyOf,
  /** @deprecated */ QUORUM,
  /** @deprecated */ type QueueSpec,
} from "../amqp/topology.ts";
export { /** @deprecated */ withHeartbeat } from "../amqp/url.ts";
export {
  /** @deprecated */ type DeadLetterAction as QuestionName,
  /** @deprecated */ DeadLetterDetail as Detail,
  /** @deprecated */ DeadLetterItem as Item,
  /** @deprecated */ type DeadLetterParams as Asked,
  /** @deprecated */ deadLetterSchemas as questions,
} from "../dead-letters/action-schemas.ts";
export { /** @deprecated */ deadLetterActions } from "../dead-letters/actions.ts";
export { /** @deprecated */ DeadLetterArchiver } from "../dead-letters/archiver.ts";
export {
  /** @deprecated */ BulkVerb,
  /** @deprecated */ Filter,
  /** @deprecated */ MAX_SELECTION_PAGE as MOST_SELECTED,
  /** @deprecated */ MAX_STEP_SIZE as MOST_IN_STEP,
} from "../dead-letters/bulk-action-schemas.ts";
export {
  /** @deprecated */ ATTEMPTS,
  /** @deprecated */ DEAD_LETTERS,
  /** @deprecated */ type DeadLetter,
  /** @deprecated */ parseConsumer as consumerOf,
} from "../dead-letters/dead-letter.ts";
export { /** @deprecated */ DeadLetterNotFoundError } from "../dead-letters/errors.ts";
export {
  /** @deprecated */ DeadLetterId,
  /** @deprecated */ filterFields,
  /** @deprecated */ page,
  /** @deprecated */ replayFields,
  /** @deprecated */ Status,
} from "../dead-letters/fields.ts";
export {
  /** @deprecated */ parseEnvelopeFields as readable,
} from "../dead-letters/incoming.ts";
export { /** @deprecated */ DeadLetterOperations } from "../dead-letters/operations.ts";
export {
  /** @deprecated */ INBOX,
  /** @deprecated */ type InboxEntry,
  /** @deprecated */ inboxKey,
} from "../idempotency/inbox.ts";
export type { /** @deprecated */ JobsOfKind } from "../jobs/state.ts";
export { /** @deprecated */ ClusterLetters } from "../operations/dead-letters.ts";
export {
  /** @deprecated */ type Gathered,
  /** @deprecated */ gatherFrom,
} from "../operations/gather.ts";
export { /** @deprecated */ ClusterOutboxes } from "../operations/outboxes.ts";
export {
  /** @deprecated */ discardFields,
  /** @deprecated */ type FailedRow,
  /** @deprecated */ FailedRowSchema,
  /** @deprecated */ listFailedFields,
  /** @deprecated */ type OutboxState,
  /** @deprecated */ type Republished,
  /** @deprecated */ RepublishedSchema,
  /** @deprecated */ RepublishParams,
} from "../outbox/action-schemas.ts";
export {
  /** @deprecated */ JOBS,
  /** @deprecated */ type JobDoc,
} from "../outbox/job-row.ts";
export { /** @deprecated */ inTransaction } from "../outbox/join-or-begin.ts";
export {
  /** @deprecated */ countPublishedBefore as publishedBefore,
} from "../outbox/retention.ts";
export { /** @deprecated */ OUTBOX } from "../outbox/row.ts";
export {
  /** @deprecated */ FORGET_TOKEN_UPDATE as FORGOTTEN_TOKEN,
  /** @deprecated */ LEASE_ID,
  /** @deprecated */ type LeaseDoc,
} from "../relay/lease-rules.ts";
export { /** @deprecated */ jobActions } from "../service/job-actions.ts";
export {
  /** @deprecated */ type EventTrace,
  /** @deprecated */ outboxActions,
  /** @deprecated */ type TracedRow,
} from "../service/operator-actions.ts";

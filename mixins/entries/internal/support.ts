/**
 * Exports lower-level helpers for frameworks on top of the library, for example for MongoDB, RabbitMQ, errors, metrics
 * and tracing.
 */

export { destroyConnection } from "../../base/amqp/deadlines.ts";
export { probeMajority, repeatWhileOpen } from "../../base/amqp/majority.ts";
export { withTemporaryChannel } from "../../base/amqp/temporary-channel.ts";
export { callInternal, createCall } from "../../base/contracts/call.ts";
export {
  type Actions,
  checkedAction,
  requireOperator,
} from "../../base/contracts/schema/checked-action.ts";
export { matching, readTogether } from "../../base/mongo/batching/read-together.ts";
export { disableDeferredInserts } from "../../base/mongo/batching/write-buffer.ts";
export { MAX_TIME_MS, WITHOUT_DEADLINE } from "../../base/mongo/client.ts";
export { dropIndexes } from "../../base/mongo/drop-indexes.ts";
export { type FindPageOptions, findPage } from "../../base/mongo/find-page.ts";
export {
  MAX_TTL_SECONDS,
  makeIndexes,
  toTtlSeconds,
} from "../../base/mongo/make-indexes.ts";
export { type Migration, Migrations } from "../../base/mongo/migrations.ts";
export { type Doc, SessionCollection } from "../../base/mongo/session-collection.ts";
export { upgradeDocuments } from "../../base/mongo/upgrade-documents.ts";
export { withTransaction } from "../../base/mongo/with-transaction.ts";
export {
  DURATION_BUCKETS,
  type MetricDef,
  type MetricName,
  type MetricsOf,
  type MetricTable,
  type MetricTypes,
} from "../../base/telemetry/metric-table.ts";
export {
  type Instrument,
  Metrics,
  type MetricsOptions,
} from "../../base/telemetry/metrics.ts";
export {
  activeSpan,
  inSpan,
  type Span,
  type SpanStart,
  type Tracer,
  traced,
  withoutSpan,
  withSpan,
} from "../../base/telemetry/span.ts";
export {
  getErrorCode,
  isAllDuplicateKeys,
  isAuthFailure,
  isDuplicateKey,
  isInfrastructureFailure,
  isOverloaded,
  isTransient,
  isUnauthorized,
  isWriteConflict,
  messageOfError,
} from "../../base/util/errors/failure.ts";
export { includeErrorMessages } from "../../base/util/errors/report.ts";
export {
  armCrashPoint,
  CRASH_POINTS,
  isCrashSpec,
} from "../../base/util/process/crash-point.ts";
export { getLogContext, withLogContext } from "../../base/util/process/log-context.ts";
export {
  asActionParams,
  asClass,
  asMiddleware,
  asMixin,
  asServiceSchema,
} from "../../base/util/process/moleculer.ts";
export {
  formatRepeatCount,
  Repeats,
  toMessageKey,
} from "../../base/util/process/repeats.ts";
export {
  checkAmqpUrl,
  checkMongoUrl,
  isRemotePlainAmqp,
  isRemotePlainMongo,
  loadAmqpTlsFiles,
  loadMongoTlsFiles,
  parseAmqpUrls,
} from "../../base/util/servers/server-urls.ts";
export {
  AMQP_TLS,
  buildTlsHint,
  explainTlsError,
  isTlsCode,
  MONGO_TLS,
} from "../../base/util/servers/tls-fault.ts";
export { erasePerson } from "../../consumer/erase-person.ts";
export {
  buildSecondErasureJob,
  defineSecondErasureJob,
  SECOND_ERASURE_DELAY_MS,
} from "../../consumer/erasure-second-pass.ts";
export { matches } from "../../consumer/handler.ts";
export { IDEMPOTENCY } from "../../idempotency/answer.ts";
export { blankAnswersWith } from "../../idempotency/blank-answers.ts";
export { type CommandKey, commandKey, runOnce } from "../../idempotency/command.ts";
export { RateGate } from "../../jobs/rate-gate.ts";
export {
  ERASED,
  type ErasedDoc,
  findErasedIds,
  isErased,
} from "../../outbox/erased-people.ts";
export { createTools } from "../../service/backbone-of-service.ts";
export { startStep } from "../../service/start-step.ts";
export { findOrderedProblem } from "../../settings.ts";

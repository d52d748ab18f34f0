/**
 * Deprecated exports of the entry point `/support`. They keep code for earlier releases working. Don't add new names
 * here.
 */

export { /** @deprecated */ erasePerson } from "../consumer/erase-person.ts";
export {
  /** @deprecated */ buildSecondErasureJob as forgetOnceMore,
  /** @deprecated */ defineSecondErasureJob as onceMoreJob,
  /** @deprecated */ SECOND_ERASURE_DELAY_MS as ONCE_MORE_AFTER_MS,
} from "../consumer/erasure-second-pass.ts";
export { /** @deprecated */ matches } from "../consumer/handler.ts";
export {
  /** @deprecated */ callInternal as askInside,
  /** @deprecated */ createCall as callOf,
} from "../contracts/call.ts";
export {
  /** @deprecated */ type Actions,
  /** @deprecated */ checkedAction,
  /** @deprecated */ requireOperator as operatorOf,
} from "../contracts/schema/checked-action.ts";
export { /** @deprecated */ IDEMPOTENCY } from "../idempotency/answer.ts";
export { /** @deprecated */ blankAnswersWith } from "../idempotency/blank-answers.ts";
export {
  /** @deprecated */ commandKey,
  /** @deprecated */ runOnce,
} from "../idempotency/command.ts";
export { /** @deprecated */ RateGate } from "../jobs/rate-gate.ts";
export {
  /** @deprecated */ matching,
  /** @deprecated */ readTogether,
} from "../mongo/batching/read-together.ts";
export { /** @deprecated */ WITHOUT_DEADLINE } from "../mongo/client.ts";
export { /** @deprecated */ dropIndexes } from "../mongo/drop-indexes.ts";
export {
  /** @deprecated */ MAX_TTL_SECONDS as FOR_EVER_S,
  /** @deprecated */ makeIndexes,
  /** @deprecated */ toTtlSeconds as lifeOf,
} from "../mongo/make-indexes.ts";
export {
  /** @deprecated */ type Migration,
  /** @deprecated */ Migrations,
} from "../mongo/migrations.ts";
export {
  /** @deprecated */ type Doc,
  /** @deprecated */ SessionCollection,
} from "../mongo/session-collection.ts";
export { /** @deprecated */ upgradeDocuments } from "../mongo/upgrade-documents.ts";
export {
  /** @deprecated */ ERASED,
  /** @deprecated */ type ErasedDoc,
  /** @deprecated */ findErasedIds as whoHasLeft,
  /** @deprecated */ isErased,
} from "../outbox/erased-people.ts";
export {
  /** @deprecated */ createTools as toolsOf,
} from "../service/backbone-of-service.ts";
export { /** @deprecated */ startStep } from "../service/start-step.ts";
export { /** @deprecated */ findOrderedProblem as orderedFault } from "../settings.ts";
export {
  /** @deprecated */ DURATION_BUCKETS as SECONDS,
  /** @deprecated */ type MetricDef,
  /** @deprecated */ type MetricName,
  /** @deprecated */ type MetricsOf,
  /** @deprecated */ type MetricTable,
} from "../telemetry/metric-table.ts";
export type {
  /** @deprecated */ Instrument,
  /** @deprecated */ MetricsOptions,
} from "../telemetry/metrics.ts";
export {
  /** @deprecated */ activeSpan,
  /** @deprecated */ inSpan,
  /** @deprecated */ type Span,
  /** @deprecated */ type SpanStart,
  /** @deprecated */ type Tracer,
  /** @deprecated */ traced,
  /** @deprecated */ withoutSpan,
  /** @deprecated */ withSpan,
} from "../telemetry/span.ts";
export {
  /** @deprecated */ getErrorCode as codeOf,
  /** @deprecated */ isAllDuplicateKeys,
  /** @deprecated */ isDuplicateKey,
  /** @deprecated */ isInfrastructureFailure,
  /** @deprecated */ isTransient as isPassing,
  /** @deprecated */ isWriteConflict,
  /** @deprecated */ messageOfError,
} from "../util/errors/failure.ts";
export {
  /** @deprecated */ armCrashPoint,
  /** @deprecated */ CRASH_POINTS,
  /** @deprecated */ isCrashSpec,
} from "../util/process/crash-point.ts";
export {
  /** @deprecated */ getLogContext as contextOf,
  /** @deprecated */ withLogContext,
} from "../util/process/log-context.ts";
export {
  /** @deprecated */ asActionParams as paramsOf,
  /** @deprecated */ asClass as classOf,
  /** @deprecated */ asMiddleware as middlewareOf,
  /** @deprecated */ asMixin as mixinOf,
  /** @deprecated */ asServiceSchema as serviceOf,
} from "../util/process/moleculer.ts";
export {
  /** @deprecated */ formatRepeatCount as timesMore,
  /** @deprecated */ Repeats,
  /** @deprecated */ toMessageKey as keyOf,
} from "../util/process/repeats.ts";
export {
  /** @deprecated */ checkAmqpUrl as amqpFault,
  /** @deprecated */ checkMongoUrl as mongoFault,
  /** @deprecated */ isRemotePlainAmqp as plainAmqp,
  /** @deprecated */ isRemotePlainMongo as plainMongo,
  /** @deprecated */ loadAmqpTlsFiles as tlsFilesOf,
  /** @deprecated */ loadMongoTlsFiles as mongoFilesOf,
  /** @deprecated */ parseAmqpUrls as amqpUrls,
} from "../util/servers/server-urls.ts";
export {
  /** @deprecated */ AMQP_TLS,
  /** @deprecated */ buildTlsHint as hintOfTls,
  /** @deprecated */ explainTlsError as tlsFault,
  /** @deprecated */ MONGO_TLS,
} from "../util/servers/tls-fault.ts";

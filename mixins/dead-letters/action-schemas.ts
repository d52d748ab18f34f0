/**
 * The schemas of the actions `{service}.deadLetters.*`, used by the services that offer these actions and by their
 * callers. If the option `tenantField` is set, each returned dead letter also has that field.
 */
import Type, { type Static } from "typebox";
import type { FieldsOf } from "../base/contracts/contract.ts";
import { nullable, oneOf, Time, text } from "../base/contracts/schema/fields.ts";
import { bulkActionSchemas } from "./bulk-action-schemas.ts";
import {
  DeadLetterId,
  filterFields,
  filterText,
  page,
  pagingFields,
  replayFields,
  Status,
} from "./fields.ts";

const SourceLocation = Type.String({
  description:
    "The file, line and column of the application's code that threw the error.",
});
const optionalTime = nullable(Time);

export const AuditStep = oneOf(
  "archived",
  "edited",
  "replayed",
  "resolved",
  "discarded",
  "restored",
  "dropped",
);
const idParams = { id: DeadLetterId };

export const DeadLetterItem = Type.Object({
  id: DeadLetterId,
  version: Type.Integer(),
  status: Status,
  consumer: Type.String(),
  eventId: nullable(Type.String()),
  eventType: Type.String(),
  code: Type.String(),
  message: Type.String(),
  place: Type.Optional(SourceLocation),
  compensatedAt: Type.Optional(Time),
  fingerprint: Type.String(),
  attempts: Type.Integer(),
  episode: Type.Integer(),
  bytes: Type.Integer(),
  edited: Type.Boolean(),
  reason: nullable(Type.String()),
  firstFailedAt: Time,
  deadAt: Time,
  createdAt: Time,
  updatedAt: Time,
});
export const AuditItem = Type.Object({
  id: Type.String(),
  deadLetterId: DeadLetterId,
  consumer: Type.String(),
  eventId: nullable(Type.String()),
  step: AuditStep,
  at: Time,
  actorId: Type.String(),
  detail: Type.Record(Type.String(), Type.Unknown()),
});
const ValidationSchema = Type.Object({
  ok: Type.Boolean(),
  code: nullable(Type.String()),
  message: nullable(Type.String()),
});
export const DeadLetterDetail = Type.Object({
  ...DeadLetterItem.properties,
  replayedAs: Type.Array(Type.String()),
  body: Type.String({ description: "The message's body, cut off after 256 KiB." }),
  bodyEncoding: oneOf("utf8", "base64"),
  bodyTruncated: Type.Boolean(),
  payload: Type.Unknown({
    description:
      "The event's payload. It is null if the body has no readable payload, or is larger than 256 KiB.",
  }),
  properties: Type.Record(Type.String(), Type.Unknown()),
  errors: Type.Array(
    Type.Object({
      attempt: Type.Integer(),
      episode: Type.Integer(),
      at: Time,
      code: Type.String(),
      message: Type.String(),
      place: Type.Optional(SourceLocation),
    }),
  ),
  audit: Type.Array(AuditItem),
  contract: ValidationSchema,
  legal: Type.Array(Type.String()),
});
export const Group = Type.Object({
  fingerprint: Type.String(),
  consumer: Type.String(),
  eventType: Type.String(),
  code: Type.String(),
  count: Type.Integer(),
  firstSeen: Time,
  lastSeen: Time,
  sample: Type.Object({ id: DeadLetterId, message: Type.String() }),
});
const DryRun = Type.Object({
  id: DeadLetterId,
  allowed: Type.Boolean(),
  refusal: nullable(Type.Object({ code: Type.String(), message: Type.String() })),
  contract: ValidationSchema,
  inbox: Type.Object({
    done: Type.Boolean(),
    handledAt: optionalTime,
    withinRetention: Type.Boolean(),
  }),
  queue: Type.String(),
  episode: Type.Integer(),
  eventId: nullable(Type.String()),
  eventType: Type.String(),
  body: Type.String(),
});

/** The parameters and the result of each action. */
export const deadLetterSchemas = {
  list: { params: { ...filterFields, ...pagingFields }, result: page(DeadLetterItem) },
  groups: { params: filterFields, result: Type.Object({ items: Type.Array(Group) }) },
  show: { params: idParams, result: DeadLetterDetail },
  edit: {
    params: {
      ...idParams,
      payload: Type.Optional(
        Type.Object({}, { description: "The complete new payload." }),
      ),
      body: Type.Optional(
        Type.Object(
          {},
          {
            description:
              "The complete event, if the current body has no readable envelope.",
          },
        ),
      ),
    },
    result: DeadLetterDetail,
  },
  dryRun: { params: { ...idParams, ...replayFields }, result: DryRun },
  replay: { params: { ...idParams, ...replayFields }, result: DeadLetterDetail },
  discard: { params: { ...idParams, reason: text(500) }, result: DeadLetterDetail },
  restore: { params: idParams, result: DeadLetterDetail },
  audit: {
    params: {
      consumer: filterFields.consumer,
      deadLetterId: Type.Optional(DeadLetterId),
      actorId: Type.Optional(filterText("Only the steps that this operator has taken.")),
      step: Type.Optional(AuditStep),
      ...pagingFields,
    },
    result: page(AuditItem),
  },
  ...bulkActionSchemas,
} as const;
export type DeadLetterSchemas = typeof deadLetterSchemas;
export type DeadLetterAction = keyof DeadLetterSchemas;
export type DeadLetterParams<Q extends DeadLetterAction> = FieldsOf<
  DeadLetterSchemas[Q]["params"]
>;
export type DeadLetterResult<Q extends DeadLetterAction> = Static<
  DeadLetterSchemas[Q]["result"]
>;

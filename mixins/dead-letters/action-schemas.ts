/**
 * Schemas of the actions on dead letters, used by the owners' internal actions (`{service}.deadLetters.*`) and by
 * those who call them. A letter also has the field of its tenant, if there is one (`tenant.ts`).
 */
import Type, { type Static } from "typebox";
import type { FieldsOf } from "../contracts/contract.ts";
import { nullable, oneOf, Time, text } from "../contracts/schema/fields.ts";
import { bulkActionSchemas } from "./bulk-action-schemas.ts";
import {
  DeadLetterId,
  filterFields,
  page,
  paging,
  replayFields,
  Status,
  word,
} from "./fields.ts";

const Place = Type.String({ description: "File, line and column in the program." });
const optionalTime = nullable(Time);

export const Step = oneOf(
  "archived",
  "edited",
  "replayed",
  "resolved",
  "discarded",
  "restored",
  "dropped",
);
const target = { id: DeadLetterId };

export const Item = Type.Object({
  id: DeadLetterId,
  version: Type.Integer(),
  status: Status,
  consumer: Type.String(),
  eventId: nullable(Type.String()),
  eventType: Type.String(),
  code: Type.String(),
  message: Type.String(),
  place: Type.Optional(Place),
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
  step: Step,
  at: Time,
  actorId: Type.String(),
  detail: Type.Record(Type.String(), Type.Unknown()),
});
const VerdictSchema = Type.Object({
  ok: Type.Boolean(),
  code: nullable(Type.String()),
  message: nullable(Type.String()),
});
export const Detail = Type.Object({
  ...Item.properties,
  replayedAs: Type.Array(Type.String()),
  body: Type.String({ description: "Limited to 256 KiB." }),
  bodyEncoding: oneOf("utf8", "base64"),
  bodyTruncated: Type.Boolean(),
  payload: Type.Unknown({ description: "null if the envelope is not readable." }),
  properties: Type.Record(Type.String(), Type.Unknown()),
  errors: Type.Array(
    Type.Object({
      attempt: Type.Integer(),
      episode: Type.Integer(),
      at: Time,
      code: Type.String(),
      message: Type.String(),
      place: Type.Optional(Place),
    }),
  ),
  audit: Type.Array(AuditItem),
  contract: VerdictSchema,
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
  contract: VerdictSchema,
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

/** Parameters and result of each action. */
export const deadLetterSchemas = {
  list: { params: { ...filterFields, ...paging }, result: page(Item) },
  groups: { params: filterFields, result: Type.Object({ items: Type.Array(Group) }) },
  show: { params: target, result: Detail },
  edit: {
    params: {
      ...target,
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
    result: Detail,
  },
  dryRun: { params: { ...target, ...replayFields }, result: DryRun },
  replay: { params: { ...target, ...replayFields }, result: Detail },
  discard: { params: { ...target, reason: text(500) }, result: Detail },
  restore: { params: target, result: Detail },
  audit: {
    params: {
      consumer: Type.Optional(word),
      deadLetterId: Type.Optional(DeadLetterId),
      actorId: Type.Optional(word),
      step: Type.Optional(Step),
      ...paging,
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
export type Answer<Q extends DeadLetterAction> = Static<DeadLetterSchemas[Q]["result"]>;

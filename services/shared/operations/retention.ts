/**
 * The schemas with which a service reports the data that it deletes automatically. They are used by the action
 * `{service}.retained`, by the REST routes of the `ops` service, and by the REPL.
 */
import Type, { type Static } from "typebox";
import { closed, nullable, oneOf, Time } from "#backbone/contracts";

export const RetentionSetting = oneOf(
  "OUTBOX_RETENTION_DAYS",
  "INBOX_RETENTION_DAYS",
  "EVENT_LOG_RETENTION_DAYS",
  "DEAD_LETTER_RETENTION_DAYS",
  "NOTIFICATION_RETENTION_DAYS",
);

export const RetentionParams = Type.Object(
  {
    setting: Type.Optional(RetentionSetting),
    days: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: 3_650,
        description:
          "Previews a retention period of this many days: the response counts the documents that would be deleted immediately. It applies to `setting`, or to all settings if none is given.",
      }),
    ),
  },
  closed,
);

export const RetentionReportSchema = Type.Object({
  service: Type.String(),
  collection: Type.String(),
  what: Type.String(),
  setting: nullable(RetentionSetting),
  keptDays: nullable(
    Type.Number({
      description:
        "The number of days for which documents are kept. 0 means for ever, and null means that each document has its own expiry time.",
    }),
  ),
  documents: Type.Integer({
    description: "The approximate number of documents in the collection.",
  }),
  oldestAt: nullable(Time),
  goes: Type.Integer({
    description:
      "The number of documents that will be deleted within a day. If the request has `days`, it is the number that this retention period would delete immediately.",
  }),
});

export type RetentionQuery = Static<typeof RetentionParams>;
export type RetentionReport = Static<typeof RetentionReportSchema>;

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
          "Preview: what would be deleted immediately with this retention period, for one setting or for all.",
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
      description: "0: for ever. null: each document has its own expiry.",
    }),
  ),
  documents: Type.Integer({ description: "About." }),
  oldestAt: nullable(Time),
  goes: Type.Integer({
    description: "Documents that expire within a day, or with `days`: immediately.",
  }),
});

export type RetentionQuery = Static<typeof RetentionParams>;
export type RetentionReport = Static<typeof RetentionReportSchema>;

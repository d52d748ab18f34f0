/** How a service reports what it deletes automatically: `{service}.retained`, REST (services/ops) and the REPL. */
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

export const RetainedSchema = Type.Object({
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

export type RetentionQuestion = Static<typeof RetentionParams>;
export type Retained = Static<typeof RetainedSchema>;

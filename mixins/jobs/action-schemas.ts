/** The schemas of the actions on jobs, used by the services that offer these actions and by their callers. */
import Type, { type Static } from "typebox";
import {
  closed,
  described,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "../base/contracts/schema/fields.ts";

const Status = oneOf("open", "retried", "discarded");
const Kind = Type.String({ minLength: 1, maxLength: 200 });
const ErrorReportSchema = Type.Object({
  code: Type.String(),
  message: Type.String(),
  place: Type.Optional(
    Type.String({
      description:
        "The file, line and column of the application's code that threw the error",
    }),
  ),
});

export const ListJobsParams = Type.Object(
  {
    status: Type.Optional(Status),
    kind: Type.Optional(Kind),
    limit: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: 500,
        description: "The maximum number of jobs from each service, 100 by default",
      }),
    ),
  },
  closed,
);
export const RunNowParams = Type.Object({ kind: Kind }, closed);
export const RetryJobParams = Type.Object({ id: Id }, closed);
export const DiscardJobParams = Type.Object({ id: Id, reason: text(500) }, closed);

const Key = Type.String({ maxLength: 2_000 });
export const ListWaitingJobsParams = Type.Object(
  {
    kind: Kind,
    key: Type.Optional(described(Key, "Only the jobs whose key begins with this string")),
    limit: ListJobsParams.properties.limit,
  },
  closed,
);
export const RunJobParams = Type.Object(
  { kind: Kind, key: Key, reason: Type.Optional(text(500)) },
  closed,
);
export const CancelJobParams = Type.Object(
  { kind: Kind, key: Key, reason: text(500) },
  closed,
);

export const WaitingJobSchema = Type.Object({
  service: Type.String(),
  kind: Type.String(),
  key: Type.String(),
  dueAt: Time,
  isRunning: Type.Boolean(),
  failures: Type.Integer(),
  lastErrorCode: nullable(Type.String()),
  requestId: nullable(Type.String()),
});

export const FailedJobSchema = Type.Object({
  id: Type.String(),
  service: Type.String(),
  kind: Type.String(),
  key: Type.String(),
  status: Status,
  failures: Type.Integer(),
  error: ErrorReportSchema,
  giveUpError: nullable(ErrorReportSchema),
  failedAt: Time,
  isErased: Type.Boolean({
    description:
      "Whether the job's data were erased together with a person's data. Such a job can't be retried",
  }),
  closedAt: nullable(Time),
  closedBy: nullable(Type.String()),
  reason: nullable(Type.String()),
});

export type ListJobs = Static<typeof ListJobsParams>;
export type FailedJob = Static<typeof FailedJobSchema>;
export type ListWaitingJobs = Static<typeof ListWaitingJobsParams>;
export type WaitingJob = Static<typeof WaitingJobSchema>;

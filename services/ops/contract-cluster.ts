/**
 * The operators' actions for the state of the cluster: recent metrics, nodes, background jobs, and the names for ids
 * that appear in logs.
 */

import Type from "typebox";
import {
  bulkSchemas,
  CancelJobParams,
  DiscardJobParams,
  FailedJobSchema,
  ListJobsParams,
  ListWaitingJobsParams,
  RunJobParams,
  RunNowParams,
  WaitingJobSchema,
} from "#backbone/operations";
import { action } from "#shared/contract";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";

const { unavailable } = bulkSchemas;

const count = Type.Integer({ minimum: 0 });
const perSecond = Type.Number({ minimum: 0 });

const Minute = Type.Object({
  at: Time,
  seconds: Type.Integer({
    description:
      "The number of seconds that this entry covers. It is less than 60 for the current minute.",
  }),
  eventsPerSecond: perSecond,
  relayLagSeconds: Type.Number({
    description:
      "The highest age that the oldest unpublished event reached in this minute.",
  }),
  queued: Type.Integer({
    description:
      "The highest number of messages that waited for their consumers in this minute.",
  }),
  retries: count,
  deadLetters: count,
  requestsPerSecond: Type.Number({
    minimum: 0,
    description:
      "The rate of requests from people and apps. Operators' requests are not counted.",
  }),
  failures: Type.Integer({
    minimum: 0,
    description: "The number of requests that got a 5xx response.",
  }),
  p99Seconds: nullable(
    Type.Number({
      description:
        "The duration that 99 % of the requests stayed below, or null if there were no requests.",
    }),
  ),
});

const Node = Type.Object({
  id: Type.String(),
  state: described(
    oneOf("up", "silent", "gone"),
    "`silent` means that the node sends heartbeats but does not respond to calls. `gone` means that it has left the cluster in the last few minutes.",
  ),
  version: nullable(Type.String({ description: "Version of this product." })),
  runtime: nullable(Type.String({ description: "The version of Node.js." })),
  hostname: nullable(Type.String()),
  services: Type.Array(Type.String()),
  startedAt: nullable(Time),
  memoryBytes: nullable(
    Type.Integer({ description: "Memory of the process (resident set size)." }),
  ),
  cpuPercent: nullable(
    Type.Number({ description: "CPU load of the machine during the last minute." }),
  ),
});

const Problem = Type.Object({
  code: Type.String(),
  subject: Type.String({
    description: "The queue, service or server that has the problem.",
  }),
  message: Type.String(),
  remedy: Type.String(),
});

const JobOwner = Type.String({
  minLength: 1,
  maxLength: 60,
  description: "The service that the job belongs to.",
});

const JobsOfKind = Type.Object({
  service: Type.String(),
  kind: Type.String(),
  later: Type.Integer({ description: "The number of jobs that are not due yet." }),
  due: Type.Integer({
    description: "The number of due jobs that wait for a free worker.",
  }),
  running: count,
  failed: Type.Integer({
    description:
      "The number of jobs that have failed permanently, and wait for an operator.",
  }),
  failing: Type.Integer({
    description:
      "The number of jobs that have failed at least once, whatever their current state.",
  }),
  nextAt: nullable(Time),
  lastError: nullable(
    Type.Object({ code: Type.String(), message: Type.String(), at: Time }),
  ),
  schedule: Type.Optional(
    Type.Object({
      cron: Type.String(),
      timeZone: Type.String(),
      nextAt: nullable(Time),
      lastRun: nullable(Type.Object({ endedAt: Time, result: oneOf("done", "failed") })),
    }),
  ),
});

export const OVERVIEW_PARTS = [
  "metrics",
  "queues",
  "relays",
  "deadLetters",
  "sagas",
  "billing",
  "flow",
] as const;
export type OverviewPart = (typeof OVERVIEW_PARTS)[number];
const Part = oneOf(...OVERVIEW_PARTS);

export const clusterActions = {
  overview: action({
    summary: "Stream the parts of the console's Overview as server-sent events",
    access: "observer",
    params: {
      parts: Type.Optional(
        Type.Array(Part, {
          minItems: 1,
          maxItems: OVERVIEW_PARTS.length,
          uniqueItems: true,
          description:
            "The parts to send in addition to `health`. By default, all are sent.",
        }),
      ),
    },
    result: Type.Object({
      items: Type.Array(Type.Object({ part: Part, value: Type.Unknown() })),
    }),
    rest: {
      method: "GET",
      path: "/ops/overview",
      eventStream: "overview",
      perMinute: 120,
    },
  }),
  metrics: action({
    summary: "Return the metrics of the last hour, or of up to a day, by minute",
    access: "observer",
    params: { minutes: Type.Optional(Type.Integer({ minimum: 1, maximum: 1_440 })) },
    result: Type.Object({ items: Type.Array(Minute) }),
    rest: { method: "GET", path: "/ops/metrics" },
  }),
  problems: action({
    summary:
      "List the current problems, such as stuck work, each with its cause and its remedy",
    access: "observer",
    params: {},
    result: Type.Object({ items: Type.Array(Problem) }),
    rest: { method: "GET", path: "/ops/problems" },
  }),
  nodes: action({
    summary: "List the nodes of the cluster with version, memory, uptime and services",
    access: "observer",
    params: {},
    result: Type.Object({ items: Type.Array(Node) }),
    rest: { method: "GET", path: "/ops/nodes" },
  }),
  jobs: action({
    summary:
      "Count the waiting, running and failing background jobs and timers of each job type",
    access: "observer",
    params: {},
    result: Type.Object({ items: Type.Array(JobsOfKind), unavailable }),
    rest: { method: "GET", path: "/ops/jobs" },
  }),
  runSchedule: action({
    summary: "Run a schedule now, unless one of its runs has not ended",
    access: "admin",
    params: { service: JobOwner, ...RunNowParams.properties },
    result: Type.Object({ service: Type.String(), kind: Type.String(), dueAt: Time }),
    rest: { method: "POST", path: "/ops/jobs/run" },
  }),
  listWaitingJobs: action({
    summary: "List the waiting and running jobs of one type, without their data",
    access: "observer",
    params: { ...ListWaitingJobsParams.properties, service: Type.Optional(JobOwner) },
    result: Type.Object({ items: Type.Array(WaitingJobSchema), unavailable }),
    rest: { method: "GET", path: "/ops/jobs/waiting" },
  }),
  runWaitingJob: action({
    summary: "Run a waiting job now, and record this among the retried jobs",
    access: "admin",
    params: { service: JobOwner, ...RunJobParams.properties },
    result: FailedJobSchema,
    rest: { method: "POST", path: "/ops/jobs/waiting/run" },
  }),
  cancelWaitingJob: action({
    summary: "Cancel a waiting job for good, and record this among the discarded jobs",
    access: "admin",
    params: { service: JobOwner, ...CancelJobParams.properties },
    result: FailedJobSchema,
    rest: { method: "POST", path: "/ops/jobs/waiting/cancel" },
  }),
  listFailedJobs: action({
    summary:
      "List the jobs that have failed permanently, with the reason, or those that were retried or discarded",
    access: "observer",
    params: { ...ListJobsParams.properties, service: Type.Optional(JobOwner) },
    result: Type.Object({ items: Type.Array(FailedJobSchema), unavailable }),
    rest: { method: "GET", path: "/ops/jobs/failed" },
  }),
  retryFailedJob: action({
    summary: "Retry a job that has failed permanently, after the cause was fixed",
    access: "admin",
    params: { service: JobOwner, id: Id },
    result: FailedJobSchema,
    rest: { method: "POST", path: "/ops/jobs/{service}/{id}/retry" },
  }),
  discardFailedJob: action({
    summary: "Discard a job that has failed permanently, with a reason",
    access: "admin",
    params: { service: JobOwner, ...DiscardJobParams.properties },
    result: FailedJobSchema,
    rest: { method: "POST", path: "/ops/jobs/{service}/{id}/discard" },
  }),
  names: action({
    summary: "Return the names of people and buildings for ids found in logs",
    access: "observer",
    params: { ids: Type.Array(Id, { minItems: 1, maxItems: 100 }) },
    result: Type.Object({
      items: Type.Array(
        Type.Object({ id: Id, kind: oneOf("person", "building"), name: Type.String() }),
      ),
    }),
    rest: { method: "GET", path: "/ops/names" },
  }),
};

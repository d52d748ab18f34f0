/** The operators' actions that show the flow of events through the installation, and that pause consumers and jobs. */
import Type from "typebox";
import {
  ListPausesParams,
  PauseParams,
  PauseSchema,
  ResumeParams,
} from "#backbone/operations";
import { action } from "#shared/contract";
import { nullable } from "#shared/fields";

const Names = Type.Array(Type.String());
const perMinute = Type.Number({
  description: "The number of events in the last minute.",
});

const Queue = Type.Object({
  service: Type.String(),
  name: Type.String(),
  bindings: Names,
  consumers: Type.Integer(),
  pause: nullable(Type.Pick(PauseSchema, ["reason", "pausedBy", "pausedAt"])),
  waiting: Type.Integer(),
  retrying: Type.Integer({
    description: "The number of events in the service's retry queues.",
  }),
  perMinute,
  failuresPerMinute: Type.Number(),
  handlingMs: nullable(
    Type.Number({
      description: "The mean duration of a handler's transaction, in milliseconds.",
    }),
  ),
  deadLetters: Type.Integer({ description: "The number of open dead letters." }),
});

const PauseEffect = Type.Object({
  service: Type.String(),
  kind: PauseSchema.properties.kind,
  effect: Type.String({ description: "What a pause would stop, in one sentence." }),
});

export const flowActions = {
  flow: action({
    summary:
      "Show who publishes and who gets each event type, and each queue's rate, depth and processing time",
    access: "observer",
    params: {},
    result: Type.Object({
      exchange: Type.String(),
      publishers: Type.Array(Type.Object({ service: Type.String(), perMinute })),
      events: Type.Array(
        Type.Object({
          eventType: Type.String(),
          publishers: Names,
          consumers: Names,
          perMinute,
        }),
      ),
      waitingInOutboxes: Type.Optional(Type.Integer()),
      queues: Type.Array(Queue),
    }),
    rest: { method: "GET", path: "/ops/flow" },
  }),
  pauses: action({
    summary: "List what is paused, and the history of pauses, newest first",
    access: "observer",
    params: ListPausesParams.properties,
    result: Type.Object({
      items: Type.Array(PauseSchema),
      history: Type.Array(PauseSchema),
      effects: Type.Optional(Type.Array(PauseEffect)),
    }),
    rest: { method: "GET", path: "/ops/pauses" },
  }),
  pause: action({
    summary: "Pause a service's consumer, or one of its job types, on all nodes",
    access: "admin",
    params: PauseParams.properties,
    result: Type.Object({
      ...PauseSchema.properties,
      warning: nullable(
        Type.String({
          description: "Explains why some work continues despite the pause.",
        }),
      ),
    }),
    rest: { method: "POST", path: "/ops/pauses" },
  }),
  resume: action({
    summary: "End a pause",
    access: "admin",
    params: ResumeParams.properties,
    result: PauseSchema,
    rest: { method: "POST", path: "/ops/pauses/resume" },
  }),
  retire: action({
    summary:
      "Take a service or a schedule that is gone for good out of the installation's record",
    access: "admin",
    params: { service: Type.String(), kind: PauseParams.properties.kind },
    result: Type.Object({ retired: Type.Boolean() }),
  }),
};

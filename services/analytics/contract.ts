/** The contract of the service `analytics`, which logs all events and shows operators how each event was handled. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { type ActionsOf, action, defineContract, type EventsOf } from "#shared/contract";
import {
  described,
  exportPerson,
  Id,
  nullable,
  oneOf,
  reference,
  Time,
} from "#shared/fields";
import { settings } from "./contract-settings.ts";
import { SagaReference, sagaActions, sagaEvents } from "./saga/contract.ts";
import { InterventionSchema, SagaKindSchema, WaitSchema } from "./saga/schemas.ts";

const filterText = (description: string) => Type.Optional(reference(1, 200, description));
const EventTypeFilter = filterText("Only this event type, such as `unit.updated`.");

const eventFields = {
  eventId: Type.String(),
  eventType: Type.String(),
  version: Type.String(),
  timestamp: Time,
  producer: nullable(Type.String()),
  correlationId: nullable(Type.String()),
  causationId: nullable(Type.String()),
  actorId: nullable(Type.String()),
  aggregateId: nullable(Type.String()),
  aggregateVersion: nullable(Type.Integer()),
  buildingId: nullable(Type.String()),
};
/**
 * An event as it appears in lists. The payload is left out because it may hold personal data. It is shown only when a
 * single event is requested.
 */
const LoggedEvent = Type.Object({ ...eventFields, receivedAt: Time });

const Failure = Type.Object({
  attempt: Type.Integer(),
  episode: Type.Integer(),
  at: Time,
  code: Type.String(),
  message: Type.String(),
});
const ConsumerHistory = Type.Object({
  service: Type.String(),
  state: described(
    oneOf(
      "done",
      "ignored",
      "waiting",
      "retrying",
      "dead",
      "replaying",
      "discarded",
      "unknown",
    ),
    "How far this consumer has got with the event. `ignored` means that the service receives the event but has no handler for it. `unknown` means that the service did not respond.",
  ),
  handledAt: nullable(Time),
  /** The number of the attempt that succeeded, or null if the event has not been handled. */
  attempt: nullable(Type.Integer()),
  episode: nullable(Type.Integer()),
  failures: Type.Array(Failure),
  deadLetter: nullable(
    Type.Object({
      id: Type.String(),
      status: Type.String(),
      code: Type.String(),
      edited: Type.Boolean(),
      deadAt: Time,
      compensatedAt: nullable(Time),
      replayedAs: Type.Array(Type.String()),
    }),
  ),
});
const Step = Type.Object({
  at: Time,
  service: Type.String(),
  step: Type.String(),
  actorId: Type.String(),
  detail: Type.Record(Type.String(), Type.Unknown()),
});
const EventHistory = Type.Object({
  ...eventFields,
  receivedAt: nullable(Time),
  payload: Type.Unknown({
    description:
      "The event's payload, in the version that was current when the event was logged. It is null if neither the event log nor the publisher's outbox has the event.",
  }),
  committed: nullable(Type.Object({ service: Type.String(), at: Time })),
  published: Type.Object({
    state: oneOf("published", "delayed", "pending", "unroutable", "failed", "unknown"),
    at: nullable(Time),
    reason: nullable(Type.String()),
  }),
  consumers: Type.Array(ConsumerHistory),
  replays: Type.Array(
    Type.Object({ service: Type.String(), publishedAt: nullable(Time) }),
  ),
  /**
   * What has been done with the event and its dead letters in all services, such as edits, replays and republishing,
   * oldest first.
   */
  history: Type.Array(Step),
  unavailable: Type.Array(Type.String(), {
    description:
      "The services that did not respond. Their records are missing from this history.",
  }),
});

const StorySchema = Type.Object({
  id: Type.String({ description: "Id of the booking, quote or invoice." }),
  kind: SagaKindSchema,
  state: described(
    oneOf("running", "stuck", "done"),
    "The state of the saga. It is `stuck` if the step that it waits for is overdue.",
  ),
  steps: Type.Array(
    Type.Object({
      at: Time,
      eventId: Type.String(),
      eventType: Type.String(),
      step: Type.String(),
      outcome: described(
        oneOf("ok", "failed", "compensated"),
        "The outcome of the step. `compensated` means that the step has undone earlier steps, as a cancellation or refund does.",
      ),
      actorId: nullable(Type.String()),
    }),
  ),
  waitsFor: WaitSchema,
  intervention: InterventionSchema,
});

const timeRange = { from: Type.Optional(Time), to: Type.Optional(Time) };

export const analytics = defineContract({
  service: "analytics",
  summary: "Event log, daily counts, and the history of every event.",
  settings,
  processing: {
    purpose:
      "Operators can see how each event was handled, and what an error has affected.",
    afterDeletion:
      "Daily counts, and events from which the person's texts are erased. Events about orders and about other people's comments keep the title of the listing or post, which says what they are about.",
    expires: {
      events: { what: "the event log", setting: "EVENT_LOG_RETENTION_DAYS" },
      sagas: {
        what: "the next expected step of a process that spans services, such as a paid booking",
        setting: "EVENT_LOG_RETENTION_DAYS",
      },
    },
  },
  schemas: { LoggedEvent, EventBiography: EventHistory },
  events: sagaEvents,
  whilePaused: "The event log, the buildings' audit and the daily counts fall behind.",
  consumes: ["#"],
  actions: {
    listEvents: action({
      summary: "List events, newest first",
      access: "observer",
      params: {
        eventType: EventTypeFilter,
        correlationId: filterText(
          "Only events with this correlation id. The events that a request causes have its `X-Request-Id` as their correlation id.",
        ),
        aggregateId: filterText(
          "Only events about the object with this id, such as a ticket or a booking.",
        ),
        shortId: Type.Optional(
          Type.String({
            pattern: "^[0-9a-f]{8}$",
            errorMessage: "must be the last eight characters of an id, in lower case",
            description:
              "Only events whose own id, request, object, actor or building ends in these characters. It searches the newest 100,000 events.",
          }),
        ),
        ...timeRange,
        ...pagingParams,
      },
      result: pageOf(LoggedEvent),
      rest: { method: "GET", path: "/ops/events" },
    }),
    showEvent: action({
      summary:
        "Show the complete history of an event: commit, publication, attempts per consumer, dead letters, edits and replays",
      access: "observer",
      params: { eventId: Id },
      result: EventHistory,
      rest: { method: "GET", path: "/ops/events/{eventId}" },
    }),
    showSaga: action({
      summary:
        "Show all events of a correlation id in order, and the steps of the booking, job or house fee they belong to",
      access: "observer",
      params: { correlationId: SagaReference },
      result: Type.Object({
        correlationId: Type.String(),
        items: Type.Array(LoggedEvent),
        truncated: Type.Boolean(),
        story: nullable(StorySchema),
      }),
      rest: { method: "GET", path: "/ops/sagas/{correlationId}" },
    }),
    ...sagaActions,
    listBuildingAudit: action({
      summary:
        "List the changes in a building, newest first: units, codes, contacts, roles and residents",
      access: "manager",
      params: { id: Id, action: EventTypeFilter, ...pagingParams },
      result: pageOf(
        Type.Object({
          id: Id,
          action: Type.String({ description: "Event type, such as `unit.updated`." }),
          at: Time,
          actorId: nullable(Type.String()),
          actorName: nullable(
            Type.String({
              description:
                "The actor's display name. It is null if their account has been deleted, or if the system made the change.",
            }),
          ),
          detail: Type.Record(Type.String(), Type.Unknown()),
        }),
      ),
      rest: { method: "GET", path: "/buildings/{id}/audit" },
    }),
    buildingCounts: action({
      summary: "Count the events of a building by day and type",
      access: "manager",
      params: { id: Id, ...timeRange, ...pagingParams },
      result: pageOf(
        Type.Object({
          day: Type.String(),
          eventType: Type.String(),
          count: Type.Integer(),
        }),
      ),
      rest: { method: "GET", path: "/buildings/{id}/counts" },
    }),
    exportPerson: exportPerson({ events: Type.Array(LoggedEvent) }),
    readLog: action({
      summary:
        "List events with payloads in their current versions, oldest first, to rebuild data from them",
      access: "internal",
      params: {
        eventTypes: Type.Array(Type.String(), { minItems: 1, maxItems: 50 }),
        cursor: Type.Optional(Type.String()),
        limit: Type.Integer({ minimum: 1, maximum: 1_000 }),
      },
      result: pageOf(
        Type.Object({
          eventId: Type.String(),
          eventType: Type.String(),
          timestamp: Time,
          payload: Type.Unknown(),
        }),
      ),
    }),
    dailyCounts: action({
      summary: "Count events by day, building and type",
      access: "observer",
      params: {
        buildingId: filterText("Only the counts of this building."),
        eventType: EventTypeFilter,
        ...timeRange,
        ...pagingParams,
      },
      result: pageOf(
        Type.Object({
          day: Type.String(),
          buildingId: nullable(Type.String()),
          eventType: Type.String(),
          count: Type.Integer(),
        }),
      ),
      rest: { method: "GET", path: "/ops/counts" },
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof analytics> {}
  interface ActionTypes extends ActionsOf<typeof analytics> {}
}

/** An incident is one fault that affects many people, with one notice to all of them. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { byId, command, creation, Id } from "#shared/fields";
import { Reason } from "../schemas.ts";
import {
  ExpectedEnd,
  IncidentSchema,
  IncidentStatusSchema,
  IncidentText,
  IncidentTitle,
  Units,
} from "./schemas.ts";

const head = {
  incidentId: Id,
  buildingId: Id,
  unitIds: Type.Array(Id, { description: "Empty: the whole building." }),
  title: Type.String(),
  actorId: Type.String(),
  version: Type.Integer(),
};
const ticketIds = Type.Array(Id, { maxItems: 100, uniqueItems: true });

export const incidentEvents = {
  "incident.created": event({ ...head, text: Type.String() }),
  "incident.status_changed": event({
    ...head,
    from: IncidentStatusSchema,
    to: IncidentStatusSchema,
    resolution: Type.String(),
  }),
};

export const incidentActions = {
  createIncident: action({
    summary:
      "Notify everybody affected by a fault once, and link the tickets that report it",
    access: "staff",
    params: {
      id: Id,
      title: IncidentTitle,
      text: IncidentText,
      unitIds: Type.Optional(Units),
      expectedEndAt: Type.Optional(ExpectedEnd),
      ticketIds: Type.Optional(ticketIds),
    },
    result: IncidentSchema,
    rest: creation("/buildings/{id}/incidents", "/incidents/{id}", { perMinute: 60 }),
  }),
  listIncidents: action({
    summary:
      "List the incidents of a building, newest first. Residents see those of the building and of their units",
    access: "user",
    params: { id: Id, status: Type.Optional(IncidentStatusSchema), ...pagingParams },
    result: pageOf(IncidentSchema),
    rest: { method: "GET", path: "/buildings/{id}/incidents" },
  }),
  getIncident: action({
    summary: "One incident",
    access: "user",
    params: byId,
    result: IncidentSchema,
    rest: { method: "GET", path: "/incidents/{id}" },
  }),
  updateIncident: action({
    summary:
      "Change the text or expected end of an open incident; nobody is notified again",
    access: "staff",
    params: {
      id: Id,
      title: Type.Optional(IncidentTitle),
      text: Type.Optional(IncidentText),
      expectedEndAt: Type.Optional(ExpectedEnd),
    },
    result: IncidentSchema,
    rest: { method: "PATCH", path: "/incidents/{id}" },
  }),
  linkTickets: action({
    summary: "Link tickets to an open incident; they are resolved with it",
    access: "staff",
    params: { id: Id, ticketIds },
    result: IncidentSchema,
    rest: command("/incidents/{id}/tickets"),
  }),
  resolveIncident: action({
    summary: "Resolve an incident and its tickets, and notify everybody affected",
    access: "staff",
    params: { id: Id, resolution: Reason },
    result: IncidentSchema,
    rest: command("/incidents/{id}/resolve"),
  }),
};

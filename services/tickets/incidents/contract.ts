/**
 * The events and actions for incidents. An incident is a fault that affects many residents, such as a broken boiler,
 * and they all get one notification about it.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { byId, command, creation, Id } from "#shared/fields";
import { dangerIds, Reason } from "../schemas.ts";
import {
  AffectedUnits,
  ExpectedEnd,
  IncidentSchema,
  IncidentStatusSchema,
  IncidentText,
  IncidentTitle,
} from "./schemas.ts";

const incidentFields = {
  incidentId: Id,
  buildingId: Id,
  unitIds: Type.Array(Id, {
    description: "The affected units. An empty list means the whole building.",
  }),
  title: Type.String(),
  actorId: Type.String(),
  version: Type.Integer(),
};
const ticketIds = Type.Array(Id, { maxItems: 100, uniqueItems: true });

export const incidentEvents = {
  "incident.created": event({ ...incidentFields, text: Type.String() }),
  "incident.updated": event({
    ...incidentFields,
    text: Type.String(),
    formerUnitIds: Type.Array(Id, {
      description:
        "The affected units before the change. The event is published only if they have changed.",
    }),
  }),
  "incident.status_changed": event({
    ...incidentFields,
    from: IncidentStatusSchema,
    to: IncidentStatusSchema,
    resolution: Type.String(),
  }),
};

export const incidentActions = {
  createIncident: action({
    summary:
      "Create an incident for a fault that affects several people. Everybody affected is notified once, and the tickets in `ticketIds` are linked to it",
    access: "staff",
    params: {
      id: Id,
      title: IncidentTitle,
      text: IncidentText,
      unitIds: Type.Optional(AffectedUnits),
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
    summary: "Show an incident",
    access: "user",
    params: byId,
    result: IncidentSchema,
    rest: { method: "GET", path: "/incidents/{id}" },
  }),
  updateIncident: action({
    summary:
      "Change the text, units or expected end of an open incident. Only those who are newly affected are notified",
    access: "staff",
    params: {
      id: Id,
      title: Type.Optional(IncidentTitle),
      text: Type.Optional(IncidentText),
      unitIds: Type.Optional(AffectedUnits),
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
    params: { id: Id, resolution: Reason, dangerIds },
    result: IncidentSchema,
    rest: command("/incidents/{id}/resolve"),
  }),
};

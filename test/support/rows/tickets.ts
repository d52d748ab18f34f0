/** Rows of the authorization matrix: tickets and the service desk. */

import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import { PNG } from "#harness/product";
import { building, idOf, MANAGER, MEMBER, type Outcomes, type Row, SELF } from "./row.ts";

const STAFF: Outcomes = {
  ok: ["staffA", "managerA", "admin"],
  404: ["managerB"],
  others: 403,
};
/** Staff of any building get 2xx, because foreign tickets are refused inside the answer. */
const STAFF_ANYWHERE: Outcomes = {
  ok: ["staffA", "managerA", "managerB", "admin"],
  others: 403,
};
const SEES_TICKETS: Outcomes = {
  ok: ["residentA", "staffA", "managerA", "admin"],
  others: 404,
};
const ticket = async ({ as, unitId }: MatrixFixture) =>
  (
    await as("residentA").post("/tickets", {
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    })
  ).body;
const view = async ({ as }: MatrixFixture) =>
  (await as("staffA").post("/ticket-views", { name: "Mine" })).body;
const area = async ({ as, buildingId }: MatrixFixture) =>
  (await as("managerA").post(`/buildings/${buildingId}/common-areas`, { name: newId() }))
    .body;
const team = async ({ as, buildingId }: MatrixFixture) =>
  (await as("managerA").post(`/buildings/${buildingId}/teams`, { name: "Night" })).body;
const OUTAGE = { title: "No power", text: "We are looking for the fault." };
const incident = async ({ as, buildingId }: MatrixFixture) =>
  (await as("staffA").post(`/buildings/${buildingId}/incidents`, OUTAGE)).body;

export const ticketRows: Record<string, Row> = {
  "tickets.checkDanger": { gets: SELF, asks: () => ({ text: "It smells of gas." }) },
  "tickets.create": {
    gets: SEES_TICKETS,
    asks: ({ unitId }) => ({
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    }),
  },
  "tickets.list": {
    gets: SEES_TICKETS,
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "tickets.get": { gets: SEES_TICKETS, asks: idOf(ticket) },
  "tickets.update": {
    gets: SEES_TICKETS,
    asks: idOf(ticket, () => ({ title: "Two taps" })),
  },
  "tickets.assign": {
    gets: STAFF,
    asks: idOf(ticket, ({ staffId }) => ({ assigneeId: staffId })),
  },
  "tickets.transition": {
    gets: { ok: ["staffA", "managerA", "admin"], 409: ["residentA"], others: 404 },
    asks: idOf(ticket, () => ({ to: "in_progress" })),
  },
  "tickets.exportCsv": {
    gets: STAFF,
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "tickets.createAttachment": {
    gets: SEES_TICKETS,
    asks: idOf(ticket, () => ({ name: "a.png", file: PNG })),
  },
  "tickets.listAttachments": { gets: SEES_TICKETS, asks: idOf(ticket) },
  "tickets.getAttachment": {
    gets: SEES_TICKETS,
    asks: async (house) => {
      const { id } = await ticket(house);
      const made = await house
        .as("residentA")
        .call("POST", `/tickets/${id}/attachments?name=a.png`, PNG);
      return { id, attachmentId: made.body.id };
    },
  },
  "tickets.createComment": {
    gets: SEES_TICKETS,
    asks: idOf(ticket, () => ({ body: "Hello." })),
  },
  "tickets.listComments": { gets: SEES_TICKETS, asks: idOf(ticket) },
  "tickets.rate": {
    gets: { 403: ["staffA", "managerA", "admin"], 409: ["residentA"], others: 404 },
    asks: idOf(ticket, () => ({ rating: 5 })),
  },
  "tickets.totals": {
    gets: SEES_TICKETS,
    asks: ({ buildingId }) => ({ buildingId, status: ["open", "in_progress"] }),
  },
  "tickets.getVisit": { gets: SEES_TICKETS, asks: idOf(ticket) },
  "tickets.listHistory": { gets: SEES_TICKETS, asks: idOf(ticket) },
  "tickets.assignMany": {
    gets: STAFF_ANYWHERE,
    asks: async (house) => ({
      ids: [(await ticket(house)).id],
      assigneeId: house.staffId,
    }),
  },
  "tickets.transitionMany": {
    gets: STAFF_ANYWHERE,
    asks: async (house) => ({ ids: [(await ticket(house)).id], to: "in_progress" }),
  },
  "tickets.merge": {
    gets: STAFF,
    asks: async (house) => ({
      id: (await ticket(house)).id,
      duplicateIds: [(await ticket(house)).id],
    }),
  },
  "tickets.declareFalseAlarm": {
    gets: STAFF,
    asks: async (house) => {
      const { id } = await ticket(house);
      await house
        .as("residentA")
        .patch(`/tickets/${id}`, { description: "It smells of gas." });
      return { id, message: "There is no danger." };
    },
  },
  "tickets.listDuplicates": { gets: STAFF, asks: idOf(ticket) },
  "tickets.listIncidentTickets": { gets: STAFF, asks: idOf(incident) },
  "tickets.createView": {
    gets: STAFF,
    asks: ({ buildingId }) => ({ buildingId, name: "Mine" }),
  },
  "tickets.listViews": { gets: STAFF_ANYWHERE },
  "tickets.updateView": {
    gets: { ok: ["staffA"], 403: ["residentA", "residentB", "provider"], others: 404 },
    asks: idOf(view, () => ({ name: "Ours" })),
  },
  "tickets.deleteView": {
    gets: { ok: ["staffA"], 403: ["residentA", "residentB", "provider"], others: 404 },
    asks: idOf(view),
  },
  "tickets.createArea": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), name: newId() }),
  },
  "tickets.listAreas": { gets: MEMBER, asks: building },
  "tickets.updateArea": { gets: MANAGER, asks: idOf(area, () => ({ retired: true })) },
  "tickets.createTeam": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), name: "Night" }),
  },
  "tickets.listTeams": { gets: STAFF, asks: building },
  "tickets.updateTeam": { gets: MANAGER, asks: idOf(team, () => ({ name: "Day" })) },
  "tickets.deleteTeam": { gets: MANAGER, asks: idOf(team) },
  "tickets.getService": { gets: STAFF, asks: building },
  "tickets.updateService": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), escalation: [] }),
  },
  "tickets.createIncident": {
    gets: STAFF,
    asks: (house) => ({ ...building(house), ...OUTAGE }),
  },
  "tickets.listIncidents": { gets: SEES_TICKETS, asks: building },
  "tickets.getIncident": { gets: SEES_TICKETS, asks: idOf(incident) },
  "tickets.updateIncident": {
    gets: STAFF,
    asks: idOf(incident, () => ({ title: "No water" })),
  },
  "tickets.linkTickets": {
    gets: STAFF,
    asks: async (house) => ({
      id: (await incident(house)).id,
      ticketIds: [(await ticket(house)).id],
    }),
  },
  "tickets.resolveIncident": {
    gets: STAFF,
    asks: idOf(incident, () => ({ resolution: "It runs again." })),
  },
};

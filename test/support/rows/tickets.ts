/** Rows of the authorization matrix: tickets and the service desk. */

import { newId } from "#backbone/basics";
import type { House } from "../../../proof/world/matrix.ts";
import { PNG } from "../../../proof/world/product.ts";
import { building, idOf, MANAGER, MEMBER, type Row } from "./row.ts";

const STAFF = "401 403 403 ok ok 404 403 ok";
/** Staff of any building get 2xx, because foreign tickets are refused inside the answer. */
const STAFF_ANYWHERE = "401 403 403 ok ok ok 403 ok";
const SEES_TICKETS = "401 ok 404 ok ok 404 404 ok";
const ticket = async ({ as, unitId }: House) =>
  (
    await as("residentA").post("/tickets", {
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    })
  ).body;
const view = async ({ as }: House) =>
  (await as("staffA").post("/ticket-views", { name: "Mine" })).body;
const area = async ({ as, buildingId }: House) =>
  (await as("managerA").post(`/buildings/${buildingId}/common-areas`, { name: newId() }))
    .body;
const team = async ({ as, buildingId }: House) =>
  (await as("managerA").post(`/buildings/${buildingId}/teams`, { name: "Night" })).body;
const OUTAGE = { title: "No power", text: "We are looking for the fault." };
const incident = async ({ as, buildingId }: House) =>
  (await as("staffA").post(`/buildings/${buildingId}/incidents`, OUTAGE)).body;

export const ticketRows: Record<string, Row> = {
  "tickets.create": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: ({ unitId }) => ({
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    }),
  },
  "tickets.list": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "tickets.get": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(ticket) },
  "tickets.update": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(ticket, () => ({ title: "Two taps" })),
  },
  "tickets.assign": {
    gets: "401 403 403 ok ok 404 403 ok",
    asks: idOf(ticket, ({ staffId }) => ({ assigneeId: staffId })),
  },
  "tickets.transition": {
    gets: "401 409 404 ok ok 404 404 ok",
    asks: idOf(ticket, () => ({ to: "in_progress" })),
  },
  "tickets.exportCsv": {
    gets: "401 403 403 ok ok 404 403 ok",
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "tickets.createAttachment": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(ticket, () => ({ name: "a.png", file: PNG })),
  },
  "tickets.listAttachments": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(ticket) },
  "tickets.getAttachment": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: async (house) => {
      const { id } = await ticket(house);
      const made = await house
        .as("residentA")
        .call("POST", `/tickets/${id}/attachments?name=a.png`, PNG);
      return { id, attachmentId: made.body.id };
    },
  },
  "tickets.createComment": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(ticket, () => ({ body: "Hello." })),
  },
  "tickets.listComments": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(ticket) },
  "tickets.rate": {
    gets: "401 409 404 403 403 404 404 403",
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
  "tickets.listDuplicates": { gets: STAFF, asks: idOf(ticket) },
  "tickets.listIncidentTickets": { gets: STAFF, asks: idOf(incident) },
  "tickets.createView": {
    gets: STAFF,
    asks: ({ buildingId }) => ({ buildingId, name: "Mine" }),
  },
  "tickets.listViews": { gets: STAFF_ANYWHERE },
  "tickets.updateView": {
    gets: "401 403 403 ok 404 404 403 404",
    asks: idOf(view, () => ({ name: "Ours" })),
  },
  "tickets.deleteView": { gets: "401 403 403 ok 404 404 403 404", asks: idOf(view) },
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

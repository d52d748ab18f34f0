/**
 * The authorization matrix: every route of every contract x every kind of caller, over REST. A route without a row
 * fails. A row is what each caller gets for a well-formed request about building A: `ok` is any 2xx.
 */
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { newId } from "../../mixins/kit/ids.ts";
import { testClock } from "../../proof/world/clock.ts";
import type { World } from "../../proof/world/cluster.ts";
import { ACTORS, type ActorName, furnish, type House } from "../../proof/world/matrix.ts";
import { startTill } from "../../proof/world/paying.ts";
import { createProductWorld, type Person, PNG } from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { contracts } from "../../services/contracts.ts";
import { honoursIfMatch, type Route, routesOf } from "../../services/gateway/routes.ts";
import { bookingRows } from "../support/rows/booking.ts";
import { communityRows } from "../support/rows/community.ts";
import { fileRows } from "../support/rows/files.ts";
import { houseRows } from "../support/rows/house.ts";
import { invoiceRows } from "../support/rows/invoices.ts";
import { marketRows } from "../support/rows/market.ts";
import { notificationRows } from "../support/rows/notifications.ts";
import { opsRows } from "../support/rows/ops.ts";
import {
  ADMIN,
  type Asked,
  building,
  idOf,
  MANAGER,
  PAYER_OR_MANAGER,
  PUBLIC,
  type Row,
} from "../support/rows/row.ts";

const SELF = "401 ok ok ok ok ok ok ok";
const MEMBER = "401 ok 404 ok ok 404 ok ok";
/** residentA is the author. */
const AUTHOR = "401 ok 404 403 403 404 403 403";
const AUTHOR_OR_MANAGER = "401 ok 404 403 ok 404 403 ok";
const NOT_AUTHOR = "401 409 404 ok ok 404 ok ok";
const IN_CONVERSATION = "401 ok 404 ok 404 404 404 404";

const STAFF = "401 403 403 ok ok 404 403 ok";
/** What is not theirs is refused in the answer. */
const STAFF_ANYWHERE = "401 403 403 ok ok ok 403 ok";
const SEES_TICKETS = "401 ok 404 ok ok 404 404 ok";

const code = async ({ as, unitId }: House) =>
  (await as("managerA").post(`/units/${unitId}/codes`, {})).body;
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
const post = async ({ as, buildingId }: House) =>
  (
    await as("residentA").post("/posts", {
      buildingId,
      title: "Bikes",
      body: "The cellar is full.",
    })
  ).body;
const comment = async (house: House) =>
  (
    await house
      .as("residentA")
      .post(`/posts/${(await post(house)).id}/comments`, { body: "Mine too." })
  ).body;
const flag = async (house: House) =>
  (
    await house
      .as("staffA")
      .post(`/posts/${(await post(house)).id}/flags`, { reason: "spam" })
  ).body;
const conversation = async ({ as, buildingId, staffId }: House) =>
  (
    await as("residentA").post("/conversations", {
      buildingId,
      participantIds: [staffId],
    })
  ).body;
const message = async (house: House) => {
  const { id } = await conversation(house);
  return (
    await house.as("residentA").post(`/conversations/${id}/messages`, { body: "Hello." })
  ).body;
};
/** A claim of somebody who waits for the manager. */
const claim = async ({ rest, another, unitId }: House) => {
  const person = await another("provider");
  return (await rest.as(person).post("/residencies", { unitId, relation: "tenant" }))
    .body;
};
const verified = async ({ rest, as, admin, unitId }: House) => {
  const person = await rest.newPerson(admin, `tenant-${newId().slice(-12)}`);
  const { code: secret } = (await as("managerA").post(`/units/${unitId}/codes`, {})).body;
  return (
    await rest
      .as(person)
      .post("/residencies", { unitId, relation: "family", code: secret })
  ).body;
};
const unit = async ({ as, buildingId }: House) =>
  (await as("managerA").post(`/buildings/${buildingId}/units`, { name: newId() })).body;
const contact = async ({ as, unitId }: House) =>
  (
    await as("managerA").post(`/units/${unitId}/contacts`, {
      email: `${newId()}@example.com`,
    })
  ).body;
const SAUNA = {
  name: "Sauna",
  kind: "room",
  unit: "hour",
  openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
};
const sauna = async ({ as, buildingId }: House, rules: object = {}) =>
  (
    await as("managerA").post(`/buildings/${buildingId}/resources`, {
      ...SAUNA,
      ...rules,
    })
  ).body;
/** The full hour after the next. */
const inTwoHours = (Math.floor(Date.now() / 3_600_000) + 2) * 3_600_000;
const SOON = {
  from: new Date(inTwoHours).toISOString(),
  to: new Date(inTwoHours + 3_600_000).toISOString(),
};
/** By a resident, in a sauna of its own. */
const booked =
  (rules: object = {}) =>
  async (house: House) => {
    const { id: resourceId } = await sauna(house, rules);
    return (await house.as("residentA").post("/bookings", { resourceId, ...SOON })).body;
  };
/** As a browser's Push API gives it; the keys are the example of RFC 8291. */
const subscription = () => ({
  endpoint: `https://fcm.googleapis.com/fcm/send/${newId()}`,
  keys: {
    p256dh:
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
    auth: "BTBZMqHH6r4Tts7J_aSIgg",
  },
});
const PASSKEY = { id: "AA", rawId: "AA", type: "public-key", clientExtensionResults: {} };
const CREATED = {
  ...PASSKEY,
  response: { clientDataJSON: "e30", attestationObject: "oA" },
};
const SIGNED = {
  ...PASSKEY,
  response: { clientDataJSON: "e30", authenticatorData: "AA", signature: "AA" },
};
const KEY = { name: "Lift monitor", scopes: ["tickets:read"] };
const apiKey = async ({ as, buildingId }: House) =>
  (await as("managerA").post("/api-keys", { ...KEY, buildingIds: [buildingId] })).body;
const HOOK = { url: "https://example.com/hooks", eventTypes: ["ticket.created"] };
const hook = async ({ as, buildingId }: House) =>
  (
    await as("managerA").post("/webhook-endpoints", {
      ...HOOK,
      buildingIds: [buildingId],
    })
  ).body;
const NO_LETTER = { id: `tickets:${"0".repeat(8)}` };
const LAST_HOUR = {
  from: new Date(Date.now() - 3_600_000).toISOString(),
  to: new Date().toISOString(),
};

let till: Awaited<ReturnType<typeof startTill>>;
/** residentA's, for a booking with a price; made once, for nobody takes it from the next. */
const payments = new Map<boolean, Promise<{ id: string }>>();
const payment =
  (isPaid = false) =>
  (house: House): Promise<{ id: string }> => {
    const made = payments.get(isPaid) ?? asksToPay(house, isPaid);
    payments.set(isPaid, made);
    return made;
  };
async function asksToPay(house: House, isPaid: boolean): Promise<{ id: string }> {
  const booking = await booked({ price: 500 })(house);
  const { id } = await till.paymentOf(house.residentA, booking.id);
  if (!isPaid) return { id };
  await till.pay(await till.confirm(house.residentA, id));
  const isKnown = async () =>
    (await house.as("residentA").get(`/payments/${id}`)).body.status === "succeeded";
  await waitFor(isKnown, { message: "the payment to be known" });
  return { id };
}
const rows: Record<string, Row> = {
  ...marketRows,
  ...bookingRows,
  ...invoiceRows,
  ...communityRows,
  ...notificationRows,
  ...fileRows,
  ...houseRows,
  ...opsRows,
  "iam.register": {
    gets: PUBLIC,
    asks: () => ({
      email: `${newId()}@example.com`,
      password: "four words in a row",
      displayName: "New",
    }),
  },
  "iam.verifyEmail": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.login": {
    gets: PUBLIC,
    asks: ({ admin }) => ({ email: admin.email, password: admin.password }),
  },
  "iam.refresh": { gets: PUBLIC, asks: () => ({ refreshToken: "x".repeat(30) }) },
  "iam.forgotPassword": { gets: PUBLIC, asks: () => ({ email: "nobody@example.com" }) },
  "iam.resetPassword": {
    gets: PUBLIC,
    asks: () => ({ token: "x".repeat(30), password: "four words in a row" }),
  },
  "iam.showInvitation": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.acceptInvitation": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.logout": { gets: SELF, ends: true },
  "iam.logoutAll": { gets: SELF, ends: true },
  "iam.changePassword": { gets: SELF, ends: true },
  "iam.deleteMe": { gets: SELF, ends: true },
  "iam.listSessions": { gets: SELF },
  "iam.endSession": {
    gets: "401 ok 404 404 404 404 404 404",
    asks: async ({ rest, residentA }) => {
      await rest.login(residentA.email, residentA.password);
      const { items } = (await rest.as(residentA).get("/users/me/sessions")).body;
      return { id: items.find(({ current }: { current: boolean }) => !current).id };
    },
  },
  "iam.getSecondFactor": { gets: SELF },
  "iam.beginSecondFactor": { gets: SELF, ends: true },
  // Nobody has begun with one.
  "iam.confirmSecondFactor": {
    gets: SELF.replaceAll("ok", "401"),
    ends: true,
    asks: () => ({ code: "123456" }),
  },
  "iam.renewRecoveryCodes": { gets: SELF.replaceAll("ok", "401"), ends: true },
  "iam.disableSecondFactor": { gets: SELF, ends: true },
  "iam.resetSecondFactor": {
    gets: ADMIN,
    asks: async ({ another }) => ({ id: (await another("residentB")).id }),
  },
  "iam.passkeyOptions": { gets: SELF, ends: true },
  // Nobody's device has signed anything here.
  "iam.createPasskey": {
    gets: SELF.replaceAll("ok", "401"),
    asks: () => ({ name: "Phone", credential: CREATED }),
  },
  "iam.listPasskeys": { gets: SELF },
  "iam.deletePasskey": {
    gets: SELF.replaceAll("ok", "404"),
    asks: () => ({ id: newId() }),
  },
  "iam.passkeyLoginOptions": { gets: PUBLIC },
  "iam.passkeyLogin": { gets: PUBLIC, asks: () => ({ credential: SIGNED }) },
  "iam.changeEmail": {
    gets: SELF,
    ends: true,
    asks: () => ({ email: `${newId()}@example.com` }),
  },
  "iam.confirmEmail": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "iam.exportMe": { gets: SELF },
  "iam.getMe": { gets: SELF },
  "iam.updateMe": { gets: SELF, asks: () => ({ locale: "de" }) },
  "iam.listUsers": { gets: ADMIN },
  "iam.getUser": { gets: ADMIN, asks: ({ residentId }) => ({ id: residentId }) },
  "iam.replaceEmail": {
    gets: ADMIN,
    asks: async ({ another }) => ({
      id: (await another("residentB")).id,
      email: `${newId()}@example.com`,
    }),
  },
  "iam.deleteUser": {
    gets: ADMIN,
    asks: async ({ rest, admin }) => ({
      id: (await rest.newPerson(admin, `gone-${newId().slice(-12)}`)).id,
    }),
  },
  "iam.grantRole": {
    gets: ADMIN,
    asks: async ({ another, buildingId }) => ({
      id: (await another("residentB")).id,
      role: "provider",
      buildingId,
    }),
  },
  "iam.revokeRole": {
    gets: ADMIN,
    asks: async ({ rest, another, buildingId, admin }) => {
      const { id } = await another("residentB");
      await rest.as(admin).post(`/users/${id}/roles`, { role: "staff", buildingId });
      return { id, role: "staff", buildingId };
    },
  },
  "iam.rotateKeys": { gets: ADMIN },
  "iam.listStaff": { gets: MANAGER, asks: building },
  "iam.appointStaff": {
    gets: MANAGER,
    asks: async (house) => ({
      ...building(house),
      userId: (await house.another("staffA")).id,
      role: "provider",
    }),
  },
  "iam.dismissStaff": {
    gets: MANAGER,
    asks: async (house) => ({
      ...building(house),
      userId: (await house.another("staffA")).id,
    }),
  },
  "iam.inviteStaff": {
    gets: MANAGER,
    asks: (house) => ({
      ...building(house),
      email: `${newId()}@example.com`,
      role: "staff",
    }),
  },
  "iam.listStaffInvitations": { gets: MANAGER, asks: building },
  "iam.withdrawStaffInvitation": {
    gets: MANAGER,
    asks: async (house) => {
      const sent = { email: `${newId()}@example.com`, role: "staff" };
      const made = await house
        .as("managerA")
        .post(`/buildings/${house.buildingId}/staff-invitations`, sent);
      return { ...building(house), invitationId: made.body.id };
    },
  },
  "residency.createBuilding": {
    gets: ADMIN,
    asks: ({ managerId }) => ({
      name: "Elm",
      address: "1 Elm Street",
      timeZone: "Europe/Kyiv",
      managerId,
    }),
  },
  "residency.listBuildings": { gets: SELF },
  "residency.findBuildings": { gets: SELF, asks: () => ({ q: "Lime" }) },
  "residency.getBuilding": { gets: "401 ok 404 ok ok 404 ok ok", asks: building },
  "residency.updateBuilding": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), address: "2 Lime Street" }),
  },
  "residency.createUnit": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), name: newId() }),
  },
  "residency.updateUnit": {
    gets: MANAGER,
    asks: ({ unitId }) => ({ id: unitId, floor: 2 }),
  },
  "residency.listUnits": { gets: "401 403 403 ok ok 404 403 ok", asks: building },
  "residency.createCode": { gets: MANAGER, asks: ({ unitId }) => ({ id: unitId }) },
  "residency.listCodes": { gets: MANAGER, asks: ({ unitId }) => ({ id: unitId }) },
  "residency.revokeCode": {
    gets: MANAGER,
    asks: async (house) => ({ id: house.unitId, codeId: (await code(house)).id }),
  },
  "residency.importContacts": {
    gets: MANAGER,
    asks: (house) => ({
      ...building(house),
      contacts: [{ email: "new@example.com", unit: "A1" }],
    }),
  },
  "residency.listContacts": { gets: MANAGER, asks: building },
  "residency.importHouse": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), rows: [{ unit: "A1" }] }),
  },
  "residency.exportHouse": { gets: MANAGER, asks: building },
  "residency.createContact": {
    gets: MANAGER,
    asks: ({ unitId }) => ({ id: unitId, name: newId() }),
  },
  "residency.getContact": { gets: MANAGER, asks: idOf(contact) },
  "residency.updateContact": {
    gets: MANAGER,
    asks: idOf(contact, () => ({ name: "Ann" })),
  },
  "residency.deleteContact": { gets: MANAGER, asks: idOf(contact) },
  "residency.inviteContact": { gets: MANAGER, asks: idOf(contact) },
  "residency.inviteAll": { gets: MANAGER, asks: building },
  "residency.createCodeSheet": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), unitIds: [house.unitId] }),
  },
  "residency.previewUnitRetirement": { gets: MANAGER, asks: idOf(unit) },
  "residency.retireUnit": { gets: MANAGER, asks: idOf(unit) },
  "residency.restoreUnit": {
    gets: MANAGER,
    asks: async (house) => {
      const { id } = await unit(house);
      await house.as("managerA").post(`/units/${id}/retire`);
      return { id };
    },
  },
  "residency.previewBuildingRetirement": { gets: MANAGER, asks: building },
  // People live there, and nobody has confirmed that they shall leave.
  "residency.retireBuilding": { gets: MANAGER.replaceAll("ok", "409"), asks: building },
  "residency.restoreBuilding": { gets: ADMIN.replace("ok", "409"), asks: building },
  "residency.listOffers": { gets: SELF },
  "residency.addResident": {
    gets: MANAGER,
    asks: async (house) => ({
      id: house.unitId,
      userId: (await claim(house)).userId,
      relation: "tenant",
    }),
  },
  "residency.updateResidency": {
    gets: MANAGER,
    asks: idOf(verified, () => ({ relation: "owner" })),
  },
  "residency.moveResident": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await verified(house)).id,
      unitId: (await unit(house)).id,
    }),
  },
  "residency.claim": {
    gets: "401 409 ok ok ok ok ok ok",
    ends: true,
    asks: async (house) => ({
      unitId: house.unitId,
      relation: "tenant",
      code: (await code(house)).code,
    }),
  },
  "residency.listResidencies": {
    gets: "401 404 404 404 ok 404 404 ok",
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "residency.getResidency": { gets: "401 404 404 404 ok 404 404 ok", asks: idOf(claim) },
  "residency.verifyResidency": { gets: MANAGER, asks: idOf(claim) },
  "residency.rejectResidency": {
    gets: MANAGER,
    asks: idOf(claim, () => ({ reason: "Unknown." })),
  },
  "residency.revokeResidency": {
    gets: MANAGER,
    asks: idOf(verified, () => ({ reason: "Moved." })),
  },
  "residency.endResidency": {
    gets: "401 404 404 404 ok 404 404 ok",
    asks: idOf(verified),
  },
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
  "tickets.totals": { gets: SEES_TICKETS, asks: ({ buildingId }) => ({ buildingId }) },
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
  "booking.createResource": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), ...SAUNA }),
  },
  "booking.listResources": { gets: "401 ok 404 ok ok 404 404 ok", asks: building },
  "booking.getResource": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(sauna) },
  "booking.updateResource": { gets: MANAGER, asks: idOf(sauna, () => ({ capacity: 2 })) },
  "billing.listPayments": {
    gets: "401 404 404 404 ok 404 404 ok",
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "billing.getPayment": { gets: PAYER_OR_MANAGER, asks: idOf(payment()) },
  "billing.confirmPayment": {
    gets: "401 ok 404 404 403 404 404 403",
    asks: idOf(payment()),
  },
  "billing.createRefund": {
    gets: MANAGER,
    asks: idOf(payment(true), () => ({ amount: 1, reason: "goodwill" })),
  },
  "billing.listRefunds": { gets: PAYER_OR_MANAGER, asks: idOf(payment(true)) },
  "billing.receiveStripeWebhook": { gets: PUBLIC },
  "billing.receiveSandboxWebhook": { gets: PUBLIC },
  "billing.billingState": { gets: ADMIN },
  "marketplace.marketplaceState": { gets: ADMIN },
  "billing.trialBalance": { gets: ADMIN },
  "billing.rebuildBalances": { gets: ADMIN },
  "billing.reconcile": { gets: ADMIN },
  "billing.listStuckPayments": { gets: ADMIN },
  "billing.lookAtPayment": { gets: ADMIN, asks: idOf(payment()) },
  "billing.cancelPayment": {
    gets: ADMIN,
    asks: idOf(payment(), () => ({ reason: "A test." })),
  },
  "billing.listAllRefunds": { gets: ADMIN },
  "billing.retryRefund": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ id: newId() }),
  },
  "billing.settleRefund": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ id: newId(), reason: "A test." }),
  },
  "billing.listWebhooks": { gets: ADMIN },
  "community.createPost": {
    gets: MEMBER,
    asks: ({ buildingId }) => ({
      buildingId,
      title: "Bikes",
      body: "The cellar is full.",
    }),
  },
  "community.listPosts": { gets: MEMBER, asks: ({ buildingId }) => ({ buildingId }) },
  "community.getPost": { gets: MEMBER, asks: idOf(post) },
  "community.updatePost": {
    gets: AUTHOR,
    asks: idOf(post, () => ({ body: "It is empty again." })),
  },
  "community.deletePost": { gets: AUTHOR_OR_MANAGER, asks: idOf(post) },
  "community.listPostRevisions": { gets: AUTHOR_OR_MANAGER, asks: idOf(post) },
  "community.createComment": {
    gets: MEMBER,
    asks: idOf(post, () => ({ body: "Mine too." })),
  },
  "community.listComments": { gets: MEMBER, asks: idOf(post) },
  "community.updateComment": {
    gets: AUTHOR,
    asks: idOf(comment, () => ({ body: "No more." })),
  },
  "community.deleteComment": { gets: AUTHOR_OR_MANAGER, asks: idOf(comment) },
  "community.listCommentRevisions": { gets: AUTHOR_OR_MANAGER, asks: idOf(comment) },
  "community.flagPost": {
    gets: NOT_AUTHOR,
    asks: idOf(post, () => ({ reason: "spam" })),
  },
  "community.flagComment": {
    gets: NOT_AUTHOR,
    asks: idOf(comment, () => ({ reason: "spam" })),
  },
  "community.flagMessage": {
    gets: "401 409 404 ok 404 404 404 404",
    asks: idOf(message, () => ({ reason: "spam" })),
  },
  "community.listFlags": { gets: SELF },
  "community.getFlag": { gets: "401 404 404 ok 404 404 404 404", asks: idOf(flag) },
  "community.listCases": { gets: MANAGER, asks: ({ buildingId }) => ({ buildingId }) },
  "community.decideCase": {
    gets: MANAGER,
    asks: async (house) => {
      const { contentId } = await flag(house);
      const { items } = (
        await house.as("managerA").get("/moderation/cases?status=pending")
      ).body;
      return {
        id: items.find((one: { contentId: string }) => one.contentId === contentId).id,
        decision: "approved",
      };
    },
  },
  "community.createConversation": {
    gets: "401 ok 404 422 ok 404 ok ok",
    asks: ({ buildingId, staffId }) => ({ buildingId, participantIds: [staffId] }),
  },
  "community.listConversations": { gets: SELF },
  "community.getConversation": { gets: IN_CONVERSATION, asks: idOf(conversation) },
  "community.sendMessage": {
    gets: IN_CONVERSATION,
    asks: idOf(conversation, () => ({ body: "Hello." })),
  },
  "community.listMessages": { gets: IN_CONVERSATION, asks: idOf(conversation) },
  "community.readConversation": { gets: IN_CONVERSATION, asks: idOf(conversation) },
  "community.deleteMessage": {
    gets: "401 ok 404 403 404 404 404 404",
    asks: idOf(message),
  },
  "community.block": { gets: SELF, asks: () => ({ userId: newId() }) },
  "community.unblock": { gets: SELF, asks: () => ({ userId: newId() }) },
  "community.getBlock": {
    gets: "401 ok 404 404 404 404 404 404",
    asks: async ({ as }) => {
      const userId = newId();
      await as("residentA").call("PUT", `/blocks/${userId}`);
      return { userId };
    },
  },
  "community.listBlocks": { gets: SELF },
  "community.listMembers": { gets: MEMBER, asks: ({ buildingId }) => ({ buildingId }) },
  "booking.availability": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(sauna) },
  "booking.create": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: async (house) => ({ resourceId: (await sauna(house)).id, ...SOON }),
  },
  "booking.list": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "booking.get": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(booked()) },
  "booking.getIcs": { gets: "401 ok 404 ok ok 404 404 ok", asks: idOf(booked()) },
  "booking.move": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(booked(), () => SOON),
  },
  "booking.cancel": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(booked(), () => ({ reason: "A leak." })),
  },
  "booking.cancellationPreview": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(booked()),
  },
  "booking.checkIn": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: idOf(
      booked({ checkIn: { opensMinutesBefore: 1_440, closesMinutesAfter: 15 } }),
    ),
  },
  "booking.approve": { gets: MANAGER, asks: idOf(booked({ needsApproval: true })) },
  "booking.reject": {
    gets: MANAGER,
    asks: idOf(booked({ needsApproval: true }), () => ({ reason: "Closed." })),
  },
  "notifications.list": { gets: SELF },
  "notifications.read": {
    gets: "401 ok 404 404 404 404 404 404",
    asks: async ({ as }) => ({
      id: (await as("residentA").get("/notifications")).body.items[0].id,
    }),
  },
  "notifications.readAll": { gets: SELF },
  "notifications.listDeliveries": { gets: ADMIN },
  "notifications.listBuildingDeliveries": { gets: MANAGER, asks: building },
  "notifications.getPreferences": { gets: SELF },
  "notifications.putPreferences": { gets: SELF },
  // Nobody's address is dead here.
  "notifications.restoreAddress": {
    gets: SELF.replaceAll("ok", "409"),
    asks: () => ({ channel: "email" }),
  },
  "notifications.pushKey": { gets: SELF },
  "notifications.createPushSubscription": { gets: SELF, asks: () => subscription() },
  "notifications.listPushSubscriptions": { gets: SELF },
  "notifications.deletePushSubscription": {
    gets: "401 ok 404 404 404 404 404 404",
    asks: async ({ as }) => ({
      id: (await as("residentA").post("/push-subscriptions", subscription())).body.id,
    }),
  },
  "notifications.showUnsubscribe": {
    gets: PUBLIC,
    asks: () => ({ token: "x".repeat(30) }),
  },
  "notifications.unsubscribe": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "search.query": { gets: SELF, asks: () => ({ q: "tap" }) },
  "search.rebuild": { gets: ADMIN },
  "search.showRebuild": { gets: ADMIN },
  "ai.listResults": {
    gets: SELF,
    asks: () => ({ subjectType: "ticket", subjectId: newId() }),
  },
  "ai.createSummary": {
    gets: "401 ok 404 ok ok 404 404 ok",
    asks: async ({ as, unitId }) => {
      const description = "The stairs are dirty, and nobody has cleaned them for weeks. "
        .repeat(10)
        .trim();
      const sent = { unitId, category: "cleaning", title: "Stairs", description };
      return {
        type: "ticket",
        id: (await as("residentA").post("/tickets", sent)).body.id,
      };
    },
  },
  "ai.ask": {
    gets: "401 ok 404 ok ok 404 ok ok",
    asks: ({ buildingId }) => ({ buildingId, question: "Where is it?" }),
  },
  "analytics.listEvents": { gets: ADMIN },
  "analytics.showEvent": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ eventId: newId() }),
  },
  "analytics.showSaga": { gets: ADMIN, asks: () => ({ correlationId: newId() }) },
  "ai.proposeRequest": {
    gets: SELF,
    asks: () => ({ text: "Six windows are to be cleaned." }),
  },
  "analytics.listStuckSagas": { gets: ADMIN },
  "analytics.resumeSaga": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ correlationId: newId(), reason: "So." }),
  },
  "analytics.compensateSaga": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ correlationId: newId(), reason: "So." }),
  },
  "analytics.dailyCounts": { gets: ADMIN },
  "analytics.buildingCounts": { gets: MANAGER, asks: building },
  "analytics.listBuildingAudit": { gets: MANAGER, asks: building },
  "ops.listDeadLetters": { gets: ADMIN },
  "ops.groupDeadLetters": { gets: ADMIN },
  "ops.showDeadLetter": { gets: ADMIN.replace("ok", "404"), asks: () => NO_LETTER },
  "ops.editDeadLetter": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ ...NO_LETTER, payload: {} }),
  },
  "ops.replayDeadLetter": { gets: ADMIN.replace("ok", "404"), asks: () => NO_LETTER },
  "ops.discardDeadLetter": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ ...NO_LETTER, reason: "Old." }),
  },
  "ops.restoreDeadLetter": { gets: ADMIN.replace("ok", "404"), asks: () => NO_LETTER },
  "ops.countDeadLetters": { gets: ADMIN },
  "ops.startReplay": { gets: ADMIN, asks: () => ({ ids: [NO_LETTER.id] }) },
  "ops.startDiscard": {
    gets: ADMIN,
    asks: () => ({ ids: [NO_LETTER.id], reason: "Old." }),
  },
  "ops.startRestore": { gets: ADMIN, asks: () => ({ ids: [NO_LETTER.id] }) },
  "ops.listBulk": { gets: ADMIN },
  "ops.showBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.listBulkLetters": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ id: newId() }),
  },
  "ops.pauseBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.resumeBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.stopBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.audit": { gets: ADMIN },
  "ops.retention": { gets: ADMIN },
  "ops.queues": { gets: ADMIN },
  "ops.metrics": { gets: ADMIN },
  "ops.nodes": { gets: ADMIN },
  "ops.jobs": { gets: ADMIN },
  "ops.names": { gets: ADMIN, asks: ({ managerId }) => ({ ids: managerId }) },
  "ops.relays": { gets: ADMIN },
  "ops.listFailedRows": { gets: ADMIN },
  "ops.retryFailedRow": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ service: "tickets", id: newId() }),
  },
  "ops.discardFailedRow": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ service: "tickets", id: newId(), reason: "Old." }),
  },
  "stream.missed": { gets: SELF },
  "stream.unread": { gets: SELF },
  "integrations.createKey": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ ...KEY, buildingIds: [buildingId] }),
  },
  "integrations.listKeys": { gets: SELF },
  "integrations.revokeKey": {
    gets: "401 404 404 404 ok 404 404 404",
    asks: idOf(apiKey),
  },
  "integrations.createEndpoint": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ ...HOOK, buildingIds: [buildingId] }),
  },
  "integrations.listEndpoints": { gets: "401 403 403 403 ok ok 403 ok" },
  "integrations.getEndpoint": { gets: MANAGER, asks: idOf(hook) },
  "integrations.updateEndpoint": {
    gets: MANAGER,
    asks: idOf(hook, () => ({ status: "disabled" })),
  },
  "integrations.rotateSecret": { gets: MANAGER, asks: idOf(hook) },
  "integrations.deleteEndpoint": { gets: MANAGER, asks: idOf(hook) },
  "integrations.listDeliveries": { gets: MANAGER, asks: idOf(hook) },
  "integrations.resend": {
    gets: "401 403 403 403 404 404 403 404",
    asks: idOf(hook, () => ({ deliveryId: newId() })),
  },
  "ops.republish": { gets: ADMIN, asks: () => ({ ...LAST_HOUR, dryRun: true }) },
};

const RENEW_AFTER_MS = 5 * 60_000;
const routes = routesOf(contracts);

/** What the platform does, to be looked at; but no messages to people, for they hold tokens. */
const watches = ({ method, path, action }: Route): boolean =>
  method === "GET" &&
  path.startsWith("/ops/") &&
  action !== "notifications.listDeliveries";

describe("the authorization matrix", () => {
  let world: World;
  let house: House;
  let expired = "";
  let revoked = "";
  let signedInAt = 0;
  const clock = testClock();

  beforeAll(async () => {
    world = await createProductWorld();
    till = await startTill(world, { clock });
    const { rest } = till;
    const admin = await rest.admin();
    // Two administrators' tokens that are none any more.
    clock.ahead = -3_600_000;
    expired = (await rest.admin()).token;
    clock.ahead = 0;
    const gone = await rest.admin();
    await rest.as(gone).post("/auth/logout");
    revoked = gone.token;
    house = await furnish(rest, admin);
    signedInAt = Date.now();
  });
  afterAll(async () => {
    await till.close();
    await world.dispose();
  });

  it("has a row for every route, and no row without one", () => {
    expect(Object.keys(rows).sort()).toEqual(routes.map(({ action }) => action).sort());
  });

  const send = async (
    route: Route,
    asked: Asked,
    as: House["rest"],
    headers: Record<string, string> = {},
  ) => {
    const pick = (fields: readonly string[]) =>
      Object.fromEntries(
        fields
          .filter((field) => asked[field] !== undefined)
          .map((field) => [field, asked[field]]),
      );
    const path = route.path.replace(/\{(\w+)\}/g, (_, field: string) =>
      encodeURIComponent(String(asked[field])),
    );
    const query = new URLSearchParams(
      pick(route.inQuery) as Record<string, string>,
    ).toString();
    const body =
      asked.file ??
      (route.method === "GET" || route.method === "DELETE"
        ? undefined
        : pick(route.inBody));
    return as.call(route.method, path + (query && `?${query}`), body, headers);
  };
  const askedOf = async (row: Row, person: Person | undefined): Promise<Asked> => ({
    ...(await row.asks?.(house)),
    ...(person && {
      currentPassword: person.password,
      newPassword: `${person.password} and more`,
    }),
  });

  describe.each(routes.map((route) => [`${route.method} ${route.path}`, route] as const))(
    "%s",
    (_, route) => {
      const row = rows[route.action] as Row;
      if (!row) return;
      /** Who is refused changes nothing: all of them ask for the same thing, made once. */
      let once: Promise<Asked> | undefined;
      const askedByRefused = () => {
        once ??= askedOf(row, undefined);
        return once;
      };
      // A token lives for 15 minutes, and on a busy machine this file takes longer.
      beforeAll(async () => {
        if (Date.now() - signedInAt < RENEW_AFTER_MS) return;
        await house.renew();
        signedInAt = Date.now();
      });
      const wanted = row.gets === PUBLIC ? ACTORS.map(() => PUBLIC) : row.gets.split(" ");

      it.each(ACTORS.map((actor, index) => [actor, wanted[index] as string] as const))(
        "%s: %s",
        async (actor, outcome) => {
          const person =
            row.ends && actor !== "anonymous" ? await house.another(actor) : undefined;
          const as = person ? house.rest.as(person) : house.as(actor as ActorName);
          const isRefused = person === undefined && /^4/.test(outcome);
          const asked = await (isRefused ? askedByRefused() : askedOf(row, person));
          const { status, body } = await send(route, asked, as);
          const got = [status, status < 300 ? undefined : body];
          if (outcome === PUBLIC)
            expect(["UNAUTHENTICATED", "FORBIDDEN", "NOT_FOUND"]).not.toContain(
              body?.code,
            );
          else if (outcome === "ok") expect(got).toEqual([expect.any(Number), undefined]);
          else expect(got).toMatchObject([Number(outcome), { status: Number(outcome) }]);
        },
      );

      const outcomeOf = (actor: ActorName) => wanted[ACTORS.indexOf(actor)] ?? "";
      if (watches(route))
        it("observer: as an administrator", async () => {
          const { status } = await send(route, await askedByRefused(), house.observer);
          const administrators = outcomeOf("admin");
          expect(status).toBe(administrators === "ok" ? 200 : Number(administrators));
        });
      else if (!["public", "user"].includes(route.def.access))
        it("observer: 403", async () => {
          const { status } = await send(route, await askedByRefused(), house.observer);
          expect(status).toBe(403);
        });
      // What is left to them is what anybody may do who lives elsewhere: their own account.
      else if (/^4/.test(outcomeOf("residentB")))
        it("observer: refused, as who lives elsewhere", async () => {
          const { status } = await send(route, await askedByRefused(), house.observer);
          expect(Math.floor(status / 100)).toBe(4);
        });

      // As somebody who may: what is offered in the OpenAPI document has to hold.
      const allowed = ACTORS[wanted.indexOf("ok")];
      if (allowed && honoursIfMatch(route))
        it(`If-Match with another version, ${allowed}: 412`, async () => {
          const { status, body } = await send(
            route,
            await askedByRefused(),
            house.as(allowed),
            {
              "if-match": '"987654"',
            },
          );
          expect([status, body?.code]).toEqual([412, "VERSION_MISMATCH"]);
        });

      it("an administrator's token that has expired or was revoked: 401, where anybody is asked for one", async () => {
        const asked = await askedByRefused();
        for (const token of [expired, revoked]) {
          const { status } = await send(route, asked, house.rest.as({ token }));
          if (row.gets === PUBLIC) expect(status).not.toBe(403);
          else expect([token === expired, status]).toEqual([token === expired, 401]);
        }
      });
    },
  );
});

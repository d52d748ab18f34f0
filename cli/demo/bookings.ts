/**
 * Creates the demo building's bookable resources, bookings with different statuses, a waiting list, a series and a
 * calendar feed.
 */

import { DAY_MS } from "#backbone/basics";
import type { Account } from "./client.ts";
import type { DemoContext } from "./context.ts";
import { renderPicture } from "./drawings.ts";

const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];
const ZONE = "Europe/Berlin";

/** Returns the date that is `days` days from today in the building's time zone, as `YYYY-MM-DD`. */
const dateInDays = (days: number): string =>
  new Intl.DateTimeFormat("en-CA", { timeZone: ZONE }).format(Date.now() + days * DAY_MS);

const RESOURCES = {
  sauna: {
    name: "Sauna",
    kind: "room",
    unit: "hour",
    description: "In the cellar of house A, for up to six people.",
    openingHours: [{ days: EVERY_DAY, from: "08:00", to: "22:00" }],
    bufferAfterMinutes: 30,
    quotaPerWeek: 2,
    checkIn: { opensMinutesBefore: 15, closesMinutesAfter: 20 },
  },
  partyRoom: {
    name: "Party room",
    kind: "room",
    unit: "half_day",
    description:
      "Ground floor, with a kitchen, for up to 40 people. The manager approves each booking.",
    openingHours: [{ days: EVERY_DAY, from: "09:00", to: "22:00" }],
    halfDayAt: "15:00",
    noticeMinutes: 24 * 60,
    needsApproval: true,
  },
  desks: {
    name: "Desks in the library",
    kind: "desk",
    unit: "day",
    openingHours: [{ days: EVERY_DAY, from: "07:00", to: "20:00" }],
    maxSlots: 5,
    capacity: 6,
  },
} as const;

const COURT = {
  name: "Tennis court",
  kind: "court",
  unit: "hour",
  openingHours: [
    { days: [1, 2, 3, 4, 5], from: "07:00", to: "21:00" },
    { days: [6, 7], from: "09:00", to: "20:00" },
  ],
  maxSlots: 2,
  price: 600,
  cancellation: [
    { hoursBefore: 24, refundPercent: 100 },
    { hoursBefore: 2, refundPercent: 50 },
  ],
};

async function createResource(
  { manager, buildingId }: DemoContext,
  rules: object,
  drawing: string,
): Promise<string> {
  const { id } = await manager.call("POST", `/buildings/${buildingId}/resources`, rules);
  await manager.call("PUT", `/resources/${id}/picture`, await renderPicture(drawing));
  return id;
}

const createBooking = (
  account: Account,
  resourceId: string,
  from: string,
  to: string,
): Promise<{ id: string }> => account.call("POST", "/bookings", { resourceId, from, to });

/**
 * Creates the tennis court and books it. This is a separate step, because the court has a price and so needs the
 * billing service.
 */
export async function seedCourt(demo: DemoContext): Promise<void> {
  const id = await createResource(demo, COURT, "court");
  await createBooking(
    demo.neighbour,
    id,
    `${dateInDays(3)}T10:00`,
    `${dateInDays(3)}T11:00`,
  );
}

export async function seedBookings(demo: DemoContext): Promise<void> {
  const { manager, resident, neighbour } = demo;
  const sauna = await createResource(demo, RESOURCES.sauna, "sauna");
  const partyRoom = await createResource(demo, RESOURCES.partyRoom, "party");
  const desks = await createResource(demo, RESOURCES.desks, "desks");
  await createBooking(
    resident,
    sauna,
    `${dateInDays(1)}T18:00`,
    `${dateInDays(1)}T20:00`,
  );
  const earlyBooking = await createBooking(
    neighbour,
    sauna,
    `${dateInDays(2)}T09:00`,
    `${dateInDays(2)}T10:00`,
  );
  await neighbour.call("POST", `/bookings/${earlyBooking.id}/cancel`, {
    reason: "Visitors.",
  });
  await createBooking(
    resident,
    partyRoom,
    `${dateInDays(5)}T15:00`,
    `${dateInDays(5)}T22:00`,
  );
  const brunch = await createBooking(
    neighbour,
    partyRoom,
    `${dateInDays(6)}T09:00`,
    `${dateInDays(6)}T15:00`,
  );
  await manager.call("POST", `/bookings/${brunch.id}/approve`);
  await createBooking(
    neighbour,
    desks,
    `${dateInDays(1)}T07:00`,
    `${dateInDays(3)}T20:00`,
  );
  await neighbour.call("POST", `/resources/${sauna}/waiting`, {
    from: `${dateInDays(1)}T18:00`,
    to: `${dateInDays(1)}T20:00`,
  });
  await resident.call("POST", "/booking-series", {
    resourceId: desks,
    from: `${dateInDays(4)}T07:00`,
    to: `${dateInDays(4)}T20:00`,
    every: "week",
    count: 3,
  });
  await manager.call("POST", "/calendar-feeds", { resourceId: partyRoom });
}

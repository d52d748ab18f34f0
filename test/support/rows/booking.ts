/** Rows of the authorization matrix: resources, bookings, series, waiting lists and calendar feeds. */

import type { MatrixFixture } from "#harness/matrix";
import { PNG } from "#harness/product";
import {
  building,
  failingWith,
  idOf,
  MANAGER,
  type Outcomes,
  type Row,
  SELF,
} from "./row.ts";

const SAUNA = {
  name: "Sauna",
  kind: "room",
  unit: "hour",
  openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
};
const sauna = async ({ as, buildingId }: MatrixFixture, rules: object = {}) =>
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
/** A resident makes the booking in a new sauna, so that bookings do not collide. */
export const booked =
  (rules: object = {}) =>
  async (house: MatrixFixture) => {
    const { id: resourceId } = await sauna(house, rules);
    return (await house.as("residentA").post("/bookings", { resourceId, ...SOON })).body;
  };

/** People who live or work in building A are allowed; providers book nothing. */
const HOUSE: Outcomes = { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 };
const OWN: Outcomes = { ok: ["residentA"], others: 404 };
/** A resident makes the series. */
const series =
  (rules: object = {}) =>
  async (house: MatrixFixture): Promise<{ id: string }> => {
    const { id: resourceId } = await sauna(house, rules);
    const asked = { resourceId, ...SOON, every: "day", count: 2 };
    return (await house.as("residentA").post("/booking-series", asked)).body;
  };
const takenSauna = async (house: MatrixFixture): Promise<{ id: string }> => {
  const { id } = await sauna(house);
  await house.as("managerA").post("/bookings", { resourceId: id, ...SOON });
  return { id };
};
const place = async (house: MatrixFixture): Promise<{ id: string }> =>
  (
    await house
      .as("residentA")
      .post(`/resources/${(await takenSauna(house)).id}/waiting`, SOON)
  ).body;
const feed = async ({ as }: MatrixFixture): Promise<{ id: string; url: string }> =>
  (await as("residentA").post("/calendar-feeds", {})).body;

export const bookingRows: Record<string, Row> = {
  "booking.createResource": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), ...SAUNA }),
  },
  "booking.listResources": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: building,
  },
  "booking.getResource": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(sauna),
  },
  "booking.updateResource": { gets: MANAGER, asks: idOf(sauna, () => ({ capacity: 2 })) },
  "booking.putPicture": { gets: MANAGER, asks: idOf(sauna, () => ({ file: PNG })) },
  "booking.deletePicture": { gets: MANAGER, asks: idOf(sauna) },
  "booking.openPicture": {
    gets: "public",
    asks: async (house) => {
      const path = `/resources/${(await sauna(house)).id}/picture`;
      const { body } = await house.as("managerA").call("PUT", path, PNG);
      return { token: body.pictureUrl.split("/").at(-1) };
    },
  },
  "booking.availability": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(sauna),
  },
  "booking.create": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: async (house) => ({ resourceId: (await sauna(house)).id, ...SOON }),
  },
  "booking.list": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "booking.get": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(booked()),
  },
  "booking.getIcs": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(booked()),
  },
  "booking.move": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(booked(), () => SOON),
  },
  "booking.cancel": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(booked(), () => ({ reason: "A leak." })),
  },
  // The booking has not begun.
  "booking.finish": { gets: failingWith(409, HOUSE), asks: idOf(booked()) },
  "booking.cancellationPreview": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(booked()),
  },
  "booking.checkIn": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: idOf(
      booked({ checkIn: { opensMinutesBefore: 1_440, closesMinutesAfter: 15 } }),
    ),
  },
  "booking.approve": { gets: MANAGER, asks: idOf(booked({ needsApproval: true })) },
  "booking.reject": {
    gets: MANAGER,
    asks: idOf(booked({ needsApproval: true }), () => ({ reason: "Closed." })),
  },
  "booking.createSeries": {
    gets: HOUSE,
    asks: async (house) => ({
      resourceId: (await sauna(house)).id,
      ...SOON,
      every: "day",
      count: 2,
    }),
  },
  "booking.getSeries": {
    gets: HOUSE,
    asks: async (house) => ({ id: (await series()(house)).id }),
  },
  "booking.cancelSeries": {
    gets: HOUSE,
    asks: async (house) => ({ id: (await series()(house)).id, reason: "A leak." }),
  },
  "booking.approveSeries": {
    gets: { ok: ["managerA", "admin"], 404: ["managerB"], others: 403 },
    asks: async (house) => ({ id: (await series({ needsApproval: true })(house)).id }),
  },
  "booking.joinWaiting": {
    gets: HOUSE,
    asks: async (house) => ({ id: (await takenSauna(house)).id, ...SOON }),
  },
  "booking.listWaiting": { gets: SELF },
  "booking.getWaiting": {
    gets: OWN,
    asks: async (house) => ({ id: (await place(house)).id }),
  },
  // No caller has an offer to accept yet.
  "booking.acceptOffer": {
    gets: failingWith(409, OWN),
    asks: async (house) => ({ id: (await place(house)).id }),
  },
  "booking.leaveWaiting": {
    gets: OWN,
    asks: async (house) => ({ id: (await place(house)).id }),
  },
  "booking.createFeed": {
    gets: HOUSE,
    asks: async (house) => ({ resourceId: (await sauna(house)).id }),
  },
  "booking.listFeeds": { gets: SELF },
  "booking.deleteFeed": {
    gets: OWN,
    asks: async (house) => ({ id: (await feed(house)).id }),
  },
  "booking.readFeed": {
    gets: "public",
    asks: async (house) => ({
      token: /([\w-]{32})\.ics$/.exec((await feed(house)).url)?.[1],
    }),
  },
};

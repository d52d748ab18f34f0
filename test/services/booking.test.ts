import { expect, it } from "@jest/globals";
import { DAY_MS, HOUR_MS, newId } from "#backbone/basics";
import schema from "../../services/booking/booking.service.ts";
import { newActor, newResident } from "../support/services/actors.ts";
import { paymentSucceeded } from "../support/services/events.ts";
import { setUpService } from "../support/services/service.ts";

const [buildingId, unitId] = [newId(), newId()];
const [manager, ann] = [newActor("manager", buildingId), newResident(buildingId, unitId)];
const booking = await setUpService(schema, {
  answers: {
    "residency.getBuilding": {
      id: buildingId,
      version: 1,
      createdAt: "2020-01-01T00:00:00.000Z",
      updatedAt: "2020-01-01T00:00:00.000Z",
      name: "Elm",
      address: "1 Elm Street",
      timeZone: "UTC",
      businessHours: { days: [1, 2, 3, 4, 5], from: "08:00", to: "17:00" },
      managerId: manager.userId,
      contact: null,
      findable: true,
      retiredAt: null,
    },
    "residency.homes": { unitIds: [unitId] },
    "iam.displayNames": { names: [] },
    "residency.placeNames": { names: [] },
  },
});
const asAnn = booking.as(ann);

/** @returns an hour in a new room */
async function openRoom(name: string, price: number, rules = {}) {
  const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
  const { id } = await booking.as(manager)("booking.createResource", {
    id: buildingId,
    name,
    kind: "room",
    unit: "hour",
    openingHours,
    price,
    currency: "EUR",
    ...rules,
  });
  const noon = booking.clock().setUTCHours(12, 0, 0, 0) + 3 * DAY_MS;
  return {
    resourceId: id,
    from: new Date(noon).toISOString(),
    to: new Date(noon + HOUR_MS).toISOString(),
  };
}

it("gives an hour to the first who books it", async () => {
  const hour = await openRoom("Sauna", 0);
  const { id: bookingId } = await asAnn("booking.create", hour);
  await expect(
    booking.as(newResident(buildingId, unitId))("booking.create", hour),
  ).rejects.toMatchObject({ code: "SLOT_TAKEN" });
  expect(await booking.published("booking.created", hour)).toMatchObject([
    { bookingId, status: "confirmed" },
  ]);
});

it("confirms a booking when it is paid", async () => {
  const { id, status } = await asAnn("booking.create", await openRoom("Hall", 1_200));
  expect(status).toBe("pending_payment");
  const paid = paymentSucceeded({
    subject: { type: "booking", id },
    payerId: ann.userId,
    buildingId,
    amount: 1_200,
    currency: "EUR",
  });
  await booking.deliver("payment.succeeded", paid);
  expect(await asAnn("booking.get", { id })).toMatchObject({
    status: "confirmed",
    paymentId: paid.paymentId,
  });
});

it("lets an unpaid booking expire", async () => {
  const { id } = await asAnn("booking.create", await openRoom("Court", 1_200));
  await booking.clock.advance(DAY_MS);
  expect(await asAnn("booking.get", { id })).toMatchObject({ status: "expired" });
});

it.each([
  ["no_show", HOUR_MS / 2],
  ["completed", 30 * DAY_MS],
])(
  "a booking without a check-in is %s if its timer runs %i ms after its start",
  async (status, ms) => {
    const checkIn = { opensMinutesBefore: 15, closesMinutesAfter: 15 };
    const hour = await openRoom(`Gym ${status}`, 0, { checkIn });
    const { id } = await asAnn("booking.create", hour);
    await booking.clock.advance(Date.parse(hour.from) + ms - booking.clock().getTime());
    expect(await asAnn("booking.get", { id })).toMatchObject({ status });
  },
);

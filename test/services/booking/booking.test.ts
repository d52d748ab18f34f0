/** Tests the booking service: booking, paying, check-in, finishing early, lists and usage figures. */
import { describe, expect, it, jest } from "@jest/globals";
import { DAY_MS, HOUR_MS, newId } from "#backbone/basics";
import schema from "../../../services/booking/booking.service.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { paymentSucceeded } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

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

/** Creates a room, and returns the parameters that book it for one hour at noon in three days. */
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

it("confirms the first booking of a slot, and rejects the second with SLOT_TAKEN", async () => {
  const hour = await openRoom("Sauna", 0);
  const { id: bookingId } = await asAnn("booking.create", hour);
  await expect(
    booking.as(newResident(buildingId, unitId))("booking.create", hour),
  ).rejects.toMatchObject({ code: "SLOT_TAKEN" });
  expect(await booking.published("booking.created", hour)).toMatchObject([
    { bookingId, status: "confirmed" },
  ]);
});

it("renaming a room renames its upcoming bookings and its waiting list, but no past booking", async () => {
  const hour = await openRoom("Cellar", 0);
  const { resourceId, ...span } = hour;
  const asBen = booking.as(newResident(buildingId, unitId));
  const { id, version } = await asAnn("booking.create", hour);
  const entry = await asBen("booking.joinWaiting", { id: resourceId, ...span });
  const rename = (name: string) =>
    booking.as(manager)("booking.updateResource", { id: resourceId, name });
  await rename("Workshop");
  await rename("Workshop");
  const renamed = { resourceName: "Workshop", version: version + 1 };
  expect(await asAnn("booking.get", { id })).toMatchObject(renamed);
  expect(await asBen("booking.getWaiting", { id: entry.id })).toMatchObject(renamed);
  await booking.clock.advance(4 * DAY_MS);
  await rename("Studio");
  expect((await asAnn("booking.get", { id })).resourceName).toBe("Workshop");
});

describe("a popular slot", () => {
  /** Sends the requests at once, and returns their outcomes and the number of transactions that they have run. */
  async function race(requests) {
    const original = booking.broker.backbone.store;
    let transactions = 0;
    const spy = jest
      .spyOn(booking.broker.backbone, "store")
      .mockImplementation((...args) => {
        const store = original(...args);
        const inTransaction = (work, options) => {
          if (args[2]?.action?.name === "booking.create") transactions++;
          return store.inTransaction(work, options);
        };
        return { ...store, inTransaction };
      });
    const outcomes = await Promise.all(
      requests.map((params) =>
        booking.broker
          .call("booking.create", params, {
            meta: { actor: newResident(buildingId, unitId) },
          })
          .then(
            ({ status }) => status,
            ({ code }) => code,
          ),
      ),
    ).finally(() => spy.mockRestore());
    return { outcomes, transactions };
  }
  const countConfirmed = (outcomes) =>
    outcomes.filter((outcome) => outcome === "confirmed").length;

  it("is booked up to its capacity, and its losers run no transaction of their own", async () => {
    const hour = await openRoom("Gym", 0, { capacity: 3 });
    const { outcomes, transactions } = await race(Array(30).fill(hour));
    expect(countConfirmed(outcomes)).toBe(3);
    expect(new Set(outcomes)).toEqual(new Set(["confirmed", "SLOT_TAKEN"]));
    expect(transactions).toBeLessThan(10);
    expect(await race([hour])).toEqual({ outcomes: ["SLOT_TAKEN"], transactions: 0 });
  });

  it("is booked again after a cancellation", async () => {
    const hour = await openRoom("Studio", 0);
    const { id } = await asAnn("booking.create", hour);
    expect(countConfirmed((await race([hour, hour])).outcomes)).toBe(0);
    await asAnn("booking.cancel", { id });
    expect(countConfirmed((await race([hour, hour])).outcomes)).toBe(1);
  });

  it("leaves a shorter time with the same start to its booker", async () => {
    const hour = await openRoom("Court", 0, { capacity: 2 });
    const end = new Date(Date.parse(hour.to) + HOUR_MS).toISOString();
    await asAnn("booking.create", { ...hour, from: hour.to, to: end });
    const long = { ...hour, to: end };
    const { outcomes } = await race([long, long, long, hour]);
    expect([countConfirmed(outcomes), outcomes.at(-1)]).toEqual([2, "confirmed"]);
  });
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

describe("moving a booking that begins in three days", () => {
  const expired = [{ hoursBefore: 240, refundPercent: 100 }];
  const halved = [...expired, { hoursBefore: 0, refundPercent: 50 }];
  async function prepareMove(price, cancellation) {
    const hour = await openRoom(newId(), price, { cancellation });
    const { id } = await asAnn("booking.create", hour);
    const subject = { type: "booking", id };
    const payment = { subject, payerId: ann.userId, buildingId, amount: price };
    if (price > 0)
      await booking.deliver(
        "payment.succeeded",
        paymentSucceeded({ ...payment, currency: "EUR" }),
      );
    const postpone = (time) => new Date(Date.parse(time) + 20 * DAY_MS).toISOString();
    return { id, from: postpone(hour.from), to: postpone(hour.to) };
  }

  it.each([
    [0, expired],
    [600, halved],
  ])("a resident can't raise a refund of %i by a move", async (refundAmount, tiers) => {
    const move = await prepareMove(1_200, tiers);
    await expect(asAnn("booking.move", move)).rejects.toMatchObject({
      code: "MOVE_TOO_LATE",
    });
    expect(await asAnn("booking.cancel", { id: move.id })).toMatchObject({
      refundAmount,
    });
  });

  it.each([
    ["staff move it after the deadline", manager, 1_200, expired],
    ["it costs nothing", ann, 0, expired],
    ["the deadline is ahead", ann, 1_200, [{ hoursBefore: 24, refundPercent: 80 }]],
    ["the room never refunds", ann, 1_200, []],
  ])("the booking moves if %s", async (_, actor, price, tiers) => {
    const move = await prepareMove(price, tiers);
    expect(await booking.as(actor)("booking.move", move)).toMatchObject(move);
  });
});

describe("approving a booking of a closed room", () => {
  const asManager = booking.as(manager);
  const close = (id, time) =>
    asManager("booking.updateResource", {
      id,
      exceptions: [{ date: time.slice(0, 10), hours: [] }],
      affected: "keep",
    });
  const closedTime = { code: "BOOKING_IN_CLOSED_TIME" };

  it("is rejected while the day is closed or the room is inactive, and works once it is open, which its holder is told once", async () => {
    const hour = await openRoom("Loft", 0, { needsApproval: true });
    const { id } = await asAnn("booking.create", hour);
    const change = (rules) =>
      asManager("booking.updateResource", {
        id: hour.resourceId,
        affected: "keep",
        ...rules,
      });
    await close(hour.resourceId, hour.from);
    await expect(asManager("booking.approve", { id })).rejects.toMatchObject(closedTime);
    await change({ exceptions: [], status: "inactive" });
    await expect(asManager("booking.approve", { id })).rejects.toMatchObject(closedTime);
    const readReopenings = () => booking.published("booking.reopened", { bookingId: id });
    expect(await readReopenings()).toEqual([]);
    await change({ status: "active" });
    await change({ exceptions: [{ date: "2020-01-01", hours: [] }] });
    expect(await readReopenings()).toMatchObject([
      { userId: ann.userId, status: "pending_approval" },
    ]);
    expect((await asManager("booking.approve", { id })).status).toBe("confirmed");
  });

  it("is rejected if only a day in the middle of the booking is closed", async () => {
    const { resourceId, from } = await openRoom("Flat", 0, {
      needsApproval: true,
      unit: "day",
    });
    const midnight = (days) =>
      new Date(Date.parse(from) + (days - 0.5) * DAY_MS).toISOString();
    const { id } = await asAnn("booking.create", {
      resourceId,
      from: midnight(0),
      to: midnight(3),
    });
    await close(resourceId, midnight(1));
    await expect(asManager("booking.approve", { id })).rejects.toMatchObject(closedTime);
  });

  it("leaves out the closed dates of a series", async () => {
    const hour = await openRoom("Studio", 0, { needsApproval: true });
    const { id } = await asAnn("booking.createSeries", {
      ...hour,
      every: "week",
      count: 2,
    });
    await close(hour.resourceId, hour.from);
    expect((await asManager("booking.approveSeries", { id })).bookings).toMatchObject([
      { status: "pending_approval" },
      { status: "confirmed" },
    ]);
    await expect(asManager("booking.approveSeries", { id })).rejects.toMatchObject(
      closedTime,
    );
  });
});

it("an unpaid booking expires, with the reason in the reader's language", async () => {
  const { id } = await asAnn("booking.create", await openRoom("Court", 1_200));
  await booking.clock.advance(DAY_MS);
  expect(await booking.as({ ...ann, locale: "de" })("booking.get", { id })).toMatchObject(
    {
      status: "expired",
      reason: "It was not paid in time.",
      reasonText: "Es wurde nicht rechtzeitig bezahlt.",
    },
  );
});

it.each([
  ["no_show", HOUR_MS / 2],
  ["completed", 30 * DAY_MS],
])(
  "a booking without a check-in gets the status %s if the check-in timer fires %i ms after the booking's start",
  async (status, ms) => {
    const checkIn = { opensMinutesBefore: 15, closesMinutesAfter: 15 };
    const hour = await openRoom(`Gym ${status}`, 0, { checkIn });
    const { id } = await asAnn("booking.create", hour);
    await booking.clock.advance(Date.parse(hour.from) + ms - booking.clock().getTime());
    expect(await asAnn("booking.get", { id })).toMatchObject({ status });
  },
);

it.each([
  [0.1, false, { status: "no_show" }, []],
  [14, false, { status: "cancelled" }, [{ refundAmount: 1_200 }]],
  [14, true, { status: "checked_in" }, []],
])(
  "a booking whose payment arrives %d minutes after its start (checks in: %s) becomes %j",
  async (minutes, checksIn, end, refunds) => {
    const checkIn = { opensMinutesBefore: 15, closesMinutesAfter: 15 };
    const hour = await openRoom(`Spa ${end.status}`, 1_200, { checkIn });
    const { id } = await asAnn("booking.create", hour);
    // Deletes the timer that would expire the hold. This simulates a pause, during which that timer waits for the
    // payment's event.
    await booking.db.collection("jobs").deleteOne({ "data.bookingId": id });
    await booking.clock.advance(
      Date.parse(hour.from) + minutes * 60_000 - booking.clock().getTime(),
    );
    const subject = { type: "booking", id };
    await booking.deliver(
      "payment.succeeded",
      paymentSucceeded({
        subject,
        payerId: ann.userId,
        buildingId,
        amount: 1_200,
        currency: "EUR",
      }),
    );
    if (checksIn) await asAnn("booking.checkIn", { id });
    await booking.clock.advance(HOUR_MS / 2);
    expect(await asAnn("booking.get", { id })).toMatchObject(end);
    expect(await booking.published("booking.cancelled", { bookingId: id })).toMatchObject(
      refunds,
    );
  },
);

describe("finishing a booking early", () => {
  const shift = (time, hours) =>
    new Date(Date.parse(time) + hours * HOUR_MS).toISOString();
  const goTo = (time) =>
    booking.clock.advance(Date.parse(time) - booking.clock().getTime());
  const asBob = booking.as(newResident(buildingId, unitId));

  it("frees the remaining time except for the buffer, offers it to the waiting list, and refunds nothing", async () => {
    const { resourceId, from } = await openRoom("Studio", 500, {
      bufferAfterMinutes: 60,
    });
    const hours = (first, end) => ({ from: shift(from, first), to: shift(from, end) });
    const { id, to } = await asAnn("booking.create", { resourceId, ...hours(0, 4) });
    const subject = { type: "booking", id };
    await booking.deliver(
      "payment.succeeded",
      paymentSucceeded({
        subject,
        payerId: ann.userId,
        buildingId,
        amount: 2_000,
        currency: "EUR",
      }),
    );
    const waiting = await asBob("booking.joinWaiting", {
      id: resourceId,
      ...hours(3, 4),
    });
    await goTo(shift(from, 0.5));
    await expect(asBob("booking.finish", { id })).rejects.toMatchObject({
      code: "NOT_FOUND",
    });

    const finished = await asAnn("booking.finish", { id });
    expect(finished).toMatchObject({
      status: "completed",
      bookedTo: to,
      amount: 2_000,
      refundAmount: null,
    });
    expect(finished.to).toBe(finished.updatedAt);
    expect(await booking.published("booking.refund_due", { bookingId: id })).toEqual([]);
    expect(await booking.call("booking.receipt", { id })).toMatchObject({ from, to });
    expect(await asBob("booking.getWaiting", { id: waiting.id })).toMatchObject({
      status: "offered",
    });
    await asBob("booking.leaveWaiting", { id: waiting.id });
    await expect(
      asBob("booking.create", { resourceId, ...hours(1, 2) }),
    ).rejects.toMatchObject({ code: "SLOT_TAKEN" });
    await asBob("booking.create", { resourceId, ...hours(2, 4) });
  });

  it("rejects finishing a booking before its start or after its end", async () => {
    const hour = await openRoom("Cellar", 0);
    const { id } = await asAnn("booking.create", hour);
    const notRunning = { code: "BOOKING_NOT_RUNNING" };
    await expect(asAnn("booking.finish", { id })).rejects.toMatchObject(notRunning);
    await goTo(shift(hour.to, 1));
    await expect(asAnn("booking.finish", { id })).rejects.toMatchObject(notRunning);
    expect(await asAnn("booking.get", { id })).toMatchObject({
      status: "completed",
      to: hour.to,
      bookedTo: null,
    });
  });
});

describe("upcoming bookings", () => {
  const postpone = (hour: { from: string; to: string }, hours: number) => ({
    ...hour,
    from: new Date(Date.parse(hour.from) + hours * HOUR_MS).toISOString(),
    to: new Date(Date.parse(hour.to) + hours * HOUR_MS).toISOString(),
  });

  it("lists upcoming bookings soonest first, across pages", async () => {
    const dora = newResident(buildingId, unitId);
    const asDora = booking.as(dora);
    const hour = await openRoom("Studio", 0, { capacity: 2 });
    const ids: string[] = [];
    for (const hours of [2, 0, 5, 2])
      ids.push((await asDora("booking.create", postpone(hour, hours))).id);
    const params = { upcoming: true, limit: 2 };
    const first = await asDora("booking.list", params);
    const second = await asDora("booking.list", { ...params, cursor: first.nextCursor });
    const toIndexes = (items) => items.map(({ id }) => ids.indexOf(id));
    expect(toIndexes([...first.items, ...second.items])).toEqual([1, 0, 3, 2]);
    expect(second.nextCursor).toBeNull();
    expect(toIndexes((await asDora("booking.list", {})).items)).toEqual([3, 2, 1, 0]);

    await asDora("booking.cancel", { id: ids[1] });
    await asDora("booking.create", await openRoom("Unpaid", 500));
    expect(await booking.call("booking.getNext", { userId: dora.userId })).toMatchObject({
      booking: { id: ids[0] },
    });
  });

  it("when a booking is being moved, availability counts neither its slot as taken nor the booking against the quota", async () => {
    const hour = await openRoom("Bath", 0, { quotaPerWeek: 1, slotMinutes: 60 });
    const { id: movedBookingId } = await asAnn("booking.create", hour);
    await asAnn("booking.create", postpone(hour, 168));
    const other = await booking.as(manager)("booking.create", postpone(hour, 2));
    async function listReasons(actor, hours: number, more = {}) {
      const range = {
        from: postpone(hour, hours).from,
        to: postpone(hour, hours + 2).to,
      };
      const { days } = await booking.as(actor)("booking.availability", {
        id: hour.resourceId,
        ...range,
        ...more,
      });
      return days[0].slots.map(({ reason }) => reason);
    }
    expect(await listReasons(ann, 0)).toEqual(["taken", "quota", "taken"]);
    expect(await listReasons(ann, 0, { movedBookingId })).toEqual([null, null, "taken"]);
    expect(await listReasons(manager, 168, { movedBookingId })).toEqual([
      "taken",
      "quota",
      "quota",
    ]);
    await expect(listReasons(ann, 0, { movedBookingId: other.id })).rejects.toMatchObject(
      { code: "NOT_FOUND" },
    );
  });
});

it("reports a resource's usage as a share of its total capacity during opening hours", async () => {
  booking.answers["residency.getBuilding"].timeZone = "Asia/Tokyo";
  const id = newId();
  const asManager = booking.as(newActor("manager", id));
  const day = (days: number) =>
    new Date(booking.clock().getTime() + days * DAY_MS).toISOString().slice(0, 10);
  const { id: resourceId } = await asManager("booking.createResource", {
    id,
    name: "Desks",
    kind: "room",
    unit: "day",
    capacity: 2,
    openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "06:00", to: "23:00" }],
    exceptions: [{ date: day(6), hours: [] }],
  });
  booking.answers["residency.getBuilding"].timeZone = "UTC";
  await asManager("booking.create", {
    resourceId,
    from: `${day(3)}T06:00`,
    to: `${day(4)}T23:00`,
  });
  const readUsage = async (from: number, to: number) =>
    (
      await booking.call("booking.getUsage", {
        buildingId: id,
        from: `${day(from)}T00:00:00+09:00`,
        to: `${day(to)}T00:00:00+09:00`,
      })
    ).items[0];
  expect(await readUsage(2, 7)).toMatchObject({
    bookings: 1,
    minutes: 41 * 60,
    share: 0.25,
  });
  expect(await readUsage(4, 5)).toMatchObject({ share: 0.5 });
  expect(await readUsage(-9, -2)).not.toHaveProperty("share");
});

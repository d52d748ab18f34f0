/**
 * Tests time rules of bookings through the REST API: invalid times, deadlines, changed opening hours and a corrected
 * time zone.
 */

import { describe, expect, it } from "@jest/globals";
import { startProduct } from "#harness/product";
import { EVERY_DAY } from "../../support/bookable.ts";
import {
  DAY,
  HOUR,
  MINUTE,
  setUpBookings,
  span,
} from "../../support/fixtures/bookings.ts";

const {
  clock,
  world,
  rest,
  broker,
  buildingId,
  manager,
  ann,
  bob,
  signIn,
  wait,
  inHours,
  newResource,
  book,
  booked,
  get,
  command,
  told,
  becomes,
  notified,
  newNeighbour,
} = await setUpBookings();

it("each kind of invalid booking time gets 422 with its own error code, field and message", async () => {
  const next = new Date(inHours(0));
  const year = next.getUTCFullYear() + (next.getUTCMonth() > 1 ? 1 : 0);
  // Returns the last Sunday of a month. In March and October, the clocks change on that day.
  const sunday = (month: number): string => {
    const last = new Date(Date.UTC(year, month, 0));
    return new Date(last.getTime() - last.getUTCDay() * DAY).toISOString().slice(0, 10);
  };
  const day = new Date(inHours(48)).toISOString().slice(0, 10);
  const rules = {
    openingHours: [{ days: EVERY_DAY, from: "08:00", to: "20:00" }],
    minSlots: 2,
    maxSlots: 4,
    daysAhead: 30,
  };
  const closed = { exceptions: [{ date: day, hours: [], note: "Cleaning" }] };
  const [usual, shut, notice] = [
    await newResource(rules),
    await newResource({ ...rules, ...closed }),
    await newResource({ ...rules, noticeMinutes: 43_200 }),
  ];
  const hour = (from: string, to: string) => ({
    from: `${day}T${from}`,
    to: `${day}T${to}`,
  });
  const past = { from: "2020-06-01T10:00", to: "2020-06-01T12:00" };
  const cases: [string, string, { id: string }, object][] = [
    ["END_BEFORE_START", "/to", usual, hour("12:00", "10:00")],
    ["TIME_IN_PAST", "/from", usual, past],
    ["TOO_SOON", "/from", notice, hour("10:00", "12:00")],
    [
      "TOO_FAR_AHEAD",
      "/from",
      usual,
      { from: `${year + 2}-06-01T10:00`, to: `${year + 2}-06-01T12:00` },
    ],
    ["TOO_SHORT", "/to", usual, hour("10:00", "11:00")],
    ["TOO_LONG", "/to", usual, hour("10:00", "15:00")],
    ["NOT_A_SLOT", "/from", usual, hour("10:30", "12:30")],
    ["NOT_A_SLOT", "/to", usual, hour("10:00", "12:30")],
    ["OUTSIDE_OPENING_HOURS", "/from", usual, hour("07:00", "09:00")],
    ["OUTSIDE_OPENING_HOURS", "/to", usual, hour("19:00", "21:00")],
    ["CLOSED_THAT_DAY", "/from", shut, hour("10:00", "12:00")],
    [
      "TIME_IN_DST_GAP",
      "/from",
      usual,
      { from: `${sunday(3)}T02:30`, to: `${sunday(3)}T04:00` },
    ],
    [
      "TIME_AMBIGUOUS",
      "/to",
      usual,
      { from: `${sunday(10)}T00:00`, to: `${sunday(10)}T02:30` },
    ],
    [
      "TIME_INVALID",
      "/from",
      usual,
      { from: `${year}-02-30T10:00`, to: `${year}-03-01T10:00` },
    ],
    ["INVALID_INPUT", "/from", usual, { from: "tomorrow", to: `${year}-03-01T10:00` }],
  ];
  for (const [code, path, resource, at] of cases) {
    const { status, body } = await book(ann, resource, at);
    expect([
      code,
      status,
      body.code,
      body.errors?.[0]?.path,
      body.detail.length > 10,
    ]).toEqual([code, 422, code, path, true]);
  }
});

describe("booking deadlines", () => {
  it("an unpaid booking is held for 15 minutes, then expires and frees its time", async () => {
    const sauna = await newResource({ price: 500 });
    const at = span(inHours(3), 2);
    const held = await booked(ann, sauna, at);
    expect(held).toMatchObject({
      status: "pending_payment",
      amount: 1_000,
      currency: "EUR",
    });
    expect(Date.parse(held.holdExpiresAt) - Date.parse(held.createdAt)).toBe(15 * MINUTE);
    expect((await book(bob, sauna, at)).body.code).toBe("SLOT_TAKEN");
    await wait(14 * MINUTE);
    expect((await get(held.id)).status).toBe("pending_payment");
    await wait(MINUTE + 1_000);
    expect((await becomes(held.id, "expired")).reason).toBe("It was not paid in time.");
    await booked(bob, sauna, at);
  });

  it("an unpaid booking whose hold ran out during downtime expires after the restart", async () => {
    const sauna = await newResource({ price: 500 });
    const held = await booked(ann, sauna, span(inHours(3)));
    await broker.stop();
    await clock.advance(20 * MINUTE);
    const restarted = await startProduct(world, { clock });
    // The fixture's helpers hold this client, so it follows the product to its new port.
    Object.assign(rest, { url: restarted.rest.url });
    await signIn();
    await becomes(held.id, "expired");
    expect((await booked(bob, sauna, span(Date.parse(held.from)))).status).toBe(
      "pending_payment",
    );
  });

  it("check-in is possible only within its time window, and a no-show frees the time for others", async () => {
    const rules = {
      checkIn: { opensMinutesBefore: 10, closesMinutesAfter: 15 },
      slotMinutes: 15,
      maxSlots: 12,
    };
    const sauna = await newResource(rules);
    const at = inHours(3);
    const [mine, lost] = [
      await booked(ann, sauna, span(at)),
      await booked(bob, sauna, span(at + HOUR)),
    ];
    expect(mine.checkInOpensAt).toBe(new Date(at - 10 * MINUTE).toISOString());
    expect((await command(ann, mine.id, "check-in")).body.code).toBe(
      "CHECK_IN_TOO_EARLY",
    );
    await wait(at - clock().getTime() + 5 * MINUTE);
    expect((await command(bob, mine.id, "check-in")).status).toBe(404);
    const there = await rest.ok(200, command(ann, mine.id, "check-in"));
    expect(there.body.status).toBe("checked_in");
    expect(await told("booking.checked_in", mine.id)).toMatchObject({ userId: ann.id });
    expect((await command(ann, mine.id, "cancel")).body.code).toBe("BOOKING_STARTED");
    await wait(HOUR);
    await becomes(mine.id, "completed");
    await wait(11 * MINUTE);
    expect((await becomes(lost.id, "no_show")).reason).toBe("Nobody checked in in time.");
    expect((await command(bob, lost.id, "check-in")).body.code).toBe(
      "ILLEGAL_BOOKING_STEP",
    );
    await booked(ann, sauna, {
      from: new Date(at + HOUR + 30 * MINUTE),
      to: new Date(at + 2 * HOUR),
    });
  });

  it("a booking that needs no check-in is completed automatically at its end", async () => {
    const sauna = await newResource();
    const made = await booked(ann, sauna, span(inHours(1)));
    expect((await command(ann, made.id, "check-in")).body.code).toBe(
      "CHECK_IN_NOT_NEEDED",
    );
    await wait(Date.parse(made.to) - clock().getTime() + 1_000);
    await becomes(made.id, "completed");
  });
});

it("shortening opening hours lists the affected bookings, which the manager then keeps or cancels", async () => {
  const sauna = await newResource();
  const day = new Date(inHours(72)).toISOString().slice(0, 10);
  const made = await booked(ann, sauna, { from: `${day}T10:00`, to: `${day}T11:00` });
  const later = await booked(bob, sauna, { from: `${day}T18:00`, to: `${day}T19:00` });
  const patch = (changes: object) =>
    rest.as(manager).patch(`/resources/${sauna.id}`, changes);
  const mornings = { openingHours: [{ days: EVERY_DAY, from: "12:00", to: "20:00" }] };
  expect(await patch(mornings)).toMatchObject({
    status: 409,
    body: {
      code: "BOOKINGS_AFFECTED",
      detail: expect.stringMatching(/^1 /),
      conflicts: [{ id: made.id, userId: ann.id }],
    },
  });
  expect((await rest.as(manager).get(`/resources/${sauna.id}`)).body.version).toBe(1);
  await rest.ok(200, patch({ ...mornings, affected: "keep", reason: "Cleaning." }));
  expect(await notified(ann, "booking_status_changed", made.id)).toMatchObject({
    title: expect.stringContaining("is closed at the time of your booking"),
    body: expect.stringMatching(/Cleaning\..*still valid/s),
  });
  expect((await rest.as(ann).get(`/bookings/${made.id}`)).body.status).toBe("confirmed");
  const closed = { exceptions: [{ date: day, hours: [], note: "Repairs" }] };
  expect((await patch({ ...closed, affected: "cancel" })).body.code).toBe(
    "CANCEL_REASON_MISSING",
  );
  await rest.ok(
    200,
    patch({ ...closed, affected: "cancel", reason: "The stove is repaired." }),
  );
  const gone = await rest.whenSettled(async () => {
    const { body } = await rest.as(bob).get(`/bookings/${later.id}`);
    return body.status === "cancelled" ? body : undefined;
  }, "the booking to be cancelled");
  expect(gone.reason).toBe("The stove is repaired.");
  await rest.ok(200, patch({ openingHours: sauna.openingHours, exceptions: [] }));
  await rest.settled();
  expect((await rest.as(ann).get("/notifications")).body.items[0]).toMatchObject({
    title: expect.stringContaining("is open again at the time of your booking"),
    subject: { id: made.id },
  });
  expect((await rest.as(ann).get(`/bookings/${made.id}`)).body.status).toBe("confirmed");
});

it("bookings keep their local time when the building's time zone is corrected", async () => {
  const cat = await newNeighbour("Cat");
  const sauna = await newResource();
  const day = new Date(inHours(72)).toISOString().slice(0, 10);
  const hour = (from: number) => ({
    from: `${day}T${from}:00`,
    to: `${day}T${from + 1}:00`,
  });
  const [first, next] = [
    await booked(ann, sauna, hour(10)),
    await booked(bob, sauna, hour(11)),
  ];
  // Adds the 11:00 entry first, so that the time zone change moves it onto the time that the 10:00 entry still has.
  for (const from of [11, 10])
    await rest.ok(201, rest.as(cat).post(`/resources/${sauna.id}/waiting`, hour(from)));
  // The buffer applies to new bookings only.
  const buffer = { bufferAfterMinutes: 30 };
  await rest.ok(200, rest.as(manager).patch(`/resources/${sauna.id}`, buffer));
  const timeZone = "Europe/Kyiv";
  const path = `/buildings/${buildingId}/time-zone`;
  const preview = (
    await rest.ok(200, rest.as(manager).get(`${path}-preview?timeZone=${timeZone}`))
  ).body;
  expect(preview.newLocalTime > preview.localTime).toBe(true);
  expect(preview.affected.bookings).toBeGreaterThanOrEqual(2);
  expect((await rest.as(manager).post(path, { timeZone })).body.code).toBe(
    "TIME_ZONE_UNCONFIRMED",
  );
  const { affected } = preview;
  await rest.ok(200, rest.as(manager).post(path, { timeZone, affected }));

  const earlier = (time: string): string =>
    new Date(Date.parse(time) - HOUR).toISOString();
  for (const [person, before] of [
    [ann, first],
    [bob, next],
  ]) {
    const now = await rest.whenSettled(async () => {
      const { body } = await rest.as(person).get(`/bookings/${before.id}`);
      return body.from !== before.from && body;
    }, "the booking to move");
    expect(now).toMatchObject({
      status: "confirmed",
      from: earlier(before.from),
      to: earlier(before.to),
    });
    await notified(person, "booking_moved", before.id);
  }
  expect((await book(cat, sauna, hour(11))).body.code).toBe("SLOT_TAKEN");
  await booked(cat, sauna, hour(12));
  await rest.settled();
  expect((await rest.as(ann).get("/users/me")).body.timeZone).toBe(timeZone);
});

/**
 * Tests everyday booking features through the REST API: overnight bookings, series, households, waiting lists and
 * calendar feeds.
 */

import { describe, expect, it } from "@jest/globals";
import type { ApiResponse, Body, Person } from "#harness/product";
import { toLocalTime } from "#shared/days";
import { EVERY_DAY } from "../../support/bookable.ts";
import { DAY, HOUR, setUpBookings, span } from "../../support/fixtures/bookings.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const {
  clock,
  rest,
  admin,
  buildingId,
  manager,
  ann,
  bob,
  inHours,
  newResource,
  book,
  booked,
  notified,
  newNeighbour,
} = await setUpBookings();

const cat = await setUp(() => newNeighbour("Cat"));

describe("booking features", () => {
  const wait = async (ms: number): Promise<void> => {
    await clock.advance(ms);
    await rest.renew(admin, manager, ann, bob, cat);
  };

  it("a booking can span midnight if the opening hours do", async () => {
    const sauna = await newResource({
      openingHours: [{ days: EVERY_DAY, from: "22:00", to: "02:00" }],
    });
    const day = new Date(inHours(48)).toISOString().slice(0, 10);
    const next = new Date(Date.parse(day) + DAY).toISOString().slice(0, 10);
    const night = await booked(ann, sauna, { from: `${day}T22:00`, to: `${next}T02:00` });
    expect(night.status).toBe("confirmed");
    expect(
      (await book(bob, sauna, { from: `${next}T01:00`, to: `${next}T02:00` })).body.code,
    ).toBe("SLOT_TAKEN");
    expect(
      (await book(bob, sauna, { from: `${next}T02:00`, to: `${next}T03:00` })).body.code,
    ).toBe("OUTSIDE_OPENING_HOURS");
    const { body } = await rest.ok(
      200,
      rest.as(bob).get(`/resources/${sauna.id}/availability?from=${next}&to=${next}`),
    );
    expect(body.days[0].slots.map(({ reason }: Body) => reason)).toEqual([
      "taken",
      "taken",
      null,
      null,
    ]);
  });

  it("staff can book on behalf of a resident, but a resident can't book for somebody else", async () => {
    const hall = await newResource({ needsApproval: true });
    const made = await booked(manager, hall, { ...span(inHours(2)), userId: ann.id });
    expect(made).toMatchObject({
      userId: ann.id,
      bookedBy: manager.id,
      status: "confirmed",
    });
    expect((await rest.as(ann).get(`/bookings/${made.id}`)).status).toBe(200);
    await notified(ann, "booking_created", made.id);
    const others = await book(bob, hall, { ...span(inHours(5)), userId: ann.id });
    expect(others).toMatchObject({
      status: 403,
      body: { code: "ONLY_STAFF_BOOK_FOR_OTHERS" },
    });
    const stranger = await book(manager, hall, { ...span(inHours(5)), userId: admin.id });
    expect(stranger).toMatchObject({
      status: 422,
      body: { code: "NOT_A_RESIDENT", errors: [{ path: "/userId" }] },
    });
  });

  it("a household quota counts the bookings of all household members together", async () => {
    const court = await newResource({ quotaPerWeek: 1, quotaPer: "household" });
    const today = Math.floor(inHours(0) / DAY) * DAY;
    const monday = today + ((8 - new Date(today).getUTCDay()) % 7 || 7) * DAY;
    const tries = await Promise.all([
      book(ann, court, span(monday + 9 * HOUR)),
      book(bob, court, span(monday + 12 * HOUR)),
    ]);
    expect(tries.map(({ status }) => status).sort()).toEqual([201, 409]);
    expect(tries.find(({ status }) => status === 409)?.body).toMatchObject({
      code: "QUOTA_REACHED",
      detail: expect.stringContaining("per household"),
    });
    await booked(cat, court, span(monday + 15 * HOUR));
  });

  describe("recurring series", () => {
    it("a series with conflicts is rejected with a list of them, unless `skipConflicts` is set to book only the free dates", async () => {
      const hall = await newResource();
      const at = inHours(3);
      // A series keeps its local time when the clocks change.
      const inWeeks = (weeks: number) =>
        span(toLocalTime(at, "Europe/Berlin").add({ weeks }).epochMilliseconds);
      await booked(bob, hall, inWeeks(1));
      const asked = { resourceId: hall.id, ...span(at), every: "week", count: 3 };
      const refused = await rest.as(ann).post("/booking-series", asked);
      expect(refused).toMatchObject({
        status: 409,
        body: { code: "SERIES_CONFLICTS", conflicts: [{ code: "SLOT_TAKEN" }] },
      });
      expect(
        (await rest.as(ann).get(`/bookings?resourceId=${hall.id}`)).body.items,
      ).toEqual([]);
      const made = await rest.ok(
        201,
        rest.as(ann).post("/booking-series", { ...asked, skipConflicts: true }),
      );
      expect(made.body.skipped).toEqual(refused.body.conflicts);
      expect(made.body.bookings.map(({ from }: Body) => from)).toEqual([
        span(at).from,
        inWeeks(2).from,
      ]);
      await notified(ann, "booking_series_created", made.body.id);
      const [first] = made.body.bookings;
      await rest.ok(200, rest.as(ann).post(`/bookings/${first.id}/cancel`));
      const over = await rest.ok(
        200,
        rest.as(ann).post(`/booking-series/${made.body.id}/cancel`),
      );
      expect(over.body.bookings.map(({ status }: Body) => status)).toEqual([
        "cancelled",
        "cancelled",
      ]);
      expect(
        (await rest.as(ann).post(`/booking-series/${made.body.id}/cancel`)).body.code,
      ).toBe("SERIES_OVER");
      expect((await rest.as(bob).get(`/booking-series/${made.body.id}`)).status).toBe(
        404,
      );
    });

    it("a series skips the dates that would exceed the user's quota, and is not allowed for a paid resource", async () => {
      const court = await newResource({ quotaPerWeek: 1 });
      const asked = { every: "day", count: 14, skipConflicts: true };
      const at = inHours(1);
      const made = await rest.ok(
        201,
        rest
          .as(ann)
          .post("/booking-series", { resourceId: court.id, ...span(at), ...asked }),
      );
      expect(made.body.skipped.length).toBeGreaterThanOrEqual(11);
      expect(new Set(made.body.skipped.map(({ code }: Body) => code))).toEqual(
        new Set(["QUOTA_REACHED"]),
      );
      const [{ from, to }] = made.body.skipped;
      await booked(manager, court, { from, to });
      const sauna = await newResource({ price: 500 });
      const paid = await rest
        .as(ann)
        .post("/booking-series", { resourceId: sauna.id, ...span(at), ...asked });
      expect(paid).toMatchObject({ status: 409, body: { code: "SERIES_NOT_FREE" } });
    });

    it("a manager approves all bookings of a series with one request", async () => {
      const hall = await newResource({ needsApproval: true });
      const asked = { resourceId: hall.id, ...span(inHours(2)), every: "day", count: 3 };
      const { body } = await rest.ok(201, rest.as(ann).post("/booking-series", asked));
      await notified(manager, "booking_to_approve", body.id);
      const approved = await rest.ok(
        200,
        rest.as(manager).post(`/booking-series/${body.id}/approve`),
      );
      expect(approved.body.bookings.map(({ status }: Body) => status)).toEqual([
        "confirmed",
        "confirmed",
        "confirmed",
      ]);
    });
  });

  describe("waiting list", () => {
    const join = (person: Person, { id }: { id: string }, at: object) =>
      rest.as(person).post(`/resources/${id}/waiting`, at);
    const becomes = (person: Person, id: string, status: string): Promise<Body> =>
      rest.whenSettled(async () => {
        const { body } = await rest.as(person).get(`/waiting/${id}`);
        return body.status === status ? body : undefined;
      }, `the place of ${person.email} to be ${status}`);

    it("a freed time is reserved for the first person in line, and for the next one when that offer lapses", async () => {
      const sauna = await newResource();
      const at = span(inHours(30));
      expect((await join(ann, sauna, at)).body.code).toBe("SLOT_FREE");
      const taken = await booked(ann, sauna, at);
      const first = (await rest.ok(201, join(bob, sauna, at))).body;
      const second = (await rest.ok(201, join(cat, sauna, at))).body;
      expect((await join(bob, sauna, at)).body.code).toBe("ALREADY_WAITING");
      expect((await rest.as(bob).post(`/waiting/${first.id}/accept`)).body.code).toBe(
        "NOT_OFFERED",
      );
      await rest.ok(200, rest.as(ann).post(`/bookings/${taken.id}/cancel`));
      await becomes(bob, first.id, "offered");
      await notified(bob, "booking_offered", first.id);
      expect((await book(ann, sauna, at)).body.code).toBe("SLOT_TAKEN");
      expect((await rest.as(cat).get(`/waiting/${second.id}`)).body.status).toBe(
        "waiting",
      );
      await wait(2 * HOUR + 1_000);
      await becomes(bob, first.id, "lapsed");
      await becomes(cat, second.id, "offered");
      const { body } = await rest.ok(
        200,
        rest.as(cat).post(`/waiting/${second.id}/accept`),
      );
      expect(body).toMatchObject({ ...at, userId: cat.id, status: "confirmed" });
      expect((await rest.as(cat).get(`/waiting/${second.id}`)).body).toMatchObject({
        status: "booked",
        bookingId: body.id,
      });
    });

    it("closing a resource ends its offers, but another change of the resource does not", async () => {
      const sauna = await newResource();
      const at = span(inHours(30));
      const taken = await booked(ann, sauna, at);
      const first = (await rest.ok(201, join(bob, sauna, at))).body;
      const second = (await rest.ok(201, join(cat, sauna, at))).body;
      await rest.ok(200, rest.as(ann).post(`/bookings/${taken.id}/cancel`));
      const change = (body: object) =>
        rest.ok(200, rest.as(manager).patch(`/resources/${sauna.id}`, body));
      await becomes(bob, first.id, "offered");
      await change({ name: "Steam bath" });
      await becomes(bob, first.id, "offered");
      await change({ status: "inactive" });
      await becomes(bob, first.id, "lapsed");
      await becomes(cat, second.id, "waiting");
      await change({ status: "active" });
      await becomes(cat, second.id, "offered");
    });

    it("a slot is offered to a waiting user when the capacity is raised, or when the user ahead of them leaves the list", async () => {
      const gym = await newResource();
      const at = span(inHours(30));
      await booked(ann, gym, at);
      const [first, second] = [
        (await join(bob, gym, at)).body,
        (await join(cat, gym, at)).body,
      ];
      await rest.ok(200, rest.as(manager).patch(`/resources/${gym.id}`, { capacity: 2 }));
      await becomes(bob, first.id, "offered");
      await rest.ok(204, rest.as(bob).delete(`/waiting/${first.id}`));
      await becomes(cat, second.id, "offered");
      expect((await rest.as(bob).delete(`/waiting/${first.id}`)).body.code).toBe(
        "WAITING_OVER",
      );
    });
  });

  describe("calendar feeds", () => {
    const read = async ({ url }: { url: string }): Promise<ApiResponse> =>
      rest.get(new URL(url).pathname.slice(7));

    it("a feed lists the user's active bookings without a login, until the user deletes the feed", async () => {
      const sauna = await newResource();
      const [kept, gone] = [
        await booked(ann, sauna, span(inHours(3))),
        await booked(ann, sauna, span(inHours(9))),
      ];
      await rest.ok(200, rest.as(ann).post(`/bookings/${gone.id}/cancel`));
      const { body: feed } = await rest.ok(201, rest.as(ann).post("/calendar-feeds"));
      const calendar = await rest.ok(200, read(feed));
      expect(calendar.headers.get("content-type")).toBe("text/calendar; charset=utf-8");
      expect([calendar.body.includes(kept.id), calendar.body.includes(gone.id)]).toEqual([
        true,
        false,
      ]);
      const { items } = (await rest.as(ann).get("/calendar-feeds")).body;
      expect(items).toEqual([
        { id: feed.id, resourceId: null, createdAt: feed.createdAt },
      ]);
      expect((await rest.as(bob).delete(`/calendar-feeds/${feed.id}`)).status).toBe(404);
      await rest.ok(204, rest.as(ann).delete(`/calendar-feeds/${feed.id}`));
      expect((await read(feed)).status).toBe(404);
    });

    it("a resource's calendar feed contains no names, and returns 404 after the user who created it moves out", async () => {
      const sauna = await newResource();
      await booked(ann, sauna, span(inHours(3)));
      const dan = await rest.newPerson(admin, "Dan");
      const { items } = (await rest.as(manager).get(`/buildings/${buildingId}/units`))
        .body;
      await rest.moveIn(dan, manager, items[0].id);
      const { body: feed } = await rest.ok(
        201,
        rest.as(dan).post("/calendar-feeds", { resourceId: sauna.id }),
      );
      const calendar = await rest.ok(200, read(feed));
      expect(calendar.body).toContain("SUMMARY:Sauna");
      expect(calendar.body).not.toMatch(new RegExp(`Ann|${ann.id}`));
      await rest.moveOut(dan);
      expect((await read(feed)).status).toBe(404);
    });
  });
});

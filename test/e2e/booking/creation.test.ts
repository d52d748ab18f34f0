/** Tests creating bookings through the REST API: availability and the rules of a resource. */

import { describe, expect, it } from "@jest/globals";
import type { Body } from "#harness/product";
import { ALWAYS_OPEN } from "../../support/bookable.ts";
import { DAY, HOUR, setUpBookings, span } from "../../support/fixtures/bookings.ts";

const {
  clock,
  rest,
  admin,
  buildingId,
  unitId,
  manager,
  ann,
  bob,
  inHours,
  newResource,
  book,
  booked,
  get,
  command,
  told,
} = await setUpBookings();

describe("booking a resource without a price", () => {
  it("confirms the booking immediately, and rejects any overlapping booking", async () => {
    const sauna = await newResource();
    const at = inHours(2);
    const made = await rest.ok(201, book(ann, sauna, span(at, 2)));
    expect(made.body).toMatchObject({
      status: "confirmed",
      amount: 0,
      userId: ann.id,
      unitId,
      version: 1,
    });
    expect(made.headers.get("location")).toBe(`/api/v1/bookings/${made.body.id}`);
    for (const [from, hours] of [
      [at, 2],
      [at + HOUR, 2],
      [at - HOUR, 2],
      [at + HOUR, 1],
    ] as const)
      expect(await book(bob, sauna, span(from, hours))).toMatchObject({
        status: 409,
        body: { code: "SLOT_TAKEN" },
      });
    await booked(bob, sauna, span(at + 2 * HOUR));
    const own = await rest.as(ann).get(`/bookings?resourceId=${sauna.id}`);
    expect(own.body.items.map(({ id }: Body) => id)).toEqual([made.body.id]);
    const all = `/bookings?buildingId=${buildingId}&resourceId=${sauna.id}`;
    expect((await rest.as(manager).get(all)).body.items).toHaveLength(2);
    const later = `${all}&from=${span(at + 2 * HOUR).from}&status=confirmed`;
    expect((await rest.as(manager).get(later)).body.items).toHaveLength(1);
    expect(await told("booking.created", made.body.id)).toMatchObject({
      resourceName: "Sauna",
      status: "confirmed",
    });
  });

  it("interprets a time without an offset in the building's time zone", async () => {
    const sauna = await newResource();
    const day =
      clock().toISOString().slice(0, 8) + String(clock().getUTCDate()).padStart(2, "0");
    const { body } = await rest
      .as(ann)
      .get(`/resources/${sauna.id}/availability?from=${day}`);
    const slot = body.days.at(-1).slots[10];
    const local = {
      from: `${body.days.at(-1).date}T10:00`,
      to: `${body.days.at(-1).date}T11:00`,
    };
    expect(await booked(ann, sauna, local)).toMatchObject({
      from: slot.from,
      to: slot.to,
    });
  });

  it("a user from outside the building gets 404 when listing, reading or booking its resources", async () => {
    const sauna = await newResource();
    const stranger = await rest.newPerson(admin, "Stranger");
    for (const answer of [
      await book(stranger, sauna, span(inHours(2))),
      await rest.as(stranger).get(`/resources/${sauna.id}`),
      await rest.as(stranger).get(`/resources/${sauna.id}/availability`),
      await rest.as(stranger).get(`/buildings/${buildingId}/resources`),
    ])
      expect(answer).toMatchObject({ status: 404, body: { code: "NOT_FOUND" } });
  });

  it("a repeated request with the same Idempotency-Key returns the first booking", async () => {
    const sauna = await newResource();
    const sent = { resourceId: sauna.id, ...span(inHours(2)) };
    const send = () =>
      rest.as(ann).post("/bookings", sent, { "idempotency-key": "sauna-tonight" });
    const [first, second] = [await send(), await send()];
    expect([first.status, second.status, second.body.id]).toEqual([
      201,
      201,
      first.body.id,
    ]);
    expect(second.headers.get("idempotency-replayed")).toBe("true");
  });
});

describe("resource rules", () => {
  it("the buffer time around a booking can't be booked, and is marked as buffer in the availability", async () => {
    const sauna = await newResource({ bufferAfterMinutes: 30 });
    const at = inHours(3);
    await booked(ann, sauna, span(at));
    expect((await book(bob, sauna, span(at + HOUR))).body.code).toBe("SLOT_TAKEN");
    const { from, to } = span(at - 2 * HOUR, 5);
    const { body } = await rest.ok(
      200,
      rest.as(bob).get(`/resources/${sauna.id}/availability?from=${from}&to=${to}`),
    );
    const slots = body.days.flatMap((day: Body) => day.slots);
    expect(slots.map(({ reason, free }: Body) => [reason, free])).toEqual([
      [null, 1],
      ["buffer", 0],
      ["taken", 0],
      ["buffer", 0],
      [null, 1],
    ]);
    await booked(bob, sauna, span(at + 2 * HOUR));
  });

  it("concurrent bookings succeed only up to the resource's capacity", async () => {
    const gym = await newResource({ name: "Gym", capacity: 3 });
    const at = span(inHours(2));
    const answers = await Promise.all(
      Array.from({ length: 8 }, (_, n) => book(n % 2 ? ann : bob, gym, at)),
    );
    const statuses = answers.map(({ status }) => status).sort();
    expect(statuses).toEqual([201, 201, 201, 409, 409, 409, 409, 409]);
    expect(
      new Set(
        answers.filter(({ status }) => status === 409).map(({ body }) => body.code),
      ),
    ).toEqual(new Set(["SLOT_TAKEN"]));
  });

  it("concurrent bookings can't exceed the weekly quota, which doesn't apply to cancelled bookings or to managers", async () => {
    const court = await newResource({ kind: "court", quotaPerWeek: 2 });
    // The test uses next week, because none of its hours has passed.
    const today = Math.floor(inHours(0) / DAY) * DAY;
    const monday = today + ((8 - new Date(today).getUTCDay()) % 7 || 7) * DAY;
    const tries = await Promise.all(
      Array.from({ length: 6 }, (_, n) => book(ann, court, span(monday + n * 2 * HOUR))),
    );
    const made = tries.filter(({ status }) => status === 201);
    expect(made).toHaveLength(2);
    for (const { status, body } of tries.filter((one) => one.status !== 201))
      expect([status, body.code]).toEqual([409, "QUOTA_REACHED"]);
    await booked(bob, court, span(monday + 13 * HOUR));
    const day = new Date(monday).toISOString().slice(0, 10);
    const slots = async (): Promise<Body[]> =>
      (
        await rest
          .as(ann)
          .get(`/resources/${court.id}/availability?from=${day}&to=${day}`)
      ).body.days[0].slots;
    expect(new Set((await slots()).map(({ reason }) => reason))).toEqual(
      new Set(["quota", "taken"]),
    );
    await rest.ok(200, command(ann, made[0]?.body.id, "cancel"));
    expect((await slots()).some(({ reason }) => reason === null)).toBe(true);
    await booked(ann, court, span(monday + 15 * HOUR));
    await booked(manager, court, span(monday + 17 * HOUR));
    await booked(manager, court, span(monday + 18 * HOUR));
    await booked(manager, court, span(monday + 19 * HOUR));
    // A lowered or removed quota applies to later bookings.
    const change = (quotaPerWeek: number | null) =>
      rest.ok(200, rest.as(manager).patch(`/resources/${court.id}`, { quotaPerWeek }));
    await change(1);
    expect((await book(ann, court, span(monday + 21 * HOUR))).body.code).toBe(
      "QUOTA_REACHED",
    );
    await change(null);
    const to = span(monday + 21 * HOUR);
    await rest.ok(200, command(ann, made[1]?.body.id, "move", to));
    await booked(ann, court, span(monday + 22 * HOUR));
  });

  it("a deactivated resource keeps its existing bookings, but rejects new ones", async () => {
    const sauna = await newResource();
    const made = await booked(ann, sauna, span(inHours(2)));
    const path = `/resources/${sauna.id}`;
    expect(
      (await rest.as(manager).patch(path, { capacity: 2 }, { "if-match": '"7"' })).status,
    ).toBe(412);
    const changed = await rest.ok(
      200,
      rest
        .as(manager)
        .patch(path, { status: "inactive", name: "Old sauna", affected: "keep" }),
    );
    expect(changed.body).toMatchObject({ version: 2, status: "inactive", capacity: 1 });
    expect(await book(bob, sauna, span(inHours(5)))).toMatchObject({
      status: 409,
      body: { code: "RESOURCE_INACTIVE" },
    });
    expect((await get(made.id)).status).toBe("confirmed");
    await told("resource.updated", sauna.id);
    for (const [rules, code] of [
      [{ minSlots: 5, maxSlots: 4 }, "LENGTH_RANGE"],
      [{ openingHours: [{ days: [1], from: "10:00", to: "10:00" }] }, "OPENING_EMPTY"],
      [
        { openingHours: [...ALWAYS_OPEN, { days: [1], from: "08:00", to: "09:00" }] },
        "OPENING_OVERLAPS",
      ],
      [
        {
          exceptions: [
            { date: "2027-01-01", hours: [] },
            { date: "2027-01-01", hours: [] },
          ],
        },
        "EXCEPTION_TWICE",
      ],
    ] as const)
      expect(await rest.as(manager).patch(path, rules)).toMatchObject({
        status: 422,
        body: { code },
      });
  });
});

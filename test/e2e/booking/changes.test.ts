/** Tests changes to existing bookings through the REST API: approval, rescheduling, cancelling and moving out. */

import { describe, expect, it } from "@jest/globals";
import { allServices, type Body } from "#harness/product";
import { HOUR, setUpBookings, span } from "../../support/fixtures/bookings.ts";

const {
  clock,
  world,
  rest,
  admin,
  buildingId,
  unitId,
  manager,
  ann,
  bob,
  wait,
  inHours,
  newResource,
  book,
  booked,
  get,
  command,
  told,
  notified,
  becomes,
} = await setUpBookings(allServices);

describe("booking approval", () => {
  it("a manager can approve a booking or reject it with a reason, and a moved booking needs approval again", async () => {
    const hall = await newResource({ name: "Hall", needsApproval: true });
    const at = span(inHours(2));
    const first = await booked(ann, hall, at);
    expect(first.status).toBe("pending_approval");
    expect((await book(bob, hall, at)).body.code).toBe("SLOT_TAKEN");
    expect((await command(ann, first.id, "approve")).status).toBe(403);
    const rejected = await rest.ok(
      200,
      command(manager, first.id, "reject", { reason: "Repairs." }),
    );
    expect(rejected.body).toMatchObject({ status: "rejected", reason: "Repairs." });
    const second = await booked(bob, hall, at);
    await rest.ok(200, command(manager, second.id, "approve"));
    expect(await command(manager, second.id, "approve")).toMatchObject({
      status: 409,
      body: { code: "NOT_WAITING_FOR_APPROVAL" },
    });
    expect(await told("booking.status_changed", first.id)).toMatchObject({
      from: "pending_approval",
      to: "rejected",
      reason: "Repairs.",
      actorId: manager.id,
    });
    expect((await booked(manager, hall, span(inHours(8)))).status).toBe("confirmed");
    const moved = await rest.ok(200, command(bob, second.id, "move", span(inHours(4))));
    expect(moved.body.status).toBe("pending_approval");
    const arranged = await rest.ok(
      201,
      rest
        .as(manager)
        .post("/bookings", { resourceId: hall.id, userId: ann.id, ...span(inHours(10)) }),
    );
    expect(arranged.body.status).toBe("confirmed");
    await rest.ok(200, command(ann, arranged.body.id, "move", span(inHours(12))));
    await notified(manager, "booking_to_approve", arranged.body.id);
    await rest.ok(200, command(ann, arranged.body.id, "move", span(inHours(14))));
    await rest.settled();
    const { items } = (await rest.as(manager).get("/notifications?limit=100")).body;
    expect(items.filter(({ subject }) => subject?.id === arranged.body.id)).toHaveLength(
      2,
    );
  });

  it("a booking expires if it is not approved before its start", async () => {
    const hall = await newResource({ name: "Hall", needsApproval: true });
    const made = await booked(ann, hall, span(inHours(2), 3));
    await wait(Date.parse(made.from) - clock().getTime() + 1_000);
    expect((await becomes(made.id, "expired")).reason).toBe(
      "It was not approved before it was due to begin.",
    );
  });
});

describe("moving a booking", () => {
  it("reserves the new time and frees the old time, even if the two overlap", async () => {
    const sauna = await newResource();
    const at = inHours(2);
    const [mine, other] = [
      await booked(ann, sauna, span(at, 2)),
      await booked(bob, sauna, span(at + 3 * HOUR)),
    ];
    const moved = await rest.ok(200, command(ann, mine.id, "move", span(at + HOUR, 2)));
    expect(moved.body).toMatchObject({
      ...span(at + HOUR, 2),
      version: 2,
      status: "confirmed",
    });
    await booked(bob, sauna, span(at));
    expect((await command(ann, mine.id, "move", span(at + 2 * HOUR, 2))).body.code).toBe(
      "SLOT_TAKEN",
    );
    expect(await get(mine.id)).toMatchObject({ ...span(at + HOUR, 2), version: 2 });
    expect((await command(bob, mine.id, "move", span(at + 8 * HOUR, 2))).status).toBe(
      404,
    );
    expect((await command(ann, mine.id, "move", span(at + 9 * HOUR, -1))).body.code).toBe(
      "END_BEFORE_START",
    );
    expect(await told("booking.moved", mine.id)).toMatchObject({
      previousFrom: span(at).from,
      from: span(at + HOUR).from,
    });
    await rest.ok(200, command(bob, other.id, "cancel"));
    expect((await command(bob, other.id, "move", span(at + 9 * HOUR))).body.code).toBe(
      "BOOKING_FINAL",
    );
  });

  it("rejects a move that would change the price", async () => {
    const sauna = await newResource({ price: 700 });
    const made = await booked(ann, sauna, span(inHours(2)));
    expect((await command(ann, made.id, "move", span(inHours(5), 2))).body.code).toBe(
      "MOVE_CHANGES_PRICE",
    );
    await rest.ok(200, command(ann, made.id, "move", span(inHours(5))));
  });
});

describe("cancelling a booking", () => {
  it("the refund preview uses the policy from when the booking was made, and cancelling frees the time", async () => {
    const cancellation = [
      { hoursBefore: 48, refundPercent: 100 },
      { hoursBefore: 24, refundPercent: 50 },
    ];
    const sauna = await newResource({ cancellation });
    const made = await booked(ann, sauna, span(inHours(30)));
    await rest.ok(
      200,
      rest.as(manager).patch(`/resources/${sauna.id}`, { cancellation: [] }),
    );
    const preview = await rest.ok(
      200,
      rest.as(ann).get(`/bookings/${made.id}/cancellation-preview`),
    );
    const until = new Date(Date.parse(made.from) - 24 * HOUR).toISOString();
    expect(preview.body).toEqual({
      refundPercent: 50,
      refundAmount: 0,
      currency: "EUR",
      until,
    });
    expect((await command(bob, made.id, "cancel")).status).toBe(404);
    const gone = await rest.ok(200, command(ann, made.id, "cancel", { reason: "Ill." }));
    expect(gone.body).toMatchObject({
      status: "cancelled",
      reason: "Ill.",
      refundAmount: 0,
      version: 2,
    });
    expect(await command(ann, made.id, "cancel")).toMatchObject({
      status: 409,
      body: { code: "ILLEGAL_BOOKING_STEP", legal: [] },
    });
    expect(
      (await rest.as(ann).get(`/bookings/${made.id}/cancellation-preview`)).status,
    ).toBe(409);
    expect(await told("booking.cancelled", made.id)).toMatchObject({
      reason: "Ill.",
      refundAmount: 0,
      currency: "EUR",
    });
    await booked(bob, sauna, span(Date.parse(made.from)));
  });

  it("a manager must give a reason to cancel a resident's booking, and a stale If-Match gets 412", async () => {
    const sauna = await newResource();
    const made = await booked(ann, sauna, span(inHours(2)));
    expect((await command(manager, made.id, "cancel")).body.code).toBe(
      "CANCEL_REASON_MISSING",
    );
    const stale = await rest
      .as(manager)
      .post(`/bookings/${made.id}/cancel`, { reason: "A leak." }, { "if-match": '"9"' });
    expect(stale.status).toBe(412);
    await rest.ok(200, command(manager, made.id, "cancel", { reason: "A leak." }));
  });
});

it("a booking is exported as an .ics file, whose sequence number rises when the booking is cancelled", async () => {
  const sauna = await newResource();
  const made = await booked(ann, sauna, span(inHours(2)));
  const file = await rest.ok(200, rest.as(ann).get(`/bookings/${made.id}.ics`));
  expect(file.headers.get("content-type")).toBe("text/calendar; charset=utf-8");
  expect(file.headers.get("content-disposition")).toBe(
    'attachment; filename="booking.ics"',
  );
  const stamp = made.from.replace(/[-:]|\.000/g, "");
  for (const line of [
    "BEGIN:VEVENT",
    `UID:${made.id}`,
    "SEQUENCE:0",
    `DTSTART:${stamp}`,
    "SUMMARY:Sauna",
    "STATUS:CONFIRMED",
  ])
    expect(file.body.split("\r\n")).toContain(line);
  await rest.ok(200, command(ann, made.id, "cancel"));
  const next = await rest.as(ann).get(`/bookings/${made.id}.ics`);
  expect(next.body).toContain("SEQUENCE:1\r\n");
  expect(next.body).toContain("STATUS:CANCELLED");
  expect((await rest.as(bob).get(`/bookings/${made.id}.ics`)).status).toBe(404);
});

describe("bookings of a resident who leaves", () => {
  it("moving out cancels the resident's future bookings and blocks new ones, but they can still view the cancelled ones", async () => {
    const sauna = await newResource();
    const eve = await rest.newPerson(admin, "Eve");
    await rest.moveIn(eve, manager, unitId);
    const [early, late] = [
      await booked(eve, sauna, span(inHours(1))),
      await booked(eve, sauna, span(inHours(30))),
    ];
    const asStaff = await booked(manager, sauna, span(inHours(40)));
    await rest.moveOut(eve);
    for (const { id } of [early, late]) {
      const reason = "The residency used for the booking has ended.";
      expect(await becomes(id, "cancelled")).toMatchObject({ reason });
      expect(await told("booking.cancelled", id)).toMatchObject({
        reason,
        userId: eve.id,
        actorId: "system:booking",
      });
    }
    expect((await get(asStaff.id)).status).toBe("confirmed");
    expect((await rest.as(eve).get("/bookings")).body.items).toHaveLength(2);
    expect((await book(eve, sauna, span(inHours(30)))).status).toBe(404);
    await booked(ann, sauna, span(Date.parse(late.from)));
  });

  it("a resident of two units keeps a booking until both residencies have ended", async () => {
    const sauna = await newResource();
    const second = await rest.ok(
      201,
      rest.as(manager).post(`/buildings/${buildingId}/units`, { name: "A2" }),
    );
    const olga = await rest.newPerson(admin, "Olga");
    await rest.moveIn(olga, manager, unitId);
    await rest.moveIn(olga, manager, second.body.id);
    const made = await booked(olga, sauna, span(inHours(30)));
    const { items } = (await rest.as(olga).get("/residencies")).body;
    const end = async (unit: string): Promise<void> => {
      const { id } = items.find((one: Body) => one.unitId === unit);
      await rest.ok(200, rest.as(olga).post(`/residencies/${id}/end`));
    };
    await end(made.unitId);
    const other = made.unitId === unitId ? second.body.id : unitId;
    await rest.settled();
    expect((await get(made.id)).unitId).toBe(other);
    expect((await get(made.id)).status).toBe("confirmed");
    await end(other);
    await becomes(made.id, "cancelled");
  });

  it("a user can export their bookings, and deleting the account cancels and anonymises them", async () => {
    const sauna = await newResource({ quotaPerWeek: 5 });
    const dan = await rest.newPerson(admin, "Dan");
    await rest.moveIn(dan, manager, unitId);
    const made = await booked(dan, sauna, span(inHours(30)));
    const { body } = await rest.ok(200, rest.as(dan).get("/users/me/export"));
    expect(body.services.booking.bookings.map(({ id }: Body) => id)).toEqual([made.id]);
    await rest.ok(204, rest.as(dan).delete("/users/me"));
    expect(await becomes(made.id, "cancelled")).toMatchObject({
      userId: null,
      unitId: null,
      reason: "The account was deleted.",
    });
    expect(await told("booking.cancelled", made.id)).toMatchObject({ userId: null });
    const db = world.client.db(`${world.env.DB_PREFIX}_booking`);
    for (const name of ["bookings", "claims", "jobs"]) {
      const all = await db.collection(name).find().toArray();
      expect([name, JSON.stringify(all).includes(dan.id)]).toEqual([name, false]);
    }
  });
});

/** What happens to a booking later, by REST: approval, moves, cancelling, what becomes due, moving out. */

import { describe, expect, it } from "@jest/globals";
import { type Body, startProduct } from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { HOUR, MINUTE, setUpBookings, span } from "../support/fixtures/bookings.ts";

const {
  clock,
  world,
  rest,
  broker,
  admin,
  buildingId,
  unitId,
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
} = await setUpBookings();

describe("bookings", () => {
  const becomes = (id: string, status: string): Promise<Body> =>
    waitFor(
      async () => {
        const booking = await get(id);
        return booking.status === status ? booking : undefined;
      },
      { message: `the booking to be ${status}` },
    );

  describe("approval", () => {
    it("is a manager's: approved is confirmed, rejected gives the time back and says why", async () => {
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
    });

    it("that nobody gives before the time comes is over then", async () => {
      const hall = await newResource({ name: "Hall", needsApproval: true });
      const made = await booked(ann, hall, span(inHours(2), 3));
      await wait(Date.parse(made.from) - clock().getTime() + 1_000);
      expect((await becomes(made.id, "expired")).reason).toBe(
        "It was not approved before it was due to begin.",
      );
    });
  });

  describe("a move", () => {
    it("takes the new time and gives the old one back, also where both overlap", async () => {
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
      expect(
        (await command(ann, mine.id, "move", span(at + 2 * HOUR, 2))).body.code,
      ).toBe("SLOT_TAKEN");
      expect(await get(mine.id)).toMatchObject({ ...span(at + HOUR, 2), version: 2 });
      expect((await command(bob, mine.id, "move", span(at + 8 * HOUR, 2))).status).toBe(
        404,
      );
      expect(
        (await command(ann, mine.id, "move", span(at + 9 * HOUR, -1))).body.code,
      ).toBe("END_BEFORE_START");
      expect(await told("booking.moved", mine.id)).toMatchObject({
        previousFrom: span(at).from,
        from: span(at + HOUR).from,
      });
      await rest.ok(200, command(bob, other.id, "cancel"));
      expect((await command(bob, other.id, "move", span(at + 9 * HOUR))).body.code).toBe(
        "BOOKING_FINAL",
      );
    });

    it("that would cost another amount is refused", async () => {
      const sauna = await newResource({ price: 700 });
      const made = await booked(ann, sauna, span(inHours(2)));
      expect((await command(ann, made.id, "move", span(inHours(5), 2))).body.code).toBe(
        "MOVE_CHANGES_PRICE",
      );
      await rest.ok(200, command(ann, made.id, "move", span(inHours(5))));
    });
  });

  describe("cancelling", () => {
    it("is previewed by the policy that the booking was made under", async () => {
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
      const gone = await rest.ok(
        200,
        command(ann, made.id, "cancel", { reason: "Ill." }),
      );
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

    it("by staff needs a reason; a version that is old is refused", async () => {
      const sauna = await newResource();
      const made = await booked(ann, sauna, span(inHours(2)));
      expect((await command(manager, made.id, "cancel")).body.code).toBe(
        "CANCEL_REASON_MISSING",
      );
      const stale = await rest
        .as(manager)
        .post(
          `/bookings/${made.id}/cancel`,
          { reason: "A leak." },
          { "if-match": '"9"' },
        );
      expect(stale.status).toBe(412);
      await rest.ok(200, command(manager, made.id, "cancel", { reason: "A leak." }));
    });
  });

  describe("what becomes due", () => {
    it("one that is to be paid is held for 15 minutes, then it is over and the time free again", async () => {
      const sauna = await newResource({ price: 500 });
      const at = span(inHours(3), 2);
      const held = await booked(ann, sauna, at);
      expect(held).toMatchObject({
        status: "pending_payment",
        amount: 1_000,
        currency: "EUR",
      });
      expect(Date.parse(held.holdExpiresAt) - Date.parse(held.createdAt)).toBe(
        15 * MINUTE,
      );
      expect((await book(bob, sauna, at)).body.code).toBe("SLOT_TAKEN");
      await wait(14 * MINUTE);
      expect((await get(held.id)).status).toBe("pending_payment");
      await wait(MINUTE + 1_000);
      expect((await becomes(held.id, "expired")).reason).toBe("It was not paid in time.");
      await booked(bob, sauna, at);
    });

    it("also when nobody was there at that moment: after a restart", async () => {
      const sauna = await newResource({ price: 500 });
      const held = await booked(ann, sauna, span(inHours(3)));
      await broker.stop();
      clock.ahead += 20 * MINUTE;
      const restarted = await startProduct(world, { clock });
      // The fixture's helpers hold this client, so it follows the product to its new port.
      Object.assign(rest, { url: restarted.rest.url });
      await signIn();
      await becomes(held.id, "expired");
      expect((await booked(bob, sauna, span(Date.parse(held.from)))).status).toBe(
        "pending_payment",
      );
    });

    it("check-in has a window; who comes is there, who does not gives the time to others", async () => {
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
      expect((await becomes(lost.id, "no_show")).reason).toBe(
        "Nobody checked in in time.",
      );
      expect((await command(bob, lost.id, "check-in")).body.code).toBe(
        "ILLEGAL_BOOKING_STEP",
      );
      await booked(ann, sauna, {
        from: new Date(at + HOUR + 30 * MINUTE),
        to: new Date(at + 2 * HOUR),
      });
    });

    it("without a check-in it completes itself, and counts", async () => {
      const sauna = await newResource();
      const made = await booked(ann, sauna, span(inHours(1)));
      expect((await command(ann, made.id, "check-in")).body.code).toBe(
        "CHECK_IN_NOT_NEEDED",
      );
      await wait(Date.parse(made.to) - clock().getTime() + 1_000);
      await becomes(made.id, "completed");
    });
  });

  it("goes into a calendar, and is replaced there by its next version", async () => {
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

  describe("who leaves", () => {
    it("by moving out: what is to come is cancelled with the reason, what was stays theirs to read, nothing new is booked", async () => {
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

    it("by moving out of one of two units: it is kept through the other one", async () => {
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
      await waitFor(async () => (await get(made.id)).unitId === other, {
        message: "the other unit",
      });
      expect((await get(made.id)).status).toBe("confirmed");
      await end(other);
      await becomes(made.id, "cancelled");
    });

    it("by deleting the account: the export held it all, afterwards nobody is named", async () => {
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
});

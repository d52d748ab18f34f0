/** Tests how operators resume or compensate stuck bookings and jobs through the REST API. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { createTestClock } from "#harness/clock";
import { createCourtFixture } from "#harness/court";
import { buildWorkSlot, Market } from "#harness/market";
import { CARD, startProductWithPayments } from "#harness/paying";
import { type ApiResponse, type Body, createProductWorld } from "#harness/product";
import { loseTimers } from "../../support/fixtures/lose-timers.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const MINUTE = 60_000;

const clock = createTestClock();

const { world, till, rest, house, market, ann, pat, listing } = await setUp(
  async (defer) => {
    const world = await createProductWorld();
    defer(() => world.dispose());
    const till = await startProductWithPayments(world, {
      clock,
      services: ["analytics", "billing", "booking", "marketplace", "ops", "tickets"],
    });
    defer(() => till.close());
    const { rest } = till;
    const house = await createCourtFixture(till, clock);
    const market = new Market(till);
    const [ann, pat] = await Promise.all([
      house.moveIn("Ann"),
      rest.newPerson(house.admin, "Pat"),
    ]);
    const { listing } = await market.provider(pat, house.manager, house.buildingId);
    return { world, till, rest, house, market, ann, pat, listing };
  },
);

describe("stuck sagas", () => {
  const wait = async (ms: number): Promise<void> => {
    await clock.advance(ms);
    await rest.renew(house.admin, house.manager, ann, pat);
  };
  const intervene = (
    id: string,
    verb: string,
    person = house.admin,
  ): Promise<ApiResponse> =>
    rest.as(person).post(`/ops/sagas/${id}/${verb}`, { reason: "The timer was lost." });
  const waitUntilStuck = (id: string): Promise<Body> =>
    house.until(
      "/ops/sagas?limit=100",
      ({ items }) => items.some((one: Body) => one.id === id),
      `to have ${id}`,
    );
  const waitUntilDone = (id: string): Promise<Body> =>
    house.until(
      `/ops/sagas/${id}`,
      ({ story }) => story?.state === "done",
      "to have ended",
    );
  const listSteps = ({ story }: Body): string[] =>
    story.steps.map(({ eventType }: Body) => eventType);

  it("resuming a stuck saga runs its overdue step, and a concurrent second request gets the error SAGA_HANDLED", async () => {
    const booking = await house.book(ann, await house.newCourt(), 60);
    const { id: paymentId } = await till.paymentOf(ann, booking.id);
    await house.until(
      `/ops/sagas/${booking.id}`,
      ({ story }) => story?.waitsFor?.for === "the payment",
      "to wait for the payment",
    );
    const early = await intervene(booking.id, "resume");
    expect(early).toMatchObject({ status: 409, body: { code: "SAGA_NOT_STUCK" } });
    expect(early.body.detail).toContain("waits for the payment until");
    await loseTimers(world, booking.id, paymentId);
    await wait(40 * MINUTE);
    await waitUntilStuck(booking.id);

    const answers = await Promise.all([
      intervene(booking.id, "resume"),
      intervene(booking.id, "resume"),
    ]);
    expect(answers.map(({ status, body }) => body.code ?? status).sort()).toEqual([
      200,
      "SAGA_HANDLED",
    ]);
    await house.becomes(`/bookings/${booking.id}`, "expired");
    await house.becomes(`/payments/${paymentId}`, "cancelled");
    const story = await waitUntilDone(booking.id);
    expect(listSteps(story)).toContain("saga.resumed");
    expect(story.story.intervention).toMatchObject({
      step: "resumed",
      reason: "The timer was lost.",
    });
    expect((await intervene(booking.id, "compensate")).body.code).toBe("SAGA_NOT_STUCK");
    expect((await intervene(newId(), "resume")).status).toBe(404);
  });

  it("resuming a saga does not expire a paid booking whose payment event was dead-lettered", async () => {
    const booking = await house.book(ann, await house.newCourt(), 80);
    const db = world.client.db(`${world.env.DB_PREFIX}_booking`);
    await db.command({
      collMod: "bookings",
      validator: { status: { $ne: "confirmed" } },
    });
    const admin = () => rest.as(house.admin);
    await till.payFor(ann, booking.id);
    await rest.settled();
    await wait(40 * MINUTE);
    await waitUntilStuck(booking.id);
    await rest.ok(200, intervene(booking.id, "resume"));
    await rest.settled();
    const path = `/bookings/${booking.id}`;
    expect((await admin().get(path)).body.status).toBe("pending_payment");
    await db.command({ collMod: "bookings", validator: {} });
    const [{ id }] = (await admin().get("/ops/dead-letters")).body.items;
    await admin().post(`/ops/dead-letters/${id}/replay`, {});
    await house.becomes(path, "confirmed");
  });

  it("resuming a cancelled booking's saga sends its failed refund again, although the saga is not listed as stuck", async () => {
    const booking = await house.book(ann, await house.newCourt(), 100);
    const paymentId = await till.payFor(ann, booking.id, CARD.keepsRefunds);
    await house.becomes(`/bookings/${booking.id}`, "confirmed");
    await rest.ok(200, rest.as(ann).post(`/bookings/${booking.id}/cancel`));
    const waitForRefund = (status: string) =>
      house.until(
        `/payments/${paymentId}/refunds`,
        ({ items }) => items[0]?.status === status,
        `to be ${status}`,
      );
    await waitForRefund("failed");
    till.sandbox.book.all.find(({ reference }) => reference === paymentId).keepsRefunds =
      false;
    await wait(80 * MINUTE);
    const { items } = (await rest.as(house.admin).get("/ops/sagas?limit=100")).body;
    expect(items.map(({ id }: Body) => id)).not.toContain(booking.id);
    await rest.ok(200, intervene(booking.id, "resume"));
    await waitForRefund("succeeded");
  });

  it("compensating a stuck job cancels the job and its payment, and withdraws the quote", async () => {
    const quote = await market.offered(ann, pat, listing, buildWorkSlot(clock(), 72));
    const { jobId } = await market.ok(200, market.accept(ann, quote));
    const { paymentId } = await market.payable(ann, jobId);
    await loseTimers(world, jobId, quote.id, paymentId);
    await wait(40 * MINUTE);
    await waitUntilStuck(quote.id);
    expect(await intervene(quote.id, "compensate")).toMatchObject({
      status: 200,
      body: { kind: "job" },
    });
    await market.becomes(ann, jobId, "cancelled");
    await house.becomes(`/payments/${paymentId}`, "cancelled");
    expect((await rest.as(ann).get(`/quotes/${quote.id}`)).body.status).toBe("withdrawn");
    expect(listSteps(await waitUntilDone(quote.id))).toContain("saga.compensated");
  });
});

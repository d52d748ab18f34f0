/** Bookings and jobs that have got stuck, and operators who step in: over REST and in the console. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { testClock } from "../../proof/world/clock.ts";
import { openCourt } from "../../proof/world/court.ts";
import { Market, workTime } from "../../proof/world/market.ts";
import { startTill } from "../../proof/world/paying.ts";
import { type Answer, type Body, createProductWorld } from "../../proof/world/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const MINUTE = 60_000;

const clock = testClock();

const { world, till, rest, house, market, ann, pat, listing } = await setUp(
  async (defer) => {
    const world = await createProductWorld();
    defer(() => world.dispose());
    const till = await startTill(world, {
      clock,
      services: ["analytics", "billing", "booking", "marketplace", "ops", "tickets"],
    });
    defer(() => till.close());
    const { rest } = till;
    const house = await openCourt(till, clock);
    const market = new Market(till);
    const [ann, pat] = await Promise.all([
      house.moveIn("Ann"),
      rest.newPerson(house.admin, "Pat"),
    ]);
    const { listing } = await market.provider(pat, house.manager, house.buildingId);
    return { world, till, rest, house, market, ann, pat, listing };
  },
);

describe("a saga that is stuck", () => {
  const wait = async (ms: number): Promise<void> => {
    await clock.advance(ms);
    await rest.renew(house.admin, house.manager, ann, pat);
  };
  /** Removes the timers, so that the sagas cannot continue by themselves. */
  const loseTimers = async (...ids: string[]): Promise<void> => {
    const theirs = { _id: { $in: ids.map((id) => new RegExp(`/${id}$`)) } };
    for (const name of ["booking", "billing", "marketplace"])
      await world.client
        .db(`${world.env.DB_PREFIX}_${name}`)
        .collection<Body>("jobs")
        .deleteMany(theirs);
  };
  const stepIn = (id: string, verb: string, person = house.admin): Promise<Answer> =>
    rest.as(person).post(`/ops/sagas/${id}/${verb}`, { reason: "The timer was lost." });
  const isStuck = (id: string): Promise<Body> =>
    house.until(
      "/ops/sagas?limit=100",
      ({ items }) => items.some((one: Body) => one.id === id),
      `to have ${id}`,
    );
  const ends = (id: string): Promise<Body> =>
    house.until(
      `/ops/sagas/${id}`,
      ({ story }) => story?.state === "done",
      "to have ended",
    );
  const stepsOf = ({ story }: Body): string[] =>
    story.steps.map(({ eventType }: Body) => eventType);

  it("takes the step that is overdue once an operator resumes it; a second operator hears that it was done", async () => {
    const booking = await house.book(ann, await house.newCourt(), 60);
    const { id: paymentId } = await till.paymentOf(ann, booking.id);
    await house.until(
      `/ops/sagas/${booking.id}`,
      ({ story }) => story?.waitsFor?.for === "the payment",
      "to wait for the payment",
    );
    const early = await stepIn(booking.id, "resume");
    expect(early).toMatchObject({ status: 409, body: { code: "SAGA_NOT_STUCK" } });
    expect(early.body.detail).toContain("waits for the payment until");
    await loseTimers(booking.id, paymentId);
    await wait(40 * MINUTE);
    await isStuck(booking.id);

    const answers = await Promise.all([
      stepIn(booking.id, "resume"),
      stepIn(booking.id, "resume"),
    ]);
    expect(answers.map(({ status, body }) => body.code ?? status).sort()).toEqual([
      200,
      "SAGA_HANDLED",
    ]);
    await house.becomes(`/bookings/${booking.id}`, "expired");
    await house.becomes(`/payments/${paymentId}`, "cancelled");
    const story = await ends(booking.id);
    expect(stepsOf(story)).toContain("saga.resumed");
    expect(story.story.intervention).toMatchObject({
      step: "resumed",
      reason: "The timer was lost.",
    });
    expect((await stepIn(booking.id, "compensate")).body.code).toBe("SAGA_NOT_STUCK");
    expect((await stepIn(newId(), "resume")).status).toBe(404);
  });

  it("keeps a paid booking whose payment is a dead letter, although an operator resumes it", async () => {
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
    await isStuck(booking.id);
    await rest.ok(200, stepIn(booking.id, "resume"));
    await rest.settled();
    const path = `/bookings/${booking.id}`;
    expect((await admin().get(path)).body.status).toBe("pending_payment");
    await db.command({ collMod: "bookings", validator: {} });
    const [{ id }] = (await admin().get("/ops/dead-letters")).body.items;
    await admin().post(`/ops/dead-letters/${id}/replay`, {});
    await house.becomes(path, "confirmed");
  });

  it("is undone by an operator: the job ends, and neither side waits for the other any more", async () => {
    const quote = await market.offered(ann, pat, listing, workTime(clock(), 72));
    const { jobId } = await market.ok(200, market.accept(ann, quote));
    const { paymentId } = await market.payable(ann, jobId);
    await loseTimers(jobId, quote.id, paymentId);
    await wait(40 * MINUTE);
    await isStuck(quote.id);
    expect(await stepIn(quote.id, "compensate")).toMatchObject({
      status: 200,
      body: { kind: "job" },
    });
    await market.becomes(ann, jobId, "cancelled");
    await house.becomes(`/payments/${paymentId}`, "cancelled");
    expect((await rest.as(ann).get(`/quotes/${quote.id}`)).body.status).toBe("withdrawn");
    expect(stepsOf(await ends(quote.id))).toContain("saga.compensated");
  });
});

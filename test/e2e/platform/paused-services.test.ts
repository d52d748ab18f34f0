/**
 * Tests that a paused service's timers don't act on outdated state while the events that would update it wait in the
 * queue.
 */
import { expect, it } from "@jest/globals";
import { buildOfferLines } from "#harness/market";
import { waitFor } from "#harness/waits";
import { DAY, HOUR, setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { runDueJobs, whilePaused } from "../../support/fixtures/pauses.ts";

const { clock, till, rest, market, buildingId, manager, olga, pat, listing, time, wait } =
  await setUpMarketplace(["billing", "booking", "community", "marketplace", "tickets"]);
const read = async (person, path) => (await rest.as(person).get(path)).body;
const listEvents = (service, eventType) =>
  till.broker.backbone
    .database(service)
    .collection("outbox")
    .find({ eventType })
    .toArray();

/** Pauses the service's consumer, runs `work`, lets `ms` pass while the service's timers run, and then resumes it. */
async function pause(service, ms, work) {
  await rest.settled();
  await whilePaused(till.broker, service, async () => {
    await work();
    clock.jump(ms);
    await runDueJobs(till.broker, service);
  });
  await wait(60_000);
}

async function pay(person, subjectId) {
  const id = await till.payFor(person, subjectId);
  await waitFor(
    async () => (await read(person, `/payments/${id}`)).status === "succeeded",
    { message: "the payment" },
  );
}

it("a booking paid while the booking service is paused is confirmed, and an unpaid one expires", async () => {
  const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }];
  const court = {
    name: "Court",
    kind: "court",
    unit: "hour",
    price: 1_200,
    openingHours,
  };
  const { id: resourceId } = await market.ok(
    201,
    rest.as(manager).post(`/buildings/${buildingId}/resources`, court),
  );
  const { slots } = (await read(olga, `/resources/${resourceId}/availability`)).days[2];
  const book = ({ from, to }) =>
    market.ok(201, rest.as(olga).post("/bookings", { resourceId, from, to }));
  const [paid, unpaid] = [await book(slots[0]), await book(slots[1])];
  await pause("booking", HOUR, () => pay(olga, paid.id));
  expect(await read(olga, `/bookings/${paid.id}`)).toMatchObject({
    status: "confirmed",
    refundedAmount: 0,
  });
  expect((await read(olga, `/bookings/${unpaid.id}`)).status).toBe("expired");
});

it("a job paid while the marketplace is paused is booked after it resumes", async () => {
  const quote = await market.offered(olga, pat, listing, time());
  const { jobId } = await market.ok(200, market.accept(olga, quote));
  await pause("marketplace", HOUR, () => pay(olga, quote.id));
  expect((await market.job(olga, jobId)).status).toBe("booked");
});

it("a paid job is cancelled and refunded if its time slot passes while the marketplace service is paused", async () => {
  const hours = time();
  const quote = await market.offered(olga, pat, listing, hours);
  const { jobId } = await market.ok(200, market.accept(olga, quote));
  await pause("marketplace", Date.parse(hours.to) - clock().getTime(), () =>
    pay(olga, quote.id),
  );
  expect((await market.job(olga, jobId)).status).toBe("cancelled");
  const [{ amount, refundedAmount }] = (
    await read(olga, `/payments?subjectId=${quote.id}`)
  ).items;
  expect(refundedAmount).toBe(amount);
});

it("an offer is booked if its first payment expires and it is accepted again, all while the marketplace service is paused", async () => {
  const quote = await market.offered(olga, pat, listing, time());
  await rest.settled();
  const accept = async () => (await market.ok(200, market.accept(olga, quote))).jobId;
  const listPayments = async (status) =>
    (await read(olga, `/payments?subjectId=${quote.id}`)).items.filter(
      (one) => one.status === status,
    );
  const waitForPayment = () =>
    waitFor(async () => (await listPayments("initiated"))[0], { message: "a payment" });
  let jobId = "";
  await pause("marketplace", 0, async () => {
    await accept();
    await waitForPayment();
    clock.jump(HOUR);
    await rest.renew(olga);
    for (const service of ["billing", "marketplace"])
      await runDueJobs(till.broker, service);
    expect(await listPayments("initiated")).toEqual([]);
    jobId = await accept();
    await waitForPayment();
    await pay(olga, quote.id);
  });
  expect((await market.job(olga, jobId)).status).toBe("booked");
});

it("an announcement undone while notifications are paused is not e-mailed, but another one is", async () => {
  const announce = (title) =>
    market.ok(
      201,
      rest
        .as(manager)
        .post("/posts", { buildingId, kind: "announcement", title, body: "Today." }),
    );
  const [right, wrong] = [await announce("Right house"), await announce("Wrong house")];
  await pause("notifications", 60_000, () =>
    market.ok(200, rest.as(manager).post(`/posts/${wrong.id}/undo`)),
  );
  const countMails = ({ id }) =>
    till.broker.backbone
      .database("notifications")
      .collection("notifications")
      .countDocuments({
        "subject.id": id,
        userId: olga.id,
        channel: "email",
        status: "sent",
      });
  expect([await countMails(right), await countMails(wrong)]).toEqual([1, 0]);
});

it("a ticket doesn't miss its response deadline if a tradesperson was booked for it while the ticket service was paused", async () => {
  const [{ id: unitId }] = (await read(manager, `/buildings/${buildingId}/units`)).items;
  const report = () =>
    market.ok(
      201,
      rest.as(olga).post("/tickets", {
        unitId,
        category: "plumbing",
        title: "A tap",
        description: "It drips.",
      }),
    );
  const [given, forgotten] = [await report(), await report()];
  const quote = await market.ok(
    201,
    market.request(manager, listing, { ticketId: given.id }),
  );
  await market.ok(
    200,
    rest
      .as(pat)
      .post(`/quotes/${quote.id}/offers`, { lines: buildOfferLines(1_000), ...time() }),
  );
  const { jobId } = await market.ok(200, market.accept(manager, quote));
  await pause("tickets", 7 * DAY, async () => {
    await pay(manager, quote.id);
    await waitFor(async () => (await market.job(manager, jobId)).status === "booked", {
      message: "the booking",
    });
  });
  const breaches = (await listEvents("tickets", "ticket.sla_breached")).map(
    ({ body }) => JSON.parse(body).payload,
  );
  expect(breaches.filter((one) => one.clock === "first_response")).toMatchObject([
    { ticketId: forgotten.id },
  ]);
});

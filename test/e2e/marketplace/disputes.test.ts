/** Tests disputes about jobs: a provider who doesn't come, both sides' texts, and a decision in part. */
import { expect, it } from "@jest/globals";
import { buildWorkSlot } from "#harness/market";
import { allServices } from "#harness/product";
import { code, HOUR, setUpMarketplace } from "../../support/fixtures/marketplace.ts";

const {
  clock,
  rest,
  till,
  market,
  admin,
  buildingId,
  manager,
  olga,
  bob,
  pat,
  listing,
  time,
  wait,
} = await setUpMarketplace(allServices);

async function read(person, path) {
  await clock.advance(0);
  return market.ok(200, rest.as(person).get(path));
}
const listRefunds = async ({ paymentId }) =>
  (await read(manager, `/payments/${paymentId}/refunds`)).items.map(
    ({ amount }) => amount,
  );
const listNotices = async (person, job) =>
  (await read(person, "/notifications?limit=100")).items
    .filter(({ subject }) => subject?.id === job.id)
    .map(({ title, body }) => `${title}: ${body}`)
    .join("\n");
const decide = (job, refundAmount, person = manager, to = "completed") =>
  rest
    .as(person)
    .post(`/jobs/${job.id}/transitions`, { to, reason: "Two of six.", refundAmount });
const bookSoon = (customer, inHours) =>
  market.booked(customer, pat, listing, buildWorkSlot(clock(), inHours, 0.25), 20_000);

it("a decision in part refunds its amount, tells the provider, keeps both sides' texts, and is final", async () => {
  const job = await market.booked(olga, pat, listing, time(), 20_000);
  await market.ok(
    200,
    rest
      .as(manager)
      .patch(`/buildings/${buildingId}/billing`, { currency: "EUR", country: "DE" }),
  );
  const lines = [{ text: "A key", unitPrice: 1_000 }];
  const key = await market.ok(
    201,
    rest.as(manager).post("/invoices", { buildingId, payerId: olga.id, lines }),
  );
  await market.ok(200, rest.as(manager).post(`/invoices/${key.id}/issue`));
  const [account] = (await read(olga, "/payer-accounts")).items;
  const readStatement = () => read(olga, `/payer-accounts/${account.id}/statement`);
  expect(await readStatement()).toMatchObject({ closing: -19_000, reserved: 20_000 });
  const answer = (person, key: string = crypto.randomUUID()) =>
    rest
      .as(person)
      .post(
        `/jobs/${job.id}/answer`,
        { text: "They were locked." },
        { "idempotency-key": key },
      );
  await market.ok(200, market.step(pat, job.id, "delivered"));
  expect(await code(decide(job, 6_000, olga))).toBe("422 PARTIAL_REFUND_INVALID");
  await market.ok(200, market.step(olga, job.id, "completed"));
  await clock.advance(0);
  await market.ok(200, market.step(olga, job.id, "disputed", "Two are dirty."));
  expect(await code(answer(olga))).toBe("409 NO_DISPUTE_TO_ANSWER");
  const answered = await market.ok(200, answer(pat, "same"));
  expect(await market.ok(200, answer(pat, "same"))).toEqual(answered);
  expect((await read(manager, "/start")).work).toContainEqual(
    expect.objectContaining({ kind: "disputes", count: 1 }),
  );
  expect((await read(manager, "/jobs?open=true")).items).toMatchObject([{ id: job.id }]);
  expect((await read(bob, "/jobs")).items).toEqual([]);
  expect(await listNotices(manager, job)).toContain("Opened by Olga");

  expect(await code(decide(job, 20_000))).toBe("422 PARTIAL_REFUND_INVALID");
  expect(await code(decide(job, 6_000, manager, "cancelled"))).toBe(
    "422 PARTIAL_REFUND_INVALID",
  );
  await market.ok(200, decide(job, 6_000));
  expect(await read(manager, `/jobs/${job.id}`)).toMatchObject({
    status: "completed",
    reason: "Two of six.",
    dispute: { complaint: "Two are dirty.", answer: "They were locked." },
    complainant: { name: "Olga", email: olga.email, unitName: expect.any(String) },
  });
  expect(await read(pat, `/jobs/${job.id}`)).not.toHaveProperty("complainant");
  expect(await listRefunds(job)).toEqual([6_000]);
  const notices = await listNotices(pat, job);
  expect(notices.match(/reduced by €60\.00/g)).toHaveLength(1);
  expect(notices).toMatch(/You earn €126\.00 for the job of .*\d\d:\d\d/);
  const mails = await till.broker.backbone
    .database("notifications")
    .collection("notifications")
    .find({ userId: pat.id, channel: "email", "subject.id": job.id })
    .toArray();
  const templates = mails.map(({ template }) => template);
  expect(templates).toContain("job_status_changed");
  expect(templates).not.toContain("earning_reduced");
  const { items: invoices } = await read(
    olga,
    `/invoices?subjectId=${job.quoteId}&kind=invoice`,
  );
  expect(invoices).toMatchObject([{ total: 20_000, credited: 6_000, paid: 14_000 }]);
  const statement = await readStatement();
  expect([statement.closing, statement.reserved]).toEqual([1_000, undefined]);
  expect(statement.lines.map(({ text }) => text)).toContain(
    "Held back during the dispute: Six windows",
  );

  expect(await code(market.step(olga, job.id, "disputed", "Again."))).toBe(
    "409 JOB_STEP_ILLEGAL",
  );
  expect(await code(answer(pat))).toBe("409 NO_DISPUTE_TO_ANSWER");
  await market.ok(
    201,
    rest
      .as(manager)
      .post(`/payments/${job.paymentId}/refunds`, { amount: 4_000, reason: "goodwill" }),
  );
  expect(await listNotices(pat, job)).toContain("reduced by €40.00: You earn €90.00");
});

it("a customer can dispute a booked job once its time has begun, and a late cancellation before that keeps its fee", async () => {
  const [missed, cancelled] = [await bookSoon(olga, 0.5), await bookSoon(olga, 1)];
  const complain = () => market.step(olga, missed.id, "disputed", "Nobody came.");
  expect(await code(complain())).toBe("409 JOB_STEP_ILLEGAL");
  expect(
    await market.ok(200, market.step(olga, cancelled.id, "cancelled")),
  ).toMatchObject({ refundAmount: 0 });
  await wait(2 * HOUR);
  await market.ok(200, complain());
  await market.ok(200, market.step(manager, missed.id, "cancelled", "Nobody came."));
  expect(await listRefunds(missed)).toEqual([20_000]);
});

it("moving out turns a job whose time has begun into a dispute, and deleting the accounts erases both sides' texts", async () => {
  const [missed, later] = [await bookSoon(bob, 0.5), await bookSoon(bob, 48)];
  await wait(2 * HOUR);
  const { items } = await read(manager, `/residencies?buildingId=${buildingId}`);
  const { id } = items.find(({ userId }) => userId === bob.id);
  await market.ok(200, rest.as(manager).post(`/residencies/${id}/end`));
  expect((await read(bob, `/jobs/${missed.id}`)).status).toBe("disputed");
  expect((await read(bob, `/jobs/${later.id}`)).status).toBe("cancelled");
  await market.ok(
    200,
    rest.as(pat).post(`/jobs/${missed.id}/answer`, { text: "I rang." }),
  );
  await market.ok(200, market.step(manager, missed.id, "completed"));
  for (const person of [bob, pat])
    await rest.ok(204, rest.as(admin).delete(`/users/${person.id}`));
  expect((await read(manager, `/jobs/${missed.id}`)).dispute).toEqual({
    complaint: null,
    answer: null,
  });
});

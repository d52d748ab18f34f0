/** Tests the e-mails, letters and notifications about house fees. The rules for fees are tested in test/services. */
import { describe, expect, it } from "@jest/globals";
import { extractText } from "unpdf";
import { DAY_MS } from "#backbone/basics";
import type { Body } from "#harness/product";
import { toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import { getNextPeriodStart } from "../../../services/billing/sources/house-fees/calendar.ts";
import { setUpFeeHouses } from "../../support/fixtures/fee-house.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, clock, api, get, post, issue, newHouse } = await setUpFeeHouses();

const nextPeriodStart = getNextPeriodStart("month", toLocalDay(clock(), "Europe/Berlin"));
const mailsTo = async (email: string): Promise<Body[]> =>
  (await get(`/ops/deliveries?to=${encodeURIComponent(email)}`)).items;

/**
 * A building with a sale that was recorded late, and with plans that charge automatically. It is set up before the
 * tests, because they advance the clock, which expires the administrator's token.
 */
const birch = await setUp(async () => {
  const house = await newHouse("Birch");
  const sam = await house.list({ name: "Sam" });
  await issue((await house.run("2025-03")).id);
  await rest.ok(200, api.patch(`/contacts/${sam.id}`, { to: "2025-03-10" }));
  await house.list({ name: "Bea", email: "bea@example.com" });
  await rest.settled();
  await post(200, `${house.path}/fee-corrections`, {});
  const fee = { amount: 100, interval: "month", from: "2026-01-01" };
  for (const [name, basis, automatic] of [
    ["Water", "unit", "issue"],
    ["Heat", "unit", "draft"],
    ["Lift", "share", "draft"],
  ])
    await post(201, `${house.path}/charge-plans`, { ...fee, name, basis, automatic });
  await rest.settled();
  return house;
});

describe("payers without a user account", () => {
  it("a payer gets an e-mail when a fee correction creates an invoice for them", async () => {
    expect(await mailsTo("bea@example.com")).toHaveLength(1);
  });

  it("a manually written invoice is e-mailed to the address of the payer account", async () => {
    const { path } = await newHouse("Fir");
    const cafe = { name: "Cafe Ltd", email: "cafe@example.com" };
    const { id: accountId, buildingId } = await post(201, `${path}/payer-accounts`, cafe);
    const lines = [{ text: "Terrace", unitPrice: 9_000 }];
    const { id } = await post(201, "/invoices", { buildingId, accountId, lines });
    const { number } = await post(200, `/invoices/${id}/issue`);
    await rest.settled();
    expect(await mailsTo(cafe.email)).toMatchObject([
      {
        subject: expect.stringContaining(number),
        text: expect.stringContaining("Terrace"),
      },
    ]);
  });

  it("invoices, credit notes and reminders are e-mailed, and a payer without e-mail gets a printed invoice", async () => {
    const house = await newHouse("Elm");
    const unit = async (name: string) =>
      (await post(201, `${house.path}/units`, { name })).id;
    const olga = await house.list({ name: "Olga", email: "olga@example.com" });
    await house.list({ name: "Paul Paper" }, await unit("A2"));
    const units = [
      {
        unitId: await unit("A3"),
        holders: [{ name: "Firm Ltd", email: "firm@example.com" }],
      },
    ];
    await rest.ok(200, api.call("PUT", `${house.path}/fee-units`, { units }));
    await rest.ok(200, api.patch(`${house.path}/billing`, { reminderDays: [1] }));
    const run = await house.run("2025-03");
    const letters = () =>
      fetch(`${rest.url}/api/v1/charge-runs/${run.id}/letters.pdf`, {
        headers: { authorization: `Bearer ${admin.token}` },
      });
    const extractPages = async (answer: Response) =>
      (await extractText(new Uint8Array(await answer.arrayBuffer()))).text;
    expect((await letters()).status).toBe(404);
    await issue(run.id);

    expect(await extractPages(await letters())).toEqual([
      expect.stringContaining("Paul Paper"),
    ]);
    expect(await mailsTo("firm@example.com")).toHaveLength(1);
    const [invoice] = await house.invoices();
    const [{ subject, text }] = (await mailsTo("olga@example.com")) as [Body];
    expect(subject).toContain(invoice?.number);
    for (const part of [
      "Hello Olga,",
      "Fee, A1",
      "310.00",
      "DE89 3704 0044 0532 0130 00",
    ])
      expect(text).toContain(part);
    const link = /\/invoices\/document\S+/.exec(text)?.[0];
    expect(await extractPages(await fetch(`${rest.url}/api/v1${link}`))).toEqual([
      expect.stringContaining(invoice?.number),
    ]);

    await rest.ok(
      200,
      api.patch(`/contacts/${olga.id}`, { email: "olga.new@example.com" }),
    );
    await post(201, `/invoices/${invoice?.id}/credit-notes`, {
      reason: "Goodwill",
      amount: 1_000,
    });
    await clock.setAhead(17 * DAY_MS);
    await rest.settled();
    Object.assign(admin, await rest.admin());
    const later = (await rest.as(admin).get("/ops/deliveries?to=olga.new@example.com"))
      .body.items;
    expect(later.map((mail: Body) => mail.subject).toSorted()).toEqual([
      expect.stringContaining("Credit note"),
      `Reminder: invoice ${invoice?.number} is overdue`,
    ]);
  });
});

it("managers are notified when fees need correcting, and when automatic fee charging issues invoices, drafts them or fails", async () => {
  await clock.advance(
    Math.max(0, Date.parse(`${nextPeriodStart}T12:00Z`) - clock().getTime()),
  );
  const manager = await rest.login(birch.manager.email, birch.manager.password);
  const { items } = (await rest.as(manager).get("/notifications")).body;
  const period = nextPeriodStart.slice(0, 7);
  expect(
    items
      .filter(({ template }) => template.startsWith("fees_"))
      .map(({ title }) => title)
      .sort(),
  ).toEqual([
    `Heat ${period}: drafts are ready to review`,
    "House fees need correcting",
    `Lift ${period} could not be charged`,
    `Water ${period} was charged`,
  ]);
});

/** Fees when life differs from the list: late entries, late move-outs, and payers without a login. */
import { describe, expect, it } from "@jest/globals";
import { extractText } from "unpdf";
import { DAY_MS } from "#backbone/basics";
import type { Body } from "../../proof/world/product.ts";
import { setUpFeeHouses } from "../support/fixtures/fee-house.ts";

const { rest, admin, clock, api, get, post, issue, newHouse } = await setUpFeeHouses();

const line = ({ name, from, to, amount }: Body): string =>
  `${name} ${from} ${to} ${amount}`;
const mailsTo = async (email: string): Promise<Body[]> =>
  (await get(`/ops/deliveries?to=${encodeURIComponent(email)}`)).items;

describe("a repeated run", () => {
  it("drafts what its preview misses: after a late entry, a discard and a full credit", async () => {
    const house = await newHouse("Ash", "tenant");
    const repeat = async (...expected: string[]) => {
      const before = await house.charged();
      expect((await house.preview("2025-03")).missing.map(line)).toEqual(expected);
      const [run] = await Promise.all([house.run("2025-03"), house.run("2025-03")]);
      expect(await house.charged()).toEqual([...before, ...expected].toSorted());
      return run;
    };
    const [olds, news] = [
      "Old 2025-03-01 2025-03-10 10000",
      "New 2025-03-21 2025-03-31 11000",
    ];
    const old = await house.list({ name: "Old", from: "2020-01-01" });
    await rest.ok(200, api.patch(`/contacts/${old.id}`, { to: "2025-03-10" }));
    expect((await repeat(olds)).open).toMatchObject([{ days: 21 }]);
    await house.list({ name: "New", from: "2025-03-21" });
    expect((await repeat(news)).open).toMatchObject([{ days: 10 }]);
    await post(200, `/invoices/${(await house.invoices())[0]?.id}/discard`);
    await issue((await repeat(olds)).id);
    const credits = `/invoices/${(await house.invoices())[0]?.id}/credit-notes`;
    await post(201, credits, { reason: "Goodwill", amount: 1 });
    await repeat();
    await post(201, credits, { reason: "An error" });
    expect(await repeat(news)).toMatchObject({ status: "draft", drafts: 1 });
  });
});

describe("a move-out that is recorded late", () => {
  it("keeps its day, and one call moves the fees to the buyer at the price of then", async () => {
    const house = await newHouse("Birch");
    const sam = await rest.newPerson(admin, "Sam");
    const { code } = await post(201, `/units/${house.unitId}/codes`, {
      relation: "owner",
    });
    const { id } = (await rest.ok(201, rest.as(sam).post("/residencies", { code }))).body;
    for (const period of ["2025-02", "2025-03", "2025-04"])
      await issue((await house.run(period)).id);
    await house.run("2025-05");
    await rest.ok(200, api.patch(`/charge-plans/${house.planId}`, { amount: 62_000 }));
    await house.list({ name: "Bea", from: "2025-03-11", email: "bea@example.com" });
    expect(await post(200, `/residencies/${id}/end`, { on: "2025-03-12" })).toMatchObject(
      { status: "ended", to: "2025-03-12" },
    );
    await rest.ok(200, api.patch(`/residencies/${id}`, { to: "2025-03-10" }));
    await rest.settled();

    const notices = (await rest.as(house.manager).get("/notifications")).body.items;
    expect(
      notices.filter(({ title }: Body) => title === "House fees need correcting"),
    ).toHaveLength(1);
    expect(await house.preview("2025-03")).toMatchObject({ missing: [], wrong: 1 });
    const path = `${house.path}/fee-corrections`;
    const right = [
      "Sam 2025-03-01 2025-03-10 10000",
      "Bea 2025-03-11 2025-03-31 21000",
      "Bea 2025-04-01 2025-04-30 31000",
      "Bea 2025-05-01 2025-05-31 31000",
    ];
    const { corrections } = await get(path);
    expect(corrections.flatMap(({ recharges }: Body) => recharges.map(line))).toEqual(
      right,
    );

    const answers = await Promise.all([post(200, path, {}), post(200, path, {})]);
    expect(answers.flatMap((one) => one.corrections)).toEqual(corrections);
    expect(await house.charged()).toEqual(
      [...right, "Sam 2025-02-01 2025-02-28 31000"].toSorted(),
    );
    expect(
      (await house.invoices()).filter(({ number }) => number === null),
    ).toMatchObject([{ period: { from: "2025-05-01" } }]);
    expect(await get(path)).toEqual({ corrections: [], left: 0 });
    const debtors = (await get(`${house.path}/debtors`)).items;
    expect(debtors.map(({ name, open }: Body) => `${name} ${open}`).toSorted()).toEqual([
      "Bea 52000",
      "Sam 41000",
    ]);
    await rest.settled();
    expect(await mailsTo("bea@example.com")).toHaveLength(2);
  });

  it("keeps its day within the building too", async () => {
    const house = await newHouse("Box", "tenant");
    const max = await rest.newPerson(admin, "Max");
    await rest.moveIn(max, house.manager, house.unitId);
    const [{ id }] = (await rest.as(max).get("/residencies")).body.items;
    const other = await post(201, `${house.path}/units`, { name: "A2" });
    await post(200, `/residencies/${id}/move`, { unitId: other.id, on: "2025-03-10" });
    expect((await house.preview("2025-03")).charges).toMatchObject([
      { unitName: "A1", from: "2025-03-01", to: "2025-03-10" },
      { unitName: "A2", from: "2025-03-10", to: "2025-03-31" },
    ]);
  });

  it("can't lie before the move-in", async () => {
    const house = await newHouse("Cedar");
    const ida = await rest.newPerson(admin, "Ida");
    await rest.moveIn(ida, house.manager, house.unitId);
    const [{ id }] = (await rest.as(ida).get("/residencies")).body.items;
    await rest.ok(200, api.patch(`/residencies/${id}`, { from: "2025-03-01" }));
    expect(
      (await api.post(`/residencies/${id}/end`, { on: "2025-02-28" })).body.code,
    ).toBe("STAY_EMPTY");
  });
});

describe("a payer without a login", () => {
  it("who joins with a code is not charged again, and nothing needs correcting", async () => {
    const house = await newHouse("Dogwood", "tenant");
    const una = await rest.newPerson(admin, "Una");
    await house.list({ name: "Una Listed", email: una.email, from: "2025-03-11" });
    await house.run("2025-03");
    await rest.moveIn(una, house.manager, house.unitId);
    expect(await house.preview("2025-03")).toMatchObject({
      charges: [{ payerId: una.id, from: "2025-03-11" }],
      missing: [],
      wrong: 0,
    });
  });

  it("gets an invoice that is written by hand at the address of their account", async () => {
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

  it("gets invoice, credit note and reminder by e-mail, or else on paper", async () => {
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
    const pagesOf = async (answer: Response) =>
      (await extractText(new Uint8Array(await answer.arrayBuffer()))).text;
    expect((await letters()).status).toBe(404);
    await issue(run.id);

    expect(await pagesOf(await letters())).toEqual([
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
    expect(await pagesOf(await fetch(`${rest.url}/api/v1${link}`))).toEqual([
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

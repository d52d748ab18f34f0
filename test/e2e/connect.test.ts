/** Whose money it is: connected accounts, transfers to providers, and payouts up to the bank statement. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { expectBooksToBalance } from "../../proof/world/court.ts";
import { Market, workTime } from "../../proof/world/market.ts";
import type { Body, Person } from "../../proof/world/product.ts";
import { PAYOUT_TEXT } from "../../sandbox/funds.ts";
import { entry, message, payee, payment } from "../support/bank-files.ts";
import { camt } from "../support/camt.ts";
import { setUpProviderMoney } from "../support/fixtures/provider-money.ts";

const {
  clock,
  world,
  till,
  rest,
  sandbox,
  house,
  admin,
  manager,
  ann,
  people,
  get,
  quiet,
  wait,
  invoice,
  askToPay,
  atProvider,
  paidInvoice,
  press,
  balances,
} = await setUpProviderMoney();
const { buildingId } = house;
const HOUSE = `/buildings/${buildingId}`;
const [SHARED, OWN, TRANSIT] = [
  "provider_clearing:sandbox",
  "provider_clearing:sandbox:connected",
  "payouts_in_transit",
];
const PATS_IBAN = "DE75512108001245126199";
sandbox.book.funds.pageSize = 2;

/** Imports a statement with one credit. @returns its transfer */
async function arrives(amount: number, text: string): Promise<Body> {
  const file = camt([
    { amount: (amount / 100).toFixed(2), text, day: clock().toISOString().slice(0, 10) },
  ]);
  await rest.ok(
    201,
    rest.as(manager).call("POST", `${HOUSE}/statements?name=a.xml`, Buffer.from(file)),
  );
  await quiet();
  return (await get(`${HOUSE}/transfers`)).items[0];
}
const payouts = async (path = HOUSE): Promise<Body[]> =>
  (await get(`${path}/provider-payouts`)).items;

/** Fills in the provider's form. @returns where it leads back to */
async function onboard(person: Person, path: string, button = "submit") {
  const returnUrl = "https://example.com/back";
  const { url, account } = (
    await rest.ok(200, rest.as(person).post(`${path}/onboarding`, { returnUrl }))
  ).body;
  const answer = await fetch(url, {
    method: "POST",
    body: new URLSearchParams({ do: button }),
    redirect: "manual",
  });
  expect(answer.headers.get("location")).toBe(returnUrl);
  await quiet();
  return account.ref as string;
}

describe("without connected accounts", () => {
  it("a payout is divided among the buildings, also when it fails, and every clearing account returns to zero", async () => {
    const oak = await rest.newBuilding(admin, "Oak");
    const bob = await rest.newPerson(admin, "Bob");
    await rest.moveIn(bob, oak.manager, oak.unitId);
    await rest.ok(
      200,
      rest.as(admin).patch(`/buildings/${oak.buildingId}/billing`, { currency: "EUR" }),
    );
    await paidInvoice(10_000);
    await paidInvoice(20_000, oak, bob);
    sandbox.book.funds.move({ kind: "fee", amount: -200, currency: "EUR" });
    sandbox.book.funds.move({ kind: "other", amount: 1_000, currency: "EUR" });
    const both = async (account: string) => [
      (await balances())(account),
      (await balances(oak.buildingId))(account),
    ];
    await press("payOut");
    expect([await both(SHARED), await both(TRANSIT)]).toEqual([
      [0, 0],
      [10_700, 19_800],
    ]);
    expect([await both("fees:sandbox"), await both("provider_other:sandbox")]).toEqual([
      [300, 200],
      [-1_000, 0],
    ]);
    await press("failPayout");
    expect([await both(SHARED), await both(TRANSIT)]).toEqual([
      [10_700, 19_800],
      [0, 0],
    ]);
    await press("payOut");
    expect(await both(SHARED)).toEqual([0, 0]);
    expect(await payouts(`/buildings/${oak.buildingId}`)).toMatchObject([
      { amount: 19_800, status: "in_transit" },
      { amount: 19_800, status: "failed" },
    ]);
    await arrives(30_500, PAYOUT_TEXT);
    expect([await both(`bank:${buildingId}`), await both(TRANSIT)]).toEqual([
      [30_500, 0],
      [-19_800, 19_800],
    ]);
  });
});

describe("a building's connected account", () => {
  const path = `${HOUSE}/connected-account`;
  let account = "";
  const confirm = async () =>
    rest.as(ann).post(`/payments/${await askToPay(await invoice())}/confirm`);

  it("is used from the end of its onboarding", async () => {
    expect((await rest.as(manager).get(path)).status).toBe(404);
    account = await onboard(manager, path, "incomplete");
    expect(await get(path)).toMatchObject({
      status: "onboarding",
      isSubmitted: true,
      missing: [expect.any(String)],
    });
    expect((await confirm()).body).toMatchObject({
      provider: "sandbox",
      connectedAccount: null,
      publishableKey: null,
    });
    expect(await onboard(manager, path)).toBe(account);
    expect(await get(path)).toMatchObject({
      status: "active",
      canPayOut: true,
      missing: [],
    });
    expect((await confirm()).body.connectedAccount).toBe(account);
  });

  it("takes payments and makes refunds, and its payout is on the bank account once", async () => {
    const { id } = await paidInvoice();
    await rest.ok(
      201,
      rest.as(manager).post(`/payments/${id}/refunds`, { amount: 650, reason: "error" }),
    );
    await quiet();
    expect([atProvider(id).account, (await balances())(OWN)]).toEqual([account, 34_000]);
    const earlier = await balances();
    await press("payOut", account);
    const [payout] = await payouts();
    expect(await arrives(34_000, "From a neighbour")).toMatchObject({ status: "open" });
    const transfer = await arrives(34_000, `${PAYOUT_TEXT} 1`);
    expect(transfer).toMatchObject({ status: "ignored", payoutId: payout.id });
    const now = await balances();
    const changes = [TRANSIT, `bank:${buildingId}`, `unallocated:${buildingId}`].map(
      (one) => now(one) - earlier(one),
    );
    expect([now(OWN), ...changes]).toEqual([0, 0, 68_000, -34_000]);
    const match = await rest
      .as(manager)
      .post(`/transfers/${transfer.id}/match`, { invoiceId: (await invoice()).id });
    expect(match.body.code).toBe("TRANSFER_SETTLED");

    const withdrawal = `/statements/${transfer.statementId}/withdraw`;
    await rest.ok(200, rest.as(manager).post(withdrawal, { reason: "The wrong file." }));
    expect((await balances())(TRANSIT)).toBe(now(TRANSIT) + 34_000);
    expect(await arrives(34_000, `${PAYOUT_TEXT} 2`)).toMatchObject({
      payoutId: payout.id,
    });
    expect((await balances())(TRANSIT)).toBe(now(TRANSIT));
  });

  it("has its payout found on a statement that came first, without a webhook", async () => {
    await paidInvoice(5_000);
    sandbox.webhooks.held = [];
    await press("payOut", account);
    sandbox.webhooks.held = undefined;
    expect(await arrives(4_950, PAYOUT_TEXT)).toMatchObject({ status: "open" });
    await wait(DAY_MS);
    expect((await payouts())[0]).toMatchObject({ amount: 4_950, status: "arrived" });
    expect((await get(`${HOUSE}/transfers`)).items[0].status).toBe("ignored");
    expect([OWN, `unallocated:${buildingId}`].map(await balances())).toEqual([
      0, -34_000,
    ]);
    await expectBooksToBalance(world, rest, admin);
  });

  it("refuses payments while it is restricted, so that they are not pooled", async () => {
    await press("restrict", account);
    expect((await get(path)).status).toBe("restricted");
    expect((await confirm()).body.code).toBe("CONNECTED_ACCOUNT_RESTRICTED");
    await press("activate", account);
    expect((await confirm()).status).toBe(200);
  });
});

describe("a provider", () => {
  it("is paid from where the customer's money is: by transfer, less the commission, or by the building's bank", async () => {
    const market = new Market(till);
    const pat = await rest.newPerson(admin, "Pat");
    people.push(pat);
    expect((await rest.as(pat).post("/connected-account/onboarding")).body.code).toBe(
      "NOT_A_PROVIDER",
    );
    const { listing } = await market.provider(pat, manager, buildingId);
    const done = async (inHours: number, price: number): Promise<Body> => {
      const job = await market.booked(
        ann,
        pat,
        listing,
        workTime(clock(), inHours, 2),
        price,
      );
      await market.completed(ann, pat, job.id);
      await quiet();
      return get(`/jobs/${job.id}`, ann);
    };
    const early = await done(48, 4_000);
    const account = await onboard(pat, "/connected-account");
    const [late, lost] = [await done(72, 10_000), await done(96, 6_000)];
    expect([early, late].map(({ paymentId }) => atProvider(paymentId).account)).toEqual([
      expect.any(String),
      undefined,
    ]);
    await press("bounce", atProvider(lost.paymentId).id);
    await wait(3 * DAY_MS);

    const run = () => rest.as(manager).post(`${HOUSE}/payout-runs`);
    const transfers = async () => (await get(`${HOUSE}/provider-transfers`)).items;
    sandbox.webhooks.held = [];
    await press("restrict", account);
    sandbox.webhooks.held = undefined;
    const refused = (await rest.ok(201, run())).body;
    await quiet();
    expect(refused).toMatchObject({ amount: 0, transferred: 9_000, payouts: [] });
    expect((await rest.as(manager).get(`/payout-runs/${refused.id}.xml`)).body.code).toBe(
      "PAYOUT_WITHOUT_BANK",
    );
    expect(await transfers()).toMatchObject([{ jobId: late.id, status: "failed" }]);

    await press("activate", account);
    await rest.ok(
      200,
      rest.as(pat).call("PUT", "/payout-account", {
        holder: "Pat",
        iban: PATS_IBAN,
      }),
    );
    expect((await rest.ok(201, run())).body).toMatchObject({
      amount: 3_600,
      transferred: 9_000,
    });
    await quiet();
    expect((await transfers())[0]).toMatchObject({ jobId: late.id, status: "succeeded" });
    expect(sandbox.book.funds.balances(account).get("EUR")).toBe(9_000);
    expect((await run()).body.code).toBe("NOTHING_TO_PAY_OUT");

    const [reopened] = (await get(`/invoices?subjectId=${lost.quoteId}`)).items;
    await till.pay(await till.confirm(ann, await askToPay(reopened)));
    await quiet();
    expect((await rest.ok(201, run())).body).toMatchObject({ amount: 5_400 });

    const bank = (await balances())(`bank:${buildingId}`);
    const day = clock().toISOString().slice(0, 10);
    const payments = [payment({ more: payee(PATS_IBAN) })];
    const file = message(
      53,
      [-36, -54].map((sum) => entry(sum, { day, payments })),
    );
    await rest.ok(
      201,
      rest.as(manager).call("POST", `${HOUSE}/statements?name=a.xml`, Buffer.from(file)),
    );
    await quiet();
    expect((await get(`${HOUSE}/transfers?direction=out`)).items).toMatchObject([
      { status: "matched" },
      { status: "matched" },
    ]);
    expect(
      [`bank:${buildingId}`, `outgoing:${buildingId}`].map(await balances()),
    ).toEqual([bank, 0]);
    await press("payOut");
    expect([SHARED, "payable"].map(await balances())).toEqual([0, 0]);
    await expectBooksToBalance(world, rest, admin);
  });
});

/** Tests the payment provider's connected accounts, transfers to tradespeople, and payouts up to the bank statement. */
import { describe, expect, it, jest } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { expectBooksToBalance } from "#harness/court";
import { buildWorkSlot, Market } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { PAYOUT_STATEMENT_TEXT } from "../../../cli/sandbox/funds.ts";
import {
  createKeyForbiddenError,
  createProviderUnavailableError,
  ProviderRefusedError,
} from "../../../services/billing/documents/card-payments/errors.ts";
import { sendTransferJob } from "../../../services/billing/sources/payouts/send-transfer.ts";
import { entry, message, payee, payment } from "../../support/bank-files.ts";
import { camt } from "../../support/camt.ts";
import { setUpProviderMoney } from "../../support/fixtures/provider-money.ts";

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
const BUILDING_PATH = `/buildings/${buildingId}`;
const [SHARED_CLEARING, CONNECTED_CLEARING, TRANSIT] = [
  "provider_clearing:sandbox",
  "provider_clearing:sandbox:connected",
  "payouts_in_transit",
];
const PATS_IBAN = "DE75512108001245126199";
sandbox.book.funds.pageSize = 2;

/** Imports a bank statement with one incoming payment, and returns the resulting transfer. */
async function importBankCredit(amount: number, text: string): Promise<Body> {
  const file = camt([
    { amount: (amount / 100).toFixed(2), text, day: clock().toISOString().slice(0, 10) },
  ]);
  await rest.ok(
    201,
    rest
      .as(manager)
      .call("POST", `${BUILDING_PATH}/statements?name=a.xml`, Buffer.from(file)),
  );
  await quiet();
  return (await get(`${BUILDING_PATH}/transfers`)).items[0];
}
const listPayouts = async (path = BUILDING_PATH): Promise<Body[]> =>
  (await get(`${path}/provider-payouts`)).items;

/** Submits the payment provider's onboarding form, and returns the provider's id of the connected account. */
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

describe("buildings that share one account at the payment provider", () => {
  it("a payout is split among the buildings and reversed if it fails, and the clearing accounts return to zero", async () => {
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
    expect([await both(SHARED_CLEARING), await both(TRANSIT)]).toEqual([
      [0, 0],
      [10_700, 19_800],
    ]);
    expect([await both("fees:sandbox"), await both("provider_other:sandbox")]).toEqual([
      [300, 200],
      [-1_000, 0],
    ]);
    await press("failPayout");
    expect([await both(SHARED_CLEARING), await both(TRANSIT)]).toEqual([
      [10_700, 19_800],
      [0, 0],
    ]);
    await press("payOut");
    expect(await both(SHARED_CLEARING)).toEqual([0, 0]);
    expect(await listPayouts(`/buildings/${oak.buildingId}`)).toMatchObject([
      { amount: 19_800, status: "in_transit" },
      { amount: 19_800, status: "failed" },
    ]);
    await importBankCredit(30_500, PAYOUT_STATEMENT_TEXT);
    expect([await both(`bank:${buildingId}`), await both(TRANSIT)]).toEqual([
      [30_500, 0],
      [-19_800, 19_800],
    ]);
  });
});

describe("a building's own (connected) account at the payment provider", () => {
  const path = `${BUILDING_PATH}/connected-account`;
  let account = "";
  const confirm = async () =>
    rest.as(ann).post(`/payments/${await askToPay(await invoice())}/confirm`);

  it("payments use the connected account only after its onboarding is complete", async () => {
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

  it("payments and refunds use the connected account, and a payout from it is booked only once", async () => {
    const { id } = await paidInvoice();
    await rest.ok(
      201,
      rest.as(manager).post(`/payments/${id}/refunds`, { amount: 650, reason: "error" }),
    );
    await quiet();
    expect([atProvider(id).account, (await balances())(CONNECTED_CLEARING)]).toEqual([
      account,
      34_000,
    ]);
    const earlier = await balances();
    await press("payOut", account);
    const [payout] = await listPayouts();
    expect(await importBankCredit(34_000, "From a neighbour")).toMatchObject({
      status: "open",
    });
    const transfer = await importBankCredit(34_000, `${PAYOUT_STATEMENT_TEXT} 1`);
    expect(transfer).toMatchObject({ status: "ignored", payoutId: payout.id });
    const now = await balances();
    const changes = [TRANSIT, `bank:${buildingId}`, `unallocated:${buildingId}`].map(
      (one) => now(one) - earlier(one),
    );
    expect([now(CONNECTED_CLEARING), ...changes]).toEqual([0, 0, 68_000, -34_000]);
    const match = await rest
      .as(manager)
      .post(`/transfers/${transfer.id}/match`, { invoiceId: (await invoice()).id });
    expect(match.body.code).toBe("TRANSFER_SETTLED");

    const withdrawal = `/statements/${transfer.statementId}/withdraw`;
    await rest.ok(200, rest.as(manager).post(withdrawal, { reason: "The wrong file." }));
    expect((await balances())(TRANSIT)).toBe(now(TRANSIT) + 34_000);
    expect(await importBankCredit(34_000, `${PAYOUT_STATEMENT_TEXT} 2`)).toMatchObject({
      payoutId: payout.id,
    });
    expect((await balances())(TRANSIT)).toBe(now(TRANSIT));
  });

  it("if a payout's webhook is lost, the payout is still matched with the imported bank statement within a day", async () => {
    await paidInvoice(5_000);
    sandbox.webhooks.held = [];
    await press("payOut", account);
    sandbox.webhooks.held = undefined;
    expect(await importBankCredit(4_950, PAYOUT_STATEMENT_TEXT)).toMatchObject({
      status: "open",
    });
    await wait(DAY_MS);
    expect((await listPayouts())[0]).toMatchObject({ amount: 4_950, status: "arrived" });
    expect((await get(`${BUILDING_PATH}/transfers`)).items[0].status).toBe("ignored");
    expect(
      [CONNECTED_CLEARING, `unallocated:${buildingId}`].map(await balances()),
    ).toEqual([0, -34_000]);
    await expectBooksToBalance(world, rest, admin);
  });

  it("rejects payments while the connected account is restricted, instead of falling back to the shared account", async () => {
    await press("restrict", account);
    expect((await get(path)).status).toBe("restricted");
    expect((await confirm()).body.code).toBe("CONNECTED_ACCOUNT_RESTRICTED");
    await press("activate", account);
    expect((await confirm()).status).toBe(200);
  });
});

describe("payouts to tradespeople", () => {
  it("a tradesperson gets the price less commission, through the payment provider or the bank, whichever holds the money", async () => {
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
        buildWorkSlot(clock(), inHours, 2),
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

    const run = () => rest.as(manager).post(`${BUILDING_PATH}/payout-runs`);
    const transfers = async () =>
      (await get(`${BUILDING_PATH}/provider-transfers`)).items;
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
      rest
        .as(manager)
        .call("POST", `${BUILDING_PATH}/statements?name=a.xml`, Buffer.from(file)),
    );
    await quiet();
    expect((await get(`${BUILDING_PATH}/transfers?direction=out`)).items).toMatchObject([
      { status: "matched" },
      { status: "matched" },
    ]);
    expect(
      [`bank:${buildingId}`, `outgoing:${buildingId}`].map(await balances()),
    ).toEqual([bank, 0]);
    await press("payOut");
    expect([SHARED_CLEARING, "payable"].map(await balances())).toEqual([0, 0]);
    await expectBooksToBalance(world, rest, admin);
  });

  it("a payout by bank is allowed after a transfer through the payment provider has failed, but not while that transfer may still succeed", async () => {
    const market = new Market(till);
    const sue = await rest.newPerson(admin, "Sue");
    people.push(sue);
    const { listing } = await market.provider(sue, manager, buildingId);
    const account = await onboard(sue, "/connected-account");
    const job = await market.booked(
      ann,
      sue,
      listing,
      buildWorkSlot(clock(), 48, 2),
      8_000,
    );
    await market.completed(ann, sue, job.id);
    await quiet();
    await wait(3 * DAY_MS);
    await press("payOut");
    const run = (body = {}) =>
      rest.as(manager).post(`${BUILDING_PATH}/payout-runs`, body);
    const payByBank = () => run({ bankJobIds: [job.id] });
    const due = async () => (await get(`${BUILDING_PATH}/payout-preview`)).items;
    const toDo = async () =>
      (await till.broker.call("billing.getOverview", { buildingId })).failedPayouts;
    const setAccount = () =>
      rest.ok(
        200,
        rest.as(sue).call("PUT", "/payout-account", { holder: "Sue", iban: PATS_IBAN }),
      );
    expect((await payByBank()).body.code).toBe("NOT_PAYABLE_BY_BANK");

    const first = (await rest.ok(201, run())).body;
    await quiet();
    const failure = expect.stringContaining("The balance does not cover");
    const failed = {
      transferred: 0,
      version: 2,
      unsentTransfers: [{ jobId: job.id, amount: 7_200, status: "failed", failure }],
    };
    expect(await get(`/payout-runs/${first.id}`)).toMatchObject(failed);
    expect((await get(`${BUILDING_PATH}/payout-runs`)).items[0]).toMatchObject(failed);
    expect(await toDo()).toBe(1);
    expect(await due()).toMatchObject([
      { transferFailure: failure, canPayByBank: false },
    ]);
    expect((await payByBank()).body.code).toBe("NOT_PAYABLE_BY_BANK");
    await setAccount();
    expect(await due()).toMatchObject([{ way: "provider", canPayByBank: true }]);

    const outage = jest.spyOn(sandbox.book, "transfer").mockImplementation(() => {
      throw new Error("An unknown error occurred.");
    });
    const second = (await rest.ok(201, run())).body;
    expect(await get(`/payout-runs/${second.id}`)).toMatchObject({
      transferred: 7_200,
      unsentTransfers: [{ status: "pending" }],
    });
    expect((await payByBank()).body.code).toBe("NOT_PAYABLE_BY_BANK");
    const attempt = (error: Error, attempts: number, lastError = null) =>
      sendTransferJob.run(
        { data: { transferId: second.unsentTransfers[0].id }, attempts, lastError },
        {
          store: { db: world.client.db(`${world.env.DB_PREFIX}_billing`) },
          deps: { providerOf: () => ({ transfer: () => Promise.reject(error) }) },
        },
      );
    // These rejections prove that no money was sent only on the first attempt, so later attempts must throw.
    for (const error of [
      new ProviderRefusedError("No such account.", true),
      createKeyForbiddenError("stripe"),
    ]) {
      await expect(attempt(error, 1)).resolves.toBeInstanceOf(Function);
      await expect(attempt(error, 2)).rejects.toBe(error);
      await expect(attempt(error, 1, { code: "UNAVAILABLE" })).rejects.toBe(error);
    }
    const timeout = createProviderUnavailableError("stripe");
    await expect(attempt(timeout, 1)).rejects.toBe(timeout);
    outage.mockRestore();
    await house.until(
      `/payout-runs/${second.id}`,
      ({ transferred }) => transferred === 0,
      "to fail",
    );

    const third = (await rest.ok(201, payByBank())).body;
    expect(third).toMatchObject({ amount: 7_200, payouts: [{ holder: "Sue" }] });
    expect((await payByBank()).body.code).toBe("NOT_PAYABLE_BY_BANK");
    expect([await toDo(), await due()]).toEqual([0, []]);
    expect(sandbox.book.funds.balances(account).size).toBe(0);
    expect([SHARED_CLEARING, "payable"].map(await balances())).toEqual([0, 0]);

    const download = async () => {
      const text = String(
        (await rest.as(manager).get(`/payout-runs/${third.id}.xml`)).body,
      );
      return [/<MsgId>(.*?)</.exec(text)[1], /<Dt>(.*?)</.exec(text)[1]];
    };
    const [messageId, day] = await download();
    await wait(7 * DAY_MS);
    const [laterId, laterDay] = await download();
    expect(laterId).toBe(messageId);
    expect(Date.parse(laterDay) - Date.parse(day)).toBeGreaterThanOrEqual(6 * DAY_MS);
    await expectBooksToBalance(world, rest, admin);
  });
});

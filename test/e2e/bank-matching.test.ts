/** What a statement's entries do to payer accounts and to the ledger. */
import { afterEach, describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Body } from "../../proof/world/product.ts";
import { ANN, BOB, entry, payment, REVERSED } from "../support/bank-files.ts";
import { day, setUpPayers } from "../support/fixtures/payers.ts";

const { db, clock, get, post, refusal, house, rests, balanceOf, checkBooks } =
  await setUpPayers();
afterEach(checkBooks);

describe("a credit", () => {
  it("with last month's reference pays this month's invoice, and then becomes credit", async () => {
    const { owe, upload } = await house();
    const first = await owe(25_000);
    const order = (day: string) => entry(250, { day, text: first.reference });
    await upload(order("2026-01-02"));
    const second = await owe(25_000);
    expect(await upload(order("2026-02-02"))).toMatchObject([
      { status: "matched", invoiceId: second.id },
    ]);
    await upload(order("2026-03-02"));
    expect(await rests(first, second)).toEqual([0, 0]);
    expect(await owe(30_000)).toMatchObject({
      status: "partly_paid",
      rest: 5_000,
      previousBalance: -25_000,
    });
  });

  it("pays the invoices that it names by reference or number before older ones", async () => {
    const { owe, upload, debtors } = await house();
    const [old, one, two, cancelled] = [
      await owe(900),
      await owe(500),
      await owe(700),
      await owe(100),
    ];
    await post(`/invoices/${cancelled.id}/credit-notes`, { reason: "A mistake." });
    await upload(
      entry(12, { text: `${one.reference}, Rechnung ${two.number.toLowerCase()}` }),
    );
    expect(await rests(old, one, two)).toEqual([900, 0, 0]);
    await upload(entry(9, { text: cancelled.reference }));
    expect(await get(`/invoices/${cancelled.id}`)).toMatchObject({
      status: "void",
      paid: 0,
    });
    expect(await debtors()).toEqual([]);
  });

  it("from a known IBAN pays the oldest invoice, until the match that taught it is released", async () => {
    const { owe, upload } = await house();
    const [old, young] = [await owe(500), await owe(700)];
    const taught = await upload(entry(1, { iban: ANN, text: young.reference }));
    const guessed = await upload(entry(8, { iban: ANN }));
    expect(await rests(old, young)).toEqual([0, 300]);
    for (const { id } of [...taught, ...guessed]) await post(`/transfers/${id}/release`);
    expect(await upload(entry(2, { iban: ANN }))).toMatchObject([{ status: "open" }]);
    expect(await rests(old, young)).toEqual([500, 700]);
  });

  it("for two payers is divided if it fits exactly; else it waits, with suggestions", async () => {
    const { owe, upload, ledger } = await house();
    const [ida, otto] = [await owe(500), await owe(700, "Otto Müller")];
    const text = `${ida.reference} ${otto.reference}`;
    const [waiting, unknown] = await upload(
      entry(10, { text }),
      entry(7, { text: "MUELLER" }),
    );
    expect([waiting.status, unknown.status]).toEqual(["open", "open"]);
    expect((await get(`/transfers/${unknown.id}/suggestions`)).accounts).toEqual([
      {
        accountId: otto.accountId,
        name: "Otto Müller",
        unitIds: [],
        open: 700,
        invoiceId: otto.id,
        reasons: ["name", "amount"],
      },
    ]);
    await upload(entry(12, { text }));
    expect(await rests(ida, otto)).toEqual([0, 0]);
    const assign = `/transfers/${waiting.id}/assign`;
    const parts = (amount: number) =>
      [ida, otto].map(({ accountId }) => ({ accountId, amount }));
    expect(await refusal(assign, { parts: parts(501) })).toBe("TRANSFER_AMOUNT");
    expect(await refusal(assign, { parts: [{ accountId: newId() }] })).toBe("NOT_FOUND");
    await post(assign, { parts: parts(500) });
    expect(await balanceOf(otto)).toMatchObject({ balance: -500, credit: 500 });
    expect(await ledger()).toMatchObject({ bank: 2_900, unallocated: -700 });
  });

  it("that fits several invoices is suggested for the oldest", async () => {
    const { owe, upload } = await house();
    const [, oldest] = [await owe(900), await owe(500), await owe(500), await owe(500)];
    const [{ id }] = await upload(entry(5, { text: "House fee" }));
    expect((await get(`/transfers/${id}/suggestions`)).accounts).toMatchObject([
      { invoiceId: oldest.id },
    ]);
  });

  it("on a shared bank account pays in one building only", async () => {
    const elm = await house();
    const oak = await house(elm.iban);
    const [ida, otto] = [await elm.owe(2_500), await oak.owe(1_800, "Otto Other")];
    expect(ida.number).toBe(otto.number);
    expect(ida.reference).not.toBe(otto.reference);
    const file = [entry(5, { text: ida.reference }), entry(18, { text: otto.number })];
    expect(await oak.upload(...file)).toMatchObject([
      { held: "elsewhere" },
      { status: "matched" },
    ]);
    expect(await elm.upload(...file)).toMatchObject([
      { status: "matched" },
      { held: "elsewhere" },
    ]);
    expect(await rests(ida, otto)).toEqual([2_000, 0]);
  });
});

describe("money that a manager has recorded", () => {
  const receipt = { way: "transfer", day };

  it("is not booked again by the statement, and waits again if the receipt is reversed", async () => {
    const { owe, upload, ledger } = await house();
    const invoice = await owe(2_500);
    const { id } = await post(`/invoices/${invoice.id}/receipts`, receipt);
    const [transfer] = await upload(
      entry(25, { day: "2026-03-04", text: invoice.reference }),
    );
    expect(transfer).toMatchObject({ status: "matched", confirms: [id] });
    expect(await ledger()).toEqual({ bank: 2_500, revenue: -2_500 });
    await post(`/receipts/${id}/reverse`, { reason: "Somebody else's." });
    expect(await ledger()).toEqual({
      bank: 2_500,
      revenue: -2_500,
      receivable: 2_500,
      unallocated: -2_500,
    });
  });

  it("is left to a person where that is uncertain", async () => {
    const { owe, upload, ledger } = await house();
    const [one, two] = [await owe(500), await owe(700)];
    for (const { id } of [one, two]) await post(`/invoices/${id}/receipts`, receipt);
    const [transfer] = await upload(
      entry(12, { day: "2026-03-09", text: one.reference }),
    );
    expect(transfer).toMatchObject({ status: "open", held: "recorded" });
    const { recorded } = await get(`/transfers/${transfer.id}/suggestions`);
    const recordedIds = recorded.map(({ id }: Body) => id);
    const confirm = `/transfers/${transfer.id}/confirm`;
    expect(await refusal(confirm, { recordedIds: recordedIds.slice(1) })).toBe(
      "TRANSFER_AMOUNT",
    );
    await post(confirm, { recordedIds });
    expect(await ledger()).toEqual({ bank: 1_200, revenue: -1_200 });
  });

  it("after the statement is refused, unless it is said to be other money", async () => {
    const { owe, upload } = await house();
    const invoice = await owe(1_000);
    await upload(entry(5, { text: invoice.reference }));
    const path = `/invoices/${invoice.id}/receipts`;
    expect(await refusal(path, receipt)).toBe("RECEIPT_IN_STATEMENT");
    await post(path, { ...receipt, separate: true });
    expect(await rests(invoice)).toEqual([0]);
  });

  it("as a repayment, or as a payout run, leaves the bank account once", async () => {
    const { buildingId, owe, upload, ledger } = await house();
    const invoice = await owe(1_000);
    await upload(entry(15, { iban: ANN, text: invoice.reference }));
    const { id } = await post(`/payer-accounts/${invoice.accountId}/repayments`, receipt);
    const to = (iban: string) =>
      `<RltdPties><CdtrAcct><Id><IBAN>${iban}</IBAN></Id></CdtrAcct></RltdPties>`;
    const sent = (amount: number, iban: string, on = day) =>
      entry(amount, { day: on, payments: [payment({ more: to(iban) })] });
    expect(await upload(sent(-5, ANN))).toMatchObject([{ confirms: [id] }]);
    expect(await ledger()).toEqual({ bank: 1_000, revenue: -1_000 });
    const run = {
      _id: newId(),
      buildingId,
      currency: "EUR",
      amount: 300,
      createdAt: clock(),
    };
    const payouts = [{ providerId: "p", holder: "Bob", iban: BOB, amount: 300 }];
    await db
      .collection<{ _id: string }>("payout_runs")
      .insertOne({ ...run, ...{ payouts } });
    const today = clock().toISOString().slice(0, 10);
    expect(
      await upload(sent(-3, ANN, today), sent(-3, BOB, today), sent(-3, BOB, today)),
    ).toMatchObject([
      { status: "outgoing" },
      { status: "matched", confirms: [`${run._id}/p`] },
      { status: "outgoing" },
    ]);
  });
});

describe("a debit", () => {
  it("is outgoing money, also inside a batch, and is booked once", async () => {
    const { path, upload, ledger } = await house();
    const batch = entry(25, { payments: [30, -5].map((amount) => payment({ amount })) });
    const file = [entry(500), entry(-300, { text: "Gas" }), batch];
    await upload(...file);
    await upload(...file, entry(-1));
    expect(await ledger()).toEqual({
      bank: 22_400,
      outgoing: 30_600,
      unallocated: -53_000,
    });
    expect((await get(`${path}/transfers`)).items).toHaveLength(2);
    expect((await get(`${path}/statements`)).items[0]).toMatchObject({
      fresh: 0,
      debits: 3,
      freshDebits: 1,
    });
  });

  it.each(["in order", "backwards", "together"])(
    "that reverses a credit reopens what that has paid, with the files %s",
    async (order) => {
      const { path, owe, upload, ledger } = await house();
      const [one, two] = [await owe(500), await owe(700)];
      const text = one.reference;
      const both = [
        entry(15, { text }),
        entry(-15, { day: "2026-03-05", text, more: REVERSED }),
      ];
      if (order === "together") await upload(...both);
      else
        for (const file of order === "in order" ? both : both.reverse())
          await upload(file);
      expect(await rests(one, two)).toEqual([500, 700]);
      expect(await ledger()).toEqual({ receivable: 1_200, revenue: -1_200 });
      expect((await get(`${path}/transfers`)).items).toMatchObject([
        { status: "returned" },
      ]);
    },
  );

  it("that reverses no known credit waits for a person, and credit that was paid back is then owed", async () => {
    const { owe, upload, debtors } = await house();
    const invoice = await owe(500);
    const [credit, debit] = await upload(
      entry(8, { text: invoice.reference }),
      entry(-8, { more: REVERSED }),
    );
    expect(debit).toMatchObject({ status: "open", held: "reversal" });
    await post(`/payer-accounts/${invoice.accountId}/repayments`, { way: "cash", day });
    expect((await get(`/transfers/${debit.id}/suggestions`)).credits).toMatchObject([
      { id: credit.id },
    ]);
    expect(await refusal(`/transfers/${debit.id}/return`, { creditId: debit.id })).toBe(
      "TRANSFER_AMOUNT",
    );
    await post(`/transfers/${debit.id}/return`, { creditId: credit.id });
    expect(await debtors()).toEqual(["Ida Test 800"]);
    await post(`/transfers/${credit.id}/release`);
    await post(`/transfers/${credit.id}/match`, { invoiceId: invoice.id });
    expect(await post(`/transfers/${debit.id}/ignore`)).toMatchObject({
      status: "outgoing",
    });
    expect(await debtors()).toEqual([]);
  });
});

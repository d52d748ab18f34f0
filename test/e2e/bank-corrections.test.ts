/** Wrong and overlapping statements, returns with a fee, and the proof of the bank account before a close. */
import { afterEach, describe, expect, it } from "@jest/globals";
import type { Body } from "../../proof/world/product.ts";
import { POSTINGS, type PostingDoc } from "../../services/billing/ledger.ts";
import { ANN, BOB, entry, REVERSED } from "../support/bank-files.ts";
import { day, setUpPayers } from "../support/fixtures/payers.ts";

const { rest, as, db, get, post, refusal, house, rests, checkBooks } =
  await setUpPayers();
afterEach(checkBooks);

const reason = "The wrong file.";
const withdraw = (id: string): Promise<Body> =>
  post(`/statements/${id}/withdraw`, { reason });

async function send(path: string, lines: string[], query = ""): Promise<Body> {
  const file = Buffer.from(lines.join("\n"));
  const { body } = await as.call("POST", `${path}/statements?name=a.dat${query}`, file);
  await rest.settled();
  return body;
}

/** By how much each account has moved on each day. */
async function sumByDay(buildingId: string): Promise<Record<string, number>> {
  const sums = new Map<string, number>();
  for await (const one of db.collection<PostingDoc>(POSTINGS).find({ buildingId })) {
    const key = `${one.day} ${one.account.split(":")[0]}`;
    sums.set(key, (sums.get(key) ?? 0) + one.amount);
  }
  return Object.fromEntries([...sums].filter(([, amount]) => amount !== 0));
}

async function listAudit(path: string, action: string): Promise<Body[]> {
  await rest.settled();
  return (await get(`${path}/audit?action=${action}`)).items;
}

describe("a withdrawn statement", () => {
  it("leaves every day as it was, whatever was decided, and makes room for another form", async () => {
    const { buildingId, path, owe, upload } = await house();
    const [ida, otto] = [await owe(25_000), await owe(900, "Otto Other")];
    await post(`/invoices/${otto.id}/receipts`, { way: "transfer", day });
    const before = await sumByDay(buildingId);
    const paid = { iban: ANN, text: ida.reference };
    const [cash] = await upload(
      entry(40),
      entry(9, { text: otto.reference, day: "2026-03-03" }),
      ...[100, 310].map((amount) => entry(amount, paid)),
      entry(-103, { ...paid, day: "2026-03-05", more: REVERSED }),
      ...Array.from({ length: 55 }, (_, at) => entry(-1 - at)),
    );
    await post(`/transfers/${cash.id}/cash`);
    const { statementId } = cash;
    expect((await withdraw(statementId)).withdrawal).toMatchObject({
      reason,
      isDone: false,
    });
    expect(await listAudit(path, "statement.withdrawn")).toMatchObject([
      { actorId: expect.any(String), detail: { statementId } },
    ]);
    expect(await sumByDay(buildingId)).toEqual(before);
    expect(await rests(ida, otto)).toEqual([25_000, 0]);
    expect((await get(`/payer-accounts/${ida.accountId}`)).ibans).toEqual([]);
    expect(await refusal(`/statements/${statementId}/withdraw`, { reason })).toBe(
      "STATEMENT_WITHDRAWN",
    );
    await send(path, ["Datum;Text;Betrag", `${day};${ida.reference};250,00`]);
    expect(await rests(ida)).toEqual([0]);
  });

  it("is reversed on the first open day after a close, and can be imported again", async () => {
    const { buildingId, path, upload, ledger } = await house();
    const [{ statementId }] = await upload(entry(5));
    await post(`${path}/periods`, { until: "2026-03-31" });
    expect((await withdraw(statementId)).sha256).toHaveLength(64);
    expect(await sumByDay(buildingId)).toMatchObject({
      "2026-03-02 bank": 500,
      "2026-04-01 bank": -500,
    });
    await upload(entry(5));
    expect((await ledger()).bank).toBe(500);
  });

  it("leaves what another statement has too, in any spelling", async () => {
    const { upload, ledger } = await house();
    const [first] = await upload(entry(1), entry(2), entry(4, { text: "KEY" }));
    const [second] = await upload(entry(2), entry(4, { text: "Key" }), entry(8));
    await withdraw(first.statementId);
    expect((await ledger()).bank).toBe(1_400);
    await withdraw(second.statementId);
    expect(await ledger()).toEqual({});
  });

  it("of release 1.0.0 asks for the files that overlapped it", async () => {
    const { buildingId, upload, ledger } = await house();
    const [first] = await upload(entry(1), entry(2));
    const [second] = await upload(entry(2), entry(4));
    for (const name of ["statements", "transfers"])
      await db
        .collection(name)
        .updateMany({ buildingId }, { $unset: { marksOverlaps: "", alsoIn: "" } });
    await withdraw(first.statementId);
    expect((await get(`/statements/${second.statementId}`)).uploadAgain).toBe(true);
    await upload(entry(2), entry(4));
    expect((await ledger()).bank).toBe(600);
    expect(await get(`/statements/${second.statementId}`)).not.toHaveProperty(
      "uploadAgain",
    );
  });
});

describe("a return with the bank's fee", () => {
  async function bounce(amount: number) {
    const home = await house();
    const [older, invoice] = [await home.owe(700), await home.owe(25_000)];
    const told = { iban: ANN, text: invoice.reference };
    const [credit] = await home.upload(entry(250, told));
    const paid = await sumByDay(home.buildingId);
    const [debit] = await home.upload(
      entry(-amount, { ...told, day: "2026-03-05", more: REVERSED }),
    );
    return { ...home, older, invoice, told, credit, debit, paid };
  }

  it("reopens the invoice, which is paid again if the return is withdrawn", async () => {
    const { buildingId, older, invoice, debit, ledger, paid } = await bounce(253);
    expect(debit).toMatchObject({ status: "matched", fee: 300 });
    expect(await ledger()).toEqual({
      bank: -300,
      outgoing: 300,
      receivable: 25_700,
      revenue: -25_700,
    });
    await withdraw(debit.statementId);
    expect(await rests(older, invoice)).toEqual([700, 0]);
    expect(await sumByDay(buildingId)).toEqual(paid);
  });

  it("gives the same days after it is released and decided again, or its credit comes again", async () => {
    const { buildingId, invoice, told, credit, debit, upload } = await bounce(253);
    const before = await sumByDay(buildingId);
    await post(`/transfers/${debit.id}/release`);
    await post(`/transfers/${credit.id}/match`, { invoiceId: invoice.id });
    expect((await get(`/transfers/${debit.id}/suggestions`)).credits).toMatchObject([
      { id: credit.id },
    ]);
    await post(`/transfers/${debit.id}/return`, { creditId: credit.id });
    expect(await sumByDay(buildingId)).toEqual(before);
    await withdraw(credit.statementId);
    await upload(entry(250, told));
    expect(await sumByDay(buildingId)).toEqual(before);
  });

  it("is not assumed where the difference is too large for a fee", async () => {
    const { credit, debit } = await bounce(500);
    expect(debit.status).toBe("open");
    expect(await refusal(`/transfers/${debit.id}/return`, { creditId: credit.id })).toBe(
      "TRANSFER_AMOUNT",
    );
  });
});

describe("cash", () => {
  it("moves between the cash box and the bank, and pays no invoice twice", async () => {
    const { path, owe, upload, ledger } = await house();
    await post(`/invoices/${(await owe(5_000)).id}/receipts`, { way: "cash", day });
    const [paidIn, takenOut] = await upload(entry(50), entry(-20));
    for (const { id } of [paidIn, takenOut]) await post(`/transfers/${id}/cash`);
    expect(await ledger()).toEqual({ bank: 3_000, cash: 2_000, revenue: -5_000 });
    await post(`/transfers/${paidIn.id}/release`);
    expect(await ledger()).toMatchObject({ cash: 7_000, unallocated: -5_000 });
    const audit = await listAudit(path, "transfer.decided");
    expect(audit.map(({ detail }) => detail.decision)).toEqual([
      "release",
      "cash",
      "cash",
    ]);
  });
});

describe("an overlapping export", () => {
  const HEAD = "Buchungstag;Name;IBAN;Verwendungszweck;Betrag";
  const row = (about: string, on = day): string => `${on};${about};250,00`;

  it.each([
    [`IDA MUELLER;${ANN};MAERZ`, `Ida Müller;${ANN};März`, 0],
    ["MÜLLER, I.;;Fee 3/26", "Ida Müller;;Fee 3-26", 0],
    [`;${ANN};House fee for Mar`, `Ida Test;${ANN};House fee for March`, 0],
    ["Ida Test;;Fee", "Otto Test;;Fee", 1],
    [`Ida Test;${ANN};Fee`, `Ida Test;${BOB};Fee`, 1],
    [`Ida Test;${ANN};Flat 1`, `Ida Test;${ANN};Flat 12`, 1],
  ])("after %s has in %s %i new payments", async (first, second, fresh) => {
    const { path } = await house();
    await send(path, [HEAD, row(first)]);
    expect(await send(path, [HEAD, row(second)])).toMatchObject({ fresh });
  });

  it("counts equal payments, and knows a reworded one on a day that it has whole", async () => {
    const { path, ledger } = await house();
    await send(path, [HEAD, row("IDA TEST;;Fee")]);
    await send(path, [HEAD, row("Ida Test;;Fee"), row("Ida Test;;Fee")]);
    const days = ["2026-03-01", day, day, "2026-03-03"];
    await send(path, [HEAD, ...days.map((on) => row("Test, Ida;;Standing order", on))]);
    expect((await ledger()).bank).toBe(100_000);
  });
});

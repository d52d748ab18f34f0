/**
 * Tests bank statement imports: what is booked, how duplicates are recognised, and the effect on payer accounts and the
 * ledger.
 */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { nameTransferFormats } from "../../../services/billing/migrations/name-transfer-formats.ts";
import {
  ANN,
  account,
  BOB,
  entry,
  message,
  payment,
  REVERSED,
  zip,
} from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const { db, clock } = billing;
const call = billing.as(newActor("admin"));
const day = "2026-03-02";
const getErrorCode = (request) => request.catch(({ code }) => code);
const loadOpenAmounts = (...invoices) =>
  Promise.all(
    invoices.map(async ({ id }) => (await call("billing.getInvoice", { id })).rest),
  );

async function openHouse() {
  const house = await billing.openHouse();
  const { id, iban } = house;
  const send = (file, more = {}) =>
    house.upload(typeof file === "string" ? file.replace(IBAN, iban) : file, more);
  const list = async (status?) =>
    (
      await call("billing.listTransfers", {
        id,
        direction: "both",
        ...(status && { status }),
      })
    ).items;
  return {
    ...house,
    send,
    list,
    /** Imports the entries, and returns the new transfers in the file's order, with the credits first. */
    async upload(...entries) {
      const statement = await send(message(53, entries));
      return (await list())
        .filter(({ statementId }) => statementId === statement.id)
        .reverse();
    },
    debtors: async () =>
      (await call("billing.listDebtors", { id })).items.map(
        ({ name, open }) => `${name} ${open}`,
      ),
  };
}

describe("bank statement import", () => {
  it("pending entries and reversals pay no invoice, and the import reports the entries that it skipped", async () => {
    const { iban, charge, send, list } = await openHouse();
    const invoice = await charge(1_000);
    const text = invoice.reference;
    const report = message(
      52,
      [
        entry(1, { text, status: "PDNG" }),
        entry(2, { text, more: REVERSED }),
        entry(3, { text }),
        entry(-3, { text, more: REVERSED }),
        entry(4, { text }),
      ],
      [account(`<IBAN>${ANN}</IBAN>`), entry(5, { text })],
    );
    const statement = await send(
      zip({ "report.xml": report.replace(IBAN, iban), "report.pdf": "%PDF" }),
    );
    expect(statement).toMatchObject({
      transfers: 3,
      fresh: 3,
      debits: 1,
      reading: {
        pending: 1,
        reversedCredits: 1,
        otherAccounts: [ANN],
        otherFiles: ["report.pdf"],
        balanced: null,
      },
    });
    expect(await loadOpenAmounts(invoice)).toEqual([600]);
    expect(await list("open")).toMatchObject([{ amount: 200, held: "reversal" }]);
    expect(await list("returned")).toMatchObject([{ amount: 300, held: "reversed" }]);
  });

  const orders = [
    [52, 53, 54],
    [52, 54, 53],
    [53, 52, 54],
    [53, 54, 52],
    [54, 52, 53],
    [54, 53, 52],
  ] as const;

  it.each(orders)(
    "books a payment only once when it is imported in three CAMT versions (0%i, 0%i, 0%i)",
    async (...order) => {
      const { send, balances } = await openHouse();
      const parts = [
        payment({ amount: 2, iban: ANN }),
        payment({ amount: 3, iban: BOB }),
      ];
      const single = { day, iban: ANN, text: "House fee for March" };
      const entriesByFormat = {
        52: [
          entry(5, { day, reference: "B" }),
          entry(7, { ...single, text: "House fee" }),
        ],
        53: [
          entry(5, { day, reference: "B", text: "2 items" }),
          entry(7, single),
          entry(7, { ...single, iban: BOB }),
        ],
        54: [
          entry(5, { day, reference: "B", payments: parts }),
          entry(7, { ...single, reference: "S" }),
        ],
      };
      for (const kind of order) await send(message(kind, entriesByFormat[kind]));
      expect((await balances()).bank).toBe(1_900);
    },
  );

  it("recognises a transfer that an earlier release stored, even when it arrives in another CAMT format", async () => {
    const { id: buildingId, send } = await openHouse();
    const text = "Fee";
    const first = await send(message(53, [entry(8, { day, text, iban: ANN })]));
    await db
      .collection("transfers")
      .updateMany({ buildingId }, { $unset: { form: "", message: "", booking: "" } });
    await billing.upgrade(nameTransferFormats);
    await db
      .collection("statements")
      .updateOne({ sha256: first.sha256 }, { $unset: { reading: "" } });
    expect(await call("billing.getStatement", { id: first.id })).toEqual({
      ...first,
      reading: undefined,
    });
    const more = [
      entry(8, { day, text, iban: ANN }),
      entry(8, { day, text: "Key", iban: ANN }),
    ];
    expect(
      await send(message(54, [entry(8, { day, iban: ANN, reference: "N" })])),
    ).toMatchObject({ transfers: 1, fresh: 0 });
    expect(await send(message(53, more))).toMatchObject({ transfers: 2, fresh: 1 });
  });
});

describe("previewing and importing a bank file", () => {
  it("a dry run stores nothing, and a real import remembers the column mapping for unknown CSV headings", async () => {
    const { id, charge, send, list } = await openHouse();
    const invoice = await charge(1_250);
    const file = `Wann;Wofür;Wieviel\n02.05.2025;${invoice.reference};12,50`;
    const columns = "day:Wann,text:B,amount:C";
    expect(await send(file, { columns, dryRun: true })).toMatchObject({
      dryRun: true,
      fresh: 1,
      preview: [{ day: "2025-05-02", amount: 1_250, text: invoice.reference }],
      table: { columns: [{ readAs: "day" }, { readAs: "text" }, { readAs: "amount" }] },
    });
    expect([(await call("billing.listStatements", { id })).items, await list()]).toEqual([
      [],
      [],
    ]);
    await expect(send(file)).rejects.toThrow("columns=day:A");
    expect((await send(file, { columns })).table.columns[0]).not.toHaveProperty(
      "samples",
    );
    expect(await loadOpenAmounts(invoice)).toEqual([0]);
    expect(await send(`${file}\n03.05.2025;Key;5,00`)).toMatchObject({
      transfers: 2,
      fresh: 1,
    });
    expect(await getErrorCode(send("Datum;Betrag\n03.05.2025;5,00"))).toBe(
      "STATEMENT_OTHER_FORM",
    );
  });

  it("the preview includes a debit that follows 21 credits, and the imported days can't be imported again as CSV", async () => {
    const { send } = await openHouse();
    const credits = Array.from({ length: 21 }, (_, index) => entry(index + 1));
    const file = message(53, [...credits, entry(-9, { text: "Gas" })]);
    const dryRun = await send(file, { dryRun: true });
    expect(dryRun).toMatchObject({ fresh: 21, freshDebits: 1 });
    expect(dryRun.preview.slice(19)).toMatchObject([
      { amount: 2_000 },
      { amount: -900, text: "Gas" },
    ]);
    expect((await send(file)).fresh).toBe(21);
    expect(await getErrorCode(send(`Datum;Text;Betrag\n${day};Fee;7,00`))).toBe(
      "STATEMENT_OTHER_FORM",
    );
  });
});

describe("incoming transfers", () => {
  it("a transfer with an old invoice's reference pays the next open invoice, or becomes credit if none is open", async () => {
    const { charge, upload } = await openHouse();
    const first = await charge(25_000);
    const order = (day: string) => entry(250, { day, text: first.reference });
    await upload(order("2026-01-02"));
    const second = await charge(25_000);
    expect(await upload(order("2026-02-02"))).toMatchObject([
      { status: "matched", invoiceId: second.id },
    ]);
    await upload(order("2026-03-02"));
    expect(await loadOpenAmounts(first, second)).toEqual([0, 0]);
    expect(await charge(30_000)).toMatchObject({
      status: "partly_paid",
      rest: 5_000,
      previousBalance: -25_000,
    });
  });

  it("a transfer pays the invoices that it names by reference or number before older invoices", async () => {
    const { charge, upload, debtors } = await openHouse();
    const [old, one, two, cancelled] = [
      await charge(900),
      await charge(500),
      await charge(700),
      await charge(100),
    ];
    await call("billing.creditInvoice", { id: cancelled.id, reason: "A mistake." });
    await upload(
      entry(12, { text: `${one.reference}, Rechnung ${two.number.toLowerCase()}` }),
    );
    expect(await loadOpenAmounts(old, one, two)).toEqual([900, 0, 0]);
    await upload(entry(9, { text: cancelled.reference }));
    expect(await call("billing.getInvoice", { id: cancelled.id })).toMatchObject({
      status: "void",
      paid: 0,
    });
    expect(await debtors()).toEqual([]);
  });

  it("a transfer from an IBAN learned from earlier matches pays the oldest invoice; undoing those matches forgets the IBAN", async () => {
    const { charge, upload } = await openHouse();
    const [old, newer] = [await charge(500), await charge(700)];
    const matchedByReference = await upload(
      entry(1, { iban: ANN, text: newer.reference }),
    );
    const matchedByIban = await upload(entry(8, { iban: ANN }));
    expect(await loadOpenAmounts(old, newer)).toEqual([0, 300]);
    for (const { id } of [...matchedByReference, ...matchedByIban])
      await call("billing.releaseTransfer", { id });
    expect(await upload(entry(2, { iban: ANN }))).toMatchObject([{ status: "open" }]);
    expect(await loadOpenAmounts(old, newer)).toEqual([500, 700]);
  });

  it("a transfer for two payers is split if the amount fits exactly, and otherwise waits for a manager", async () => {
    const { charge, upload, balances } = await openHouse();
    const [ida, otto] = [await charge(500), await charge(700, "Otto Müller")];
    const text = `${ida.reference} ${otto.reference}`;
    const [waiting, unknown] = await upload(
      entry(10, { text }),
      entry(7, { text: "MUELLER" }),
    );
    expect([waiting.status, unknown.status]).toEqual(["open", "open"]);
    expect(
      (await call("billing.suggestForTransfer", { id: unknown.id })).accounts,
    ).toEqual([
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
    expect(await loadOpenAmounts(ida, otto)).toEqual([0, 0]);
    const assign = (parts) => call("billing.assignTransfer", { id: waiting.id, parts });
    const parts = (amount: number) =>
      [ida, otto].map(({ accountId }) => ({ accountId, amount }));
    expect(await getErrorCode(assign(parts(501)))).toBe("TRANSFER_AMOUNT");
    expect(await getErrorCode(assign([{ accountId: newId() }]))).toBe("NOT_FOUND");
    await assign(parts(500));
    expect(
      (await call("billing.getPayerAccount", { id: otto.accountId })).balances[0],
    ).toMatchObject({ balance: -500, credit: 500 });
    expect(await balances()).toMatchObject({ bank: 2_900, unallocated: -700 });
  });

  it("suggests the oldest invoice when a transfer's amount fits several", async () => {
    const { charge, upload } = await openHouse();
    const [, oldest] = [
      await charge(900),
      await charge(500),
      await charge(500),
      await charge(500),
    ];
    const [{ id }] = await upload(entry(5, { text: "House fee" }));
    expect((await call("billing.suggestForTransfer", { id })).accounts).toMatchObject([
      { invoiceId: oldest.id },
    ]);
  });
});

describe("payments that a manager recorded manually", () => {
  const receipt = { way: "transfer", day };

  it("a bank transfer confirms a manually recorded payment instead of booking the money twice", async () => {
    const { charge, upload, balances } = await openHouse();
    const invoice = await charge(2_500);
    const { id } = await call("billing.createReceipt", { id: invoice.id, ...receipt });
    const [transfer] = await upload(
      entry(25, { day: "2026-03-04", text: invoice.reference }),
    );
    expect(transfer).toMatchObject({ status: "matched", confirms: [id] });
    expect(await balances()).toEqual({ bank: 2_500, revenue: -2_500 });
    await call("billing.reverseReceipt", { id, reason: "Somebody else's." });
    expect(await balances()).toEqual({
      bank: 2_500,
      revenue: -2_500,
      receivable: 2_500,
      unallocated: -2_500,
    });
  });

  it("a transfer that may be the sum of two manually recorded payments waits for a manager's confirmation", async () => {
    const { charge, upload, balances } = await openHouse();
    const [one, two] = [await charge(500), await charge(700)];
    for (const { id } of [one, two])
      await call("billing.createReceipt", { id, ...receipt });
    const [transfer] = await upload(
      entry(12, { day: "2026-03-09", text: one.reference }),
    );
    expect(transfer).toMatchObject({ status: "open", held: "recorded" });
    const { recorded } = await call("billing.suggestForTransfer", { id: transfer.id });
    const recordedIds = recorded.map(({ id }) => id);
    const confirm = (recordedIds) =>
      call("billing.confirmTransfer", { id: transfer.id, recordedIds });
    expect(await getErrorCode(confirm(recordedIds.slice(1)))).toBe("TRANSFER_AMOUNT");
    await confirm(recordedIds);
    expect(await balances()).toEqual({ bank: 1_200, revenue: -1_200 });
  });

  it("a credit that may be an outstanding receipt waits at any distance, unless it names another open invoice", async () => {
    const { charge, upload, balances } = await openHouse();
    const [march, april] = [await charge(2_500), await charge(2_500)];
    const { id } = await call("billing.createReceipt", { id: march.id, ...receipt });
    const pay = async (day, { reference: text }) =>
      (await upload(entry(25, { day, text })))[0];
    const late = await pay("2026-03-20", march);
    expect(late).toMatchObject({ status: "open", held: "recorded" });
    expect(await pay("2026-04-02", april)).toMatchObject({ invoiceId: april.id });
    await call("billing.confirmTransfer", { id: late.id, recordedIds: [id] });
    // A standing order that still names the first invoice is a new payment now.
    expect(await pay("2026-05-02", march)).toMatchObject({ status: "matched" });
    expect(await balances()).toMatchObject({ bank: 7_500, receivable: -2_500 });
  });

  it.each(["in order", "backwards", "together"])(
    "a returned credit takes back the receipt that was recorded for it (files imported %s)",
    async (order) => {
      const { id: buildingId, charge, upload, balances } = await openHouse();
      const { id: invoiceId, reference: text } = await charge(2_500);
      const { id } = await call("billing.createReceipt", { id: invoiceId, ...receipt });
      const both = [
        entry(25, { day: "2026-03-04", text }),
        entry(-25, { day: "2026-03-09", text, more: REVERSED }),
      ];
      if (order === "together") await upload(...both);
      else
        for (const file of order === "in order" ? both : both.reverse())
          await upload(file);
      expect(await balances()).toEqual({ receivable: 2_500, revenue: -2_500 });
      const check = (until) => call("billing.checkPeriod", { id: buildingId, until });
      expect((await check("2026-03-31")).bank.outstanding).toEqual([]);
      expect((await check("2026-03-03")).bank.outstanding).toMatchObject([{ id }]);
    },
  );

  it("a reversal waits together with a credit that may be an outstanding receipt", async () => {
    const { charge, upload, balances } = await openHouse();
    const { id: invoiceId, reference: text } = await charge(2_500);
    const { id } = await call("billing.createReceipt", { id: invoiceId, ...receipt });
    const [credit, debit] = await upload(
      entry(25, { day: "2026-03-20", text }),
      entry(-25, { day: "2026-03-23", text, more: REVERSED }),
    );
    expect([credit, debit]).toMatchObject([
      { status: "open", held: "recorded" },
      { status: "open", held: "reversal" },
    ]);
    await call("billing.confirmTransfer", { id: credit.id, recordedIds: [id] });
    await call("billing.returnTransfer", { id: debit.id, creditId: credit.id });
    expect(await balances()).toEqual({ receivable: 2_500, revenue: -2_500 });
  });

  it("a credit replaces a receipt with another amount, also in a closed month", async () => {
    const { id: buildingId, charge, upload, balances } = await openHouse();
    const invoice = await charge(2_500);
    const { id } = await call("billing.createReceipt", { id: invoice.id, ...receipt });
    const [credit] = await upload(
      entry(24, { day: "2026-03-25", text: invoice.reference }),
    );
    await call("billing.closePeriod", { id: buildingId, until: "2026-03-31" });
    const closedBalances = await balances("2026-03-31");
    await call("billing.confirmTransfer", {
      id: credit.id,
      recordedIds: [id],
      difference: -100,
    });
    expect(await loadOpenAmounts(invoice)).toEqual([100]);
    expect(await balances()).toEqual({ bank: 2_400, receivable: 100, revenue: -2_500 });
    expect(await balances("2026-03-31")).toEqual(closedBalances);
  });

  it("the check before a close leads from a receipt to the credit that has booked it again", async () => {
    const { id: buildingId, charge, upload, balances } = await openHouse();
    const [first, second] = [await charge(2_500), await charge(2_500)];
    const [credit] = await upload(entry(25, { day, text: first.reference }));
    const late = { id: second.id, way: "transfer", day: "2026-03-20" };
    const { id } = await call("billing.createReceipt", late);
    const check = (until) => call("billing.checkPeriod", { id: buildingId, until });
    expect(await check("2026-03-31")).toMatchObject({
      warnings: expect.arrayContaining(["booked_twice"]),
      bank: { outstanding: [{ id, kind: "receipt", name: "Ida Test", amount: 2_500 }] },
      unconfirmed: [{ record: { id }, transfers: [{ id: credit.id }] }],
    });
    await call("billing.confirmTransfer", { id: credit.id, recordedIds: [id] });
    expect(await balances()).toEqual({ bank: 2_500, receivable: 2_500, revenue: -5_000 });
    expect((await check("2026-03-31")).bank.outstanding).toEqual([]);
    expect((await check("2026-03-10")).bank.outstanding).toMatchObject([
      { id, amount: -2_500, confirmedOn: day },
    ]);
  });

  it("the check leads to a credit of an earlier month once the statements have passed the receipt", async () => {
    const { id: buildingId, charge, upload } = await openHouse();
    const [first, second] = [await charge(2_500), await charge(2_500)];
    const [credit] = await upload(entry(25, { day, text: first.reference }));
    await clock.advance(1_000);
    await call("billing.createReceipt", { ...receipt, id: second.id, day: "2026-04-20" });
    const check = () =>
      call("billing.checkPeriod", { id: buildingId, until: "2026-04-30" });
    expect((await check()).unconfirmed).toMatchObject([{ transfers: [] }]);
    await upload(entry(-5, { day: "2026-04-30" }));
    expect((await check()).unconfirmed).toMatchObject([
      { transfers: [{ id: credit.id }] },
    ]);
  });

  it("a debit whose text speaks of a reversal waits only if it fits a payment", async () => {
    const { charge, upload } = await openHouse();
    const { number } = await charge(2_500);
    const [credit, back, fee] = await upload(
      entry(25, { day, text: number }),
      entry(-25, { day, text: `RUECKLASTSCHRIFT ${number} mangels Deckung` }),
      entry(-25, { day, text: "Stornogebuehr Hotel" }),
    );
    expect([credit, back, fee]).toMatchObject([
      { status: "matched" },
      { status: "open", held: "possible_reversal" },
      { status: "outgoing" },
    ]);
    const { credits } = await call("billing.suggestForTransfer", { id: back.id });
    expect(credits).toMatchObject([{ id: credit.id }]);
  });

  it("rejects recording a payment that was already imported from the bank, unless it is marked as a separate payment", async () => {
    const { charge, upload } = await openHouse();
    const invoice = await charge(1_000);
    await upload(entry(5, { text: invoice.reference }));
    const record = (more = {}) =>
      call("billing.createReceipt", { id: invoice.id, ...receipt, ...more });
    expect(await getErrorCode(record())).toBe("RECEIPT_IN_STATEMENT");
    await record({ separate: true });
    expect(await loadOpenAmounts(invoice)).toEqual([0]);
  });

  it("a debit to a payer waits for a decision if her recorded repayment has another amount", async () => {
    const { charge, upload } = await openHouse();
    const invoice = await charge(1_000);
    await upload(entry(15, { iban: ANN, text: invoice.reference }));
    await call("billing.createRepayment", { id: invoice.accountId, ...receipt });
    const more = `<RltdPties><CdtrAcct><Id><IBAN>${ANN}</IBAN></Id></CdtrAcct></RltdPties>`;
    expect(await upload(entry(-4, { day, payments: [payment({ more })] }))).toMatchObject(
      [{ status: "open", held: "recorded" }],
    );
  });

  it("a bank debit confirms a manually recorded repayment or payout instead of booking the money twice", async () => {
    const { id: buildingId, charge, upload, balances } = await openHouse();
    const invoice = await charge(1_000);
    await upload(entry(15, { iban: ANN, text: invoice.reference }));
    const { id } = await call("billing.createRepayment", {
      id: invoice.accountId,
      ...receipt,
    });
    const to = (iban: string) =>
      `<RltdPties><CdtrAcct><Id><IBAN>${iban}</IBAN></Id></CdtrAcct></RltdPties>`;
    const sent = (amount: number, iban: string, on = day) =>
      entry(amount, { day: on, payments: [payment({ more: to(iban) })] });
    expect(await upload(sent(-5, ANN))).toMatchObject([{ confirms: [id] }]);
    expect(await balances()).toEqual({ bank: 1_000, revenue: -1_000 });
    const run = {
      _id: newId(),
      buildingId,
      currency: "EUR",
      amount: 300,
      createdAt: clock(),
    };
    const payouts = [{ providerId: "p", holder: "Bob", iban: BOB, amount: 300 }];
    await db.collection<{ _id: string }>("payout_runs").insertOne({ ...run, payouts });
    const today = billing.day();
    expect(
      await upload(sent(-3, ANN, today), sent(-3, BOB, today), sent(-3, BOB, today)),
    ).toMatchObject([
      { status: "outgoing" },
      { status: "matched", confirms: [`${run._id}/p`] },
      { status: "outgoing" },
    ]);
  });
});

describe("outgoing transfers", () => {
  it("books a debit once as outgoing money, even inside a batch entry or in a repeated import", async () => {
    const { id, upload, balances } = await openHouse();
    const batch = entry(25, { payments: [30, -5].map((amount) => payment({ amount })) });
    const file = [entry(500), entry(-300, { text: "Gas" }), batch];
    await upload(...file);
    await upload(...file, entry(-1));
    expect(await balances()).toEqual({
      bank: 22_400,
      outgoing: 30_600,
      unallocated: -53_000,
    });
    expect((await call("billing.listTransfers", { id })).items).toHaveLength(2);
    expect((await call("billing.listStatements", { id })).items[0]).toMatchObject({
      fresh: 0,
      debits: 3,
      freshDebits: 1,
    });
  });

  it.each(["in order", "backwards", "together"])(
    "a debit that reverses an incoming transfer reopens the invoices that it paid (files imported %s)",
    async (order) => {
      const { id, charge, upload, balances } = await openHouse();
      const [one, two] = [await charge(500), await charge(700)];
      const text = one.reference;
      const both = [
        entry(15, { text }),
        entry(-15, { day: "2026-03-05", text, more: REVERSED }),
      ];
      if (order === "together") await upload(...both);
      else
        for (const file of order === "in order" ? both : both.reverse())
          await upload(file);
      expect(await loadOpenAmounts(one, two)).toEqual([500, 700]);
      expect(await balances()).toEqual({ receivable: 1_200, revenue: -1_200 });
      expect((await call("billing.listTransfers", { id })).items).toMatchObject([
        { status: "returned" },
      ]);
    },
  );

  it("a manager can link an unmatched reversal to its transfer, and the payer then also owes any credit already paid back", async () => {
    const { charge, upload, debtors } = await openHouse();
    const invoice = await charge(500);
    const [credit, debit] = await upload(
      entry(8, { text: invoice.reference }),
      entry(-8, { more: REVERSED }),
    );
    expect(debit).toMatchObject({ status: "open", held: "reversal" });
    await call("billing.createRepayment", { id: invoice.accountId, way: "cash", day });
    expect(
      (await call("billing.suggestForTransfer", { id: debit.id })).credits,
    ).toMatchObject([{ id: credit.id }]);
    expect(
      await getErrorCode(
        call("billing.returnTransfer", { id: debit.id, creditId: debit.id }),
      ),
    ).toBe("TRANSFER_AMOUNT");
    await call("billing.returnTransfer", { id: debit.id, creditId: credit.id });
    expect(await debtors()).toEqual(["Ida Test 800"]);
    await call("billing.releaseTransfer", { id: credit.id });
    await call("billing.matchTransfer", { id: credit.id, invoiceId: invoice.id });
    expect(await call("billing.ignoreTransfer", { id: debit.id })).toMatchObject({
      status: "outgoing",
    });
    expect(await debtors()).toEqual([]);
  });
});

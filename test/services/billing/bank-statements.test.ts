/**
 * Tests withdrawn and overlapping bank statements, returned payments with a fee, and the bank reconciliation before a
 * period is closed.
 */
import { describe, expect, it } from "@jest/globals";
import type { Body } from "#harness/product";
import {
  POSTINGS,
  type PostingDoc,
} from "../../../services/billing/books/ledger/postings.ts";
import { bankAccounts } from "../../../services/billing/documents/bank-files/repository.ts";
import { invoices } from "../../../services/billing/documents/invoices/repository.ts";
import { ANN, BOB, entry, message, REVERSED } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const { db, published } = billing;
const call = billing.as(newActor("admin"));

const day = "2026-03-02";
const reason = "The wrong file.";
const withdraw = (id: string) => call("billing.withdrawStatement", { id, reason });
const loadOpenAmounts = (...invoiceList: { id: string }[]): Promise<number[]> =>
  Promise.all(
    invoiceList.map(async ({ id }) => (await call("billing.getInvoice", { id })).rest),
  );

async function openHouse() {
  const house = await billing.openHouse();
  const { id, iban } = house;
  return {
    ...house,
    buildingId: id,
    send: (lines: string[], dryRun = false) => house.upload(lines.join("\n"), { dryRun }),
    /** Imports the entries, and returns the statement's transfers with the credits first. */
    async upload(...entries: string[]): Promise<Body[]> {
      const statement = await house.upload(message(53, entries).replace(IBAN, iban));
      const { items } = await call("billing.listTransfers", {
        id,
        direction: "both",
        limit: 100,
      });
      return items.filter(({ statementId }) => statementId === statement.id).reverse();
    },
  };
}

/** Returns the net change of each ledger account on each day, without the zero sums. */
async function sumByDay(buildingId: string): Promise<Record<string, number>> {
  const sums = new Map<string, number>();
  for await (const posting of db.collection<PostingDoc>(POSTINGS).find({ buildingId })) {
    const key = `${posting.day} ${posting.account.split(":")[0]}`;
    sums.set(key, (sums.get(key) ?? 0) + posting.amount);
  }
  return Object.fromEntries([...sums].filter(([, amount]) => amount !== 0));
}

describe("withdrawing (undoing) an imported bank statement", () => {
  it("restores the ledger totals of every day, even after manual matching, and allows a new import in another format", async () => {
    const { buildingId, charge, upload, send } = await openHouse();
    const [ida, otto] = [await charge(25_000), await charge(900, "Otto Other")];
    await call("billing.createReceipt", { id: otto.id, way: "transfer", day });
    const before = await sumByDay(buildingId);
    const paid = { iban: ANN, text: ida.reference };
    const [cash] = await upload(
      entry(40),
      entry(9, { text: otto.reference, day: "2026-03-03" }),
      ...[100, 310].map((amount) => entry(amount, paid)),
      entry(-103, { ...paid, day: "2026-03-05", more: REVERSED }),
      ...Array.from({ length: 55 }, (_, at) => entry(-1 - at)),
    );
    await call("billing.bookTransferAsCash", { id: cash.id });
    const { statementId } = cash;
    expect((await withdraw(statementId)).withdrawal).toMatchObject({
      reason,
      isDone: false,
    });
    expect(await published("statement.withdrawn", { statementId })).toHaveLength(1);
    expect(await sumByDay(buildingId)).toEqual(before);
    expect(await loadOpenAmounts(ida, otto)).toEqual([25_000, 0]);
    expect((await call("billing.getPayerAccount", { id: ida.accountId })).ibans).toEqual(
      [],
    );
    await expect(
      call("billing.withdrawStatement", { id: statementId, reason }),
    ).rejects.toMatchObject({ code: "STATEMENT_WITHDRAWN" });
    await send(["Datum;Text;Betrag", `${day};${ida.reference};250,00`]);
    expect(await loadOpenAmounts(ida)).toEqual([0]);
  });

  it("if the period is closed, dates the reversals on the first open day and allows importing the file again", async () => {
    const { buildingId, upload, balances } = await openHouse();
    const [{ statementId }] = await upload(entry(5));
    await call("billing.closePeriod", { id: buildingId, until: "2026-03-31" });
    expect((await withdraw(statementId)).sha256).toHaveLength(64);
    expect(await sumByDay(buildingId)).toMatchObject({
      "2026-03-02 bank": 500,
      "2026-04-01 bank": -500,
    });
    await upload(entry(5));
    expect((await balances()).bank).toBe(500);
  });

  it("keeps the transfers that another statement also contains, even with different capitalisation", async () => {
    const { upload, balances } = await openHouse();
    const [first] = await upload(entry(1), entry(2), entry(4, { text: "KEY" }));
    const [second] = await upload(entry(2), entry(4, { text: "Key" }), entry(8));
    await withdraw(first.statementId);
    expect((await balances()).bank).toBe(1_400);
    await withdraw(second.statementId);
    expect(await balances()).toEqual({});
  });

  it("withdrawing a statement imported by release 1.0.0 asks the manager to upload overlapping statements again", async () => {
    const { buildingId, upload, balances } = await openHouse();
    const [first] = await upload(entry(1), entry(2));
    const [second] = await upload(entry(2), entry(4));
    for (const name of ["statements", "transfers"])
      await db
        .collection(name)
        .updateMany({ buildingId }, { $unset: { marksOverlaps: "", alsoIn: "" } });
    await withdraw(first.statementId);
    expect(
      (await call("billing.getStatement", { id: second.statementId })).uploadAgain,
    ).toBe(true);
    await upload(entry(2), entry(4));
    expect((await balances()).bank).toBe(600);
    expect(
      await call("billing.getStatement", { id: second.statementId }),
    ).not.toHaveProperty("uploadAgain");
  });
});

describe("a returned payment with a bank fee", () => {
  async function returnPayment(amount: number) {
    const home = await openHouse();
    const [older, invoice] = [await home.charge(700), await home.charge(25_000)];
    const sender = { iban: ANN, text: invoice.reference };
    const [credit] = await home.upload(entry(250, sender));
    const paid = await sumByDay(home.buildingId);
    const [debit] = await home.upload(
      entry(-amount, { ...sender, day: "2026-03-05", more: REVERSED }),
    );
    return { ...home, older, invoice, told: sender, credit, debit, paid };
  }

  it("a returned payment reopens the invoice and books the bank fee, and withdrawing the return makes the invoice paid again", async () => {
    const { buildingId, older, invoice, debit, balances, paid } =
      await returnPayment(253);
    expect(debit).toMatchObject({ status: "matched", fee: 300 });
    expect(await balances()).toEqual({
      bank: -300,
      outgoing: 300,
      receivable: 25_700,
      revenue: -25_700,
    });
    await withdraw(debit.statementId);
    expect(await loadOpenAmounts(older, invoice)).toEqual([700, 0]);
    expect(await sumByDay(buildingId)).toEqual(paid);
  });

  it("the daily ledger totals are unchanged after relinking the returned payment or reimporting the original payment", async () => {
    const {
      buildingId,
      invoice,
      told: sender,
      credit,
      debit,
      upload,
    } = await returnPayment(253);
    const before = await sumByDay(buildingId);
    await call("billing.releaseTransfer", { id: debit.id });
    await call("billing.matchTransfer", { id: credit.id, invoiceId: invoice.id });
    expect(
      (await call("billing.suggestForTransfer", { id: debit.id })).credits,
    ).toMatchObject([{ id: credit.id }]);
    await call("billing.returnTransfer", { id: debit.id, creditId: credit.id });
    expect(await sumByDay(buildingId)).toEqual(before);
    await withdraw(credit.statementId);
    await upload(entry(250, sender));
    expect(await sumByDay(buildingId)).toEqual(before);
  });

  it("a debit is not treated as a returned payment if it exceeds the payment by more than a plausible bank fee", async () => {
    const { credit, debit } = await returnPayment(500);
    expect(debit.status).toBe("open");
    await expect(
      call("billing.returnTransfer", { id: debit.id, creditId: credit.id }),
    ).rejects.toMatchObject({ code: "TRANSFER_AMOUNT" });
  });
});

describe("cash deposits and withdrawals", () => {
  it("booking a transfer as cash moves money between the cash box and the bank, without paying an invoice twice", async () => {
    const { buildingId, charge, upload, balances } = await openHouse();
    await call("billing.createReceipt", {
      id: (await charge(5_000)).id,
      way: "cash",
      day,
    });
    const [paidIn, takenOut] = await upload(entry(50), entry(-20));
    for (const { id } of [paidIn, takenOut])
      await call("billing.bookTransferAsCash", { id });
    expect(await balances()).toEqual({ bank: 3_000, cash: 2_000, revenue: -5_000 });
    await call("billing.releaseTransfer", { id: paidIn.id });
    expect(await balances()).toMatchObject({ cash: 7_000, unallocated: -5_000 });
    const audit = await published("transfer.decided", { buildingId });
    expect(audit.map(({ decision }) => decision)).toEqual(["cash", "cash", "release"]);
  });
});

describe("overlapping CSV exports", () => {
  const HEAD = "Buchungstag;Name;IBAN;Verwendungszweck;Betrag";
  const row = (about: string, on = day): string => `${on};${about};250,00`;

  it.each([
    [`IDA MUELLER;${ANN};MAERZ`, `Ida Müller;${ANN};März`, 0],
    ["MÜLLER, I.;;Fee 3/26", "Ida Müller;;Fee 3-26", 0],
    [`;${ANN};House fee for Mar`, `Ida Test;${ANN};House fee for March`, 0],
    ["Ida Test;;Fee", "Otto Test;;Fee", 1],
    [`Ida Test;${ANN};Fee`, `Ida Test;${BOB};Fee`, 1],
    [`Ida Test;${ANN};Flat 1`, `Ida Test;${ANN};Flat 12`, 1],
  ])(
    'if the row "%s" is already imported, the row "%s" counts as %i new payments',
    async (first, second, fresh) => {
      const { send } = await openHouse();
      await send([HEAD, row(first)]);
      expect(await send([HEAD, row(second)])).toMatchObject({ fresh });
    },
  );

  it("recognises rows that release 1.0.0 imported using other columns, but rejects the file if an amount differs", async () => {
    const { id: buildingId, upload } = await billing.openHouse();
    const file = `${HEAD}\n${row(`Ida Test;${ANN};Fee`)}`;
    await upload(file, { columns: "ignore:B,ignore:C,ignore:D" });
    await db.collection("statements").updateMany(
      { buildingId },
      {
        $set: { layout: "day:buchungstag" },
        $unset: { marksOverlaps: "", mapping: "" },
      },
    );
    await expect(upload(file.replace("250", "-250"))).rejects.toMatchObject({
      code: "STATEMENT_OTHER_FORM",
    });
    expect(await upload(`${file}\n${row("Otto;;Fee", "2026-03-03")}`)).toMatchObject({
      fresh: 1,
    });
  });

  it.each(["first", "last"])(
    "counts each payment once across overlapping files, even if its text differs (longest file imported %s)",
    async (order) => {
      const { send, balances } = await openHouse();
      const files = [
        [row("IDA TEST;;Fee")],
        [row("Ida Test;;Fee"), row("Ida Test;;Fee")],
        ["2026-03-01", day, day, "2026-03-03"].map((on) =>
          row("Test, Ida;;Standing order", on),
        ),
      ];
      for (const rows of order === "last" ? files : files.reverse())
        await send([HEAD, ...rows]);
      expect((await balances()).bank).toBe(100_000);
    },
  );

  it.each([
    ["250,00", 0],
    ["500,00", 1],
  ])(
    "a row with a different text and the running balance %s counts as %i new payments",
    async (balance, fresh) => {
      const { send } = await openHouse();
      await send([`${HEAD};Saldo`, `${row("Ida Test;;Fee")};250,00`]);
      expect(
        await send([`${HEAD};Saldo`, `${row("Ida Test;;Order")};${balance}`]),
      ).toMatchObject({ fresh });
    },
  );
});

describe("transfers dated before a payer's opening balance", () => {
  it.each(["balance", "statement"])(
    "the transfer does not reduce the debt until the opening balance is reversed (%s entered first)",
    async (first) => {
      const { buildingId, charge, upload, balances } = await openHouse();
      const { accountId, reference: text } = await charge(1_000);
      const open = () =>
        call("billing.createOpeningBalance", {
          id: accountId,
          day: "2026-03-03",
          amount: 500,
        });
      const early = first === "balance" && (await open());
      await upload(entry(7, { text }), entry(2, { text, day: "2026-03-03" }));
      const { id } = early || (await open());
      expect(await balances()).toMatchObject({
        bank: 900,
        receivable: 1_300,
        opening: -1_200,
      });
      await call("billing.reverseAccountItem", { id, reason });
      expect(await balances()).toEqual({ bank: 900, receivable: 100, revenue: -1_000 });
      expect(await sumByDay(buildingId)).not.toHaveProperty([`${day} opening`]);
    },
  );

  it("the transfer reduces the debt if the payer already had an invoice on the day of the transfer", async () => {
    const { charge, upload, balances } = await openHouse();
    const { id, accountId, reference: text } = await charge(1_000);
    await invoices(db).updateOne({ _id: id }, { $set: { issuedAt: new Date(day) } });
    await call("billing.createOpeningBalance", {
      id: accountId,
      day: "2026-03-04",
      amount: 500,
    });
    await upload(entry(10, { text }));
    expect(await balances()).toMatchObject({ receivable: 500, opening: -500 });
  });

  it.each([
    ["2026-03-03", 1_500],
    ["2026-03-05", 2_200],
  ])(
    "returning the transfer on %s leaves a debt of %i",
    async (returnedOn, receivable) => {
      const { buildingId, charge, upload, balances } = await openHouse();
      const { accountId, reference: text } = await charge(1_000);
      await call("billing.createOpeningBalance", {
        id: accountId,
        day: "2026-03-04",
        amount: 500,
      });
      const before = await sumByDay(buildingId);
      const [credit] = await upload(entry(7, { text }));
      const [debit] = await upload(entry(-7, { text, day: returnedOn, more: REVERSED }));
      expect(await balances()).toMatchObject({ receivable });
      for (const { statementId } of [credit, debit]) await withdraw(statementId);
      expect(await sumByDay(buildingId)).toEqual(before);
    },
  );
});

describe("records dated before the bank account's first day", () => {
  async function openBooks() {
    const house = await openHouse();
    const { id, charge, send } = house;
    const invoice = await charge(31_000);
    const { accountId, reference } = invoice;
    const check = (until = "2026-03-31") => call("billing.checkPeriod", { id, until });
    return {
      ...house,
      accountId,
      check,
      credit: `2026-03-11;${reference};310,00;1310,00`,
      open: (firstDay = "2026-03-10", openingBalance = 100_000) =>
        call("billing.putBankAccount", { id, firstDay, openingBalance }),
      record: (day: string) =>
        call("billing.createReceipt", { id: invoice.id, way: "transfer", day }),
      importRows: (...rows: string[]) =>
        send(["Buchungstag;Verwendungszweck;Betrag;Saldo", ...rows]),
      expectAgreement: async (ledger: number) =>
        expect(await check()).toMatchObject({
          warnings: [],
          unconfirmed: [],
          bank: { ledger, difference: 0, differences: [], outstanding: [] },
        }),
    };
  }
  const GAS = "2026-03-31;Gas;-10,00;990,00";

  it.each([
    ["record", "open", "import"],
    ["open", "record", "import"],
    ["open", "import", "record"],
    ["import", "record", "open"],
  ])("are part of the opening balance (%s, %s, %s)", async (...order) => {
    const { id, accountId, open, record, importRows, expectAgreement } =
      await openBooks();
    const steps = {
      open,
      import: () => importRows(GAS),
      async record() {
        await record("2025-08-05");
        const repayment = { id: accountId, way: "transfer", amount: 700 } as const;
        await call("billing.createOpeningBalance", {
          id: accountId,
          day: "2025-08-01",
          amount: -700,
        });
        await call("billing.createRepayment", { ...repayment, day });
      },
    };
    for (const step of order) await steps[step]();
    await expectAgreement(99_000);
    expect(await sumByDay(id)).toMatchObject({ "2026-03-10 bank": 69_700 });
  });

  it("can be reversed, also after a close, which leaves the closed days as they are", async () => {
    const { id, open, record, importRows, expectAgreement, balances } = await openBooks();
    await open();
    await importRows(GAS);
    const before = await sumByDay(id);
    await call("billing.reverseReceipt", { id: (await record(day)).id, reason });
    expect(await sumByDay(id)).toEqual(before);
    const receipt = await record(day);
    await call("billing.closePeriod", { id, until: "2026-03-15" });
    const closed = await balances("2026-03-15");
    await call("billing.reverseReceipt", { id: receipt.id, reason });
    await expectAgreement(99_000);
    await record(day);
    await expectAgreement(99_000);
    expect(await balances("2026-03-15")).toEqual(closed);
  });

  it.each(["open", "closed"])(
    "count on top of the opening balance while a transfer confirms them (the first day is %s)",
    async (state) => {
      const { id, open, record, credit, importRows, check, expectAgreement, balances } =
        await openBooks();
      await open();
      const receipt = await record("2026-03-09");
      if (state === "closed")
        await call("billing.closePeriod", { id, until: "2026-03-10" });
      const statement = await importRows(credit, "2026-03-31;Gas;-10,00;1300,00");
      await expectAgreement(130_000);
      expect((await check("2026-03-10")).bank).toMatchObject({
        balance: 100_000,
        ledger: 131_000,
        outstanding: [{ id: receipt.id }],
      });
      await withdraw(statement.id);
      expect((await balances()).bank).toBe(100_000);
    },
  );

  it("are outstanding again if the first day moves before them", async () => {
    const { id, open, record, importRows, check, expectAgreement } = await openBooks();
    await open();
    const receipt = await record(day);
    await importRows(GAS);
    await open("2026-03-01");
    expect((await check()).bank).toMatchObject({
      ledger: 130_000,
      outstanding: [{ id: receipt.id }],
    });
    expect(await sumByDay(id)).not.toHaveProperty(["2026-03-10 bank"]);
    await open("2026-03-20");
    await expectAgreement(99_000);
  });

  it("are shown as a difference if 2.0.0 has added them to the opening balance, until that is saved again", async () => {
    const { id, open, record, importRows, check, expectAgreement } = await openBooks();
    await open();
    // A receipt gets no offset while the first day is hidden.
    const accounts = bankAccounts(db);
    await accounts.updateOne({ _id: id }, { $rename: { opening: "hidden" } });
    await record(day);
    await accounts.updateOne({ _id: id }, { $rename: { hidden: "opening" } });
    await importRows(GAS);
    expect(await check()).toMatchObject({
      warnings: ["bank_difference"],
      bank: { ledger: 130_000, differences: [{ kind: "opening", amount: -31_000 }] },
    });
    await open();
    await expectAgreement(99_000);
  });
});

describe("the check before closing a period", () => {
  /**
   * Returns CSV rows with two debits of 10.00 on a day of March.
   * @param from the balance in euros before the debits
   */
  const buildDebitRows = (date: number, from: number): string[] => [
    "Buchungstag;Verwendungszweck;Betrag;Saldo",
    ...[10, 20].map((spent) => `2026-03-${date};Gas;-10,00;${from - spent},00`),
  ];
  const check = (id: string, date: number) =>
    call("billing.checkPeriod", { id, until: `2026-03-${date}` });
  const open = (id: string, date: number, openingBalance: number) =>
    call("billing.putBankAccount", { id, firstDay: `2026-03-${date}`, openingBalance });

  it("lists each cause of a difference between the bank balance and the ledger, until that cause is fixed", async () => {
    const { buildingId, charge, send } = await openHouse();
    const opening = { kind: "opening", from: null, to: "2026-03-10", amount: 50_000 };
    const gap = { kind: "gap", from: "2026-03-10", to: "2026-03-20", amount: -2_000 };
    expect((await send(buildDebitRows(10, 500))).warnings).toEqual([opening]);
    for (const dryRun of [true, false])
      expect((await send(buildDebitRows(20, 460), dryRun)).warnings).toEqual([gap]);
    const receipt = await call("billing.createReceipt", {
      id: (await charge(700)).id,
      way: "transfer",
      day: "2026-03-12",
    });
    expect(await check(buildingId, 20)).toMatchObject({
      warnings: ["bank_difference"],
      bank: {
        balance: 44_000,
        ledger: -3_300,
        difference: 47_300,
        differences: [opening, gap, { kind: "recorded", to: "2026-03-12", amount: -700 }],
      },
    });
    expect((await check(buildingId, 18)).bank).toMatchObject({
      day: "2026-03-10",
      differences: [opening, gap],
    });
    expect((await call("billing.getBankAccount", { id: buildingId })).suggestion).toEqual(
      { firstDay: "2026-03-10", openingBalance: 50_000 },
    );
    await open(buildingId, 10, 50_000);
    expect(await send(buildDebitRows(15, 480))).not.toHaveProperty("warnings");
    await call("billing.reverseReceipt", { id: receipt.id, reason });
    expect((await check(buildingId, 21)).warnings).toEqual(["bank_unproven"]);
    expect(
      await call("billing.closePeriod", { id: buildingId, until: "2026-03-18" }),
    ).toMatchObject({
      warnings: [],
      bank: { day: "2026-03-18", balance: 46_000, difference: 0 },
    });
  });

  it("an import skips entries before the bank account's start date, which can be moved earlier even after closing a period", async () => {
    const { buildingId, send, balances } = await openHouse();
    const file = [...buildDebitRows(10, 500), ...buildDebitRows(15, 480).slice(1)];
    await open(buildingId, 12, 48_000);
    expect(await send(file)).toMatchObject({ freshDebits: 2, beforeFirstDay: 2 });
    await expect(open(buildingId, 16, 46_000)).rejects.toMatchObject({
      code: "BANK_FIRST_DAY_TOO_LATE",
    });
    await call("billing.closePeriod", { id: buildingId, until: "2026-03-13" });
    await open(buildingId, 10, 50_000);
    await send(file);
    expect(await balances()).toEqual({ bank: 46_000, opening: -50_000, outgoing: 4_000 });
    expect((await check(buildingId, 15)).warnings).toEqual([]);
    expect(await published("bank_account.opened", { buildingId })).toHaveLength(2);
  });

  it("warns of unmatched transfers and uncharged fees, and the warnings are stored when the period is closed", async () => {
    const { buildingId, addUnit, upload } = await openHouse();
    addUnit("1", { name: "Ida Test" });
    const fee = {
      name: "Fee",
      basis: "unit",
      amount: 25_000,
      interval: "month",
    } as const;
    const plan = await call("billing.createPlan", {
      id: buildingId,
      ...fee,
      from: "2026-01-01",
    });
    const { id: runId } = await call("billing.createRun", {
      id: plan.id,
      period: "2026-02",
    });
    await upload(entry(1), entry(2, { day: "2026-04-01" }));
    expect((await check(buildingId, 31)).unchargedFees[1]).toMatchObject({
      runId,
      amount: 25_000,
    });
    await call("billing.issueRun", { id: runId });
    const warnings = [
      "bank_unproven",
      "transfers_waiting",
      "fees_uncharged",
      "fees_booked_later",
    ];
    expect(
      await call("billing.closePeriod", { id: buildingId, until: "2026-03-31" }),
    ).toMatchObject({
      warnings,
      waitingTransfers: 1,
      unchargedFees: [{ period: "2026-01" }, { period: "2026-03" }],
    });
    expect(await published("period.closed", { buildingId })).toMatchObject([
      { warnings },
    ]);
    expect(
      (await call("billing.checkPeriod", { id: buildingId, until: "2026-04-30" }))
        .unchargedFees,
    ).toMatchObject([{ period: "2026-04" }]);
  });
});

describe("a statement of another bank account", () => {
  it("rejects a CSV file that was exported from a different bank account", async () => {
    const { send } = await openHouse();
    await expect(
      send(["Buchungstag;Betrag;IBAN Kontoinhaber", `${day};5,00;${ANN}`]),
    ).rejects.toMatchObject({ code: "STATEMENT_OTHER_ACCOUNT" });
  });
});

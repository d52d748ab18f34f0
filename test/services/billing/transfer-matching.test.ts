/**
 * Tests how bank transfers are matched to payers, which IBANs an account learns, and which invoices the journal names
 * for a payment.
 */
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import { ANN, BOB } from "../../support/bank-files.ts";
import type { Entry } from "../../support/camt.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const day = "2026-03-02";

async function openHouse() {
  const house = await billing.openHouse();
  const { id, asManager } = house;
  return {
    ...house,
    ann: await house.charge(18_000, "Ann Able"),
    bob: await house.charge(31_000, "Bob Baker"),
    async receive(entry: Entry) {
      await house.upload([{ day, ...entry }]);
      const [newest] = (await asManager("billing.listTransfers", { id })).items;
      if (!newest) throw new Error("Nothing was imported.");
      return newest;
    },
    release: ({ id }: { id: string }) => asManager("billing.releaseTransfer", { id }),
    readIbans: async ({ accountId }: { accountId?: string | null }) =>
      (await asManager("billing.getPayerAccount", { id: accountId ?? "" })).ibans,
    /** Returns the day's distinct journal lines, each as its type followed by its document numbers. */
    async readJournal(): Promise<string[]> {
      const { csv } = await asManager("billing.exportJournal", {
        id,
        from: day,
        to: day,
      });
      const rows: Record<string, string>[] = parse(csv, { columns: true, bom: true });
      return [...new Set(rows.map(({ what, document }) => `${what} ${document}`.trim()))];
    },
  };
}

describe("matching an incoming transfer", () => {
  it("a transfer with a neighbour's invoice number is held for review, and the sender's own invoice is suggested first", async () => {
    const { asManager, ann, bob, receive, readIbans } = await openHouse();
    await receive({ amount: "10", iban: BOB, text: `${bob.reference}` });
    const { id, held } = await receive({
      amount: "300",
      name: "BAKER BOB",
      iban: BOB,
      text: `${ann.number} 0`,
    });
    expect(held).toBe("conflict");
    expect(await readIbans(ann)).toEqual([]);
    expect(
      (await asManager("billing.suggestForTransfer", { id })).accounts,
    ).toMatchObject([
      { invoiceId: bob.id, reasons: ["iban", "name", "amount"] },
      { invoiceId: ann.id, reasons: ["invoice"] },
    ]);
  });

  it("a transfer with a neighbour's payment reference pays that invoice, without storing the sender's IBAN", async () => {
    const { ann, receive, readIbans } = await openHouse();
    const sent = {
      amount: "180",
      name: "Bob Baker",
      iban: BOB,
      text: `${ann.reference}`,
    };
    expect((await receive(sent)).invoiceId).toBe(ann.id);
    expect(await readIbans(ann)).toEqual([]);
  });

  it("a transfer from a known IBAN is held for review if its amount equals a neighbour's debt and is unusual for the sender", async () => {
    const { ann, charge, receive } = await openHouse();
    await charge(18_000, "Carl Cook");
    await receive({ amount: "180", iban: ANN, text: `${ann.reference}` });
    expect((await receive({ amount: "310", iban: ANN })).held).toBe("conflict");
    expect((await receive({ amount: "180", iban: ANN })).parts).toMatchObject([
      { accountId: ann.accountId },
    ]);
  });
});

describe("IBANs of payer accounts", () => {
  it("an IBAN learned from matched transfers is forgotten when the last of those matches is undone", async () => {
    const { ann, receive, release, readIbans } = await openHouse();
    const quoted = { iban: ANN, text: `${ann.reference}` };
    const first = await receive({ amount: "1", ...quoted });
    const second = await receive({ amount: "2", ...quoted });
    expect((await receive({ amount: "3", iban: ANN })).status).toBe("matched");
    await release(first);
    expect(await readIbans(ann)).toEqual([ANN]);
    await release(second);
    expect(await readIbans(ann)).toEqual([]);
  });

  it("an IBAN that a manager entered is kept when a transfer's match is undone", async () => {
    const { asManager, ann, receive, release, readIbans } = await openHouse();
    await asManager("billing.updatePayerAccount", {
      id: `${ann.accountId}`,
      ibans: [ANN],
    });
    await release(await receive({ amount: "1", iban: ANN, text: `${ann.reference}` }));
    expect(await readIbans(ann)).toEqual([ANN]);
  });
});

describe("journal export", () => {
  it("a payment's journal lines name the invoices that it paid, and don't change after the period is closed", async () => {
    const { id, asManager, ann, bob, charge, receive, release, readJournal } =
      await openHouse();
    const transfer = await receive({
      amount: "490",
      text: `${ann.reference}, ${bob.reference}`,
    });
    await asManager("billing.createAccountReceipt", {
      id: `${ann.accountId}`,
      way: "cash",
      day,
      amount: 900,
    });
    const later = await charge(500, "Ann Able");
    const lines = [
      `transfer.arrived ${ann.number} ${bob.number}`,
      `transfer.matched ${ann.number}`,
      `transfer.matched ${bob.number}`,
      `receipt.booked ${later.number}`,
    ];
    expect(await readJournal()).toEqual(lines);
    await asManager("billing.closePeriod", { id, until: day });
    await charge(400, "Ann Able");
    await release(transfer);
    expect(await readJournal()).toEqual(lines);
  });
});

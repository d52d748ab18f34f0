/** The invariants of payer accounts under random histories, their migration, and what a long statement costs. */
import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import { MongoClient } from "mongodb";
import { newId } from "#backbone/basics";
import { createWorld } from "../../../proof/world/cluster.ts";
import { accountFaults, readAccounts } from "../../../proof/world/payer-accounts.ts";
import { testServers } from "../../../proof/world/servers.ts";
import { transfers } from "../../../services/billing/bank-files/repository.ts";
import { TransferBooker } from "../../../services/billing/bank-matching/transfer-booker.ts";
import { newCreditNote } from "../../../services/billing/invoices/credit-note.ts";
import {
  applyPayment,
  computeOutstanding,
  applyCredit as credited,
  type InvoiceDoc,
  issue,
} from "../../../services/billing/invoices/model.ts";
import { invoices } from "../../../services/billing/invoices/repository.ts";
import { buildInvoiceEntry } from "../../../services/billing/issuing/entries.ts";
import {
  bank,
  cash,
  providerClearing,
  receivable,
} from "../../../services/billing/ledger/accounts.ts";
import {
  credit,
  debit,
  POSTINGS,
  postEntries,
} from "../../../services/billing/ledger/postings.ts";
import { loadTrialBalance } from "../../../services/billing/ledger/trial-balance.ts";
import {
  bookManualItem,
  reverseManualItem,
} from "../../../services/billing/manual-entries/record.ts";
import {
  loadAccountTotals,
  viewAccounts,
} from "../../../services/billing/payers/balances.ts";
import { AccountBook } from "../../../services/billing/payers/book.ts";
import { getNetAmount, newItem } from "../../../services/billing/payers/item.ts";
import { loadAccounts } from "../../../services/billing/payers/load.ts";
import { openAccounts } from "../../../services/billing/payers/migrate-invoices.ts";
import { accounts, items } from "../../../services/billing/payers/repository.ts";
import { ANN, BOB, entry, REVERSED } from "../../support/bank-files.ts";
import { billingOn, NOW } from "../../support/fixtures/billing-db.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { client, db, transact, house } = await setUp(async (defer) => {
  const { env, dispose } = await createWorld();
  defer(dispose);
  const client = new MongoClient(testServers().mongoUrl, {
    monitorCommands: true,
    ignoreUndefined: true,
  });
  defer(() => client.close());
  const db = client.db(`${env.DB_PREFIX}_billing`);
  return { client, db, ...(await billingOn(client, db)) };
});
const faults = async (): Promise<string[]> => accountFaults(await readAccounts(db));
const balanceOf = async (buildingId: string, account: string): Promise<number> =>
  (await loadTrialBalance(db, buildingId)).find((line) => line.account === account)
    ?.balance ?? 0;

describe("any history of a building", () => {
  const steps = fc.array(
    fc.record({
      what: fc.constantFrom(
        "invoice",
        "credit",
        "credit",
        "debit",
        "reversal",
        "receipt",
        "opening",
        "repayment",
        "reverse",
        "release",
      ),
      payer: fc.nat(1),
      euros: fc.constantFrom(1, 2, 5),
      day: fc.constantFrom("2026-03-02", "2026-03-03", "2026-03-12"),
      pick: fc.nat(9),
    }),
    { minLength: 6, maxLength: 12 },
  );

  it("keeps accounts, debtors and the bank account equal to the ledger", async () => {
    const history = fc.asyncProperty(steps, async (all) => {
      const { buildingId, numbered, charge, store, match } = await house();
      const first = await charge([numbered("Ann", 300), numbered("Bob", 300)]);
      for (const { what, payer, euros, day, pick } of all) {
        const { accountId = "", reference, buyer } = first[payer] as InvoiceDoc;
        const amount = euros * 100;
        const told = {
          day,
          reference: newId(),
          iban: payer ? BOB : ANN,
          text: pick % 3 ? `${reference}` : "Fee",
        };
        const record = (more: object) =>
          transact(async (tx) => {
            const book = new AccountBook(NOW);
            await loadAccounts(tx, book, [accountId]);
            const about = {
              _id: newId(),
              buildingId,
              accountId,
              day,
              amount,
              currency: "EUR",
            };
            await bookManualItem(
              tx,
              book,
              newItem({ ...about, isManual: true, ...more }, NOW),
            );
          });
        const read = async (one: string) => match(await store([one]));
        await {
          invoice: () => charge([numbered(buyer.name, amount)]),
          credit: () => read(entry(euros, told)),
          debit: () => read(entry(-euros, told)),
          reversal: () => read(entry(-euros, { ...told, more: REVERSED })),
          receipt: () => record({ way: pick % 3 ? "transfer" : "cash" }),
          opening: () => record({ kind: "opening", side: pick % 2 ? "debt" : "credit" }),
          repayment: () => record({ kind: "repayment", side: "debt", way: "transfer" }),
          async reverse() {
            const some = (
              await items(db).find({ accountId, isManual: true }).toArray()
            ).filter(getNetAmount);
            const item = some[pick % some.length];
            if (item) await transact((tx) => reverseManualItem(tx, item, "A mistake."));
          },
          async release() {
            const some = await transfers(db)
              .find({ buildingId, status: { $ne: "open" } })
              .toArray();
            const transfer = some[pick % some.length];
            if (transfer)
              await transact((tx) => TransferBooker.release(tx, transfer._id));
          },
        }[what]();
      }
      expect(await faults()).toEqual([]);
      const standings = await loadAccountTotals({ db }, { buildingId });
      const owed = standings.reduce((sum, { open, credit }) => sum + open - credit, 0);
      expect(owed).toBe(await balanceOf(buildingId, "receivable"));
      // Credit never waits beside a debt, unless a person has undone an allocation.
      expect(standings.filter(({ open, credit }) => open > 0 && credit > 0)).toEqual([]);
    });
    await fc.assert(history, { numRuns: 12, endOnFailure: true });
  });
});

describe("what an earlier release has stored", () => {
  const migrate = () => openAccounts(db, { info() {}, warn() {} });
  const raw = (name: string) =>
    db.collection<{ _id: string; [field: string]: unknown }>(name);

  /** Books money on an invoice as that release did. */
  async function pay(
    invoice: InvoiceDoc,
    way: "cash" | "transfer" | "card",
    amount: number,
  ) {
    const { _id: invoiceId, buildingId, currency, subject, account } = invoice;
    const _id = newId();
    const about = {
      _id,
      buildingId,
      currency,
      amount,
      account,
      day: "2026-03-02",
      version: 1,
    };
    const [name, place, cause, fields] = (
      {
        cash: [
          "receipts",
          cash(buildingId),
          "receipt.booked",
          { invoiceId, status: "booked", way, note: null },
        ],
        transfer: [
          "transfers",
          bank(buildingId),
          "transfer.matched",
          { invoiceId, status: "matched", iban: ANN, key: _id },
        ],
        card: [
          "payments",
          providerClearing("x"),
          "payment.succeeded",
          { subject, status: "succeeded", refundedAmount: 0, paidAt: NOW },
        ],
      } as const
    )[way];
    await raw(name).insertOne({ ...about, ...fields });
    const lines = [debit(place, amount), credit(receivable(account), amount)];
    await transact((tx) =>
      postEntries(tx, [
        { cause: `${cause}/${_id}`, lines, subject, currency, buildingId },
      ]),
    );
    const { paid, status } = applyPayment(await stored(invoice), amount, NOW);
    await invoices(db).updateOne({ _id: invoiceId }, { $set: { paid, status } });
    return _id;
  }
  const stored = async ({ _id }: InvoiceDoc) =>
    (await invoices(db).findOne({ _id })) as InvoiceDoc;
  const put = async (...some: InvoiceDoc[]): Promise<void> => {
    await invoices(db).insertMany(some);
    await transact((tx) => postEntries(tx, some.map(buildInvoiceEntry)));
  };

  it("gets accounts, receipts and allocations, without a change to the ledger", async () => {
    const { buildingId, numbered, charge } = await house();
    const [sold, over, bought] = [
      numbered("Sam", 900, "A1"),
      numbered("Bea", 500, "A1"),
      numbered("Bea", 700, "A1"),
    ];
    const note = newCreditNote(sold, { id: newId(), amount: 100, text: "Less" }, NOW);
    const { unitId: _, ...fee } = {
      ...numbered("Sam", 50, "A1"),
      source: `reminder/${sold._id}/1`,
    };
    await put(
      credited(sold, 100, NOW),
      over,
      bought,
      issue(note, "INV-CN-2026-1", NOW, "UTC"),
      fee,
    );
    await pay(sold, "cash", 300);
    await pay(over, "card", 400);
    const transferId = await pay(over, "transfer", 300);
    const before = {
      sold: await stored(sold),
      postings: await db.collection(POSTINGS).find().toArray(),
    };

    await migrate();
    await migrate();

    expect(await db.collection(POSTINGS).find().toArray()).toEqual(before.postings);
    expect(await stored(sold)).toMatchObject(before.sold);
    expect(await stored(over)).toMatchObject({ paid: 500, status: "paid" });
    expect(await faults()).toEqual([]);
    const balances = async () =>
      (
        await viewAccounts(
          { db },
          await accounts(db).find({ buildingId }).sort({ name: 1 }).toArray(),
        )
      ).map(({ name, ibans, balances: [one] }) => [
        name,
        ibans,
        one?.balance,
        one?.credit,
        one?.prepaid,
      ]);
    expect(await balances()).toEqual([
      ["Bea", [ANN], 500, 200, 0],
      ["Sam", [], 550, 0, 0],
    ]);
    const [next] = await charge([numbered("Bea", 200, "A1")]);
    expect(next).toMatchObject({ status: "paid", previousBalance: 500 });
    // That release had moved it through `unallocated`, which leaves the same balances.
    await transact((tx) => TransferBooker.release(tx, transferId));
    expect(await balances()).toEqual([
      ["Bea", [], 1_000, 0, 0],
      ["Sam", [], 550, 0, 0],
    ]);
  });

  it("is caught up with after its nodes have paid and reversed during the upgrade", async () => {
    const { buildingId, numbered } = await house();
    const invoice = numbered("Ida", 900);
    await put(invoice);
    await migrate();
    await pay(invoice, "card", 200);
    const _id = await pay(invoice, "cash", 300);
    await migrate();
    expect([computeOutstanding(await stored(invoice)), await faults()]).toEqual([
      400,
      [],
    ]);

    const lines = [
      credit(cash(buildingId), 300),
      debit(receivable(invoice.account), 300),
    ];
    const about = { lines, subject: invoice.subject, currency: "EUR", buildingId };
    await transact((tx) =>
      postEntries(tx, [{ cause: `receipt.reversed/${_id}`, ...about }]),
    );
    await raw("receipts").updateOne({ _id }, { $set: { status: "reversed" } });
    await invoices(db).updateOne({ _id: invoice._id }, { $inc: { paid: -300 } });
    await migrate();
    expect([computeOutstanding(await stored(invoice)), await faults()]).toEqual([
      700,
      [],
    ]);
    expect(await items(db).findOne({ _id })).toMatchObject({ takenBack: 300 });
  });

  it("keeps its references, which no new invoice gets", async () => {
    const [elm, oak] = [await house(), await house()];
    const [old, fresh] = [elm.numbered("Ida", 100), oak.numbered("Otto", 100)];
    await put(old);
    await raw("prefixes").deleteMany({});
    const [issued] = await oak.charge([fresh]);
    expect([fresh.reference, issued?.reference]).toEqual([
      old.reference,
      expect.stringMatching(/^RF\d\d1INV20261$/),
    ]);
    await migrate();
  });
});

describe("a statement", () => {
  /** Twenty payers pay one invoice with each entry; every tenth entry is a debit. */
  async function costOf(count: number) {
    const { buildingId, numbered, charge, store, match } = await house();
    const charged = await charge(
      Array.from({ length: count }, (_, n) => numbered(`Payer ${n % 20}`, 100)),
    );
    const statementId = await store(
      charged.map(({ reference }, n) =>
        entry(n % 10 ? 1 : -1, { text: `${reference}`, iban: `DE${n % 20}` }),
      ),
    );
    const cost = { commands: 0, documents: 0 };
    const note = ({ commandName, reply }: { commandName: string; reply: unknown }) => {
      const { cursor, n = 0 } = reply as {
        n?: number;
        cursor?: { firstBatch?: []; nextBatch?: [] };
      };
      if (commandName !== "getMore") cost.commands++;
      cost.documents += n + ((cursor?.firstBatch ?? cursor?.nextBatch)?.length ?? 0);
    };
    client.on("commandSucceeded", note);
    await match(statementId);
    client.off("commandSucceeded", note);
    expect(await balanceOf(buildingId, bank(buildingId))).toBe(count * 80);
    expect(await balanceOf(buildingId, "receivable")).toBe(count * 10);
    return cost;
  }

  it("of ten times the entries costs at most twelve times the commands and documents", async () => {
    const [few, many] = [await costOf(100), await costOf(1_000)];
    expect(few.commands).toBeLessThan(40);
    expect(many.commands).toBeLessThanOrEqual(12 * few.commands);
    expect(many.documents).toBeLessThanOrEqual(12 * few.documents);
  });
});

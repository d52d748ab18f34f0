/**
 * Tests payer accounts: their invariants under random histories, their migration, and the cost of matching a long bank
 * statement.
 */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { MongoClient } from "mongodb";
import { newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import { findAccountFaults, loadLedgerAccounts } from "#harness/payer-accounts";
import { testServers } from "#harness/servers";
import { buildInvoiceEntry } from "../../../services/billing/books/issuing/entries.ts";
import {
  bank,
  cash,
  providerClearing,
  receivable,
} from "../../../services/billing/books/ledger/accounts.ts";
import {
  credit,
  debit,
  POSTINGS,
  postEntries,
} from "../../../services/billing/books/ledger/postings.ts";
import { loadTrialBalance } from "../../../services/billing/books/ledger/trial-balance.ts";
import {
  loadAccountTotals,
  viewAccounts,
} from "../../../services/billing/books/payers/balances.ts";
import { AccountBook } from "../../../services/billing/books/payers/book.ts";
import { getNetAmount, newItem } from "../../../services/billing/books/payers/item.ts";
import { loadAccounts } from "../../../services/billing/books/payers/load.ts";
import { accounts, items } from "../../../services/billing/books/payers/repository.ts";
import { transfers } from "../../../services/billing/documents/bank-files/repository.ts";
import { newCreditNote } from "../../../services/billing/documents/invoices/credit-note.ts";
import {
  applyPayment,
  computeOutstanding,
  applyCredit as credited,
  type InvoiceDoc,
  toIssuedInvoice,
} from "../../../services/billing/documents/invoices/model.ts";
import { invoices } from "../../../services/billing/documents/invoices/repository.ts";
import {
  recordManualItem,
  reverseManualItem,
} from "../../../services/billing/features/manual-entries/record.ts";
import { openAccounts } from "../../../services/billing/migrations/open-accounts.ts";
import { undoAndSave } from "../../../services/billing/sources/bank-matching/undo.ts";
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
const findViolations = async (): Promise<string[]> =>
  findAccountFaults(await loadLedgerAccounts(db));
const loadBalance = async (buildingId: string, account: string): Promise<number> =>
  (await loadTrialBalance(db, buildingId)).find((line) => line.account === account)
    ?.balance ?? 0;

describe("random payment histories", () => {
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

  it("the payer accounts always satisfy their invariants and agree with the ledger", async () => {
    const history = fc.property(steps, async (historySteps) => {
      const { buildingId, numbered, charge, store, match } = await house();
      const first = await charge([numbered("Ann", 300), numbered("Bob", 300)]);
      for (const { what, payer, euros, day, pick } of historySteps) {
        const { accountId = "", reference, buyer } = first[payer] as InvoiceDoc;
        const amount = euros * 100;
        const transferDetails = {
          day,
          reference: newId(),
          iban: payer ? BOB : ANN,
          text: pick % 3 ? `${reference}` : "Fee",
        };
        const record = (more: object) =>
          transact(async (tx) => {
            const book = new AccountBook(NOW);
            await loadAccounts(tx, book, [accountId]);
            const commonFields = {
              _id: newId(),
              buildingId,
              accountId,
              day,
              amount,
              currency: "EUR",
            };
            await recordManualItem(
              tx,
              book,
              newItem({ ...commonFields, isManual: true, ...more }, NOW),
            );
          });
        const read = async (statementEntry: string) =>
          match(await store([statementEntry]));
        await {
          invoice: () => charge([numbered(buyer.name, amount)]),
          credit: () => read(entry(euros, transferDetails)),
          debit: () => read(entry(-euros, transferDetails)),
          reversal: () => read(entry(-euros, { ...transferDetails, more: REVERSED })),
          receipt: () => record({ way: pick % 3 ? "transfer" : "cash" }),
          opening: () => record({ kind: "opening", side: pick % 2 ? "debt" : "credit" }),
          repayment: () => record({ kind: "repayment", side: "debt", way: "transfer" }),
          async reverse() {
            const manualItems = (
              await items(db).find({ accountId, isManual: true }).toArray()
            ).filter(getNetAmount);
            const item = manualItems[pick % manualItems.length];
            if (item) await transact((tx) => reverseManualItem(tx, item, "A mistake."));
          },
          async release() {
            const bookedTransfers = await transfers(db)
              .find({ buildingId, status: { $ne: "open" } })
              .toArray();
            const transfer = bookedTransfers[pick % bookedTransfers.length];
            if (transfer) await transact((tx) => undoAndSave(tx, transfer._id));
          },
        }[what]();
      }
      expect(await findViolations()).toEqual([]);
      const totals = await loadAccountTotals({ db }, { buildingId });
      const owed = totals.reduce((sum, { open, credit }) => sum + open - credit, 0);
      expect(owed).toBe(await loadBalance(buildingId, "receivable"));
      // No account has both credit and an open debt, because credit is allocated automatically.
      expect(totals.filter(({ open, credit }) => open > 0 && credit > 0)).toEqual([]);
    });
    await fc.assert(history, { numRuns: 12, endOnFailure: true });
  });
});

describe("migration of an earlier release's billing data", () => {
  const migrate = () => openAccounts(db, { info() {}, warn() {} });
  const raw = (name: string) =>
    db.collection<{ _id: string; [field: string]: unknown }>(name);

  /** Records a payment on an invoice in the way that the release before payer accounts did. */
  async function pay(
    invoice: InvoiceDoc,
    way: "cash" | "transfer" | "card",
    amount: number,
  ) {
    const { _id: invoiceId, buildingId, currency, subject, account } = invoice;
    const _id = newId();
    const commonFields = {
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
    await raw(name).insertOne({ ...commonFields, ...fields });
    const lines = [debit(place, amount), credit(receivable(account), amount)];
    await transact((tx) =>
      postEntries(tx, [
        { cause: `${cause}/${_id}`, lines, subject, currency, buildingId },
      ]),
    );
    const { paid, status } = applyPayment(await reloadInvoice(invoice), amount, NOW);
    await invoices(db).updateOne({ _id: invoiceId }, { $set: { paid, status } });
    return _id;
  }
  const reloadInvoice = async ({ _id }: InvoiceDoc) =>
    (await invoices(db).findOne({ _id })) as InvoiceDoc;
  const storeInvoices = async (...invoiceDocs: InvoiceDoc[]): Promise<void> => {
    await invoices(db).insertMany(invoiceDocs);
    await transact((tx) => postEntries(tx, invoiceDocs.map(buildInvoiceEntry)));
  };

  it("creates payer accounts, receipts and allocations without changing the ledger", async () => {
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
    await storeInvoices(
      credited(sold, 100, NOW),
      over,
      bought,
      toIssuedInvoice(note, "INV-CN-2026-1", NOW, "UTC"),
      fee,
    );
    await pay(sold, "cash", 300);
    await pay(over, "card", 400);
    const transferId = await pay(over, "transfer", 300);
    const before = {
      sold: await reloadInvoice(sold),
      postings: await db.collection(POSTINGS).find().toArray(),
    };

    await migrate();
    await migrate();

    expect(await db.collection(POSTINGS).find().toArray()).toEqual(before.postings);
    expect(await reloadInvoice(sold)).toMatchObject(before.sold);
    expect(await reloadInvoice(over)).toMatchObject({ paid: 500, status: "paid" });
    expect(await findViolations()).toEqual([]);
    const balances = async () =>
      (
        await viewAccounts(
          { db },
          await accounts(db).find({ buildingId }).sort({ name: 1 }).toArray(),
        )
      ).map(({ name, ibans, balances: [firstBalance] }) => [
        name,
        ibans,
        firstBalance?.balance,
        firstBalance?.credit,
        firstBalance?.prepaid,
      ]);
    expect(await balances()).toEqual([
      ["Bea", [ANN], 500, 200, 0],
      ["Sam", [], 550, 0, 0],
    ]);
    const [next] = await charge([numbered("Bea", 200, "A1")]);
    expect(next).toMatchObject({ status: "paid", previousBalance: 500 });
    // The earlier release posted this transfer through the account `unallocated`, which results in the same balances.
    await transact((tx) => undoAndSave(tx, transferId));
    expect(await balances()).toEqual([
      ["Bea", [], 1_000, 0, 0],
      ["Sam", [], 550, 0, 0],
    ]);
  });

  it("a repeated migration allocates the payments that were stored without allocations after its first run", async () => {
    const { numbered } = await house();
    const invoice = numbered("Ida", 900);
    await storeInvoices(invoice);
    await migrate();
    await pay(invoice, "card", 200);
    await pay(invoice, "cash", 300);
    await migrate();
    expect([
      computeOutstanding(await reloadInvoice(invoice)),
      await findViolations(),
    ]).toEqual([400, []]);
  });

  it("a new invoice never gets the payment reference of an old invoice", async () => {
    const [elm, oak] = [await house(), await house()];
    const [old, fresh] = [elm.numbered("Ida", 100), oak.numbered("Otto", 100)];
    await storeInvoices(old);
    await raw("prefixes").deleteMany({});
    const [issued] = await oak.charge([fresh]);
    expect([fresh.reference, issued?.reference]).toEqual([
      old.reference,
      expect.stringMatching(/^RF\d\d1INV20261$/),
    ]);
    await migrate();
  });
});

describe("bank statement matching", () => {
  /**
   * Matches a statement with `count` entries, and returns how many commands and documents that took. There are twenty
   * payers, each entry refers to one invoice, and every tenth entry is a debit.
   */
  async function measureMatchingCost(count: number) {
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
    const countCommand = ({
      commandName,
      reply,
    }: {
      commandName: string;
      reply: unknown;
    }) => {
      const { cursor, n = 0 } = reply as {
        n?: number;
        cursor?: { firstBatch?: []; nextBatch?: [] };
      };
      if (commandName !== "getMore") cost.commands++;
      cost.documents += n + ((cursor?.firstBatch ?? cursor?.nextBatch)?.length ?? 0);
    };
    client.on("commandSucceeded", countCommand);
    await match(statementId);
    client.off("commandSucceeded", countCommand);
    expect(await loadBalance(buildingId, bank(buildingId))).toBe(count * 80);
    expect(await loadBalance(buildingId, "receivable")).toBe(count * 10);
    return cost;
  }

  it("matching ten times as many bank entries needs at most twelve times as many database commands and documents", async () => {
    const [few, many] = [
      await measureMatchingCost(100),
      await measureMatchingCost(1_000),
    ];
    expect(few.commands).toBeLessThan(40);
    expect(many.commands).toBeLessThanOrEqual(12 * few.commands);
    expect(many.documents).toBeLessThanOrEqual(12 * few.documents);
  });
});

/** Matches a statement's transfers to invoices in batches, one transaction each. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { bookPayoutsOnStatement } from "../connect/on-statement.ts";
import { type InvoiceDoc, restOf } from "../invoicing/model.ts";
import { INVOICES } from "../invoicing/repository.ts";
import { saveSettled } from "../invoicing/save-settled.ts";
import { postEntries } from "../ledger.ts";
import { entryOfArrival, entryOfDecision, saveTransfers, settled } from "./book.ts";
import { matchOf } from "./matching.ts";
import type { TransferDoc } from "./model.ts";
import { TRANSFERS } from "./repository.ts";

const KIND = "match-statement";
const BATCH = 100;

interface Data {
  statementId: string;
  part: number;
}

export const matchJob = (statementId: string, part = 0) => ({
  kind: KIND,
  key: `${statementId}/${part}`,
  data: { statementId, part },
});

/** Loads a batch's candidate invoices. The caller updates the map as it matches. */
async function invoicesFor(
  tx: Tx<"billing">,
  batch: readonly TransferDoc[],
): Promise<Map<string, InvoiceDoc>> {
  const [first] = batch;
  const { buildingId } = first as TransferDoc;
  const accounts = await accountsOf(tx, batch);
  const issued = {
    buildingId,
    kind: "invoice" as const,
    number: { $type: "string" as const },
  };
  const references = batch.flatMap((transfer) => transfer.references);
  const open = { $in: ["issued" as const, "partly_paid" as const, "overdue" as const] };
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const found = [
    ...(await invoices.find({ ...issued, reference: { $in: references } }).toArray()),
    ...(await invoices
      .find({ ...issued, status: open, account: { $in: [...accounts.values()] } })
      .toArray()),
  ];
  return new Map(found.map((invoice) => [invoice._id, invoice]));
}

/** Maps each IBAN to the payer's ledger account, based on earlier matches. */
async function accountsOf(
  tx: Tx<"billing">,
  batch: readonly TransferDoc[],
): Promise<Map<string, string>> {
  const [first] = batch;
  const ibans = batch.flatMap(({ iban }) => iban ?? []);
  const earlier = await tx
    .collection<TransferDoc>(TRANSFERS)
    .find(
      { buildingId: first?.buildingId ?? "", iban: { $in: ibans }, status: "matched" },
      { sort: { _id: 1 } },
    )
    .toArray();
  return new Map(
    earlier.flatMap(({ iban, account }) =>
      iban && account ? [[iban, account] as const] : [],
    ),
  );
}

/** @returns whether there was anything to match */
async function matchBatch(tx: Tx<"billing">, statementId: string): Promise<boolean> {
  const collection = tx.collection<TransferDoc>(TRANSFERS);
  const batch = await collection
    .find({ statementId, status: "new" }, { sort: { _id: 1 }, limit: BATCH })
    .toArray();
  if (batch.length === 0) return false;
  const [invoices, accounts] = [
    await invoicesFor(tx, batch),
    await accountsOf(tx, batch),
  ];
  const entries = batch.map(entryOfArrival);
  const after: TransferDoc[] = [];
  const paid = new Set<string>();
  const payouts = await bookPayoutsOnStatement(tx, batch);
  for (const transfer of batch) {
    const { amount, currency, references, iban, version } = transfer;
    const payoutId = payouts.get(transfer._id);
    if (payoutId) {
      const stamp = { version: version + 1, updatedAt: tx.now };
      after.push({ ...transfer, status: "ignored", payoutId, ...stamp });
      continue;
    }
    const known = [...invoices.values()].filter(
      (invoice) => invoice.currency === currency,
    );
    const account = accounts.get(iban ?? "");
    const match = matchOf(amount, {
      referenced: known.filter(
        ({ reference }) => reference !== null && references.includes(reference),
      ),
      ofPayer: known.filter(
        (invoice) => invoice.account === account && restOf(invoice) > 0,
      ),
    });
    if (!match || transfer.held) {
      after.push({
        ...transfer,
        status: "open",
        version: version + 1,
        updatedAt: tx.now,
      });
      continue;
    }
    const done = settled(transfer, match.invoice, tx.now);
    invoices.set(done.invoice._id, done.invoice);
    paid.add(done.invoice._id);
    after.push(done.transfer);
    entries.push(entryOfDecision(done.transfer, match.invoice));
  }
  await saveTransfers(tx, ...after);
  await saveSettled(tx, ...[...invoices.values()].filter(({ _id }) => paid.has(_id)));
  await postEntries(tx, entries);
  return true;
}

export const matchStatement: JobKind<"billing", Data> = {
  kind: KIND,
  run:
    async ({ data: { statementId, part } }): Promise<Settle<"billing">> =>
    async (tx) => {
      if (await matchBatch(tx, statementId))
        await tx.schedule(matchJob(statementId, part + 1));
    },
  ...untilDone,
};

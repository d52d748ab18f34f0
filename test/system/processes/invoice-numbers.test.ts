/** Tests that invoice numbers have no gaps, even when several processes issue at once or a process is killed. */
import { type ChildProcess, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { newId } from "#backbone/basics";
import { buildContent, buildLine } from "#harness/invoice";
import { createUniquePrefix, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { ensureLedgerIndexes } from "../../../services/billing/books/ledger/postings.ts";
import { openFile } from "../../../services/billing/documents/invoices/files.ts";
import {
  type InvoiceDoc,
  newDraft,
} from "../../../services/billing/documents/invoices/model.ts";
import {
  billingSettings,
  ensureInvoiceIndexes,
  invoices,
} from "../../../services/billing/documents/invoices/repository.ts";
import { newSettings } from "../../../services/billing/documents/invoices/settings.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const SCRIPT = fileURLToPath(
  new URL("../../support/issuing-process.ts", import.meta.url),
);
const NOW = new Date();
/** The timeout is long, because process starts and conflicting transactions are slow on a busy machine. */
const TEST_TIMEOUT_MS = 360_000;

const name = `${createUniquePrefix()}_billing`;

const db = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl, {
    ignoreUndefined: true,
    readConcernLevel: "majority",
  });
  defer(() => client.close());
  const db = client.db(name);
  defer(() => db.dropDatabase());
  await Promise.all([ensureInvoiceIndexes(db), ensureLedgerIndexes(db)]);
  return db;
});

describe("invoice numbers", () => {
  /** Creates a building with `count` draft invoices that belong to one run. */
  const seed = async (
    count: number,
  ): Promise<{ buildingId: string; runId: string; ids: string[] }> => {
    const [buildingId, runId] = [newId(), newId()];
    const house = {
      name: "Rose House",
      address: "3 Rose Street",
      timeZone: "Europe/Berlin",
    };
    await billingSettings(db).insertOne({
      ...newSettings(buildingId, house, NOW),
      country: "DE",
      prefix: "ROSE",
    });
    const drafts = Array.from({ length: count }, () =>
      newDraft(newId(), buildContent([buildLine(25_000, 0)], { buildingId, runId }), NOW),
    );
    await invoices(db).insertMany(drafts);
    return { buildingId, runId, ids: drafts.map(({ _id }) => _id) };
  };
  const start = (
    ...args: string[]
  ): { child: ChildProcess; ended: Promise<number | null> } => {
    const flags = ["--disable-warning=ExperimentalWarning", SCRIPT, name, ...args];
    const child = spawn(process.execPath, flags, {
      stdio: ["ignore", "ignore", "inherit"],
    });
    return { child, ended: new Promise((resolve) => child.once("exit", resolve)) };
  };
  const findIssuedInvoices = (buildingId: string): Promise<InvoiceDoc[]> =>
    invoices(db)
      .find({ buildingId, number: { $type: "string" } })
      .toArray();
  const expectNoGaps = (found: readonly InvoiceDoc[]): void => {
    const counts = found
      .map(({ number }) => Number(number?.split("-").at(-1)))
      .toSorted((a, b) => a - b);
    expect(counts).toEqual(counts.map((_, index) => index + 1));
  };

  it(
    "the numbers have no gap when three processes issue 100 invoices at once",
    async () => {
      const { buildingId, ids } = await seed(100);
      const shares = [ids.slice(0, 34), ids.slice(34, 67), ids.slice(67)];
      const ends = await Promise.all(
        shares.map((share) => start(buildingId, "each", ...share).ended),
      );
      expect(ends).toEqual([0, 0, 0]);
      const found = await findIssuedInvoices(buildingId);
      expect(found).toHaveLength(100);
      expectNoGaps(found);
    },
    TEST_TIMEOUT_MS,
  );

  it(
    "the numbers have no gap when a process is killed while issuing a batch of invoices, and another one finishes it",
    async () => {
      const { buildingId, runId } = await seed(150);
      const first = start(buildingId, "run", runId);
      const hasIssuedInvoices = async () =>
        (await invoices(db).countDocuments({ runId, status: "issued" })) > 0;
      await waitFor(hasIssuedInvoices, {
        deadlineMs: 90_000,
        message: "the first batch",
      });
      first.child.kill("SIGKILL");
      await first.ended;
      const before = await findIssuedInvoices(buildingId);
      expectNoGaps(before);
      expect(before.length).toBeLessThan(150);
      expect(await start(buildingId, "run", runId).ended).toBe(0);
      const after = await findIssuedInvoices(buildingId);
      expect(after).toHaveLength(150);
      expectNoGaps(after);
      // The invoices issued before the kill are unchanged, and so are their PDFs.
      const byId = new Map(after.map((invoice) => [invoice._id, invoice]));
      for (const invoice of before) expect(byId.get(invoice._id)).toEqual(invoice);
      const [firstInvoice] = before;
      const pdf = firstInvoice?.files?.pdf;
      if (!pdf) throw new Error("There is no PDF.");
      const bytes = await buffer(openFile(db, pdf));
      expect(createHash("sha256").update(bytes).digest("hex")).toBe(pdf.sha256);
      expect(await db.collection("documents.files").countDocuments()).toBe(
        2 * (await invoices(db).countDocuments({ status: "issued" })),
      );
    },
    TEST_TIMEOUT_MS,
  );
});

import { newId } from "#backbone/basics";
import { inTransaction } from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import type { TransactionOptions } from "../../mixins/outbox/transaction.ts";
import {
  bank,
  providerClearing,
  receivable,
  revenue,
} from "../../services/billing/accounts.ts";
import { issueBatch } from "../../services/billing/fees/issue-run.ts";
import { newDraft } from "../../services/billing/invoicing/model.ts";
import {
  ensureInvoiceIndexes,
  invoices,
  settingsOf,
} from "../../services/billing/invoicing/repository.ts";
import { newSettings } from "../../services/billing/invoicing/settings.ts";
import {
  credit,
  debit,
  ensureLedgerIndexes,
  postEntries,
} from "../../services/billing/ledger.ts";
import { balancesOf } from "../../services/billing/ops/balance.ts";
import { contracts } from "../../services/contracts.ts";
import { content, line } from "../world/invoice.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const FEW = 400;
const MANY = 4_000;
const POSTINGS = 1_000_000;
const BUILDINGS = 200;
const ENTRIES_A_DAY = 2_500;
const DAY_MS = 24 * 3_600_000;
const HOUSE = { name: "Rose House", address: "3 Rose Street", timeZone: "Europe/Berlin" };

export const b16: Bench = {
  id: "B16",
  title: `invoices issued with PDF and XML, ${FEW} and ${MANY.toLocaleString("en")} at once; the trial balance of ${POSTINGS.toLocaleString("en")} postings`,
  units: { total: "ms", each: "ms" },
  goals: [
    {
      name: `${FEW} invoices, s`,
      value: (round) => figure(round, `${FEW}`, "total") / 1_000,
      atMost: 10,
    },
    {
      name: `time for each of ${MANY} to that of ${FEW}`,
      value: (round) =>
        figure(round, `${MANY}`, "each") / figure(round, `${FEW}`, "each"),
      atMost: 1.2,
    },
    {
      name: "trial balance, ms",
      value: (round) => figure(round, "trial balance", "total"),
      atMost: 1_000,
    },
  ],
  limit: "Invoices: drawing the PDF, on one processor.",
  maxRounds: 3,
  warmUp: false,
  async open() {
    const world = await openWorld();
    const db = world.client.db(`${world.env.DB_PREFIX}_billing`);
    await Promise.all([ensureInvoiceIndexes(db), ensureLedgerIndexes(db)]);
    const optionsAt = (now: Date): TransactionOptions => ({
      client: world.client,
      db,
      service: "billing",
      registry: createRegistry(contracts),
      now,
      cause: { correlationId: newId(), actorId: "system:bench" },
    });

    async function issue(count: number): Promise<Figures> {
      const [buildingId, runId, now] = [newId(), newId(), new Date()];
      await settingsOf(db).insertOne({
        ...newSettings(buildingId, HOUSE, now),
        country: "DE",
      });
      const drafts = Array.from({ length: count }, () =>
        newDraft(newId(), content([line(25_000, 0)], { buildingId, runId }), now),
      );
      await invoices(db).insertMany(drafts);
      const since = performance.now();
      const next = () =>
        inTransaction<"billing", boolean>(optionsAt(new Date()), (tx) =>
          issueBatch(tx, { runId, buildingId }),
        );
      while (await next());
      const total = performance.now() - since;
      return { total, each: total / count };
    }

    /** Posts a year of payments and payouts with the product's own code. */
    async function fill(): Promise<void> {
      const houses = Array.from({ length: BUILDINGS }, () => newId());
      for (let posted = 0, day = 1; posted < POSTINGS; day++) {
        const entries = Array.from({ length: ENTRIES_A_DAY }, (_, index) => {
          const buildingId = houses[index % BUILDINGS] ?? "";
          const lines = [
            debit(receivable(newId()), 300),
            credit(revenue(buildingId), 300),
            debit(bank(buildingId), 200),
            credit(providerClearing("stripe"), 200),
          ];
          const subject = { type: "booking" as const, id: newId() };
          return {
            cause: `bench/${subject.id}`,
            lines,
            subject,
            buildingId,
            currency: "EUR",
          };
        });
        await inTransaction<"billing", number>(
          optionsAt(new Date(Date.now() - day * DAY_MS)),
          (tx) => postEntries(tx, entries),
        );
        posted += 4 * ENTRIES_A_DAY;
      }
    }

    async function balance(): Promise<Figures> {
      const since = performance.now();
      const lines = await balancesOf(db);
      if (lines.reduce((sum, one) => sum + one.balance, 0) !== 0)
        throw new Error("The books do not balance.");
      return { total: performance.now() - since };
    }

    await fill();
    return {
      variants: [
        { name: `${FEW}`, measure: () => issue(FEW) },
        { name: `${MANY}`, measure: () => issue(MANY) },
        { name: "trial balance", measure: balance },
      ],
      close: () => world.dispose(),
    };
  },
};

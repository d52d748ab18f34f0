import { performance } from "node:perf_hooks";
import { newId } from "#backbone/basics";
import { TRANSACTION } from "../../mixins/mongo/client.ts";
import { type LooseTx, producerService } from "../world/probe-domain.ts";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { openLab, probeContracts, rate } from "./lib/lab.ts";
import { outboxRows } from "./lib/rows.ts";
import { figure } from "./lib/summary.ts";

const TRANSACTIONS = 4_000;
const AT_ONCE = 16;

export const b3: Bench = {
  id: "B3",
  title: "a transaction with one business write and one event, or five",
  units: { rate: "transactions/s" },
  goals: [
    {
      name: "of a driver transaction with two inserts",
      value: (r) => figure(r, "inTransaction", "rate") / figure(r, "driver", "rate"),
      atLeast: 0.95,
    },
    {
      name: "five events, of a driver transaction with five rows",
      value: (r) =>
        figure(r, "inTransaction, 5 events", "rate") /
        figure(r, "driver, 5 rows", "rate"),
      atLeast: 1.3,
    },
  ],
  limit:
    "Every event has its own outbox row, as in the driver's transaction, so the ratio can't exceed 1. The last variant " +
    "shows what one row for all events could gain at best.",
  async open() {
    const lab = await openLab();
    const broker = await lab.world.startBroker({
      contracts: probeContracts,
      services: [producerService()],
    });
    const { client } = broker.backbone;
    const bare = client.db((await lab.bare()).databaseName);
    await bare.createCollection("things");
    const store = broker.backbone.store("tickets", {
      actorId: "system:bench",
      correlationId: "bench",
    });
    const thing = () => ({ _id: newId(), name: "a thing", blob: "y".repeat(200) });
    const payload = { n: 1, blob: "x".repeat(520) };
    const ours = (events: number) => () =>
      store.inTransaction(async (tx) => {
        await tx.collection("things").insertOne(thing());
        for (let n = 0; n < events; n++)
          (tx as unknown as LooseTx).publish("ticket.created", payload, {
            aggregateId: "1",
          });
      });
    const byDriver = (rowsOf: () => { _id: string }[]) => () =>
      client.withSession((session) =>
        session.withTransaction(async () => {
          await bare
            .collection<{ _id: string }>("things")
            .insertOne(thing(), { session });
          const outbox = bare.collection<{ _id: string }>("outbox");
          const rows = rowsOf();
          // The driver's bulk writes cost more, and would make the ceiling look lower.
          if (rows[0] && rows.length === 1) await outbox.insertOne(rows[0], { session });
          else await outbox.insertMany(rows, { session });
        }, TRANSACTION),
      );
    const variants: Variant[] = [
      { name: "inTransaction", measure: () => many(ours(1)) },
      { name: "driver", measure: () => many(byDriver(() => outboxRows(1))) },
      { name: "inTransaction, 5 events", measure: () => many(ours(5)) },
      { name: "driver, 5 rows", measure: () => many(byDriver(() => outboxRows(5))) },
      { name: "driver, 5 events in one row", measure: () => many(byDriver(inOneRow)) },
    ];
    return { variants, close: () => lab.close() };
  },
};

const inOneRow = () => [{ _id: newId(), events: outboxRows(5) }];

async function many(one: () => Promise<unknown>): Promise<Figures> {
  const since = performance.now();
  let left = TRANSACTIONS;
  const worker = async (): Promise<void> => {
    while (left-- > 0) await one();
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  return { rate: rate(TRANSACTIONS, since) };
}

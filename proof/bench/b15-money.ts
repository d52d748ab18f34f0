import { newId } from "#backbone/basics";
import { startSandbox } from "../../sandbox/server.ts";
import { signatureOf } from "../../sandbox/webhooks.ts";
import { openCourt } from "../world/court.ts";
import { percentile } from "../world/figures.ts";
import { paidAt, SECRET, tillOf, webhooksOf } from "../world/paying.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { atSteadyRate } from "./lib/load.ts";
import { startMeasuredNode } from "./lib/node.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const [WEBHOOKS_A_SECOND, BOOKINGS_A_SECOND, SECONDS] = [50, 10, 10];

export const b15: Bench = {
  id: "B15",
  title: `webhooks at ${WEBHOOKS_A_SECOND}/s; bookings paid at ${BOOKINGS_A_SECOND}/s, until each is confirmed and has its invoice`,
  units: { p99: "ms", p50: "ms" },
  goals: [
    {
      name: "a webhook is answered, p99, ms",
      value: (round) => figure(round, "webhook", "p99"),
      atMost: 100,
    },
    {
      name: "from paid to confirmed with an invoice, p99, ms",
      value: (r) => figure(r, "booking", "p99"),
      atMost: 500,
    },
  ],
  limit:
    "A paid booking takes about 90 requests to MongoDB, with its ledger entries, invoice and e-mails. " +
    "The PDF is a sixth of the node's time.",
  async open() {
    const world = await openWorld();
    const sandbox = await startSandbox({ secret: SECRET });
    const node = await startMeasuredNode(world, {
      ...paidAt(sandbox),
      NODE_ENV: "development",
    });
    await node.ready();
    sandbox.webhooks.url = webhooksOf(node.rest);
    const till = tillOf(node.rest);
    const house = await openCourt(till);
    const ann = await house.moveIn("Ann");
    const [billing, booking] = ["billing", "booking"].map((name) =>
      world.client.db(`${world.env.DB_PREFIX}_${name}`),
    );
    const figures = (times: readonly number[]): Figures => ({
      p99: percentile(times, 0.99),
      p50: percentile(times, 0.5),
    });

    async function webhooks(): Promise<Figures> {
      const times: number[] = [];
      await atSteadyRate(WEBHOOKS_A_SECOND, SECONDS, async () => {
        const data = { payment: `pay_${newId()}`, reference: newId() };
        const now = new Date();
        const body = JSON.stringify({
          id: `evt_${newId()}`,
          type: "payment.succeeded",
          createdAt: now.toISOString(),
          data,
        });
        const headers = {
          "content-type": "application/json",
          "sandbox-signature": signatureOf(body, SECRET, now),
        };
        const since = performance.now();
        const { status } = await fetch(sandbox.webhooks.url, {
          method: "POST",
          headers,
          body,
        });
        if (status !== 200) throw new Error(`A webhook got ${status}.`);
        times.push(performance.now() - since);
      });
      return figures(times);
    }

    async function bookings(): Promise<Figures> {
      const court = await house.newCourt();
      const waiting: { id: string; payUrl: string }[] = [];
      for (let hour = 0; hour < BOOKINGS_A_SECOND * SECONDS; hour++) {
        const { id } = await house.book(ann, court, 48 + hour);
        waiting.push({
          id,
          payUrl: await till.confirm(ann, (await till.paymentOf(ann, id)).id),
        });
      }
      const paidSince = new Map<string, number>();
      const times: number[] = [];
      const paying = atSteadyRate(BOOKINGS_A_SECOND, SECONDS, async () => {
        const next = waiting.shift();
        if (!next) return;
        paidSince.set(next.id, performance.now());
        await till.pay(next.payUrl);
      });
      const areDone = async (): Promise<boolean> => {
        const ids = [...paidSince.keys()];
        const invoiced = await billing
          ?.collection("invoices")
          .distinct("subject.id", { "subject.id": { $in: ids } });
        const confirmed = { _id: { $in: invoiced ?? [] }, status: "confirmed" };
        for (const { _id } of (await booking
          ?.collection("bookings")
          .find(confirmed, { projection: { _id: 1 } })
          .toArray()) ?? []) {
          times.push(performance.now() - (paidSince.get(String(_id)) ?? 0));
          paidSince.delete(String(_id));
        }
        return times.length === BOOKINGS_A_SECOND * SECONDS;
      };
      // Polling more often would take processor time from the measured work.
      await waitFor(areDone, {
        deadlineMs: 120_000,
        message: "the last invoice",
        everyMs: 50,
      });
      await paying;
      return figures(times);
    }

    return {
      variants: [
        { name: "webhook", measure: webhooks },
        { name: "booking", measure: bookings },
      ],
      close: async () => {
        await node.stop();
        await sandbox.close();
        await world.dispose();
      },
    };
  },
};

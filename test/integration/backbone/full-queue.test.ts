/** Tests the relay when another application's queue is full and rejects published events. */

import { describe, expect, it } from "@jest/globals";
import { Timestamp } from "mongodb";
import { DAY_S } from "#backbone/basics";
import { waitFor } from "#harness/waits";
import { many, setUpRelay } from "../../support/fixtures/relay.ts";

const { lab, isHolder, published } = await setUpRelay(10_000);

const loadTenureStatus = async () => (await lab.relay.status()).tenure;
const areRefused = async (ids: string[]): Promise<boolean> =>
  (await lab
    .outbox()
    .countDocuments({ _id: { $in: ids }, refused: { $exists: true } })) === ids.length;

async function bindFullQueue(): Promise<void> {
  await waitFor(isHolder, { message: "the lease" });
  await lab.channel.assertQueue("partner.q", {
    arguments: { "x-max-length": 0, "x-overflow": "reject-publish" },
  });
  await lab.channel.bindQueue("partner.q", "app.events", "ticket.created");
}

describe("events that a full queue rejects", () => {
  it("the events still reach other queues, and stay in the outbox across a restart until the full queue is deleted", async () => {
    await bindFullQueue();
    await lab.channel.assertQueue("witness.q");
    await lab.channel.bindQueue("witness.q", "app.events", "#");
    const ids = await many(20, lab.create);
    await waitFor(() => areRefused(ids), { message: "the marks" });
    await waitFor(async () => (await lab.effects(ids)) === 20, {
      message: "the effects",
    });
    await waitFor(async () => (await loadTenureStatus())?.pending === 0, {
      message: "the checkpoint",
    });

    await lab.relay.stop();
    const { messageCount: before } = await lab.channel.checkQueue("witness.q");
    lab.relay.start();
    await waitFor(
      async () => (await loadTenureStatus())?.refusedKeys.join() === "ticket.created",
      {
        message: "the cause in the next relay's status",
      },
    );
    const findRetriedRows = () =>
      lab
        .outbox()
        .find({ "refused.count": { $gt: 1 } })
        .toArray();
    await waitFor(async () => (await findRetriedRows()).length > 0, {
      message: "a probe",
    });
    const { messageCount: copies } = await lab.channel.checkQueue("witness.q");
    const probes = await findRetriedRows();
    expect(probes).toHaveLength(1);
    // The relay probes the full queue by resending one row. One more probe may be in flight.
    expect(copies).toBeLessThanOrEqual(before + (probes[0]?.refused?.count ?? 0));
    expect(await published(ids)).toBe(false);

    await lab.channel.deleteQueue("partner.q");
    await waitFor(() => published(ids), { message: "the receipts", deadlineMs: 60_000 });
    await waitFor(async () => (await loadTenureStatus())?.refusedKeys.length === 0, {
      message: "a clean status",
    });
    expect(await lab.outbox().countDocuments({ refused: { $exists: true } })).toBe(0);
  });

  it("the relay gives up on a rejected event once it is as old as the inbox retention period", async () => {
    await bindFullQueue();
    const id = await lab.create(100);
    await waitFor(() => areRefused([id]), { message: "the mark" });
    const t = Math.floor(Date.now() / 1_000) - lab.world.env.INBOX_RETENTION_DAYS * DAY_S;
    await lab
      .outbox()
      .updateOne({ _id: id }, { $set: { arrived: new Timestamp({ t, i: 1 }) } });
    const row = await waitFor(
      () => lab.outbox().findOne({ _id: id, failed: { $exists: true } }),
      {
        message: "the failed row",
      },
    );
    expect(row.failed?.reason).toContain("refused");
    expect([row.waits, row.refused]).toEqual([undefined, undefined]);
  });
});

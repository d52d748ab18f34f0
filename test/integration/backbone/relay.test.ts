/**
 * Tests the relay with a real MongoDB and RabbitMQ: its lease, fencing of a former holder, and rows that can't be sent.
 */

import { setTimeout as delay } from "node:timers/promises";
import { afterAll, describe, expect, it, jest } from "@jest/globals";
import { newId } from "#backbone/basics";
import { measureWithRetries, waitFor } from "#harness/waits";
import { type OutboxRow, SET_BY_SERVER } from "../../../mixins/outbox/row.ts";
import { Lease } from "../../../mixins/relay/lease.ts";
import { ReceiptWriter } from "../../../mixins/relay/receipt-writer.ts";
import { databaseOf, many, setUpRelay } from "../../support/fixtures/relay.ts";

/** The duration of the relay's lease. It is short, because these tests let the lease expire. */
const LEASE_MS = 1_000;

const { lab, isHolder, published } = await setUpRelay(LEASE_MS);
const renewSpy = jest.spyOn(Lease.prototype, "renew");
afterAll(() => renewSpy.mockRestore());

describe("relay lease and unsendable rows", () => {
  const createLease = (holder: string): Lease =>
    new Lease({
      client: lab.world.client,
      database: `${lab.world.env.DB_PREFIX}_relay`,
      holder,
      leaseMs: LEASE_MS,
    });

  it("every event takes effect exactly once, although the relay restarts repeatedly during writes", async () => {
    const writing = many(200, async (n) => {
      await delay(n * 5);
      return lab.create(n);
    });
    for (let round = 0; round < 8; round++) {
      await lab.relay.stop();
      lab.relay.start();
      await delay(80);
    }
    const ids = await writing;
    await waitFor(async () => (await lab.effects(ids)) === 200, {
      message: "200 effects",
    });
    await waitFor(() => published(ids), { message: "200 marks" });
  });

  it("a relay takes over within two lease periods when the lease holder stops renewing", async () => {
    const takeover = async (n: number): Promise<number> => {
      await lab.relay.stop();
      const silent = createLease("a process that was killed");
      const id = await lab.create(n);
      const startedAt = performance.now();
      await waitFor(() => silent.acquire(), { message: "the lease" });
      lab.relay.start();
      await waitFor(isHolder, { message: "the takeover" });
      const tookMs = performance.now() - startedAt;
      expect(tookMs).toBeGreaterThan(LEASE_MS / 2);
      await waitFor(async () => (await lab.effects([id])) === 1, {
        message: "the effect",
      });
      return tookMs;
    };
    expect(await measureWithRetries(2 * LEASE_MS, takeover)).toBeLessThanOrEqual(
      2 * LEASE_MS,
    );
  });

  it("a relay that has lost the lease can't renew it, save a resume token, or cancel a newer request to publish an event", async () => {
    await lab.relay.stop();
    const sleeper = createLease("sleeper");
    await waitFor(() => sleeper.acquire(), { message: "the lease" });
    await delay(LEASE_MS + 50);
    expect(sleeper.valid).toBe(false);
    const next = createLease("next");
    const token = { _data: "a token of the next holder" };
    expect(await next.acquire()).toBeTruthy();
    expect(await next.renew(token)).toBe(true);
    expect(next.epoch).toBe(sleeper.epoch + 1);

    const staleRow = { _id: newId(), arrived: SET_BY_SERVER, waits: new Date(1) };
    const requested = new Date(2);
    await lab.outbox().insertOne({ ...staleRow, waits: requested } as OutboxRow);
    expect(await sleeper.renew({ _data: "a stale token" })).toBe(false);
    // This writer still believes that it holds the lease. Its receipt must not clear the newer request in `waits`.
    const marked = await new Promise<boolean>((resolve) => {
      const { client } = lab.world;
      const writer = new ReceiptWriter({
        client,
        epoch: () => sleeper.epoch,
        mayWrite: () => true,
        onError: () => {},
      });
      const outcome = { kind: "routed" } as const;
      writer.add({
        database: lab.outbox().dbName,
        row: staleRow,
        outcome,
        onWritten: () => resolve(true),
      });
    });
    expect(marked).toBe(true);
    expect(await lab.outbox().findOne({ _id: staleRow._id })).toMatchObject({
      waits: requested,
    });
    expect(await next.acquire()).toEqual({ token });
    await lab.outbox().deleteOne({ _id: staleRow._id });
    await next.forgetToken();
    await next.release();
  });

  /**
   * Blocks all lease renewals until `work` has ended. `work` gets a function that waits until a given number of
   * milliseconds after the lease expires (or before, if negative).
   */
  async function withLateRenewals(work) {
    const { renew } = Lease.prototype;
    const renewalGate = Promise.withResolvers();
    Lease.prototype.renew = async function (...args) {
      await renewalGate.promise;
      return renew.apply(this, args);
    };
    try {
      // A renewal that is already under way can still extend the lease, so it must end before the expiry is read.
      await Promise.allSettled(renewSpy.mock.results.map(({ value }) => value));
      const leases = databaseOf(lab.world, "relay").collection("leases");
      const { expiresAt } = await leases.findOne();
      return await work((ms) => delay(Math.max(0, expiresAt - Date.now() + ms)));
    } finally {
      Lease.prototype.renew = renew;
      renewalGate.resolve();
    }
  }

  it("keeps publishing after its lease expired briefly because of a late renewal", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const writing = many(40, async (n) => {
      await delay((n * LEASE_MS) / 20);
      return lab.create(n);
    });
    await withLateRenewals((waitUntilExpiryPlus) => waitUntilExpiryPlus(110));
    const ids = await writing;
    await waitFor(() => published(ids), { message: "all events published" });
  });

  it("an event that was confirmed just before the lease briefly expired is still recorded as published", async () => {
    // Restarts the relay, so that the lease expires between two sweeps. A sweep would notice the expiry.
    await lab.relay.stop();
    lab.relay.start();
    await waitFor(isHolder, { message: "the lease" });
    // The relay delays receipts to batch them only after it has held the lease for a second.
    await delay(1_500);
    const id = await withLateRenewals(async (waitUntilExpiryPlus) => {
      // The receipt is due 250 ms after the confirm.
      await waitUntilExpiryPlus(-215);
      const created = await lab.create(1);
      await waitUntilExpiryPlus(110);
      return created;
    });
    await waitFor(() => published([id]), { message: "the receipt" });
    await waitFor(async () => (await lab.effects([id])) === 1, { message: "the effect" });
  });

  it("the relay regains an expired lease without waiting for MongoDB to confirm the old lease's release", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const { release } = Lease.prototype;
    const [asked, answered] = [Promise.withResolvers(), Promise.withResolvers()];
    Lease.prototype.release = async function () {
      await release.call(this).finally(asked.resolve);
      await answered.promise;
    };
    try {
      await withLateRenewals(() => asked.promise);
      const id = await lab.create(1);
      await waitFor(() => published([id]), { message: "the receipt" });
    } finally {
      Lease.prototype.release = release;
      answered.resolve();
    }
  });

  it("events that no queue is bound for are marked as unroutable, and are sent when a binding appears", async () => {
    await waitFor(isHolder, { message: "the lease" });
    await lab.channel.unbindQueue("search.q", "app.events", "ticket.created");
    const ids = await many(5, lab.create);
    const unroutable = () =>
      lab.outbox().countDocuments({
        _id: { $in: ids },
        waits: { $exists: true },
        unroutable: { $exists: true },
      });
    await waitFor(async () => (await unroutable()) === 5, { message: "five marks" });
    const status = (await lab.broker.call("relay.status")) as {
      tenure: { returned: number };
    };
    expect(status.tenure.returned).toBeGreaterThanOrEqual(5);
    await lab.channel.bindQueue("search.q", "app.events", "ticket.created");
    await waitFor(async () => (await lab.effects(ids)) === 5, { message: "the effects" });
    await waitFor(() => published(ids), { message: "the marks" });
    expect(await unroutable()).toBe(0);
  });

  it("marks an unsendable row as failed with a reason, and keeps publishing later rows", async () => {
    const meta = { correlationId: "x".repeat(300) };
    const broken = {
      _id: newId(),
      eventId: newId(),
      eventType: "ticket.created",
      version: "v1" as const,
      timestamp: new Date(),
      body: "{}",
      meta,
      arrived: SET_BY_SERVER,
    };
    await lab.outbox().insertOne(broken);
    const id = await lab.create(3);
    const row = await waitFor(
      () => lab.outbox().findOne({ _id: broken._id, failed: { $exists: true } }),
      {
        message: "the mark",
      },
    );
    expect(row).toMatchObject({
      failed: { reason: expect.stringMatching(/./) },
    });
    await waitFor(async () => (await lab.effects([id])) === 1, {
      message: "the neighbour",
    });
  });
});

/**
 * Tests republishing events after RabbitMQ has lost its queues or a service was restored from a backup, and the
 * handling of failed outbox rows.
 */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { buildTopology, inboxKey } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { createRegistry } from "#shared/domain/registry";
import {
  OUTBOX_AUDIT,
  type OutboxAuditEntry,
} from "../../../mixins/outbox/failed-rows.ts";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import {
  ADMIN,
  contracts,
  moment,
  once,
  setUpRepublish,
} from "../../support/fixtures/republish.ts";

const {
  broker,
  database,
  outbox,
  effects,
  stopConsumer,
  restartConsumer,
  channel,
  create,
  published,
  handled,
  ask,
} = await setUpRepublish();

describe("republishing", () => {
  it("restores the events that RabbitMQ lost with its queues, and each takes effect once", async () => {
    const from = await moment();
    const handledIds = await Promise.all([1, 2, 3].map(create));
    await waitFor(async () => (await handled(handledIds)).length === 3, {
      message: "three effects",
    });
    await stopConsumer();
    const lostIds = await Promise.all([4, 5, 6, 7].map(create));
    await waitFor(() => published([...handledIds, ...lostIds]), {
      message: "seven marks",
    });
    const to = await moment();
    for (const { name } of buildTopology(createRegistry(contracts)).queues)
      await channel.deleteQueue(name);
    await channel.deleteExchange("app.events");
    // This event is written while the queues are gone, and must arrive without republishing.
    const meanwhile = await create(8);
    await restartConsumer();

    expect(await ask({ from, to, dryRun: true })).toEqual({
      items: [
        { service: "tickets", found: 7, republished: 0 },
        { service: "ops", found: 0, republished: 0 },
      ],
      to,
      remaining: 0,
      // `search` is reported as unavailable, because it runs on another Moleculer broker that no transporter connects.
      unavailable: ["search"],
    });
    expect(await outbox().countDocuments({ republish: { $exists: true } })).toBe(0);
    expect(await ask({ from, to, eventType: "ticket.closed" })).toMatchObject({
      remaining: 0,
      items: [{ found: 0 }, { found: 0 }],
    });
    expect(await ask({ from, to, service: "tickets" })).toEqual({
      items: [{ service: "tickets", found: 7, republished: 7 }],
      to,
      remaining: 0,
      unavailable: [],
    });
    const allIds = [...handledIds, ...lostIds, meanwhile];
    await waitFor(async () => (await handled(allIds)).length === 8, {
      message: "eight effects",
    });
    await waitFor(() => published(allIds), { message: "eight marks" });
    expect(await ask({ from, to })).toMatchObject({
      items: [{ found: 0 }, { found: 0 }],
    });
    // The queue must be empty before the counts can show that duplicates had no effect.
    await waitFor(async () => (await channel.checkQueue("search.q")).messageCount === 0, {
      message: "an empty queue",
    });
    expect(await handled(allIds)).toEqual(once(allIds));
    expect(await outbox().findOne({ _id: lostIds[0] as string })).toMatchObject({
      republish: { by: "olga" },
    });
  });

  it("a service that was restored from a backup receives the events since that backup", async () => {
    const before = await create(11);
    await waitFor(
      async () => (await handled([before])).length === 1 && (await published([before])),
      {
        message: "the first effect",
      },
    );
    const from = await moment();
    const laterIds = await Promise.all([12, 13, 14].map(create));
    await waitFor(async () => (await handled(laterIds)).length === 3, {
      message: "the other effects",
    });
    await waitFor(() => published([before, ...laterIds]), { message: "four marks" });
    const to = await moment();
    // Resets the consumer's database to its state at `from`.
    await effects().deleteMany({ _id: { $in: laterIds } });
    await database("search")
      .collection<{ _id: string }>("inbox")
      .deleteMany({ _id: { $in: laterIds.map((id) => inboxKey("search", id)) } });
    expect(await ask({ from, to })).toMatchObject({
      items: [{ found: 3, republished: 3 }, { found: 0 }],
      remaining: 0,
    });
    await waitFor(async () => (await handled(laterIds)).length === 3, {
      message: "the effects, again",
    });
    expect(await handled([before, ...laterIds])).toEqual(once([before, ...laterIds]));
  });

  it.each([
    [
      "an end in the future",
      { from: "2026-01-01T00:00:00Z", to: "2999-01-01T00:00:00Z" },
      422,
      /not be in the future/,
    ],
    [
      "an end before the beginning",
      { from: "2026-01-02T00:00:00Z", to: "2026-01-01T00:00:00Z" },
      422,
      /before to/,
    ],
    [
      "what the inboxes have forgotten",
      { from: "2020-01-01T00:00:00Z", to: "2026-01-01T00:00:00Z" },
      422,
      /30 days/,
    ],
    ["no beginning", { to: "2026-01-01T00:00:00Z" }, 422, /from/],
    [
      "a service that has no outbox",
      { from: "2026-01-01T00:00:00Z", to: "2026-01-02T00:00:00Z", service: "nobody" },
      404,
      /nobody/,
    ],
  ])(
    "rejects an invalid request with an explanation: %s",
    async (_, params, status, message) => {
      await expect(ask(params)).rejects.toMatchObject({
        status,
        message: expect.stringMatching(message),
      });
    },
  );

  it("the time range ends now if `to` is omitted, and the response states that end time", async () => {
    const id = await create(21);
    await waitFor(() => published([id]), { message: "the mark" });
    const requestedAt = Date.now();
    const { items, to } = await ask({
      from: new Date(requestedAt - 60_000).toISOString(),
      dryRun: true,
    });
    expect(items[0]?.found).toBeGreaterThan(0);
    expect(Date.parse(to)).toBeGreaterThanOrEqual(requestedAt);
  });

  it("requires a signed-in administrator", async () => {
    const interval = {
      from: new Date(Date.now() - 60_000).toISOString(),
      to: new Date().toISOString(),
    };
    const nonAdmin = { ...ADMIN, roles: [] };
    await expect(
      broker.call("ops.republish", interval, { meta: { actor: nonAdmin } }),
    ).rejects.toMatchObject({
      status: 403,
    });
    await expect(broker.call("tickets.republishOutbox", interval)).rejects.toMatchObject({
      status: 401,
    });
  });

  const callOps = (action: string, params: object = {}) =>
    broker.call<{ items: { id: string; failure: string }[] }, object>(
      `ops.${action}`,
      params,
      {
        meta: { actor: ADMIN },
      },
    );
  /** Inserts an outbox row that is marked as failed, as the relay marks a row that it can't send. Returns its id. */
  const insertFailedRow = async (): Promise<string> => {
    const id = newId();
    const templateRow = (await outbox().findOne({ _id: await create(31) })) as OutboxRow;
    await outbox().insertOne({
      ...templateRow,
      _id: id,
      eventId: id,
      body: templateRow.body.replace(templateRow.eventId, id),
      failed: { at: new Date(), reason: "no such thing" },
    });
    return id;
  };
  const audits = () => database("tickets").collection<OutboxAuditEntry>(OUTBOX_AUDIT);

  it("an operator can list and retry a failed outbox row, and the retry is audited", async () => {
    const id = await insertFailedRow();
    expect((await callOps("listFailedRows", { service: "tickets" })).items).toEqual([
      expect.objectContaining({
        id,
        service: "tickets",
        failure: "no such thing",
        discarded: null,
      }),
    ]);
    await callOps("retryFailedRow", { service: "tickets", id });
    await waitFor(async () => (await handled([id])).length === 1, {
      message: "its effect",
    });
    await waitFor(() => published([id]), { message: "its mark" });
    expect((await callOps("listFailedRows", { service: "tickets" })).items).toEqual([]);
    expect(await audits().find({ rowId: id }).toArray()).toMatchObject([
      { step: "retried", actorId: "olga", failure: "no such thing", reason: null },
    ]);
    await expect(
      callOps("retryFailedRow", { service: "tickets", id }),
    ).rejects.toMatchObject({ status: 409 });
  });

  it("an operator can discard a failed outbox row with a reason, and still retry it later", async () => {
    const id = await insertFailedRow();
    await callOps("discardFailedRow", {
      service: "tickets",
      id,
      reason: "Nobody needs it.",
    });
    expect((await callOps("listFailedRows", { service: "tickets" })).items).toEqual([]);
    expect(
      (await callOps("listFailedRows", { service: "tickets", state: "discarded" })).items,
    ).toEqual([
      expect.objectContaining({
        id,
        discarded: expect.objectContaining({ by: "olga", reason: "Nobody needs it." }),
      }),
    ]);
    await expect(
      callOps("discardFailedRow", { service: "tickets", id, reason: "Once more." }),
    ).rejects.toMatchObject({
      status: 409,
      code: "OUTBOX_ROW_STATE",
    });
    expect(await published([id])).toBe(false);
    await callOps("retryFailedRow", { service: "tickets", id });
    await waitFor(async () => (await handled([id])).length === 1, {
      message: "its effect",
    });
    expect(
      (await audits().find({ rowId: id }).toArray()).map(({ step }) => step),
    ).toEqual(["discarded", "retried"]);
  });

  it("retrying returns 409 for a published row, and 404 for an unknown row or service", async () => {
    const id = await create(41);
    await waitFor(() => published([id]), { message: "the mark" });
    await expect(
      callOps("retryFailedRow", { service: "tickets", id }),
    ).rejects.toMatchObject({ status: 409 });
    await expect(
      callOps("retryFailedRow", { service: "tickets", id: newId() }),
    ).rejects.toMatchObject({ status: 404 });
    await expect(
      callOps("retryFailedRow", { service: "nobody", id }),
    ).rejects.toMatchObject({ status: 404 });
  });
});

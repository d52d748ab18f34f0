/** Tests the upgrade of an earlier release's outbox, in which each published row was marked with `publishedAt`. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { OUTBOX } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { arePublished } from "#harness/outbox";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { getRetentionSettings } from "#shared/node/backbone";
import { findEventRows } from "../../../mixins/outbox/find-rows.ts";
import { deleteExpiredRows } from "../../../mixins/outbox/retention.ts";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { countPendingRows } from "../../../mixins/outbox/waiting-rows.ts";
import { ensureBackboneIndexes } from "../../../mixins/service/indexes.ts";
import { relay } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const ROWS = 200;
const OLD_INDEX = "publishedAt_1";

const world = await setUp(async (defer) => {
  const world = await createWorld({ RELAY_SWEEP_MS: 1_000 });
  defer(() => world.dispose());
  return world;
});

const buildRow = (n: number, publishedAt: Date | null): Omit<OutboxRow, "arrived"> => {
  const eventId = newId();
  const timestamp = new Date();
  const head = {
    eventId,
    version: "v1" as const,
    eventType: "ticket.created",
    timestamp,
  };
  const body = JSON.stringify({ ...head, payload: { n } });
  return { _id: eventId, ...head, body, meta: { producer: "tickets" }, publishedAt };
};

it("after an upgrade, the relay sends an old outbox's unpublished rows once and skips the published ones", async () => {
  const db = world.client.db(`${world.env.DB_PREFIX}_tickets`);
  const outbox = db.collection<Omit<OutboxRow, "arrived">>(OUTBOX);
  await outbox.createIndex({ publishedAt: 1 }, { expireAfterSeconds: 604_800 });
  // Every earlier release created this collection. The upgrade uses it to distinguish the library's outbox from an
  // application's own collection of that name.
  await db.createCollection("dead_letter_audit");
  const marked = Array.from({ length: ROWS }, (_, n) =>
    buildRow(n, new Date(Date.now() - 3_600_000)),
  );
  const waiting = Array.from({ length: ROWS }, (_, n) => buildRow(n, null));
  await outbox.insertMany([...marked, ...waiting]);

  const effects: string[] = [];
  const recordEffect = buildHandlers(async ({ eventId }) => void effects.push(eventId));
  await world.startBroker({
    contracts: [producerContract, relay, defineConsumerContract("search")],
    services: [
      createProducerService(),
      relayService,
      createConsumerService("search", [recordEffect]),
    ],
  });
  const ids = waiting.map(({ _id }) => _id);
  await waitFor(() => arePublished(db, ids), { message: "receipts for all that waited" });
  await waitFor(() => effects.length >= ROWS, { message: "their effects" });
  expect(effects.sort()).toEqual(ids.sort());

  // The next node that starts must not mark the rows as pending again.
  await ensureBackboneIndexes(db, getRetentionSettings(world.env));
  expect(await countPendingRows(db)).toBe(0);
  expect(await outbox.indexExists(OLD_INDEX)).toBe(false);

  // A published row keeps its time of publication, and expires by it.
  const [{ _id: oldId, publishedAt }] = marked;
  expect(await findEventRows(db, oldId)).toMatchObject([{ publishedAt }]);
  await deleteExpiredRows(db, new Date(Date.now() - 60_000), () => true);
  expect(await outbox.distinct("_id", { eventId: { $exists: true } })).toEqual(ids);
});

/**
 * Tests that the relay stays within its memory limit from `docker-compose.yml` when there are more maximum-size events
 * than fit in memory.
 */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { MAX_PAYLOAD_BYTES, OUTBOX } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { readMemorySettings } from "#harness/deployed";
import { startNode } from "#harness/node-process";
import { countUnpublished } from "#harness/outbox";
import { DEADLINE_MS, waitFor } from "#harness/waits";
import { getRetentionSettings } from "#shared/node/backbone";
import { type OutboxRow, SET_BY_SERVER } from "../../../mixins/outbox/row.ts";
import { ensureBackboneIndexes } from "../../../mixins/service/indexes.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const ROWS = 600;

const largeRow = (): OutboxRow => {
  const eventId = newId();
  const head = {
    eventId,
    version: "v1" as const,
    eventType: "ticket.closed",
    timestamp: new Date(),
  };
  const body = JSON.stringify({
    ...head,
    payload: { blob: "x".repeat(MAX_PAYLOAD_BYTES - 100) },
  });
  return {
    _id: eventId,
    ...head,
    body,
    meta: { producer: "tickets" },
    arrived: SET_BY_SERVER,
  };
};

const world = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  return world;
});

describe("the relay's memory limit", () => {
  it("the relay stays within its memory limit while publishing 600 backlogged and 600 new events of maximum size", async () => {
    const db = world.client.db(`${world.env.DB_PREFIX}_tickets`);
    await ensureBackboneIndexes(db, getRetentionSettings(world.env));
    const outbox = db.collection<OutboxRow>(OUTBOX);
    const insert = async () => {
      for (let n = 0; n < ROWS; n += 50)
        await outbox.insertMany(Array.from({ length: 50 }, largeRow));
    };
    await insert();
    // The relay has no checkpoint, so the sweep publishes the existing rows.
    const node = await startNode(world, {
      SERVICES: "relay",
      LOG_LEVEL: "warn",
      ...readMemorySettings("relay"),
    });
    const expectAllPublished = async () => {
      let unpublished = await countUnpublished(db);
      while (unpublished > 0 && node.child.signalCode === null) {
        const hasProgress = async () =>
          node.child.signalCode !== null || (await countUnpublished(db)) < unpublished;
        await waitFor(hasProgress, {
          deadlineMs: 3 * DEADLINE_MS,
          message: `fewer than ${unpublished} unpublished rows`,
        });
        unpublished = await countUnpublished(db);
      }
      expect({ endedBy: node.child.signalCode, unpublished }).toEqual({
        endedBy: null,
        unpublished: 0,
      });
    };
    try {
      await expectAllPublished();
      // The change stream delivers these rows.
      await insert();
      await expectAllPublished();
    } finally {
      await node.stop();
    }
  });
});

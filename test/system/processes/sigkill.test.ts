/**
 * Tests a SIGKILL between a command's commit and its response: the repeated request gets the stored response, and
 * nothing is done twice.
 */
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { waitFor } from "#harness/waits";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";

const { world, first, resident, unitId } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const first = await startNode(world);
  defer(() => first.child.kill("SIGKILL"));
  await first.ready();
  const admin = await first.rest.admin();
  const { unitId, manager } = await first.rest.newBuilding(admin, "Lime");
  const resident = await first.rest.newPerson(admin, "Ann");
  await first.rest.moveIn(resident, manager, unitId);
  return { world, first, resident, unitId };
});

const afterTest = deferPerTest();

describe("a process that is killed after the commit", () => {
  it("a new process replays the stored response, and there is one ticket, one event and one notification", async () => {
    const database = world.client.db(`${world.env.DB_PREFIX}_tickets`);
    const answers = database.collection("idempotency");
    let node = first;
    afterTest(() => node.stop());
    for (const round of [1, 2, 3]) {
      const sent = {
        unitId,
        category: "other",
        title: `Round ${round}`,
        description: "It drips.",
      };
      const post = () =>
        node.rest
          .as(resident)
          .post("/tickets", sent, { "idempotency-key": `kill-${round}` });
      const stream = answers.watch([{ $match: { operationType: "insert" } }]);
      await stream.tryNext();
      const committed = stream.next();
      const answer = post().then(
        ({ status }) => status,
        () => "cut",
      );
      await committed;
      node.child.kill("SIGKILL");
      await Promise.all([node.exited, stream.close()]);
      expect(["cut", 201]).toContain(await answer);
      node = await startNode(world);
      await node.ready();
      const repeat = await post();
      expect([repeat.status, repeat.headers.get("idempotency-replayed")]).toEqual([
        201,
        "true",
      ]);
      expect(repeat.body).toMatchObject({ number: round, title: `Round ${round}` });
      expect(
        await database.collection("tickets").countDocuments({ title: `Round ${round}` }),
      ).toBe(1);
      const countNotifications = () =>
        world.client
          .db(`${world.env.DB_PREFIX}_notifications`)
          .collection("notifications")
          .countDocuments({
            userId: resident.id,
            channel: "in_app",
            template: "ticket_created",
            "variables.number": round,
          });
      await waitFor(async () => (await countNotifications()) === 1, {
        message: "the notification",
      });
    }
    const events = database
      .collection("outbox")
      .countDocuments({ eventType: "ticket.created" });
    expect(await events).toBe(3);
  });
});

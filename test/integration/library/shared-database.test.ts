/**
 * Tests services that share an application's existing database, with prefixes for the library's collections and queues.
 */
import { describe, expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin, untilDone } from "#backbone";
import { deleteOrphanedChunks } from "../../../mixins/dead-letters/body.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const ground = await setUp(libraryGround);
const db = ground.client.db(ground.options.database("all"));
const ran: string[] = [];
let isBroken = true;

const sender = (name) => ({
  name,
  mixins: [
    consumerMixin(),
    jobsMixin({
      kinds: [
        {
          kind: "confirm",
          ...untilDone,
          run: async ({ kind, data }) => {
            ran.push(`${name}: ${kind} for ${data.name}`);
            return async () => {};
          },
        },
      ],
    }),
  ],
  consumes: {
    "order.placed": (_, tx) => tx.schedule({ kind: "confirm", key: "A", data: { name } }),
    "order.held": async () => {
      if (isBroken && name === "mail") throw new Error("no address");
    },
  },
});
const broker = await ground.start([sender("mail"), sender("sms")], {
  database: () => db.databaseName,
  collectionPrefix: "lib_",
  queuePrefix: "shop.",
});
const transact = (name, work) => broker.getLocalService(name).transaction(null, work);

describe("services that share one database", () => {
  it("each service runs its own job, even if the job type and key are the same", async () => {
    await transact("mail", async (tx) => tx.publish("order.placed", {}));
    await ground.settled();
    expect(ran.sort()).toEqual(["mail: confirm for mail", "sms: confirm for sms"]);
  });

  it("a service cancels and counts only its own delayed jobs", async () => {
    const timer = { kind: "confirm", key: "B", data: {}, dueAt: new Date("2100-01-01") };
    for (const name of ["mail", "sms"]) await transact(name, (tx) => tx.schedule(timer));
    await transact("sms", (tx) => tx.unschedule(timer));
    expect(await broker.call("mail.jobsState")).toMatchObject([{ later: 1 }]);
    expect(await broker.call("sms.jobsState")).toEqual([]);
  });

  it("a service can replay only its own dead letters", async () => {
    await transact("mail", async (tx) => tx.publish("order.held", {}));
    const { id } = await waitForDeadLetter(broker, "mail");
    await expect(broker.call("sms.deadLetters.replay", { id })).rejects.toThrow(id);
    isBroken = false;
    await broker.call("mail.deadLetters.replay", { id });
    await ground.settled();
    expect(await broker.call("mail.deadLetters.show", { id })).toMatchObject({
      status: "resolved",
    });
  });

  it("the cleanup deletes the stored chunks of a large message only if its dead letter no longer exists", async () => {
    const { _id } = await db.collection("lib_dead_letters").findOne();
    const chunks = db.collection("lib_dead_letter_chunks");
    await chunks.insertMany([{ deadLetterId: _id }, { deadLetterId: "mail:gone" }]);
    await deleteOrphanedChunks(broker.backbone.database("mail"));
    expect(await chunks.distinct("deadLetterId")).toEqual([_id]);
  });

  it("all of the library's collections and queues have the configured prefixes", async () => {
    const collections = await db.listCollections().toArray();
    expect(collections.filter(({ name }) => !name.startsWith("lib_"))).toEqual([]);
    const { items }: { items: object[] } = await broker.call("relay.queues");
    expect(items).toHaveLength(9);
    for (const queue of items)
      expect(queue).toMatchObject({
        name: expect.stringMatching(/^shop\./),
        messages: 0,
      });
  });
});

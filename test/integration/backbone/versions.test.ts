/** Tests a rolling upgrade, in which nodes with the old and the new version of an event run at the same time. */
import { describe, expect, it } from "@jest/globals";
import type { ServiceBroker } from "moleculer";
import Type from "typebox";
import type { EventHandler } from "#backbone";
import { newId } from "#backbone/basics";
import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import {
  type Contract,
  defineContract,
  type EventDef,
  event,
  olderVersion,
  versionedEvent,
} from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import { relay } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const V1 = { size: Type.Integer() };
const V2 = { ...V1, colour: Type.String() };
const oldEvent = event(V1);
const newEvent = versionedEvent(
  [olderVersion(V1, (payload) => ({ ...payload, colour: "unknown" }))],
  V2,
);

const buildProducerContract = (eventDef: EventDef) =>
  defineContract({
    service: "things",
    summary: "",
    events: { "thing.made": eventDef },
    consumes: [],
    actions: {},
  });
const consumer = (service: string): Contract =>
  defineContract({
    service,
    summary: "",
    events: {},
    consumes: ["thing.made"],
    actions: {},
  });

interface Effect {
  _id: string;
  version: string;
  payload: object;
}

const handler: EventHandler = {
  batch: true,
  handle: async ({ eventId, version, payload }, tx) =>
    void (await tx
      .collection<Effect>("effects")
      .insertOne({ _id: eventId, version, payload: payload as object })),
};
const service = (name: string) =>
  domainOf(consumer(name), { handlers: { "thing.made": handler } });

const { world, oldNode, newNode } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const buildContracts = (eventDef: EventDef) => [
    buildProducerContract(eventDef),
    consumer("lab"),
    consumer("annex"),
    relay,
  ];
  const oldNode = await world.startBroker({
    contracts: buildContracts(oldEvent),
    services: [service("lab"), relayService],
  });
  const newNode = await world.startBroker({
    contracts: buildContracts(newEvent),
    services: [service("annex")],
  });
  return { world, oldNode, newNode };
});

describe("event versions during a rolling upgrade", () => {
  const db = (name: string) => world.client.db(`${world.env.DB_PREFIX}_${name}`);
  const effect = (consumerName: string, eventId: string) =>
    world.whenSettled(
      () => db(consumerName).collection<Effect>("effects").findOne({ _id: eventId }),
      `an effect at ${consumerName}`,
    );
  const publish = (node: ServiceBroker, payload: object): Promise<string> =>
    node.backbone.store("things" as never, {}).inTransaction(async (tx) =>
      (
        tx as unknown as {
          publish: (type: string, payload: object, options: object) => string;
        }
      ).publish("thing.made", payload, { aggregateId: newId(), aggregateVersion: 1 }),
    );

  it("an old event is upgraded for the new consumer, and reaches the old consumer unchanged", async () => {
    const id = await publish(oldNode, { size: 3 });
    expect(await effect("annex", id)).toMatchObject({
      payload: { size: 3, colour: "unknown" },
    });
    expect(await effect("lab", id)).toMatchObject({
      version: "v1",
      payload: { size: 3 },
    });
  });

  it("an old consumer dead-letters a new event, and handles its replay after being upgraded", async () => {
    const id = await publish(newNode, { size: 4, colour: "red" });
    expect(await effect("annex", id)).toMatchObject({
      version: "v2",
      payload: { size: 4, colour: "red" },
    });
    const deadLetters = db("lab").collection<DeadLetter>(DEAD_LETTERS);
    const deadLetter = await world.whenSettled(
      () => deadLetters.findOne({ eventId: id }),
      "the old consumer's dead letter",
    );
    expect(deadLetter.code).toBe("UNKNOWN_VERSION");
    await oldNode.stop();
    const upgraded = await world.startBroker({
      contracts: [
        buildProducerContract(newEvent),
        consumer("lab"),
        consumer("annex"),
        relay,
      ],
      services: [service("lab"), relayService],
    });
    await upgraded.call(
      "lab.deadLetters.replay",
      { id: deadLetter._id },
      {
        meta: {
          actor: {
            userId: "ann",
            sessionId: "s",
            roles: [{ role: "admin", buildingId: null }],
            memberships: [],
          },
        },
      },
    );
    expect(await effect("lab", id)).toMatchObject({
      payload: { size: 4, colour: "red" },
    });
    expect(
      await db("annex")
        .collection("effects")
        .countDocuments({ _id: id as never }),
    ).toBe(1);
  });

  it("publishing a payload that fits only an older version fails with the missing field's name", async () => {
    await expect(publish(newNode, { size: 5 })).rejects.toThrow(/colour/);
  });
});

/** Tests that erasure reaches the stored events of an older version, after their fields were renamed. */
import { expect, it } from "@jest/globals";
import { consumerMixin } from "#backbone";
import {
  event,
  olderVersion,
  Type,
  versionedEvent,
} from "../../../mixins/entries/contracts.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const text = Type.String();

it("a name is erased from the outbox, and from dead letters of v1 and their errors, while another person's name stays", async () => {
  const ground = await libraryGround(defer);
  const release = async (announced) => {
    const events = {
      "visitor.announced": announced,
      "user.deleted": event({ userId: text }, { erases: "userId" }),
    };
    const consumes = {
      "user.deleted"() {},
      "visitor.announced": ({ payload }) =>
        Promise.reject(new Error(JSON.stringify(payload))),
    };
    const contracts = [{ service: "visitors", events, consumes: Object.keys(consumes) }];
    const broker = await ground.start(
      [{ name: "visitors", mixins: [consumerMixin()], consumes }],
      { contracts },
    );
    const publish = (type, payload) =>
      broker
        .getLocalService("visitors")
        .transaction(null, async (tx) => tx.publish(type, payload))
        .then(ground.settled);
    return { broker, publish };
  };
  const v1 = { ownerId: text, guestName: text };
  const first = await release(
    event(v1, { personal: { of: "ownerId", blank: { guestName: "" } } }),
  );
  await first.publish("visitor.announced", { ownerId: "ana", guestName: "Olga" });
  await first.publish("visitor.announced", { ownerId: "joana", guestName: "Kurt" });
  await first.broker.stop();

  const older = olderVersion(v1, ({ ownerId, guestName }) => ({
    hostId: ownerId,
    visitorName: guestName,
  }));
  const personal = { of: "hostId", blank: { visitorName: "" } };
  const second = await release(
    versionedEvent([older], { hostId: text, visitorName: text }, { personal }),
  );
  await second.publish("user.deleted", { userId: "ana" });

  for (const name of ["outbox", "dead_letters"]) {
    const copies = await ground.all("visitors", name, { eventType: "visitor.announced" });
    expect(copies.map(({ body }) => JSON.parse(body))).toMatchObject([
      { version: "v2", payload: { hostId: "ana", visitorName: "" } },
      { version: "v1", payload: { ownerId: "joana", guestName: "Kurt" } },
    ]);
    expect(JSON.stringify(copies)).not.toContain("Olga");
  }
  await second.publish("visitor.announced", { hostId: "ana", visitorName: "Olga" });
  for (const name of ["dead_letters", "attempts"]) {
    const stored = JSON.stringify(await ground.all("visitors", name));
    expect(stored.match(/Olga|Kurt/g)).toEqual(expect.arrayOf("Kurt"));
  }
});

it("a name is erased from the error of an event that succeeds at its second attempt, before or after the deletion", async () => {
  const ground = await libraryGround(defer);
  const personal = { of: "userId", blank: { name: "" } };
  const events = {
    "user.renamed": event({ userId: text, name: text }, { personal }),
    "user.deleted": event({ userId: text }, { erases: "userId" }),
  };
  const failedNames = new Set();
  const consumes = {
    "user.deleted"() {},
    "user.renamed"({ payload: { name } }) {
      if (failedNames.has(name)) return;
      failedNames.add(name);
      throw new Error(name);
    },
  };
  const broker = await ground.start(
    [{ name: "users", mixins: [consumerMixin()], consumes }],
    { contracts: [{ service: "users", events, consumes: Object.keys(consumes) }] },
  );
  for (const [type, payload] of [
    ["user.renamed", { userId: "ana", name: "Ana" }],
    ["user.renamed", { userId: "joana", name: "Joana" }],
    ["user.deleted", { userId: "ana" }],
    ["user.renamed", { userId: "ana", name: "Anna" }],
  ])
    await broker
      .getLocalService("users")
      .transaction(null, async (tx) => tx.publish(type, payload))
      .then(ground.settled);
  const attempts = await ground.all("users", "attempts");
  expect(attempts.map(({ failures }) => failures[0].message).sort()).toEqual([
    "",
    "",
    "Joana",
  ]);
});

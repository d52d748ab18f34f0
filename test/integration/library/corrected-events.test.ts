/**
 * Tests what happens when a sender resends an event whose dead letter is closed, either unchanged or with a corrected
 * body under the same id.
 */
import { createHash } from "node:crypto";
import { expect, it } from "@jest/globals";
import amqp from "amqplib";
import { consumerMixin } from "#backbone";
import { erasePerson } from "#backbone/support";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

/** Each entry makes one run of `flakyHandler` fail. */
const plannedFailures = [];
const { ground, broker, channel } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const handle = async ({ eventId, payload }, tx) => {
    if (!payload.cents) throw new Error("The amount is missing.");
    await tx.collection("payments").insertOne({ eventId, ...payload });
  };
  const handler = { handle, isFinal: () => true };
  const flakyHandler = ({ payload, ...event }, tx) =>
    handle(
      { ...event, payload: payload.cents && plannedFailures.pop() ? {} : payload },
      tx,
    );
  const consumes = {
    "partner.refunded": flakyHandler,
    "partner.paid": handler,
    "partner.ordered": { ...handler, onDeadLetter: () => {} },
  };
  const broker = await ground.start([
    { name: "books", mixins: [consumerMixin()], consumes },
  ]);
  const connection = await amqp.connect(ground.options.amqpUrl);
  defer(() => connection.close());
  return { ground, broker, channel: await connection.createConfirmChannel() };
});

/** Sends a new event that becomes a dead letter, and returns helpers to resend and inspect it. */
async function createDeadLetter(eventType, firstFields) {
  const eventId = crypto.randomUUID();
  const id = `books:${eventId}`;
  const envelope = {
    eventId,
    version: "v1",
    eventType,
    timestamp: new Date().toISOString(),
  };
  const step = (name, more) => broker.call(`books.deadLetters.${name}`, { id, ...more });
  const listSteps = async () =>
    (await ground.all("books", "dead_letter_audit", { deadLetterId: id })).map(
      ({ step }) => step,
    );
  /**
   * Sends the event with `fields` merged into its envelope.
   * @param expectedAuditStep the audit step to wait for, such as "dropped"
   */
  const send = async (fields, expectedAuditStep, spaces = 0) => {
    const before = (await listSteps()).length;
    const body = JSON.stringify({ ...envelope, ...fields }, null, spaces);
    channel.publish("app.events", eventType, Buffer.from(body));
    await channel.waitForConfirms();
    if (expectedAuditStep)
      await waitFor(
        async () => (await listSteps()).slice(before).includes(expectedAuditStep),
        {
          message: expectedAuditStep,
        },
      );
    await ground.settled();
  };
  await send(firstFields, "archived");
  const booked = async () =>
    (await ground.all("books", "payments", { eventId })).map(({ cents }) => cents);
  const discard = () => step("discard", { reason: "The partner sends it again." });
  return { id, send, step, discard, booked };
}

it.each([
  ["a handler has refused", { payload: { payer: "Ilka" } }],
  ["was no valid event", { payload: { cents: 1 }, timestamp: "soon" }],
])(
  "after an operator discards an event that %s, an identical copy is dropped, but a corrected version is handled",
  async (_, firstFields) => {
    const { send, step, discard, booked } = await createDeadLetter(
      "partner.paid",
      firstFields,
    );
    await discard();
    await send(firstFields, "dropped", 2);
    expect([await booked(), (await step("show")).status]).toEqual([[], "discarded"]);
    await send({ payload: { cents: 4_200 } });
    expect([await booked(), (await step("show")).status]).toEqual([[4_200], "resolved"]);
  },
);

it("a resent copy of a discarded event is dropped if only its timestamp differs, even if the dead letter was edited", async () => {
  const firstFields = {
    payload: { payer: "Ilka" },
    timestamp: "2020-01-01T10:00:00+01:00",
  };
  const resent = { ...firstFields, timestamp: "2020-01-02T00:00:00Z" };
  const { id, send, step, discard } = await createDeadLetter("partner.paid", firstFields);
  const payload = { payer: "Ilka Brandt" };
  await step("edit", { payload });
  await discard();
  await send({ ...resent, payload }, "dropped");
  await send({ ...resent, sentBy: "bank" }, "dropped");
  const hash = createHash("sha256")
    .update(JSON.stringify({ eventType: "partner.paid", ...firstFields, version: "v1" }))
    .digest("base64url");
  const { earlierBodies } = await broker.backbone
    .database("books")
    .collection("dead_letters")
    .findOneAndUpdate({ _id: id }, { $set: { earlierBodies: [hash] } });
  expect(earlierBodies).toContain(hash);
  await send(resent, "dropped");
});

it("resending an event with a valid instead of an invalid timestamp counts as a correction", async () => {
  const payload = { cents: 100 };
  const { send, discard, booked } = await createDeadLetter("partner.paid", {
    payload,
    timestamp: "soon",
  });
  await discard();
  await send({ payload });
  expect(await booked()).toEqual([100]);
});

it("a corrected event that also fails reopens the dead letter, and copies of the original event are dropped", async () => {
  const { send, step, discard } = await createDeadLetter("partner.paid", {
    payload: { try: 1 },
  });
  await discard();
  await send({ payload: { try: 2 } }, "archived");
  expect(await step("show")).toMatchObject({ status: "open", payload: { try: 2 } });
  await discard();
  await send({ payload: { try: 1 } }, "dropped");
});

it("a corrected event gets a fresh set of retries, while an unchanged copy of an open dead letter gets none", async () => {
  const { send, step, discard, booked } = await createDeadLetter("partner.refunded", {
    payload: {},
  });
  const countErrors = async () => (await step("show")).errors.length;
  const errorCount = await countErrors();
  await send({ payload: {} });
  expect(await countErrors()).toBe(errorCount + 1);
  await discard();
  plannedFailures.push(true, true, true);
  await send({ payload: { cents: 300 } });
  await waitFor(
    async () => (await booked()).length || (await step("show")).status === "open",
    {
      message: "its end",
    },
  );
  expect(await booked()).toEqual([300]);
});

it("after a person's erasure, a copy of the event from before an edit reopens the discarded dead letter and is not handled", async () => {
  const firstFields = { payload: { payer: "ilka", phone: "0171" } };
  const { id, send, step, discard } = await createDeadLetter("partner.paid", firstFields);
  await step("edit", { payload: { payer: "ilka" } });
  await discard();
  const def = { current: "v1", personal: { of: "payer", blank: { phone: null } } };
  const registry = {
    events: () => [{ type: "partner.paid", def }],
    event: () => ({ def }),
  };
  await broker
    .getLocalService("books")
    .transaction(null, (tx) => erasePerson(tx, registry, "ilka"));
  expect(await ground.all("books", "dead_letters", { _id: id })).toMatchObject([
    { earlierBodies: [] },
  ]);
  await send(firstFields, "archived");
  expect(await step("show")).toMatchObject({ code: "DEAD_LETTER_CLOSED" });
});

it("a copy of an event from before an edit is dropped if its hash was stored, and otherwise reopens the dead letter", async () => {
  const firstFields = { payload: { payer: "Ilka" } };
  const { id, send, step, discard } = await createDeadLetter("partner.paid", firstFields);
  await step("edit", { payload: { payer: "Ilka Brandt" } });
  await discard();
  await send(firstFields, "dropped");
  await broker.backbone
    .database("books")
    .collection("dead_letters")
    .updateOne({ _id: id }, { $unset: { earlierBodies: 1 } });
  await send(firstFields, "archived");
  expect(await step("show")).toMatchObject({
    status: "open",
    code: "DEAD_LETTER_CLOSED",
  });
});

it("once the `onDeadLetter` hook has run, a corrected event is not handled until an operator replays it", async () => {
  const { send, step, discard, booked } = await createDeadLetter("partner.ordered", {
    payload: {},
  });
  const { compensatedAt } = await step("show");
  await discard();
  await send({ payload: {} }, "dropped");
  await send({ payload: { cents: 900 } }, "archived");
  expect(await step("show")).toMatchObject({
    status: "open",
    code: "DEAD_LETTER_CLOSED",
    compensatedAt,
  });
  expect(await booked()).toEqual([]);
  await step("replay", { force: true });
  await ground.settled();
  expect(await booked()).toEqual([900]);
});

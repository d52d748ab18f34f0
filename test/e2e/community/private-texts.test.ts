/** Tests that no operators' route shows the text of a private message, and that the text still reaches its readers. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { PNG } from "#harness/product";
import { blankMessages as blankLog } from "../../../services/analytics/migrations/blank-messages.ts";
import { events } from "../../../services/analytics/repository.ts";
import { blankMessages as blankDeliveries } from "../../../services/notifications/migrations/blank-messages.ts";
import { deliveries, notifications } from "../../../services/notifications/repository.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, broker, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["community", "analytics", "ops", "ai"] }),
);
const [logDb, mailDb] = ["analytics", "notifications"].map((service) =>
  broker.backbone.database(service),
);
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
await rest.ok(
  200,
  rest
    .as(ann)
    .call("PUT", "/notifications/preferences", { types: { messages: { email: true } } }),
);
const { body: chat } = await rest.ok(
  201,
  rest.as(manager).post("/conversations", { buildingId, participantIds: [ann.id] }),
);
const path = `/conversations/${chat.id}/messages`;

const read = async (route, person = admin) =>
  (await rest.ok(200, rest.as(person).get(route))).body;
async function send(message) {
  const { body } = await rest.ok(201, rest.as(manager).post(path, message));
  await rest.settled();
  const [{ eventId }] = (await read("/ops/events?eventType=message.sent")).items;
  return { id: body.id, eventId };
}
const readNotice = async () => (await read("/notifications", ann)).items[0].body;

it("the event log, the outbox and the stored e-mail have no text, but the reader and a report's moderator get it", async () => {
  const body = "I am in hospital until May.";
  const { id, eventId } = await send({ body });
  expect((await events(logDb).findOne({ _id: eventId })).payload).not.toContain(body);
  expect((await read(`/ops/deliveries?to=${ann.email}`)).items[0]).toMatchObject({
    subject: expect.stringContaining("Message from"),
    text: "",
  });
  await events(logDb).deleteOne({ _id: eventId });
  expect((await read(`/ops/events/${eventId}`)).payload).toMatchObject({
    messageId: id,
    body: "",
  });
  expect(await readNotice()).toBe(body);
  await rest.ok(
    201,
    rest.as(ann).post(`/messages/${id}/flags`, { reason: "harassment" }),
  );
  await rest.settled();
  expect(
    JSON.stringify(await read(`/moderation/cases?buildingId=${buildingId}`)),
  ).toContain(body);
});

it("a dead letter shows no text, and keeps it through an edit and a replay", async () => {
  const body = "My spare key is under the mat.";
  await mailDb.command({
    collMod: "notifications",
    validator: { never: { $exists: true } },
  });
  const { eventId } = await send({ body });
  await mailDb.command({ collMod: "notifications", validator: {} });
  const route = `/ops/dead-letters/notifications:${eventId}`;
  const letter = await read(route);
  expect(letter).toMatchObject({ payload: { body: "" }, contract: { ok: true } });
  const responses = [
    letter,
    await rest.ok(200, rest.as(admin).patch(route, { payload: letter.payload })),
    await rest.ok(200, rest.as(admin).patch(route, { body: JSON.parse(letter.body) })),
    await rest.ok(200, rest.as(admin).post(`${route}/replay`, { dryRun: true })),
    await rest.as(admin).post(`${route}/replay`, {}),
    await read(`/ops/events/${eventId}`),
    await read("/ops/audit"),
    await broker.call("community.traceEvent", { eventId }),
    await broker.call("notifications.traceEvent", { eventId }),
  ];
  expect(JSON.stringify(responses)).not.toContain("spare key");
  await rest.settled();
  expect(await readNotice()).toBe(body);
});

it("the upgrade blanks the stored texts of private messages, and no others", async () => {
  const { eventId } = await send({ body: "Hello" });
  const payload = JSON.parse((await events(logDb).findOne({ _id: eventId })).payload);
  await events(logDb).updateOne(
    { _id: eventId },
    { $set: { payload: JSON.stringify({ ...payload, body: '"Hi"' }) } },
  );
  const other = await notifications(mailDb).findOne({ template: "welcome" });
  const to = "old@example.com";
  await deliveries(mailDb).insertMany(
    [
      [newId(), "Nachricht von Ann"],
      [other._id, "Message from the management"],
      [newId(), "Your invoice"],
    ].map(([notificationId, subject]) => ({
      _id: newId(),
      notificationId,
      to,
      subject,
      text: "Hi",
    })),
  );
  await blankLog(logDb, broker.logger);
  await blankDeliveries(mailDb, broker.logger);
  expect(JSON.parse((await events(logDb).findOne({ _id: eventId })).payload)).toEqual(
    payload,
  );
  const stored = await deliveries(mailDb).find({ to }).sort({ _id: 1 }).toArray();
  expect(stored.map(({ text }) => text)).toEqual(["", "Hi", "Hi"]);
});

it("a message may be only a photo, but not empty", async () => {
  expect((await rest.ok(422, rest.as(manager).post(path, {}))).body.code).toBe(
    "MESSAGE_EMPTY",
  );
  const { body: file } = await rest.ok(
    201,
    rest.as(manager).call("POST", "/files?name=key.png", PNG),
  );
  await send({ fileIds: [file.id] });
  expect((await read(path, ann)).items[0]).toMatchObject({
    body: "",
    files: [{ id: file.id }],
  });
  expect(await readNotice()).toBe("Open the conversation to see the attachment.");
});

/** Tests that the titles and reasons in notifications are erased with their authors, also in those of release 1.7.0. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { upgradeAuthors } from "../../../services/notifications/migrations/upgrade-authors.ts";
import schema from "../../../services/notifications/notifications.service.ts";
import { deliveries, notifications } from "../../../services/notifications/repository.ts";
import { newUser } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const service = await setUpService(schema);
const { db } = service;
const migrate = () => upgradeAuthors(db, { info() {} });
const deleteAccount = (userId) => service.deliver("user.deleted", { userId, version: 2 });

/** Stores a notification as release 1.7.0 did, and returns a function that reads its variables. */
async function storeOld(userId, template, subject, variables, namedId = null) {
  const _id = newId();
  const fields = { key: _id, channel: "in_app", causeEventId: newId(), status: "sent" };
  await notifications(db).insertOne({
    _id,
    ...fields,
    userId,
    template,
    subject,
    variables,
    namedId,
  });
  return async () => (await notifications(db).findOne({ _id })).variables;
}

const CASES = [
  ["before the migration", true],
  ["after the migration", true],
  ["never", false],
];
async function migrateAndDelete(userId, when) {
  if (when.startsWith("before")) await deleteAccount(userId);
  await migrate();
  await migrate();
  if (when.startsWith("after")) await deleteAccount(userId);
}

it.each(CASES)(
  "a ticket's title and reason go with the reporter (deleted: %s)",
  async (when, isErased) => {
    const [reporterId, managerId, subject] = [
      newId(),
      newId(),
      { type: "ticket", id: newId() },
    ];
    const texts = { title: "A tap", reason: "It still drips." };
    await storeOld(
      managerId,
      "ticket_reported",
      subject,
      { title: "A tap", name: "Ann" },
      reporterId,
    );
    const read = await storeOld(managerId, "ticket_status_changed", subject, texts);
    await migrateAndDelete(reporterId, when);
    expect(await read()).toEqual(isErased ? { title: "", reason: null } : texts);
  },
);

it.each(CASES)(
  "the reason for declining a quote goes with the provider (deleted: %s)",
  async (when, isErased) => {
    const [providerId, customerId, subject] = [
      newId(),
      newId(),
      { type: "quote", id: newId() },
    ];
    const texts = { title: "Windows", reason: "I am ill." };
    await storeOld(
      providerId,
      "quote_requested",
      subject,
      { title: "Windows" },
      customerId,
    );
    const read = await storeOld(customerId, "quote_status_changed", subject, texts);
    await migrateAndDelete(providerId, when);
    expect(await read()).toEqual(isErased ? { ...texts, reason: null } : texts);
  },
);

it.each(CASES)(
  "a stored e-mail to a new address goes with the account (deleted: %s)",
  async (when, isErased) => {
    const [userId, changeId] = [newId(), newId()];
    await storeOld(
      userId,
      "email_change_old",
      { type: "email_change", id: changeId },
      {},
    );
    const mail = {
      _id: newId(),
      notificationId: `${changeId}-new`,
      userId: "",
      namedId: null,
    };
    await deliveries(db).insertOne({ ...mail, to: "new@example.com" });
    await migrateAndDelete(userId, when);
    expect(await deliveries(db).countDocuments({ _id: mail._id })).toBe(isErased ? 0 : 1);
  },
);

it("a stored response that shows a deleted person's name is erased, and other responses stay", async () => {
  const [manager, leaverId] = [newUser(), newId()];
  const reads = [];
  for (const [name, namedId] of [
    ["Rita Reed", leaverId],
    ["Otto Oak", newId()],
  ]) {
    const subject = { type: "ticket", id: newId() };
    await storeOld(
      manager.userId,
      "ticket_reported",
      subject,
      { title: "A tap", name, number: 1 },
      namedId,
    );
    const { _id: id } = await notifications(db).findOneAndUpdate(
      { subject },
      { $set: { topic: "tickets", createdAt: new Date(), readAt: new Date(0) } },
    );
    const meta = { idempotency: { action: "notifications.read", key: id } };
    reads.push(() => service.as(manager)("notifications.read", { id }, { meta }));
    expect(JSON.stringify(await reads.at(-1)())).toContain(name);
  }
  await deleteAccount(leaverId);
  await expect(reads[0]()).rejects.toMatchObject({ code: "IDEMPOTENCY_ANSWER_ERASED" });
  expect(JSON.stringify(await reads[1]())).toContain("Otto Oak");
});

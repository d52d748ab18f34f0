/**
 * Tests that no data of a deleted person remains, even if other transactions were still writing notifications for them.
 */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { type FakeUser, publishEvents, publishNewUsers } from "#harness/crowd";
import { contracts } from "../../../services/contracts.ts";
import { recordOutcome } from "../../../services/notifications/delivery/outcomes.ts";
import type {
  DeliveryDoc,
  NotificationDoc,
} from "../../../services/notifications/model.ts";
import notifications from "../../../services/notifications/notifications.service.ts";
import relay from "../../../services/relay/relay.service.ts";
import { findJobs } from "../../support/find-jobs.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, broker } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const broker = await world.startBroker({ contracts, services: [relay, notifications] });
  return { world, broker };
});

describe("erasing a deleted person's notifications", () => {
  const db = () => broker.backbone.database("notifications");
  const notificationCollection = () => db().collection<NotificationDoc>("notifications");
  const people = () => db().collection<{ _id: string; deleted: boolean }>("people");
  const jobs = () => db().collection<JobDoc>(JOBS);

  async function createDeletedPerson(): Promise<FakeUser> {
    const [person] = (await publishNewUsers(broker, 1)) as [FakeUser];
    await world.whenSettled(() => people().findOne({ _id: person.id }), "the person");
    await publishEvents(broker, "iam", "user.deleted", [
      { userId: person.id, version: 2 },
    ]);
    await world.whenSettled(
      () => people().findOne({ _id: person.id, deleted: true }),
      "the deletion",
    );
    return person;
  }

  it("deletes a delivery that was being sent at the time of the deletion", async () => {
    const { id: userId } = await createDeletedPerson();
    const notificationId = newId();
    const sent = {
      _id: newId(),
      notificationId,
      userId,
      channel: "email" as const,
      to: "x@example.com",
    };
    const deliveries = db().collection<DeliveryDoc>("deliveries");
    await deliveries.insertOne({
      ...sent,
      subject: "s",
      text: "t",
      at: new Date(),
    } as DeliveryDoc);
    const store = broker.backbone.store("notifications", { actorId: "test" });
    await store.inTransaction(recordOutcome([notificationId], { status: "sent" }));
    expect(await deliveries.findOne({ notificationId })).toBeNull();
  });

  it.each([
    [
      "deliveries",
      "named",
      { $or: [{ userId: newId() }, { namedId: newId() }, { to: "x@example.com" }] },
    ],
    ["notifications", "named", { namedId: newId() }],
    [
      "notifications",
      "digest",
      { userId: newId(), digestAt: new Date(), channel: "email", status: "queued" },
    ],
    [
      "notifications",
      "post",
      { "subject.type": "post", "subject.id": newId(), template: { $nin: ["welcome"] } },
    ],
    ["notifications", "comment", { commentId: newId(), status: "queued" }],
  ])("a cleanup query on %s uses the index %s", async (collection, index, where) => {
    const plan = JSON.stringify(
      await db().collection(collection).find(where).explain("queryPlanner"),
    );
    expect(plan).toContain(`"indexName":"${index}"`);
    expect(plan).not.toContain("COLLSCAN");
  });

  it("a second cleanup, once all earlier transactions must have ended, deletes notifications that were committed late", async () => {
    const { id: userId } = await createDeletedPerson();
    const job = await jobs().findOne({ kind: "forget", "data.userId": userId } as object);
    const inMs = (job?.dueAt.getTime() ?? 0) - Date.now();
    // A MongoDB transaction can last 60 s, so the second cleanup must come later than that.
    expect(inMs).toBeGreaterThan(60_000);
    const lateNotification = {
      _id: newId(),
      key: newId(),
      userId,
      channel: "in_app",
      template: "ticket_assigned",
      status: "sent",
    };
    await notificationCollection().insertOne({
      ...lateNotification,
      causeEventId: newId(),
      createdAt: new Date(),
    } as never);
    await jobs().updateOne({ _id: job?._id ?? "" }, { $set: { dueAt: new Date(0) } });
    await findJobs(broker);
    await world.settled();
    expect(await notificationCollection().countDocuments({ userId })).toBe(0);
    expect(await jobs().countDocuments({ _id: job?._id ?? "" })).toBe(0);
  });
});

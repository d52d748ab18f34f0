/** Tests notifications that are added to a digest while it is being sent. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { JOBS } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { waitFor } from "#harness/waits";
import { loadFirm } from "#shared/firm";
import { JobRunner } from "../../../mixins/jobs/runner.ts";
import { contracts } from "../../../services/contracts.ts";
import { embeddedSender } from "../../../services/notifications/channels/embedded.ts";
import { digest } from "../../../services/notifications/delivery/digest.ts";
import type { NotificationDeps } from "../../../services/notifications/deps.ts";
import { createTombstone } from "../../../services/notifications/directory/people.ts";
import { createLinks } from "../../../services/notifications/mail/links.ts";
import { notify } from "../../../services/notifications/planning/notify.ts";
import { defaultPreferences } from "../../../services/notifications/preferences/preferences.ts";
import {
  createBatchedReads,
  deliveries,
  ensureIndexes,
  notifications,
  people,
  userPreferences,
} from "../../../services/notifications/repository.ts";
import { findJobs } from "../../support/find-jobs.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { toolsFor } from "../../support/tools.ts";

const BEFORE = new Date("2030-03-01T17:59:00Z");
const AFTER = new Date("2030-03-01T18:01:00Z");

const time = { now: BEFORE };

const { broker, db } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const broker = await world.startBroker({
    contracts,
    services: [],
    clock: () => time.now,
  });
  const db = () => broker.backbone.database("notifications");
  await ensureIndexes(db(), 365);
  return { broker, db };
});

const afterTest = deferPerTest();

describe("e-mail digest", () => {
  it("waits for quiet hours to end, and sends notifications that arrive during sending in a second digest", async () => {
    const { backbone } = broker;
    const logger = broker.getLogger("TEST");
    const pools = [{ concurrency: 1, lanes: { "email:bulk": 1 } }];
    const userId = newId();
    await people(db()).insertOne({
      ...createTombstone(userId, 1),
      email: "ann@example.com",
      deleted: false,
    });
    const notifyOfPost = async (title: string) => {
      time.now = BEFORE;
      const news = { template: "post_created", variables: { title, text: "" } } as const;
      await backbone
        .store<"notifications">("notifications", {})
        .inTransaction((tx) =>
          notify(tx, { eventId: newId() }, { ...news, to: [userId] }),
        );
      time.now = AFTER;
    };
    const email = embeddedSender(db(), "email");
    const lateTitles = ["A ladder"];
    const slowSender: typeof email = {
      ...email,
      async send(message) {
        await email.send(message);
        for (const title of lateTitles.splice(0)) await notifyOfPost(title);
      },
    };
    const [sms, push] = [embeddedSender(db(), "sms"), embeddedSender(db(), "push")];
    const deps: NotificationDeps = {
      senders: { email: slowSender, sms, push },
      read: createBatchedReads(db()),
      clock: backbone.clock,
      secret: async () => Buffer.alloc(32),
      unsubscribeUrl: async () => "https://example.com/end",
      links: createLinks("https://example.com/app", "https://example.com"),
      firm: () => loadFirm(backbone.env),
      pushKey: "",
      pushHosts: [],
    };
    const tools = { ...toolsFor(broker, logger), deps };
    const runner = new JobRunner<"notifications">({
      service: "notifications",
      backbone,
      tools,
      pools,
    });
    afterTest(() => runner.stop());
    runner.add(digest);
    await notifyOfPost("A drill");
    // Quiet hours set after planning still delay the digest, until they end or are removed.
    const quietHours = { from: "17:30", to: "18:30" };
    await userPreferences(db()).insertOne({
      ...defaultPreferences(userId, time.now),
      quietHours,
    });
    await runner.start();
    const waits = {
      "lastError.code": "QUIET_HOURS",
      dueAt: new Date("2030-03-01T18:30:00Z"),
      attempts: 0,
    };
    await waitFor(() => db().collection(JOBS).findOne(waits), { message: "the wait" });
    await userPreferences(db()).deleteOne({ _id: userId });
    await db()
      .collection(JOBS)
      .updateOne(waits, { $set: { dueAt: BEFORE } });
    await findJobs(broker);
    const queued = () =>
      notifications(db()).countDocuments({ channel: "email", status: "queued" });
    await waitFor(async () => lateTitles.length === 0 && (await queued()) === 0, {
      message: "the end of both",
    });
    const texts = (await deliveries(db()).find().sort({ _id: 1 }).toArray()).map(
      ({ text }) => text,
    );
    expect(texts).toEqual([
      expect.stringContaining("A drill"),
      expect.stringContaining("A ladder"),
    ]);
    expect(texts[1]).not.toContain("A drill");
  });
});

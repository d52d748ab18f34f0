/**
 * Tests notifications that become obsolete before they are sent, because their content was hidden or their recipient
 * has moved out.
 */

import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import {
  type FakeUser,
  publishEvents,
  publishMoveIns,
  publishNewUsers,
} from "#harness/crowd";
import { insertJobs } from "../../../mixins/outbox/job-row.ts";
import type { ResidentDoc } from "../../../services/notifications/directory/directory.ts";
import {
  BROADCAST_JOB_KIND,
  type BroadcastData,
} from "../../../services/notifications/planning/broadcast.ts";
import {
  defaultPreferences,
  type PreferencesDoc,
} from "../../../services/notifications/preferences/preferences.ts";
import { findJobs } from "../../support/find-jobs.ts";
import { setUpObsolete } from "../../support/fixtures/obsolete.ts";

const {
  world,
  broker,
  db,
  told,
  residents,
  jobs,
  of,
  handled,
  buildingId,
  house,
  step,
  post,
  comment,
  postBecomes,
  commentBecomes,
} = await setUpObsolete();

it("hiding a post drops its queued e-mails, blanks its in-app notifications, and notifies its author", async () => {
  const { postId, event } = await post();
  await world.settled();
  expect(await of(event, "email")).toHaveLength(2);
  const [author] = house;
  const decided = await postBecomes(postId, "hidden", 2, author.id);
  await world.settled();
  expect(await of(decided, "in_app")).toHaveLength(1);
  expect(
    (await of(event, "email")).map(({ status, variables }) => [status, variables]),
  ).toEqual([
    ["dropped", undefined],
    ["dropped", undefined],
  ]);
  for (const { variables } of await of(event, "in_app"))
    expect(variables).toMatchObject({ title: "", text: "" });
  expect((await of(decided, "in_app"))[0]?.variables).toEqual({
    title: "Drill",
    to: "hidden",
    isDecided: false,
    note: null,
  });
  // Simulates a notification that a concurrent transaction was writing while the post was hidden.
  const late = {
    _id: newId(),
    key: newId(),
    userId: newId(),
    channel: "in_app",
    template: "post_created",
  };
  const doc = {
    ...late,
    subject: { type: "post", id: postId },
    variables: { title: "Drill", text: "Who?" },
  };
  await told().insertOne({
    ...doc,
    causeEventId: newId(),
    status: "sent",
    createdAt: new Date(),
  } as never);
  const concealJob = await jobs().findOne({
    kind: "conceal",
    "data._id": postId,
  } as object);
  expect((concealJob?.dueAt.getTime() ?? 0) - Date.now()).toBeGreaterThan(60_000);
  await jobs().updateOne(
    { _id: concealJob?._id ?? "" },
    { $set: { dueAt: new Date(0) } },
  );
  await findJobs(broker);
  await world.whenSettled(
    () => told().findOne({ _id: late._id, "variables.text": "" } as object),
    "its end",
  );
});

it("removing a comment drops its queued e-mails and blanks its text, but keeps the post's notifications", async () => {
  const [reader, other] = house;
  const preferences = defaultPreferences(reader.id, new Date());
  const types = { comments: { email: true } };
  const hour = (more: number) =>
    new Date(Date.now() + more * 3_600_000).toISOString().slice(11, 16);
  const quietHours = { from: hour(-2), to: hour(2) };
  await db()
    .collection<PreferencesDoc>("preferences")
    .insertOne({ ...preferences, types, quietHours });
  const { postId, event } = await post();
  await world.settled();
  expect(await of(event, "in_app")).toHaveLength(2);
  const [rude, kind] = [
    comment(newId(), postId, reader.id),
    comment(newId(), postId, reader.id),
  ];
  const [first, second] = (await publishEvents(broker, "community", "comment.created", [
    rude,
    kind,
  ])) as [string, string];
  const mention = {
    contentType: "comment",
    contentId: rude.commentId,
    postId,
    buildingId,
    postTitle: "Drill",
  };
  const userIds = [reader.id];
  const [third] = (await publishEvents(broker, "community", "mention.created", [
    { ...mention, authorId: rude.authorId, userIds } as never,
  ])) as [string];
  await world.settled();
  expect(await of(third, "email")).toHaveLength(1);
  expect(await of(second, "email")).toHaveLength(1);
  const decided = await commentBecomes(rude.commentId, postId, other.id);
  await world.settled();
  expect(await of(decided, "in_app")).toHaveLength(1);
  const status = async (causeEventId: string) =>
    (await of(causeEventId, "email")).map((doc) => doc.status);
  expect([await status(first), await status(second), await status(third)]).toEqual([
    ["dropped"],
    ["queued"],
    ["dropped"],
  ]);
  expect((await of(first, "in_app"))[0]?.variables).toMatchObject({
    title: "Drill",
    text: "",
  });
  expect((await of(second, "in_app"))[0]?.variables).toMatchObject({
    text: "Rude words",
  });
  expect((await of(event, "in_app"))[0]?.variables).toMatchObject({
    title: "Drill",
    text: "Who lends one?",
  });
});

it("hiding a message blanks its in-app notification, and notifies only its author", async () => {
  const [reader, author] = house;
  const ids = { messageId: newId(), conversationId: newId(), buildingId };
  const [sent] = (await publishEvents(broker, "community", "message.sent", [
    { ...ids, senderId: author.id, recipientIds: [reader.id], body: "Rude words" },
  ])) as [string];
  await world.settled();
  expect(await of(sent, "in_app")).toHaveLength(1);
  expect((await of(sent, "in_app"))[0]?.variables).toMatchObject({
    text: "Rude words",
  });
  const statusChange = {
    ...step,
    ...ids,
    authorId: author.id,
    from: "visible",
    to: "hidden",
    version: 2,
  } as const;
  const [decided] = (await publishEvents(broker, "community", "message.status_changed", [
    statusChange,
  ])) as [string];
  await world.settled();
  expect(await of(decided, "in_app")).toHaveLength(1);
  expect((await of(decided, "in_app"))[0]).toMatchObject({
    userId: author.id,
    variables: { to: "hidden" },
  });
  expect((await of(sent, "in_app"))[0]?.variables).toMatchObject({ text: "" });
});

it("a comment notifies nobody if its removal event arrives before its creation event; a comment on a restored post notifies", async () => {
  const [reader] = house;
  const { commentId, ...rest } = comment(newId(), newId(), reader.id);
  await handled(await commentBecomes(commentId, rest.postId, reader.id));
  const [event] = (await publishEvents(broker, "community", "comment.created", [
    { commentId, ...rest },
  ])) as [string];
  await handled(event);
  expect(await of(event, "in_app")).toEqual([]);
  const postId = newId();
  await handled(await postBecomes(postId, "hidden", 2, newId()));
  await handled(await postBecomes(postId, "visible", 3, newId()));
  const [visibleCommentEvent] = (await publishEvents(
    broker,
    "community",
    "comment.created",
    [comment(newId(), postId, reader.id)],
  )) as [string];
  await world.settled();
  expect(await of(visibleCommentEvent, "in_app")).toHaveLength(1);
});

it("a post that expires while its e-mail is queued is not e-mailed", async () => {
  const [reader] = (await publishNewUsers(broker, 1)) as [FakeUser];
  const buildingId = newId();
  await publishMoveIns(broker, [reader], buildingId);
  const expiring = (ms: number) =>
    post(buildingId, { expiresAt: new Date(Date.now() + ms).toISOString() });
  const posts = [await expiring(-1), await expiring(3_600_000)];
  const statuses = async () =>
    (await Promise.all(posts.map(({ event }) => of(event, "email"))))
      .flat()
      .map(({ status }) => status);
  await world.settled();
  expect(await statuses()).toHaveLength(2);
  await jobs().updateMany({ kind: "digest", "data.userId": reader.id } as object, {
    $set: { dueAt: new Date(0) },
  });
  await findJobs(broker);
  await world.settled();
  expect(await statuses()).not.toContain("queued");
  expect(await statuses()).toEqual(["dropped", "sent"]);
});

it("a resident who has moved out gets neither the digest nor the still pending e-mails of a broadcast", async () => {
  const [stays, leaves] = (await publishNewUsers(broker, 2)) as [FakeUser, FakeUser];
  const buildingId = newId();
  await publishMoveIns(broker, [stays, leaves], buildingId);
  const { event } = await post(buildingId);
  await world.settled();
  expect(await of(event, "email")).toHaveLength(2);
  const { _id: residencyId, unitId } = (await residents().findOne({
    userId: leaves.id,
  })) as ResidentDoc;
  const end = {
    residencyId,
    userId: leaves.id,
    unitId,
    buildingId,
    reason: "ended",
    actorId: leaves.id,
  } as const;
  await publishEvents(broker, "residency", "resident.unverified", [
    { ...end, version: 3 },
  ]);
  await world.whenSettled(
    () => residents().findOne({ _id: residencyId, verified: false }),
    "the end",
  );
  const digestJobFilter = {
    kind: "digest",
    "data.userId": { $in: [stays.id, leaves.id] },
  } as object;
  await jobs().updateMany(digestJobFilter, { $set: { dueAt: new Date(0) } });
  await findJobs(broker);
  await world.whenSettled(
    async () => (await of(event, "email")).every(({ status }) => status !== "queued"),
    "the digests",
  );
  const statusByUser = Object.fromEntries(
    (await of(event, "email")).map(({ userId, status }) => [userId, status]),
  );
  expect(statusByUser).toEqual({ [stays.id]: "sent", [leaves.id]: "dropped" });

  const eventId = newId();
  const news = {
    template: "announcement",
    variables: { building: null, title: "Lift", text: "Out." },
  } as const;
  const data: BroadcastData = {
    eventId,
    userIds: [stays.id, leaves.id],
    news: { ...news, buildingId },
  };
  await broker.backbone
    .store("notifications", {})
    .inTransaction(async (tx) =>
      insertJobs(tx as never, [
        { kind: BROADCAST_JOB_KIND, key: `${eventId}/0`, data, lane: "broadcast:normal" },
      ]),
    );
  await world.settled();
  expect((await of(eventId, "in_app")).length).toBeGreaterThan(0);
  expect((await of(eventId, "in_app")).map(({ userId }) => userId)).toEqual([stays.id]);
});

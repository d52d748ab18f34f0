/** Tests the community service: posts, private messages, photos and moderation. */

import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { describe, expect, it } from "@jest/globals";
import { newId, UnavailableError } from "#backbone/basics";
import { PNG } from "#harness/product";
import schema from "../../../services/community/community.service.ts";
import { fileCleaning } from "../../../services/community/migrations/clean-files.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { residentVerified, userCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";
import {
  cleanStoredFiles,
  DIRTY_PNG,
  makeDirty,
  readStoredFile,
} from "../../support/services/stored-files.ts";

const [buildingId, unitId] = [newId(), newId()];
const home = { buildingId, unitId, since: "2020-01-01T00:00:00.000Z" };
const community = await setUpService(schema, {
  answers: {
    "residency.residentSince": ({ userIds }) => ({
      homes: userIds.map((userId) => ({ userId, ...home })),
    }),
  },
});
const [ann, ben] = [newResident(buildingId, unitId), newResident(buildingId, unitId)];
for (const { userId } of [ann, ben]) {
  await community.deliver("user.created", userCreated(userId));
  await community.deliver(
    "resident.verified",
    residentVerified({ userId, buildingId, unitId }),
  );
}
const post = (title: string) =>
  community.as(ann)("community.createPost", { buildingId, title, body: "In the yard." });

it("a new post is visible only to residents of its building, and post.created is published", async () => {
  const { id } = await post("Bicycles");
  expect(await community.as(ben)("community.getPost", { id })).toMatchObject({
    title: "Bicycles",
    authorName: "Ann Oak",
  });
  await expect(
    community.as(newResident(newId()))("community.getPost", { id }),
  ).rejects.toMatchObject({ code: "NOT_FOUND" });
  expect(await community.published("post.created", { postId: id })).toMatchObject([
    { authorId: ann.userId, buildingId },
  ]);
});

it("a retired building takes no post, also if the request names no building or residency is down, unless iam is down too", async () => {
  const asManager = community.as(newActor("manager", newId()));
  const write = () =>
    asManager("community.createPost", { title: "Sold", body: "At last." });
  const { answers } = community;
  const isRetired = ({ placeIds }) => ({ buildingIds: placeIds });
  const isDown = () => Promise.reject(new UnavailableError("Down."));
  answers["residency.findRetired"] = isRetired;
  await expect(write()).rejects.toMatchObject({ code: "BUILDING_RETIRED" });
  answers["residency.findRetired"] = isDown;
  answers["iam.findRetired"] = isRetired;
  await expect(write()).rejects.toMatchObject({ code: "BUILDING_RETIRED" });
  for (const answer of [{ buildingIds: [] }, isDown]) {
    answers["iam.findRetired"] = answer;
    await expect(write()).resolves.toMatchObject({ title: "Sold" });
  }
  answers["residency.findRetired"] = { buildingIds: [] };
});

const flagAsSpam = (subject, revision) =>
  community.deliver("ai.moderation_result", {
    subject,
    revision,
    flagged: true,
    categories: ["spam"],
    scores: { spam: 0.99 },
    provider: "local",
    model: "rules",
    inputHash: "0",
  });

it("hides a post that moderation flags, and opens a moderation case", async () => {
  const { id, revision } = await post("Cheap watches");
  await flagAsSpam({ type: "post", id }, revision);
  await expect(community.as(ben)("community.getPost", { id })).rejects.toMatchObject({
    code: "NOT_FOUND",
  });
  expect(await community.published("moderation_case.created")).toMatchObject([
    { buildingId },
  ]);
});

it("an advisory moderation verdict opens a moderation case but leaves the post visible", async () => {
  const { id, revision } = await post("Some people");
  const before = (await community.published("moderation_case.created")).length;
  await community.deliver("ai.moderation_result", {
    subject: { type: "post", id },
    revision,
    flagged: true,
    advisory: true,
    categories: ["abuse"],
    scores: { abuse: 0.9 },
    provider: "local",
    model: "rules",
    inputHash: "0",
  });
  expect((await community.as(ben)("community.getPost", { id })).status).toBe("visible");
  expect(await community.published("moderation_case.created")).toHaveLength(before + 1);
});

it("a scheduled announcement is not published if its timer fires only after the announcement has expired", async () => {
  const inDays = (days) =>
    new Date(community.clock().getTime() + days * 86_400_000).toISOString();
  const { id } = await community.as(newActor("manager", buildingId))(
    "community.createPost",
    {
      buildingId,
      kind: "announcement",
      title: "No water",
      body: "Tomorrow.",
      publishAt: inDays(1),
      expiresAt: inDays(4),
    },
  );
  await community.clock.advance(35 * 86_400_000);
  expect(await community.published("post.created", { postId: id })).toEqual([]);
  expect(await community.published("post.expired", { postId: id })).toHaveLength(1);
});

it("the unread count excludes deleted and hidden messages, and includes a message again once it is approved", async () => {
  const [asAnn, asBen] = [community.as(ann), community.as(ben)];
  const { id } = await asAnn("community.createConversation", {
    buildingId,
    participantIds: [ben.userId],
  });
  const send = (body: string) => asAnn("community.sendMessage", { id, body });
  const remove = ({ id }) => asAnn("community.deleteMessage", { id });
  async function expectUnread(messages: number) {
    expect(await asBen("community.countUnread", {})).toEqual({
      messages,
      conversations: Math.min(messages, 1),
    });
    expect((await asBen("community.getConversation", { id })).unread).toBe(messages);
    expect((await asBen("community.listConversations", {})).items[0].unread).toBe(
      messages,
    );
  }
  const [seen, mistaken, suspect] = [
    await send("One"),
    await send("Two"),
    await send("Three"),
  ];
  await remove(mistaken);
  await expectUnread(2);
  expect((await asBen("community.readConversation", { id, upTo: seen.id })).unread).toBe(
    1,
  );
  await remove(seen);
  await expectUnread(1);

  await flagAsSpam({ type: "message", id: suspect.id }, 1);
  await expectUnread(0);
  const asManager = community.as(newActor("manager", buildingId));
  const [{ id: caseId }] = (await asManager("community.listCases", { buildingId })).items;
  await asManager("community.decideCase", { id: caseId, decision: "approved" });
  await expectUnread(1);
});

it("a post's first picture is its cover, shown only to the post's readers and to moderators", async () => {
  const asManager = community.as(newActor("manager", buildingId));
  const upload = (name: string, content: Buffer) =>
    community.as(ann)(
      "community.createFile",
      { name, sha256: hash("sha256", content) },
      { stream: Readable.from([content]) },
    );
  const plan = await upload("plan.pdf", Buffer.from("%PDF-1.4\n%%EOF"));
  const [first, second] = [await upload("a.png", PNG), await upload("b.png", PNG)];
  const { id, revision } = await community.as(ann)("community.createPost", {
    buildingId,
    title: "A couch",
    body: "For sale.",
    fileIds: [plan.id, first.id, second.id],
  });
  const readCover = async (as) =>
    (await as("community.listPosts", { buildingId, covers: "small" })).items.find(
      (item) => item.id === id,
    )?.coverUrl ?? null;
  expect(await readCover(community.as(ben))).toContain(first.id);
  await flagAsSpam({ type: "post", id }, revision);
  expect(await readCover(community.as(ben))).toBeNull();
  expect(await readCover(asManager)).toContain(first.id);
  const [{ content }] = (await asManager("community.listCases", { buildingId })).items;
  expect(content.files).toHaveLength(3);
  await asManager("community.deletePost", { id });
  expect(await readCover(community.as(ann))).toBeNull();
});

it("only its author adds files to a post, up to ten in all", async () => {
  const upload = async (actor) =>
    (
      await community.as(actor)(
        "community.createFile",
        { name: "a.png", sha256: hash("sha256", PNG) },
        { stream: Readable.from([PNG]) },
      )
    ).id;
  const { id } = await post("A lamp");
  const add = (actor, fileIds) =>
    community.as(actor)("community.updatePost", { id, fileIds });
  const [first, ...others] = await Promise.all(Array(11).fill(ann).map(upload));
  await expect(add(ben, [await upload(ben)])).rejects.toMatchObject({
    code: "AUTHOR_ONLY",
  });
  await add(ann, [first]);
  await expect(add(ann, others)).rejects.toMatchObject({ code: "POST_FILES_FULL" });
  await community.as(ann)("community.deleteFile", { id: first });
  expect((await add(ann, others)).files.map((file) => file.id)).toEqual(others);
});

it("a migration cleans the stored files, also shared ones, and keeps and lists a file that it can't clean", async () => {
  const upload = async () =>
    (
      await community.as(ann)(
        "community.createFile",
        { name: "a.png", sha256: hash("sha256", PNG) },
        { stream: Readable.from([PNG]) },
      )
    ).id;
  const [damagedId, sharedId, copyId] = [await upload(), await upload(), newId()];
  const { id } = await community.as(ann)("community.createPost", {
    buildingId,
    title: "A chair",
    body: "For sale.",
    fileIds: [sharedId],
  });
  const [records, posts] = [
    community.db.collection("content_files"),
    community.db.collection("posts"),
  ];
  const damaged = DIRTY_PNG.subarray(0, 12);
  await makeDirty(community, "content_files", damagedId, { content: damaged });
  await makeDirty(community, "content_files", sharedId);
  await posts.updateOne({ _id: id }, { $set: { "files.0.bytes": DIRTY_PNG.length } });
  const shared = await records.findOne({ _id: sharedId });
  await records.insertOne({ ...shared, _id: copyId, contentId: sharedId, subject: null });
  await cleanStoredFiles(community, "community", fileCleaning);

  expect(await readStoredFile(community, sharedId)).toEqual(PNG);
  for (const _id of [sharedId, copyId])
    expect(await records.findOne({ _id })).toMatchObject({
      bytes: PNG.length,
      sha256: hash("sha256", PNG),
    });
  expect((await posts.findOne({ _id: id })).files).toMatchObject([{ bytes: PNG.length }]);
  expect(await readStoredFile(community, damagedId)).toEqual(damaged);

  // The second run cleans what an old node has stored in the meantime, and does not list the damaged file again.
  const lateId = await upload();
  await makeDirty(community, "content_files", lateId);
  await cleanStoredFiles(community, "community", fileCleaning);
  expect(await readStoredFile(community, lateId)).toEqual(PNG);
  const { items } = await community.as(newActor("admin"))("community.failedJobs.list", {
    status: "open",
  });
  expect(items).toMatchObject([
    {
      kind: "clean-files",
      error: { code: "FILE_NOT_CLEANED", message: expect.stringContaining(damagedId) },
    },
  ]);
});

it("a moderator's note on a hidden comment is shown only to its author, and is erased with her account", async () => {
  const asManager = community.as(newActor("manager", buildingId));
  const cleo = newResident(buildingId, unitId);
  const { id } = await post("The yard");
  const comment = await community.as(cleo)("community.createComment", {
    id,
    body: "Buy!",
  });
  await flagAsSpam({ type: "comment", id: comment.id }, comment.revision);
  const findCase = async () =>
    (await asManager("community.listCases", { buildingId })).items[0];
  await asManager("community.decideCase", {
    id: (await findCase()).id,
    decision: "rejected",
    noteForAuthor: "No adverts.",
  });
  const readReview = async (actor) =>
    (await community.as(actor)("community.listComments", { id })).items[0].review;
  expect(await readReview(cleo)).toMatchObject({ noteForAuthor: "No adverts." });
  expect(await readReview(ben)).toBeUndefined();
  await community.deliver("user.deleted", { userId: cleo.userId, version: 2 });
  expect(await findCase()).not.toHaveProperty("noteForAuthor");
});

it("names a deleted author in the reader's language", async () => {
  const dora = newResident(buildingId, unitId);
  const { id } = await community.as(dora)("community.createPost", {
    buildingId,
    title: "Bye",
    body: "I am moving.",
  });
  await community.as(dora)("community.createComment", { id, body: "Tomorrow." });
  await community.deliver("user.deleted", { userId: dora.userId, version: 2 });
  const asReader = community.as({ ...ben, locale: "uk" });
  const former = { authorName: "Колишній мешканець" };
  expect(await asReader("community.getPost", { id })).toMatchObject(former);
  expect((await asReader("community.listComments", { id })).items).toMatchObject([
    former,
  ]);
});

it("the conversation list shows the newest message that is not deleted", async () => {
  const [asAnn, asBen] = [community.as(ann), community.as(ben)];
  const { id } = await asAnn("community.createConversation", {
    buildingId,
    participantIds: [ben.userId],
  });
  await asAnn("community.sendMessage", { id, body: "Your parcel is here." });
  const mistaken = await asAnn("community.sendMessage", { id, body: "Wrong chat." });
  await asAnn("community.deleteMessage", { id: mistaken.id });
  expect((await asBen("community.listConversations", {})).items[0].lastMessage).toEqual({
    senderId: ann.userId,
    senderName: "Ann Oak",
    excerpt: "Your parcel is here.",
  });
});

it("moderators see a reporter's note until the case is decided, except a moderator who wrote the reported message", async () => {
  const asSender = community.as({ ...ann, roles: [{ role: "manager", buildingId }] });
  const asManager = community.as(newActor("manager", buildingId));
  const conversation = await asSender("community.createConversation", {
    buildingId,
    participantIds: [ben.userId],
  });
  const { id } = await asSender("community.sendMessage", {
    id: conversation.id,
    body: "See you tonight.",
  });
  const report = { reason: "other", note: "She waits at my door." };
  await community.as(ben)("community.flagMessage", { id, ...report });
  const readCase = async (as) =>
    (await as("community.listCases", { buildingId })).items[0];
  const pending = await readCase(asManager);
  expect(pending).toMatchObject({ contentId: id, reporterNotes: [report] });
  expect(await readCase(asSender)).not.toHaveProperty("reporterNotes");
  await asManager("community.decideCase", { id: pending.id, decision: "approved" });
  expect(await readCase(asManager)).not.toHaveProperty("reporterNotes");
});

describe("photos in private messages", () => {
  const [asBen, asManager] = [ben, newActor("manager", buildingId)].map(community.as);
  async function send({ isReported }: { isReported: boolean }) {
    const sender = newResident(buildingId, unitId);
    const { userId } = sender;
    await community.deliver("user.created", userCreated(userId));
    await community.deliver(
      "resident.verified",
      residentVerified({ userId, buildingId, unitId }),
    );
    const asSender = community.as(sender);
    const photo = await asSender(
      "community.createFile",
      { name: "a.png", sha256: hash("sha256", PNG) },
      { stream: Readable.from([PNG]) },
    );
    const conversation = await asSender("community.createConversation", {
      buildingId,
      participantIds: [ben.userId],
    });
    const { id } = await asSender("community.sendMessage", {
      id: conversation.id,
      body: "Look.",
      fileIds: [photo.id],
    });
    if (isReported) await asBen("community.flagMessage", { id, reason: "harassment" });
    return {
      userId,
      deleteMessage: () => asSender("community.deleteMessage", { id }),
      deleteFile: () => asSender("community.deleteFile", { id: photo.id }),
      read: async () =>
        (await asBen("community.listMessages", { id: conversation.id })).items[0],
      findCase: async () =>
        (await asManager("community.listCases", { buildingId })).items.find(
          ({ contentId }) => contentId === id,
        ),
      seesPhoto: async (as) =>
        (await as("community.linkFiles", { ids: [photo.id] })).items.length > 0,
      isStored: async () =>
        (await community.db.collection("files").countDocuments({ _id: photo.id })) > 0,
    };
  }

  it.each([
    ["deleteMessage", "approved", { body: null, status: "removed" }],
    ["deleteMessage", "rejected", { body: null, status: "removed" }],
    ["deleteFile", "approved", { body: "Look.", status: "visible" }],
  ])(
    "after %s, moderators still see a reported message's photo until the case is %s",
    async (step, decision, expected) => {
      const sent = await send({ isReported: true });
      await sent[step]();
      expect(await sent.seesPhoto(asBen)).toBe(false);
      expect(await sent.seesPhoto(asManager)).toBe(true);
      const moderationCase = await sent.findCase();
      expect(moderationCase).toMatchObject({
        status: "pending",
        content: { body: "Look.", files: [{ name: "a.png" }] },
      });
      await asManager("community.decideCase", { id: moderationCase.id, decision });
      expect(await sent.seesPhoto(asManager)).toBe(false);
      expect(await sent.read()).toMatchObject({ ...expected, files: [] });
      expect((await sent.findCase()).content).toMatchObject({
        body: expected.body ?? "",
        files: [],
      });
      if (step === "deleteFile") expect(await sent.isStored()).toBe(false);
    },
  );

  it.each([
    ["deleteMessage", { status: "removed", decidedBy: null, content: { body: "" } }],
    ["deleteFile", { status: "pending", content: { files: [] } }],
  ])(
    "deleting the sender's account erases a reported photo that was kept after %s",
    async (step, expected) => {
      const sent = await send({ isReported: true });
      await sent[step]();
      await community.deliver("user.deleted", { userId: sent.userId, version: 2 });
      expect(await sent.findCase()).toMatchObject(expected);
      expect(await sent.isStored()).toBe(false);
    },
  );

  it("an unreported photo is hidden from moderators, and deleting it erases it immediately", async () => {
    const sent = await send({ isReported: false });
    expect(await sent.seesPhoto(asManager)).toBe(false);
    await sent.deleteFile();
    expect(await sent.isStored()).toBe(false);
  });
});

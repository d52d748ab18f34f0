import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../services/community/community.service.ts";
import { newActor, newResident } from "../support/services/actors.ts";
import { residentVerified, userCreated } from "../support/services/events.ts";
import { setUpService } from "../support/services/service.ts";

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

it("shows a post to the neighbours only, and publishes it", async () => {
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

it("hides a flagged post until a moderator decides", async () => {
  const { id, revision } = await post("Cheap watches");
  await community.deliver("ai.moderation_result", {
    subject: { type: "post", id },
    revision,
    flagged: true,
    categories: ["spam"],
    scores: { spam: 0.99 },
    provider: "local",
    model: "rules",
    inputHash: "0",
  });
  await expect(community.as(ben)("community.getPost", { id })).rejects.toMatchObject({
    code: "NOT_FOUND",
  });
  expect(await community.published("moderation_case.created")).toMatchObject([
    { buildingId },
  ]);
});

it("opens a case for what only the language model flags, and hides nothing", async () => {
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

it("tells nobody of a notice that has expired before its late timer runs", async () => {
  const inDays = (days) =>
    new Date(community.clock().getTime() + days * 86_400_000).toISOString();
  const { id } = await community.as(newActor("manager", buildingId))(
    "community.createPost",
    {
      ...{ buildingId, kind: "announcement", title: "No water", body: "Tomorrow." },
      ...{ publishAt: inDays(1), expiresAt: inDays(4) },
    },
  );
  await community.clock.advance(35 * 86_400_000);
  expect(await community.published("post.created", { postId: id })).toEqual([]);
  expect(await community.published("post.expired", { postId: id })).toHaveLength(1);
});

/** Rows of the authorization matrix: posts, notices, moderation and conversations. */

import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import {
  idOf,
  MANAGER,
  MEMBER,
  NEIGHBOUR,
  type Outcomes,
  type Row,
  SELF,
} from "./row.ts";

/** residentA is the author. */
const AUTHOR: Outcomes = {
  ok: ["residentA"],
  403: ["staffA", "managerA", "admin"],
  others: 404,
};
const AUTHOR_OR_MANAGER: Outcomes = {
  ok: ["residentA", "managerA", "admin"],
  403: ["staffA"],
  others: 404,
};
const NOT_AUTHOR: Outcomes = {
  ok: ["staffA", "managerA", "admin"],
  409: ["residentA"],
  others: 404,
};
const IN_CONVERSATION: Outcomes = { ok: ["residentA", "staffA"], others: 404 };
const post = async ({ as, buildingId }: MatrixFixture) =>
  (
    await as("residentA").post("/posts", {
      buildingId,
      title: "Bikes",
      body: "The cellar is full.",
    })
  ).body;
const comment = async (house: MatrixFixture) =>
  (
    await house
      .as("residentA")
      .post(`/posts/${(await post(house)).id}/comments`, { body: "Mine too." })
  ).body;
const flag = async (house: MatrixFixture) =>
  (
    await house
      .as("staffA")
      .post(`/posts/${(await post(house)).id}/flags`, { reason: "spam" })
  ).body;
const conversation = async ({ as, buildingId, staffId }: MatrixFixture) =>
  (
    await as("residentA").post("/conversations", {
      buildingId,
      participantIds: [staffId],
    })
  ).body;
const message = async (house: MatrixFixture) => {
  const { id } = await conversation(house);
  return (
    await house.as("residentA").post(`/conversations/${id}/messages`, { body: "Hello." })
  ).body;
};

const announcement = async ({
  as,
  buildingId,
}: MatrixFixture): Promise<{ id: string }> => {
  const sent = {
    buildingId,
    kind: "announcement",
    title: "Water",
    body: "It is turned off.",
  };
  return (await as("managerA").post("/posts", sent)).body;
};

const TOMORROW = new Date(Date.now() + 24 * 3_600_000).toISOString();
let known: Promise<string> | undefined;
/** The neighbour is created once, and is none of the callers. */
const neighbour = (house: MatrixFixture): Promise<string> => {
  known ??= house.another("residentA").then(async ({ id, email }) => {
    const path = `/members?buildingId=${house.buildingId}&q=${email.split("@")[0]}`;
    await house.rest.whenSettled(
      async () => (await house.as("managerA").get(path)).body.items[0],
      "the neighbour among the members",
    );
    return id;
  });
  return known;
};

export const communityRows: Record<string, Row> = {
  "community.createPost": {
    gets: NEIGHBOUR,
    asks: ({ buildingId }) => ({
      buildingId,
      title: "Bikes",
      body: "The cellar is full.",
    }),
  },
  "community.listPosts": { gets: MEMBER, asks: ({ buildingId }) => ({ buildingId }) },
  "community.getPost": { gets: NEIGHBOUR, asks: idOf(post) },
  "community.updatePost": {
    gets: AUTHOR,
    asks: idOf(post, () => ({ body: "It is empty again." })),
  },
  "community.deletePost": { gets: AUTHOR_OR_MANAGER, asks: idOf(post) },
  "community.listPostRevisions": { gets: AUTHOR_OR_MANAGER, asks: idOf(post) },
  "community.createComment": {
    gets: NEIGHBOUR,
    asks: idOf(post, () => ({ body: "Mine too." })),
  },
  "community.listComments": { gets: NEIGHBOUR, asks: idOf(post) },
  "community.updateComment": {
    gets: AUTHOR,
    asks: idOf(comment, () => ({ body: "No more." })),
  },
  "community.deleteComment": { gets: AUTHOR_OR_MANAGER, asks: idOf(comment) },
  "community.listCommentRevisions": { gets: AUTHOR_OR_MANAGER, asks: idOf(comment) },
  "community.flagPost": {
    gets: NOT_AUTHOR,
    asks: idOf(post, () => ({ reason: "spam" })),
  },
  "community.flagComment": {
    gets: NOT_AUTHOR,
    asks: idOf(comment, () => ({ reason: "spam" })),
  },
  "community.flagMessage": {
    gets: { ok: ["staffA"], 409: ["residentA"], others: 404 },
    asks: idOf(message, () => ({ reason: "spam" })),
  },
  "community.listFlags": { gets: SELF },
  "community.getFlag": { gets: { ok: ["staffA"], others: 404 }, asks: idOf(flag) },
  "community.listCases": { gets: MANAGER, asks: ({ buildingId }) => ({ buildingId }) },
  "community.undoRejection": {
    gets: MANAGER,
    asks: async (house) => {
      const { contentId } = await flag(house);
      const office = house.as("managerA");
      const { items } = (await office.get("/moderation/cases?status=pending")).body;
      const { id } = items.find(
        (one: { contentId: string }) => one.contentId === contentId,
      );
      await office.post(`/moderation/cases/${id}/decision`, { decision: "rejected" });
      return { id };
    },
  },
  "community.decideCase": {
    gets: MANAGER,
    asks: async (house) => {
      const { contentId } = await flag(house);
      const { items } = (
        await house.as("managerA").get("/moderation/cases?status=pending")
      ).body;
      return {
        id: items.find((one: { contentId: string }) => one.contentId === contentId).id,
        decision: "approved",
      };
    },
  },
  "community.createConversation": {
    gets: {
      ok: ["residentA", "managerA", "provider", "admin"],
      422: ["staffA"],
      others: 404,
    },
    asks: ({ buildingId, staffId }) => ({ buildingId, participantIds: [staffId] }),
  },
  "community.listConversations": { gets: SELF },
  "community.getConversation": { gets: IN_CONVERSATION, asks: idOf(conversation) },
  "community.sendMessage": {
    gets: IN_CONVERSATION,
    asks: idOf(conversation, () => ({ body: "Hello." })),
  },
  "community.listMessages": { gets: IN_CONVERSATION, asks: idOf(conversation) },
  "community.readConversation": { gets: IN_CONVERSATION, asks: idOf(conversation) },
  "community.deleteMessage": {
    gets: { ok: ["residentA"], 403: ["staffA"], others: 404 },
    asks: idOf(message),
  },
  "community.block": { gets: SELF, asks: () => ({ userId: newId() }) },
  "community.unblock": { gets: SELF, asks: () => ({ userId: newId() }) },
  "community.getBlock": {
    gets: { ok: ["residentA"], others: 404 },
    asks: async ({ as }) => {
      const userId = newId();
      await as("residentA").call("PUT", `/blocks/${userId}`);
      return { userId };
    },
  },
  "community.listBlocks": { gets: SELF },
  "community.listMembers": { gets: MEMBER, asks: ({ buildingId }) => ({ buildingId }) },
  "community.undoPost": {
    gets: { ok: ["managerA"], 403: ["residentA", "staffA", "admin"], others: 404 },
    asks: async (house) => ({ id: (await announcement(house)).id }),
  },
  // Posts of others are refused in the answer.
  "community.undoPosts": {
    gets: { others: "ok" },
    asks: async (house) => ({ ids: [(await announcement(house)).id] }),
  },
  "community.announce": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({
      buildingIds: [buildingId],
      title: "Water",
      body: "It is turned off.",
    }),
  },
  "community.pinPost": {
    gets: MANAGER,
    asks: async (house) => ({ id: (await post(house)).id }),
  },
  "community.unpinPost": {
    gets: MANAGER,
    asks: async (house) => ({ id: (await post(house)).id }),
  },
  "community.silence": {
    gets: MANAGER,
    asks: async (house) => ({
      id: house.buildingId,
      userId: await neighbour(house),
      until: TOMORROW,
      reason: "Spam.",
    }),
  },
  "community.endSilence": {
    gets: MANAGER,
    asks: async (house) => ({ id: house.buildingId, userId: await neighbour(house) }),
  },
  "community.listSilences": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ id: buildingId }),
  },
  "community.readPost": {
    gets: NEIGHBOUR,
    asks: async (house) => ({ id: (await post(house)).id }),
  },
};

/** Tests the rules for posts, moderation cases and conversations. */
import { describe, expect, it } from "@jest/globals";
import type { Actor } from "#shared/actor";
import {
  buildPairKey,
  markRead,
  newConversation,
  removeParticipant,
  selectRecipients,
  viewConversation,
  withMessage,
} from "../../../services/community/messages/conversations.ts";
import {
  editContent,
  markRemoved,
  newComment,
  newPost,
  type PostDoc,
  withStatus,
} from "../../../services/community/model.ts";
import {
  AUTO_HIDE_SCORE,
  computeFlagWeight,
  DECISION_OUTCOMES,
  decide,
  mayHideAutomatically,
  newCase,
  updateCase,
} from "../../../services/community/moderation/moderation.ts";
import { newPerson, withName } from "../../../services/community/people/people.ts";
import { caseStates, contentStates } from "../../../services/community/states.ts";
import { viewComment, viewPost } from "../../../services/community/views.ts";

const now = new Date("2026-03-02T10:00:00Z");

const actor = (userId: string, changes: Partial<Actor> = {}): Actor => ({
  userId,
  sessionId: "s",
  roles: [],
  memberships: [],
  ...changes,
});

const resident = (userId: string, unitId = "lime-1") =>
  actor(userId, {
    memberships: [
      { buildingId: unitId.split("-")[0] as string, unitId, relation: "tenant" },
    ],
  });

const manager = actor("manager", { roles: [{ role: "manager", buildingId: "lime" }] });

const postParams = { title: "Bikes", body: "The cellar is full." };

const post = (changes: Partial<PostDoc> = {}): PostDoc => ({
  ...newPost("p", postParams, "lime", resident("ann"), now),
  ...changes,
});

describe("posts and comments", () => {
  it("allows exactly the status transitions in the table", () => {
    for (const [from, legal] of Object.entries(contentStates.steps))
      for (const to of Object.keys(contentStates.steps) as PostDoc["status"][]) {
        const doc = post({ status: from as PostDoc["status"] });
        if ((legal as string[]).includes(to))
          expect(withStatus(doc, to, now)).toMatchObject({ status: to, version: 2 });
        else
          expect(() => withStatus(doc, to, now)).toThrow(
            expect.objectContaining({ code: "ILLEGAL_CONTENT_STEP", data: { legal } }),
          );
      }
  });

  it("only the author can edit content, and managers can also remove a post but not a message", () => {
    const doc = post();
    expect(editContent(doc, { body: "New." }, resident("ann"), now)).toMatchObject({
      revision: 2,
      version: 2,
      editedAt: now,
    });
    for (const user of [resident("bob"), manager])
      expect(() => editContent(doc, {}, user, now)).toThrow(
        expect.objectContaining({ code: "AUTHOR_ONLY" }),
      );
    expect(markRemoved(doc, "post", manager, now).status).toBe("removed");
    expect(() => markRemoved(doc, "message", manager, now)).toThrow(
      expect.objectContaining({ code: "AUTHOR_ONLY" }),
    );
    expect(() => markRemoved(doc, "post", resident("bob"), now)).toThrow(
      expect.objectContaining({ code: "AUTHOR_ONLY" }),
    );
    const removedPost = { ...doc, status: "removed" as const };
    for (const attempt of [
      () => editContent(removedPost, {}, resident("ann"), now),
      () => markRemoved(removedPost, "post", resident("ann"), now),
      () => newComment("c", removedPost, { body: "?" }, resident("bob"), now),
    ])
      expect(attempt).toThrow(expect.objectContaining({ code: "CONTENT_REMOVED" }));
  });

  it("a removed post shows no text or author, and a hidden comment's text is shown only if permitted", () => {
    const removedPost = viewPost(
      post({ status: "removed", mentions: ["bob"] }),
      new Map(),
    );
    expect(removedPost).toMatchObject({
      title: null,
      body: null,
      authorId: null,
      mentions: [],
      summary: null,
    });
    const hiddenComment = {
      ...newComment("c", post(), { body: "Grr." }, resident("bob"), now),
      status: "hidden" as const,
    };
    expect(viewComment(hiddenComment, new Map(), false)).toMatchObject({
      body: null,
      status: "hidden",
    });
    expect(viewComment(hiddenComment, new Map(), true)).toMatchObject({ body: "Grr." });
  });

  it("a building's manager can post announcements and emergencies, but a resident can't", () => {
    expect(
      newPost("p", { ...postParams, kind: "emergency" }, "lime", manager, now),
    ).toMatchObject({ public: true });
    for (const kind of ["announcement", "emergency"] as const)
      expect(() =>
        newPost("p", { ...postParams, kind }, "lime", resident("ann"), now),
      ).toThrow(expect.objectContaining({ code: "MANAGERS_ONLY" }));
    expect(() =>
      newPost("p", { ...postParams, kind: "announcement" }, "oak", manager, now),
    ).toThrow();
  });
});

describe("moderation", () => {
  const ordinaryReporter = { isStaff: false, upheld: 0, dismissed: 0 };

  it("a user's report is weighted by its reason and by the reporter's role and history", () => {
    expect(computeFlagWeight("spam", ordinaryReporter)).toBe(1);
    expect(computeFlagWeight("hate", ordinaryReporter)).toBe(3);
    expect(
      computeFlagWeight("hate", { ...ordinaryReporter, isStaff: true }),
    ).toBeGreaterThanOrEqual(AUTO_HIDE_SCORE);
    expect(computeFlagWeight("hate", { ...ordinaryReporter, dismissed: 3 })).toBe(1.5);
    expect(
      computeFlagWeight("hate", { ...ordinaryReporter, dismissed: 3, upheld: 3 }),
    ).toBe(3);
  });

  it("a post is hidden automatically only if a resident wrote it and its current revision is not approved", () => {
    expect(mayHideAutomatically(post())).toBe(true);
    expect(mayHideAutomatically(post({ approvedRevision: 1 }))).toBe(false);
    expect(mayHideAutomatically(post({ approvedRevision: 1, revision: 2 }))).toBe(true);
    expect(mayHideAutomatically(post({ status: "hidden" }))).toBe(false);
    for (const kind of ["announcement", "emergency"] as const)
      expect(mayHideAutomatically(post({ kind }))).toBe(false);
  });

  it("new reports are added to the open moderation case, and a case can be decided only once", () => {
    const subject = { contentType: "post" as const, contentId: "p" };
    const openedCase = newCase(
      "c",
      subject,
      post({ flagScore: 3 }),
      { source: "flags", reasons: ["spam"] },
      now,
    );
    expect(openedCase).toMatchObject({
      status: "pending",
      score: 3,
      open: "post/p",
      version: 1,
    });
    const updatedCase = updateCase(
      openedCase,
      post({ flagScore: 4, revision: 2 }),
      ["spam", "hate"],
      now,
    );
    expect(updatedCase).toMatchObject({
      score: 4,
      revision: 2,
      reasons: ["spam", "hate"],
      version: 2,
    });
    for (const decision of caseStates.steps.pending as readonly (
      | "approved"
      | "rejected"
      | "removed"
    )[]) {
      const decided = decide(updatedCase, decision, { actorId: "manager" }, now);
      expect(decided).toMatchObject({
        status: decision,
        decidedBy: "manager",
        version: 3,
      });
      expect(decided).not.toHaveProperty("open");
      expect(() => decide(decided, "approved", { actorId: "x" }, now)).toThrow(
        expect.objectContaining({ code: "CASE_DECIDED" }),
      );
      expect(contentStates.steps).toHaveProperty(DECISION_OUTCOMES[decision].content);
    }
  });
});

describe("conversations", () => {
  const groupChat = newConversation("c", "lime", ["ann", "bob", "cleo"], undefined, now);
  const noBlocks = new Set<string>();

  it("a two-person conversation has the same unique key whoever starts it, and a group conversation has no key", () => {
    expect(newConversation("c", "lime", ["b", "a"], undefined, now).pair).toBe(
      buildPairKey("lime", "a", "b"),
    );
    expect(buildPairKey("lime", "b", "a")).toBe(buildPairKey("lime", "a", "b"));
    expect(groupChat).not.toHaveProperty("pair");
  });

  it("a message goes to all participants except the sender, those who left and blocked users", () => {
    expect(selectRecipients(groupChat, "ann", noBlocks)).toEqual(["bob", "cleo"]);
    expect(selectRecipients(groupChat, "ann", new Set(["bob"]))).toEqual(["cleo"]);
    const afterLeaving = removeParticipant(groupChat, "cleo", now);
    expect(selectRecipients(afterLeaving, "ann", noBlocks)).toEqual(["bob"]);
    expect(() => selectRecipients(afterLeaving, "ann", new Set(["bob"]))).toThrow(
      expect.objectContaining({ code: "MESSAGE_BLOCKED" }),
    );
    expect(() =>
      selectRecipients(removeParticipant(afterLeaving, "bob", now), "ann", noBlocks),
    ).toThrow(expect.objectContaining({ code: "NOBODY_LEFT" }));
  });

  it("counts each participant's unread messages", () => {
    const unread = (conversation: typeof groupChat) =>
      conversation.participants.map((participant) => participant.unread);
    const afterTwoMessages = withMessage(
      withMessage(groupChat, "m1", ["bob", "cleo"], now),
      "m2",
      ["bob"],
      now,
    );
    expect([
      unread(afterTwoMessages),
      afterTwoMessages.activity,
      afterTwoMessages.version,
    ]).toEqual([[0, 2, 1], "m2", 3]);
    expect(unread(markRead(afterTwoMessages, "bob", 1, now))).toEqual([0, 1, 1]);
  });

  it("shows a participant whose data was erased as a former resident", () => {
    const afterLeaving = removeParticipant(groupChat, "bob", now, { forget: true });
    expect(afterLeaving.participants[1]).toEqual({ userId: null, left: true, unread: 0 });
    const ann = withName(newPerson("ann"), "Ann", 1);
    expect(
      viewConversation(afterLeaving, new Map([["ann", ann]]), "ann").participants,
    ).toEqual([
      { userId: "ann", name: "Ann", left: false },
      { userId: null, name: "Former resident", left: true },
      { userId: "cleo", name: "", left: false },
    ]);
  });
});

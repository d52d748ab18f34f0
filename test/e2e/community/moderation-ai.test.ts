/** Tests how AI verdicts and summaries affect posts, comments and messages, through the REST API. */

import { describe, expect, it } from "@jest/globals";
import { setUpModeration } from "../../support/fixtures/moderation.ts";

const { all, rest, ann, bob, manager, post, see, caseOf, decide, aiSays } =
  await setUpModeration();

describe("AI moderation and summaries", () => {
  it("a post, comment or message that the AI flags is hidden from others until a moderator approves it", async () => {
    const { id } = await post(ann);
    const { id: commentId } = (
      await rest.ok(201, rest.as(ann).post(`/posts/${id}/comments`, { body: "Grr." }))
    ).body;
    const talk = (
      await rest.ok(
        201,
        rest.as(ann).post("/conversations", { participantIds: [bob.id] }),
      )
    ).body;
    const path = `/conversations/${talk.id}/messages`;
    const { id: messageId } = (
      await rest.ok(201, rest.as(ann).post(path, { body: "Grr." }))
    ).body;
    await aiSays("comment", commentId, true);
    await caseOf(commentId);
    const thread = await rest.as(bob).get(`/posts/${id}/comments`);
    expect(thread.body.items[0]).toMatchObject({
      id: commentId,
      status: "hidden",
      body: null,
    });
    expect((await rest.as(ann).get(`/posts/${id}/comments`)).body.items[0].body).toBe(
      "Grr.",
    );
    await aiSays("message", messageId, true);
    const found = await caseOf(messageId);
    expect((await rest.as(bob).get(path)).body.items[0]).toMatchObject({
      status: "hidden",
      body: null,
    });
    expect((await rest.as(ann).get(path)).body.items[0].body).toBe("Grr.");
    await rest.ok(200, decide(manager, found.id, "approved"));
    expect((await rest.as(bob).get(path)).body.items[0]).toMatchObject({
      status: "visible",
      body: "Grr.",
    });
    await aiSays("post", id, true);
    expect(await caseOf(id)).toMatchObject({ source: "ai", reasons: ["threat"] });
    expect((await rest.as(bob).get(`/posts/${id}`)).status).toBe(404);
    const steps = await all.eventsOf(commentId, "comment.status_changed");
    expect(steps[0]).toMatchObject({ to: "hidden", actorId: "system:ai" });
  });

  it("the built-in moderation rules hide a threatening post, but not a harmless one", async () => {
    const { id: friendly } = await post(ann, { body: "The laundry smells of roses." });
    const { id } = await post(ann, {
      body: "I will kill you if your bike stands here again.",
    });
    expect(await caseOf(id)).toMatchObject({
      source: "ai",
      reasons: ["threat"],
      score: 0,
    });
    expect((await rest.as(bob).get(`/posts/${id}`)).status).toBe(404);
    expect((await see(bob, friendly)).status).toBe("visible");
  });

  it("ignores an AI verdict on an older revision, or one that contradicts a moderator", async () => {
    const { id } = await post(ann);
    await rest.ok(200, rest.as(ann).patch(`/posts/${id}`, { body: "Harmless." }));
    await aiSays("post", id, true, 1);
    await aiSays("post", id, false, 2);
    const { id: next } = await post(ann);
    await aiSays("post", next, true);
    await rest.ok(200, decide(manager, (await caseOf(next)).id, "approved"));
    await aiSays("post", next, true);
    const { id: last } = await post(ann);
    await aiSays("post", last, true);
    await caseOf(last);
    expect((await see(bob, id)).status).toBe("visible");
    expect((await see(bob, next)).status).toBe("visible");
  });

  it("a thread's summary is removed when the post is edited, or a summarised comment is edited or deleted", async () => {
    const { id } = await post(ann);
    const { id: commentId } = (
      await rest.ok(201, rest.as(bob).post(`/posts/${id}/comments`, { body: "Yes." }))
    ).body;
    const publishSummary = (summary: string, source = commentId, revision = 1) =>
      all.broker.backbone
        .store("ai", { actorId: "system:ai" })
        .inTransaction(async (tx) => {
          const sources = [{ type: "comment" as const, id: source }];
          const about = {
            subject: { type: "post" as const, id },
            revision,
            provider: "test",
            model: "test",
          };
          tx.publish("ai.summary_ready", { ...about, summary, sources });
        });
    const waitForSummary = (text: string | null) =>
      rest.whenSettled(
        async () => ((await see(bob, id)).summary?.text ?? null) === text,
        `the summary ${text}`,
      );
    await publishSummary("They agree.");
    await waitForSummary("They agree.");
    expect((await see(bob, id)).summary.sources).toEqual([
      { type: "comment", id: commentId },
    ]);
    await rest.ok(204, rest.as(bob).delete(`/comments/${commentId}`));
    await waitForSummary(null);
    const { id: next } = (
      await rest.ok(201, rest.as(bob).post(`/posts/${id}/comments`, { body: "No." }))
    ).body;
    await publishSummary("Made before the removal.", commentId);
    await publishSummary("They disagree.", next);
    await waitForSummary("They disagree.");
    await rest.ok(200, rest.as(bob).patch(`/comments/${next}`, { body: "Perhaps." }));
    await waitForSummary(null);
    await publishSummary("Once more.", next);
    await waitForSummary("Once more.");
    await rest.ok(200, rest.as(ann).patch(`/posts/${id}`, { body: "Another." }));
    await waitForSummary(null);
  });
});

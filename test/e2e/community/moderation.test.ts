/** Tests content flags, their weights, and moderators' decisions through the REST API. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Body } from "#harness/product";
import { setUpModeration } from "../../support/fixtures/moderation.ts";

const {
  all,
  rest,
  ann,
  bob,
  manager,
  cleo,
  deputy,
  post,
  flag,
  see,
  caseOf,
  decide,
  aiSays,
} = await setUpModeration();

describe("content flags", () => {
  it("a user can have one open flag per post, and can't flag their own or an unknown post", async () => {
    const { id } = await post(ann);
    const first = await flag(bob, id);
    expect(first).toMatchObject({
      status: 201,
      body: { contentType: "post", contentId: id, status: "open" },
    });
    expect(first.headers.get("location")).toBe(`/api/v1/flags/${first.body.id}`);
    expect(await flag(bob, id, "hate")).toMatchObject({
      status: 409,
      body: { code: "ALREADY_FLAGGED" },
    });
    expect(await flag(ann, id)).toMatchObject({
      status: 409,
      body: { code: "OWN_CONTENT" },
    });
    expect((await flag(bob, newId())).status).toBe(404);
    expect((await flag(bob, id, "because")).status).toBe(422);
    const [event] = await all.eventsOf(id, "content.flagged");
    expect(event).toMatchObject({
      contentType: "post",
      contentId: id,
      reporterId: bob.id,
      reason: "spam",
      score: 1,
    });
  });

  it("ten concurrent flags from one user count once", async () => {
    const { id } = await post(ann);
    const answers = await Promise.all(Array.from({ length: 10 }, () => flag(bob, id)));
    expect(answers.map(({ status }) => status).sort()).toEqual([
      201,
      ...Array(9).fill(409),
    ]);
    expect((await caseOf(id)).score).toBe(1);
  });

  it("enough flags from different users hide a post from everyone but its author and moderators", async () => {
    const { id } = await post(ann);
    const people = await Promise.all(
      ["Eve", "Fay", "Gus", "Hal"].map((name) => all.moveIn(name)),
    );
    const answers = await Promise.all([bob, ...people].map((person) => flag(person, id)));
    expect(answers.map(({ status }) => status)).toEqual([201, 201, 201, 201, 201]);
    expect((await rest.as(cleo).get(`/posts/${id}`)).status).toBe(404);
    expect(await see(ann, id)).toMatchObject({ status: "hidden", body: "The cellar." });
    expect(await see(manager, id)).toMatchObject({ status: "hidden" });
    const feed = await rest.as(cleo).get("/posts?limit=100");
    expect(feed.body.items.map((one: Body) => one.id)).not.toContain(id);
    const found = await caseOf(id);
    expect(found).toMatchObject({
      score: 5,
      source: "flags",
      reasons: ["spam"],
      content: { title: "Bikes" },
    });
    const [step] = await all.eventsOf(id, "post.status_changed");
    expect(step).toMatchObject({
      from: "visible",
      to: "hidden",
      actorId: "system:flags",
    });
    const [opened] = await all.eventsOf(found.id, "moderation_case.created");
    expect(opened).toMatchObject({ caseId: found.id, contentId: id });
  });

  it("one flag from a staff member hides a post, and a flag's outcome is visible only to the user who raised it", async () => {
    const { id } = await post(ann);
    const { body } = await rest.ok(201, flag(all.staff, id, "violence"));
    expect((await see(manager, id)).status).toBe("hidden");
    await rest.ok(200, decide(manager, (await caseOf(id)).id, "approved"));
    expect(await see(bob, id)).toMatchObject({ status: "visible" });
    expect((await rest.as(all.staff).get(`/flags/${body.id}`)).body.status).toBe(
      "dismissed",
    );
    expect((await rest.as(bob).get(`/flags/${body.id}`)).status).toBe(404);
    expect((await rest.as(all.staff).get("/flags?limit=1")).body.items[0].id).toBe(
      body.id,
    );
  });

  it("flags don't hide a post that a moderator has approved, until its text changes", async () => {
    const { id } = await post(ann);
    await rest.ok(201, flag(all.staff, id, "hate"));
    await rest.ok(200, decide(manager, (await caseOf(id)).id, "approved"));
    await rest.ok(201, flag(all.staff, id, "hate"));
    expect((await see(bob, id)).status).toBe("visible");
    await rest.ok(200, decide(manager, (await caseOf(id)).id, "approved"));
    await rest.ok(200, rest.as(ann).patch(`/posts/${id}`, { body: "Something else." }));
    await rest.ok(201, flag(all.staff, id, "hate"));
    expect((await rest.as(bob).get(`/posts/${id}`)).status).toBe(404);
  });

  it("neither flags nor the AI hide an emergency post", async () => {
    const { id } = await post(manager, { kind: "emergency", title: "Gas" });
    await rest.ok(201, flag(all.staff, id, "violence"));
    await aiSays("post", id, true);
    const found = await rest.whenSettled(async () => {
      const one = await caseOf(id);
      return one.reasons.includes("threat") ? one : undefined;
    }, "AI's reason in the case");
    expect(found.reasons.sort()).toEqual(["threat", "violence"]);
    expect((await see(bob, id)).status).toBe("visible");
  });
});

describe("moderator decisions", () => {
  const createHiddenPost = async (): Promise<{ id: string; case: Body }> => {
    const { id } = await post(ann);
    await rest.ok(201, flag(all.staff, id, "hate"));
    return { id, case: await caseOf(id) };
  };

  it.each([
    ["approved", "visible", "dismissed"],
    ["rejected", "hidden", "upheld"],
    ["removed", "removed", "upheld"],
  ])(
    "the moderator's decision %s sets the content's status to %s and the status of its flags to %s",
    async (decision, status, flags) => {
      const one = await createHiddenPost();
      const decided = await rest
        .as(manager)
        .post(`/moderation/cases/${one.case.id}/decision`, { decision, note: "So." });
      expect(decided).toMatchObject({
        status: 200,
        body: { status: decision, decidedBy: manager.id, note: "So." },
      });
      expect((await see(ann, one.id)).status).toBe(status);
      const { items } = (await rest.as(all.staff).get("/flags?limit=1")).body;
      expect(items[0]).toMatchObject({ contentId: one.id, status: flags });
      const steps = await all.eventsOf(one.id, "post.status_changed", 2);
      expect(steps).toContainEqual(
        expect.objectContaining({ to: status, actorId: manager.id }),
      );
    },
  );

  it("the author of a rejected post learns the decision and the note for her, but not the managers' note", async () => {
    const one = await createHiddenPost();
    expect((await see(ann, one.id)).review).toMatchObject({ status: "pending" });
    const decision = {
      decision: "rejected",
      note: "Her third.",
      noteForAuthor: "No insults.",
    };
    await rest.ok(
      200,
      rest.as(manager).post(`/moderation/cases/${one.case.id}/decision`, decision),
    );
    await rest.settled();
    const hiddenPost = await see(ann, one.id);
    expect(hiddenPost.review).toMatchObject({
      status: "rejected",
      noteForAuthor: "No insults.",
    });
    const { items } = (await rest.as(ann).get("/notifications")).body;
    expect(items.filter(({ subject }) => subject?.id === one.id)).toMatchObject([
      {
        title: "Your post is hidden by the management",
        body: expect.stringMatching(/No insults\..*If you edit/s),
      },
      { title: "Your post is hidden until it is reviewed" },
    ]);
    expect(JSON.stringify([hiddenPost, items])).not.toContain("Her third.");
  });

  it("a rejection can be undone, unless the author has edited the text since", async () => {
    const undo = (one) =>
      rest.as(manager).post(`/moderation/cases/${one.case.id}/undo`, {});
    const [edited, mistaken] = [await createHiddenPost(), await createHiddenPost()];
    expect((await undo(mistaken)).body.code).toBe("CASE_NOT_UNDOABLE");
    for (const one of [edited, mistaken])
      await rest.ok(200, decide(manager, one.case.id, "rejected"));
    await rest.ok(200, rest.as(ann).patch(`/posts/${edited.id}`, { body: "Worse." }));
    expect((await undo(edited)).body.code).toBe("CASE_NOT_UNDOABLE");
    expect((await undo(mistaken)).body.status).toBe("approved");
    expect((await see(bob, mistaken.id)).status).toBe("visible");
    expect((await rest.as(all.staff).get("/flags?limit=2")).body.items).toMatchObject([
      { status: "dismissed" },
      { status: "upheld" },
    ]);
  });

  it("only one of two concurrent decisions succeeds, and the other gets 409", async () => {
    for (let n = 0; n < 5; n++) {
      const one = await createHiddenPost();
      const answers = await Promise.all([
        decide(manager, one.case.id, "approved"),
        decide(deputy, one.case.id, "removed"),
      ]);
      expect(answers.map(({ status }) => status).sort()).toEqual([200, 409]);
      const winner = answers.find(({ status }) => status === 200)?.body;
      expect((await see(ann, one.id)).status).toBe(
        winner.status === "approved" ? "visible" : "removed",
      );
    }
  });

  it("a decision with If-Match gets 412 if a flag was added meanwhile", async () => {
    const one = await createHiddenPost();
    const tag = { "if-match": `"${one.case.version}"` };
    await rest.ok(201, flag(deputy, one.id, "spam"));
    expect((await decide(manager, one.case.id, "approved", tag)).status).toBe(412);
    const now = { "if-match": `"${(await caseOf(one.id)).version}"` };
    expect((await decide(manager, one.case.id, "approved", now)).status).toBe(200);
    expect(await decide(deputy, one.case.id, "removed")).toMatchObject({
      status: 409,
      body: { code: "CASE_DECIDED" },
    });
  });

  it("editing a rejected post sends it to moderation again, and it stays hidden until a moderator approves it", async () => {
    const one = await createHiddenPost();
    await rest.ok(200, decide(manager, one.case.id, "rejected"));
    await rest.ok(200, rest.as(ann).patch(`/posts/${one.id}`, { body: "Friendlier." }));
    const again = await caseOf(one.id);
    expect(again).toMatchObject({
      source: "revision",
      revision: 2,
      content: { body: "Friendlier." },
    });
    expect((await rest.as(bob).get(`/posts/${one.id}`)).status).toBe(404);
    await rest.ok(200, decide(manager, again.id, "approved"));
    expect(await see(bob, one.id)).toMatchObject({
      status: "visible",
      body: "Friendlier.",
    });
  });

  it("if an edit causes a post to be hidden, the response already says so, and no mention event is published", async () => {
    const one = await createHiddenPost();
    await rest.ok(200, decide(manager, one.case.id, "approved"));
    // An approved post stays visible despite this flag, until its text changes.
    await rest.ok(201, flag(all.staff, one.id, "hate"));
    const { body } = await rest.ok(
      200,
      rest
        .as(ann)
        .patch(`/posts/${one.id}`, { body: "Worse than before.", mentions: [bob.id] }),
    );
    expect(body).toMatchObject({ status: "hidden", revision: 2 });
    expect((await see(ann, one.id)).version).toBe(body.version);
    const [updated] = await all.eventsOf(one.id, "post.updated");
    const steps = await all.eventsOf(one.id, "post.status_changed", 3);
    // The versions show that the edit came before the hiding.
    expect(Math.max(...steps.map(({ version }) => Number(version)))).toBeGreaterThan(
      Number(updated?.version),
    );
    // Waits for a later mention's event, because any mention event of the edit would have been logged by then.
    const later = await post(ann, { mentions: [bob.id] });
    await all.eventsOf(later.id, "mention.created");
    expect(await all.eventsOf(one.id, "mention.created", 0)).toEqual([]);
  });

  it("a pending moderation case is closed when the author deletes the post", async () => {
    const one = await createHiddenPost();
    expect((await rest.as(ann).delete(`/posts/${one.id}`)).status).toBe(204);
    const closed = await caseOf(one.id, "removed");
    expect(closed).toMatchObject({
      id: one.case.id,
      decidedBy: ann.id,
      note: "Removed by its author.",
    });
    expect((await rest.as(all.staff).get("/flags?limit=1")).body.items[0].status).toBe(
      "lapsed",
    );
  });
});

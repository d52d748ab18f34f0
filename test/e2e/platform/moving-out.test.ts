/**
 * Tests moving out and account deletion across services, through the REST API: which access ends, and what stays
 * readable.
 */
import { describe, expect, it } from "@jest/globals";
import { createContent, moveInAndOut } from "#harness/leaving";
import { createCommunityFixture } from "#harness/neighbours";
import { type Body, createProductWorld, type Person } from "#harness/product";
import { setUp } from "../../support/fixtures/set-up.ts";

const MAX_ACCESS_END_MS = 1_000;

const { world, all, rest, bob, manager } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const all = await createCommunityFixture(world);
  const { rest, bob, manager } = all;
  return { world, all, rest, bob, manager };
});

describe("leaving a building", () => {
  const fetchStatus = async (person: Person, path: string): Promise<number> =>
    (await rest.as(person).get(path)).status;

  it("moving out ends access to the building within a second, even for an existing token", async () => {
    const {
      person: ann,
      ticket,
      post,
      talk,
      allowedMs,
    } = await moveInAndOut(all, "Anna");
    expect(allowedMs).toBeLessThanOrEqual(MAX_ACCESS_END_MS);
    for (const [path, body] of [
      ["/posts", { buildingId: all.buildingId, title: "Still here", body: "?" }],
      [`/posts/${post.id}/comments`, { body: "?" }],
      [`/conversations/${talk.id}/messages`, { body: "?" }],
      [
        "/tickets",
        { unitId: all.unitId, category: "other", title: "?", description: "?" },
      ],
    ] as const)
      expect([path, (await rest.as(ann).post(path, body)).status]).toEqual([path, 404]);
    expect((await rest.as(ann).get("/posts")).body.items).toEqual([]);
    expect((await rest.as(ann).get("/conversations")).body.items).toEqual([]);
    // Ann can still read her own ticket.
    expect((await rest.as(ann).get(`/tickets/${ticket.id}`)).body).toMatchObject({
      id: ticket.id,
      title: "A tap",
    });
    const { body } = await rest.ok(200, rest.as(ann).get("/users/me/export"));
    expect(body.services.community.posts).toMatchObject([
      { id: post.id, body: "I am new here." },
    ]);
    expect(body.services.community.messages).toMatchObject([{ body: "Hi Bob." }]);
  });

  it("moving out removes the user from conversations and mentions, and shows them as a former resident", async () => {
    const ann = await all.moveIn("Berta");
    const { ticket, post, comment, talk } = await createContent(all, ann);
    await rest.moveOut(ann);
    const left = await rest.whenSettled(async () => {
      const { body } = await rest.as(bob).get(`/conversations/${talk.id}`);
      return body.participants.some((one: Body) => one.left) ? body : undefined;
    }, "the conversation without her");
    expect(left.participants).toContainEqual({
      userId: null,
      name: "Former resident",
      left: true,
    });
    expect(
      (await rest.as(bob).get(`/conversations/${talk.id}/messages`)).body.items,
    ).toMatchObject([{ body: "Hi Bob.", senderId: null, senderName: "Former resident" }]);
    expect(
      await rest
        .as(bob)
        .post(`/conversations/${talk.id}/messages`, { body: "Are you gone?" }),
    ).toMatchObject({
      status: 409,
      body: { code: "NOBODY_LEFT" },
    });
    const former = { authorId: null, authorName: "Former resident" };
    expect((await rest.as(bob).get(`/posts/${post.id}`)).body).toMatchObject({
      ...former,
      body: "I am new here.",
    });
    expect(
      (await rest.as(bob).get(`/posts/${post.id}/comments`)).body.items,
    ).toMatchObject([{ ...former, id: comment.id }]);
    const members = (await rest.as(bob).get("/members?limit=100")).body.items.map(
      ({ userId }: Body) => userId,
    );
    expect(members).not.toContain(ann.id);
    const mention = await rest
      .as(bob)
      .post("/posts", { title: "T", body: "B", mentions: [ann.id] });
    expect(mention).toMatchObject({ status: 422, body: { code: "MENTION_UNKNOWN" } });
    expect(
      (await rest.as(bob).post("/conversations", { participantIds: [ann.id] })).body.code,
    ).toBe("PERSON_UNKNOWN");
    await rest.settled();
    expect((await rest.as(manager).get(`/tickets/${ticket.id}`)).body.reporterLeft).toBe(
      true,
    );
  });

  it("moving back in restores the user's name on their posts, but not their old conversation", async () => {
    const ann = await all.moveIn("Carla");
    const { post, talk } = await createContent(all, ann);
    await rest.moveOut(ann);
    expect(await fetchStatus(ann, `/posts/${post.id}`)).toBe(404);
    await rest.whenSettled(
      async () =>
        (await rest.as(bob).get(`/conversations/${talk.id}`)).body.participants.some(
          (one: Body) => one.left,
        ),
      "the conversation without her",
    );
    await rest.moveIn(ann, manager, all.unitId);
    await all.isKnown(ann);
    await rest.settled();
    expect(await fetchStatus(ann, `/posts/${post.id}`)).toBe(200);
    expect((await rest.as(bob).get(`/posts/${post.id}`)).body).toMatchObject({
      authorId: ann.id,
      authorName: "Carla",
    });
    expect(await fetchStatus(ann, `/conversations/${talk.id}`)).toBe(404);
    const fresh = await rest.ok(
      201,
      rest.as(bob).post("/conversations", { participantIds: [ann.id] }),
    );
    expect(fresh.body.id).not.toBe(talk.id);
    await rest.ok(
      201,
      rest
        .as(ann)
        .post(`/conversations/${fresh.body.id}/messages`, { body: "Here I am." }),
    );
  });

  it("losing the staff role also removes the user from conversations", async () => {
    const { staff } = all;
    const talk = (
      await rest.ok(
        201,
        rest.as(staff).post("/conversations", { participantIds: [bob.id] }),
      )
    ).body;
    await rest.ok(
      204,
      rest
        .as(all.admin)
        .delete(`/users/${staff.id}/roles/staff?buildingId=${all.buildingId}`),
    );
    await rest.renew(staff);
    expect(await fetchStatus(staff, `/conversations/${talk.id}`)).toBe(404);
    await rest.whenSettled(
      async () =>
        (await rest.as(bob).get(`/conversations/${talk.id}`)).body.participants.some(
          (one: Body) => one.left,
        ),
      "the conversation without him",
    );
  });

  it("deleting the account erases the user's name and id from community data, but their posts stay readable", async () => {
    const ann = await all.moveIn("Dorothea");
    const { post, comment, talk } = await createContent(all, ann);
    const taken = (
      await rest.ok(
        201,
        rest.as(ann).post("/posts", { title: "Taken back", body: "Secret words." }),
      )
    ).body;
    await rest.ok(
      200,
      rest.as(ann).patch(`/posts/${post.id}`, { body: "I was new here." }),
    );
    await rest.ok(204, rest.as(ann).delete(`/posts/${taken.id}`));
    const theirs = (
      await rest.ok(
        201,
        rest.as(bob).post("/posts", { title: "T", body: "B", mentions: [ann.id] }),
      )
    ).body;
    await rest.ok(
      201,
      rest.as(ann).post(`/posts/${theirs.id}/flags`, { reason: "spam" }),
    );
    await rest.ok(200, rest.as(ann).call("PUT", `/blocks/${all.ann.id}`));
    const { body } = await rest.ok(200, rest.as(ann).get("/users/me/export"));
    const own = body.services.community;
    expect(own.posts.map(({ body: text }: Body) => text).sort()).toEqual([
      "I was new here.",
      "Secret words.",
    ]);
    expect(own.revisions).toMatchObject([{ revision: 1, body: "I am new here." }]);
    expect(
      [own.comments, own.messages, own.conversations, own.flags, own.blocks].map(
        (list) => list.length,
      ),
    ).toEqual([1, 1, 1, 1, 1]);
    await rest.ok(204, rest.as(ann).delete("/users/me"));
    const former = { authorId: null, authorName: "Former resident" };
    await rest.settled();
    expect((await rest.as(bob).get(`/posts/${post.id}`)).body.authorId).toBeNull();
    expect((await rest.as(bob).get(`/posts/${post.id}`)).body).toMatchObject({
      ...former,
      body: "I was new here.",
    });
    expect(
      (await rest.as(bob).get(`/posts/${post.id}/comments`)).body.items,
    ).toMatchObject([{ ...former, id: comment.id }]);
    expect((await rest.as(bob).get(`/posts/${theirs.id}`)).body.mentions).toEqual([]);
    expect(
      (await rest.as(bob).get(`/conversations/${talk.id}/messages`)).body.items,
    ).toMatchObject([{ senderId: null, body: "Hi Bob." }]);
    // The user's id may remain only in the records that mark the account as deleted.
    const db = world.client.db(`${world.env.DB_PREFIX}_community`);
    const found: string[] = [];
    for (const collection of await db.collections()) {
      if (["outbox", "inbox", "idempotency"].includes(collection.collectionName))
        continue;
      const text = JSON.stringify(await collection.find().toArray());
      for (const secret of [ann.id, "Dorothea", ann.email, "Secret words"])
        if (text.includes(secret)) found.push(`${collection.collectionName}: ${secret}`);
    }
    expect(found.filter((one) => !one.startsWith("erased"))).toEqual([
      `people: ${ann.id}`,
    ]);
  });
});

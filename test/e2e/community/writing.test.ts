/** Tests writing posts and comments through the REST API: edits, removal, mentions, and HTML in texts. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { setUpCommunity } from "../../support/fixtures/community.ts";

const { rest, manager, staff, ann, bob, eventsOf, stranger, post, comment, ids } =
  await setUpCommunity();

describe("community", () => {
  describe("edits and removal", () => {
    it("only the author can edit, and an edit keeps the old revision and publishes post.updated", async () => {
      const { id } = await post(ann);
      const changed = await rest
        .as(ann)
        .patch(`/posts/${id}`, { body: "There is room again." }, { "if-match": '"1"' });
      expect(changed).toMatchObject({
        status: 200,
        body: { revision: 2, version: 2, body: "There is room again." },
      });
      expect(changed.body.editedAt).not.toBeNull();
      expect(
        (await rest.as(ann).patch(`/posts/${id}`, { title: "?" }, { "if-match": '"1"' }))
          .status,
      ).toBe(412);
      for (const person of [bob, manager])
        expect(
          await rest.as(person).patch(`/posts/${id}`, { title: "Mine" }),
        ).toMatchObject({
          status: 403,
          body: { code: "AUTHOR_ONLY" },
        });
      const old = await rest.ok(200, rest.as(manager).get(`/posts/${id}/revisions`));
      expect(old.body.items).toMatchObject([
        { revision: 1, title: "Bikes", body: "The cellar is full." },
      ]);
      expect((await rest.as(bob).get(`/posts/${id}/revisions`)).status).toBe(403);
      const [event] = await eventsOf(id, "post.updated");
      expect(event).toMatchObject({
        postId: id,
        revision: 2,
        version: 2,
        body: "There is room again.",
        authorId: ann.id,
      });
      const { id: commentId } = await comment(bob, id, "Good.");
      await rest.ok(
        200,
        rest.as(bob).patch(`/comments/${commentId}`, { body: "Very good." }),
      );
      const earlier = await rest.ok(
        200,
        rest.as(bob).get(`/comments/${commentId}/revisions`),
      );
      expect(earlier.body.items).toMatchObject([
        { revision: 1, title: null, body: "Good." },
      ]);
      expect(
        (await rest.as(ann).patch(`/comments/${commentId}`, { body: "Bad." })).status,
      ).toBe(403);
    });

    it("a removed post or comment is served as an empty placeholder, and the post leaves the feed", async () => {
      const { id } = await post(ann, {
        title: "A canary of a title",
        body: "A canary of a text",
      });
      const { id: commentId } = await comment(bob, id, "A canary of a comment");
      expect((await rest.as(ann).delete(`/comments/${commentId}`)).status).toBe(403);
      expect((await rest.as(bob).delete(`/comments/${commentId}`)).status).toBe(204);
      const thread = await rest.ok(200, rest.as(ann).get(`/posts/${id}/comments`));
      expect(thread.body.items).toMatchObject([
        { id: commentId, status: "removed", body: null, authorId: null },
      ]);
      expect((await rest.as(bob).delete(`/posts/${id}`)).status).toBe(403);
      expect((await rest.as(ann).delete(`/posts/${id}`)).status).toBe(204);
      const gone = await rest.ok(200, rest.as(bob).get(`/posts/${id}`));
      expect(gone.body).toMatchObject({
        status: "removed",
        title: null,
        body: null,
        authorId: null,
      });
      expect(JSON.stringify([gone.body, thread.body])).not.toContain("canary");
      expect(await ids(bob)).not.toContain(id);
      const again = [
        rest.as(ann).delete(`/posts/${id}`),
        rest.as(ann).patch(`/posts/${id}`, { body: "Back." }),
        rest.as(bob).post(`/posts/${id}/comments`, { body: "Where?" }),
        rest.as(bob).post(`/posts/${id}/flags`, { reason: "spam" }),
      ];
      for (const { status, body } of await Promise.all(again))
        expect([status, body.code]).toEqual([409, "CONTENT_REMOVED"]);
      const [step] = await eventsOf(id, "post.status_changed");
      expect(step).toMatchObject({ from: "visible", to: "removed", actorId: ann.id });
    });

    it("a repeated request with the same idempotency key creates only one post", async () => {
      const headers = { "idempotency-key": newId() };
      const send = () =>
        rest.as(ann).post("/posts", { title: "Once", body: "Only." }, headers);
      const [first, second] = [await send(), await send()];
      expect([first.status, second.status, second.body.id]).toEqual([
        201,
        201,
        first.body.id,
      ]);
      expect(second.headers.get("idempotency-replayed")).toBe("true");
      expect(first.headers.get("location")).toBe(`/api/v1/posts/${first.body.id}`);
    });
  });

  describe("mentions", () => {
    it("a mention event lists the mentioned users except the author; after an edit it lists only newly mentioned users", async () => {
      const { id } = await post(ann, { mentions: [bob.id, ann.id] });
      const [event] = await eventsOf(id, "mention.created");
      expect(event).toMatchObject({
        contentType: "post",
        contentId: id,
        postId: id,
        authorId: ann.id,
        userIds: [bob.id],
      });
      await rest.ok(
        200,
        rest.as(ann).patch(`/posts/${id}`, { mentions: [bob.id, staff.id] }),
      );
      const all = await eventsOf(id, "mention.created", 2);
      expect(all.map(({ userIds }) => userIds)).toEqual(
        expect.arrayContaining([[bob.id], [staff.id]]),
      );
      const { id: commentId } = await comment(bob, id, "@Ann look", {
        mentions: [ann.id],
      });
      const [answer] = await eventsOf(commentId, "mention.created");
      expect(answer).toMatchObject({
        contentType: "comment",
        contentId: commentId,
        postId: id,
        userIds: [ann.id],
      });
    });

    it("rejects a mention of an outsider, an unknown user, or a user who may not see the post", async () => {
      const send = (mentions: string[], more: object = {}) =>
        rest.as(ann).post("/posts", { title: "T", body: "B", mentions, ...more });
      for (const wrong of [stranger.id, newId()])
        expect(await send([bob.id, wrong])).toMatchObject({
          status: 422,
          body: { code: "MENTION_UNKNOWN", errors: [{ path: "/mentions/1" }] },
        });
      const forStaff = { audience: { type: "role", roles: ["staff"] } };
      expect((await send([bob.id], forStaff)).status).toBe(422);
      expect((await send([staff.id], forStaff)).status).toBe(201);
    });

    it("a mention of a user who has blocked the author is accepted, but left out of the mention event", async () => {
      await rest.ok(200, rest.as(bob).call("PUT", `/blocks/${ann.id}`));
      const { id } = await post(ann, { mentions: [bob.id, staff.id] });
      const [event] = await eventsOf(id, "mention.created");
      expect(event.userIds).toEqual([staff.id]);
      expect((await rest.as(bob).delete(`/blocks/${ann.id}`)).status).toBe(204);
    });
  });

  describe("HTML and scripts in texts", () => {
    const xssPayloads = [
      "<script>alert(1)</script>",
      '"><img src=x onerror=alert(1)>',
      "<svg/onload=alert(1)>",
      "javascript:alert(1)",
      "{{constructor.constructor('alert(1)')()}}",
      "</title><script>alert(1)</script>",
      "%3Cscript%3E",
    ];

    it.each(xssPayloads)(
      "stores the text unchanged and serves it only as JSON: %s",
      async (text) => {
        const made = await rest.ok(
          201,
          rest.as(ann).post("/posts", { title: text, body: text }),
        );
        const { id } = made.body;
        await comment(ann, id, text);
        const answers = [
          made,
          await rest.as(bob).get(`/posts/${id}`),
          await rest.as(bob).get("/posts?limit=1"),
          await rest.as(bob).get(`/posts/${id}/comments`),
        ];
        for (const { headers, body } of answers) {
          expect(headers.get("content-type")).toBe("application/json; charset=utf-8");
          expect(headers.get("x-content-type-options")).toBe("nosniff");
          expect(headers.get("content-security-policy")).toContain("default-src 'none'");
          expect((body.items?.[0] ?? body).body).toBe(text);
        }
        // The response is JSON even if the client asks for HTML.
        const page = await rest.as(bob).get(`/posts/${id}`, { accept: "text/html" });
        expect(page.headers.get("content-type")).toBe("application/json; charset=utf-8");
      },
    );

    it("an error about a script in the URL is served as problem+json, not as HTML", async () => {
      const { status, headers } = await rest
        .as(bob)
        .get(`/posts/${encodeURIComponent("<script>alert(1)</script>")}`);
      expect(status).toBe(422);
      expect(headers.get("content-type")).toBe("application/problem+json; charset=utf-8");
      expect(headers.get("x-content-type-options")).toBe("nosniff");
    });
  });
});

/**
 * Tests files of posts, comments, messages and tickets through the REST API: visibility, links, range requests and
 * deletion.
 */
import { describe, expect, it } from "@jest/globals";
import sharp from "sharp";
import type { Body, Person } from "#harness/product";
import { FILES } from "../../../services/community/repository.ts";
import { copyUpTo } from "../../support/copies.ts";
import { newStaff, openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, rest, admin, manager, ann, bob, buildingId, unitId, photo } = await setUp(
  async (defer) => {
    const photo = await sharp({
      create: { width: 900, height: 600, channels: 3, background: "green" },
    })
      .withExif({ IFD0: { Make: "Camera" } })
      .jpeg()
      .toBuffer();
    const { world, rest, admin, buildingId, unitId, manager } = await openHouse(defer);
    const [ann, bob] = await Promise.all([
      rest.newPerson(admin, "Ann"),
      rest.newPerson(admin, "Bob"),
    ]);
    await Promise.all([
      rest.moveIn(ann, manager, unitId),
      rest.moveIn(bob, manager, unitId),
    ]);
    return { world, rest, admin, manager, ann, bob, buildingId, unitId, photo };
  },
);

describe("files", () => {
  const send = async (by: Person, content = photo): Promise<Body> =>
    (await rest.ok(201, rest.as(by).call("POST", "/files?name=yard.jpg", content))).body;
  const linksFor = async (by: Person, ...ids: string[]): Promise<Body[]> =>
    (await rest.ok(200, rest.as(by).post("/file-links", { ids }))).body.items;
  /** Fetches without a token, as an `<img>` does. */
  const open = (path: string, headers: Record<string, string> = {}) =>
    fetch(`${rest.url}${path}`, { headers });
  const measure = async (path: string) =>
    sharp(Buffer.from(await (await open(path)).arrayBuffer())).metadata();

  it("a post's attachment is visible to the post's readers, and deleting the attachment removes its content and links", async () => {
    const file = await send(ann);
    expect(await linksFor(bob, file.id)).toEqual([]);
    const sent = {
      buildingId,
      title: "The yard",
      body: "Look at it!",
      fileIds: [file.id],
    };
    expect((await rest.as(bob).post("/posts", sent)).body.code).toBe("FILE_UNKNOWN");
    const { body: post } = await rest.ok(201, rest.as(ann).post("/posts", sent));
    expect(post.files).toEqual([
      { id: file.id, name: "yard.jpg", type: "image/jpeg", bytes: file.bytes },
    ]);
    expect((await rest.as(ann).post("/posts", sent)).body.code).toBe("FILE_UNKNOWN");
    const [link] = await linksFor(bob, file.id);
    const small = await open(link.thumbnailUrl);
    expect([small.status, small.headers.get("content-type")]).toEqual([
      200,
      "image/webp",
    ]);
    expect(small.headers.get("cross-origin-resource-policy")).toBe("cross-origin");
    const { exif, width } = await sharp(
      Buffer.from(await small.arrayBuffer()),
    ).metadata();
    expect([exif, width]).toEqual([undefined, 480]);
    expect((await rest.as(bob).delete(`/files/${file.id}`)).status).toBe(404);
    await rest.ok(204, rest.as(manager).delete(`/files/${file.id}`));
    expect((await rest.as(bob).get(`/posts/${post.id}`)).body.files).toEqual([]);
    expect((await open(link.url)).status).toBe(404);
    const bytes = world.client
      .db(`${world.env.DB_PREFIX}_community`)
      .collection("files.files");
    await rest.settled();
    expect(await bytes.countDocuments({})).toBe(0);
  });

  it("a message's file is visible only to the participants, and to managers once the message is reported", async () => {
    const [one, two] = [await send(ann), await send(ann)];
    const { body: post } = await rest.ok(
      201,
      rest.as(bob).post("/posts", { buildingId, title: "Cake", body: "Hm." }),
    );
    const comment = { body: "Like this?", fileIds: [one.id] };
    expect(
      (await rest.ok(201, rest.as(ann).post(`/posts/${post.id}/comments`, comment))).body
        .files,
    ).toHaveLength(1);
    const talk = await rest.ok(
      201,
      rest.as(ann).post("/conversations", { buildingId, participantIds: [bob.id] }),
    );
    const message = { body: "For you alone.", fileIds: [two.id] };
    const sent = await rest.ok(
      201,
      rest.as(ann).post(`/conversations/${talk.body.id}/messages`, message),
    );
    const seen = async (by: Person) =>
      (await linksFor(by, one.id, two.id)).map(({ id }) => id).sort();
    expect(await seen(bob)).toEqual([one.id, two.id].sort());
    expect(await seen(manager)).toEqual([one.id]);

    const other = await send(ann);
    await rest.ok(
      201,
      rest.as(ann).post(`/conversations/${talk.body.id}/messages`, {
        body: "More.",
        fileIds: [other.id],
      }),
    );
    await rest.ok(
      201,
      rest.as(bob).post(`/messages/${sent.body.id}/flags`, { reason: "harassment" }),
    );
    expect(await linksFor(manager, two.id, other.id)).toMatchObject([{ id: two.id }]);
    expect(
      await linksFor(await newStaff(rest, admin, "Carl", buildingId), two.id),
    ).toEqual([]);
    await rest.ok(404, rest.as(manager).delete(`/files/${two.id}`));
  });

  it("a ticket attachment's link supports Range and conditional requests, and returns 404 after deletion", async () => {
    const sent = { unitId, category: "other", title: "A tap", description: "It drips." };
    const { body: ticket } = await rest.ok(201, rest.as(ann).post("/tickets", sent));
    const path = `/tickets/${ticket.id}/attachments`;
    const { body: file } = await rest.ok(
      201,
      rest.as(ann).call("POST", `${path}?name=tap.jpg`, photo),
    );
    const whole = Buffer.from(await (await open(file.url)).arrayBuffer());
    expect((await sharp(whole).metadata()).exif).toBeUndefined();
    const part = await open(file.url, { range: "bytes=10-19" });
    expect([part.status, part.headers.get("content-range")]).toEqual([
      206,
      `bytes 10-19/${file.bytes}`,
    ]);
    expect(Buffer.from(await part.arrayBuffer())).toEqual(whole.subarray(10, 20));
    expect((await open(file.url, { range: `bytes=${file.bytes}-` })).status).toBe(416);
    const tag = part.headers.get("etag") ?? "";
    expect((await open(file.url, { "if-none-match": tag })).status).toBe(304);
    expect(
      (await open(file.url, { range: "bytes=0-1", "if-range": '"old"' })).status,
    ).toBe(200);
    expect((await rest.as(bob).delete(`${path}/${file.id}`)).status).toBe(404);
    await rest.ok(204, rest.as(ann).delete(`${path}/${file.id}`));
    expect((await open(file.url)).status).toBe(404);
  });

  it("the start page shows a post's picture as a small square thumbnail", async () => {
    const fileIds = [(await send(ann)).id];
    const sent = { buildingId, title: "The gate", body: "Painted.", fileIds };
    await rest.ok(201, rest.as(ann).post("/posts", sent));
    const [{ coverUrl }] = (await rest.as(bob).get("/start")).body.posts;
    const { width, height, format } = await measure(coverUrl);
    expect([width, height, format]).toEqual([112, 112, "webp"]);
  });

  it("a manager can set, replace and remove a room's picture, which residents can see", async () => {
    const rooms = `/buildings/${buildingId}/resources`;
    const openingHours = [{ days: [1], from: "08:00", to: "20:00" }];
    const rules = { name: "Sauna", kind: "room", unit: "hour", openingHours };
    const { body: room } = await rest.ok(201, rest.as(manager).post(rooms, rules));
    const path = `/resources/${room.id}`;
    const put = (content: Buffer) =>
      rest.as(manager).call("PUT", `${path}/picture`, content);
    const readLink = async () => (await rest.as(bob).get(rooms)).body.items[0].pictureUrl;
    expect((await put(Buffer.from("no picture"))).body.code).toBe("PICTURE_UNREADABLE");
    expect(await readLink()).toBeUndefined();
    await rest.ok(200, put(photo));
    const first = await readLink();
    const { width, exif } = await measure(first);
    expect([width, exif]).toEqual([640, undefined]);
    await rest.ok(200, put(await sharp(photo).negate().toBuffer()));
    const { body: renamed } = await rest.as(manager).patch(path, { name: "Spa" });
    expect(renamed.pictureUrl.split(".")[0]).not.toBe(first.split(".")[0]);
    await rest.ok(204, rest.as(manager).delete(`${path}/picture`));
    expect([await readLink(), (await open(first)).status]).toEqual([undefined, 404]);
  });

  it("a user's avatar is visible to neighbours but not to outsiders, and is deleted with the account", async () => {
    const picture = (by: Person, content: Buffer) =>
      rest.as(by).call("PUT", "/users/me/avatar?name=me.jpg", content);
    const seenBy = async (by: Person): Promise<Body[]> =>
      (
        await rest.ok(
          200,
          rest.as(by).post("/avatar-links", { userIds: [ann.id, bob.id] }),
        )
      ).body.items;
    expect((await picture(bob, Buffer.from("no picture"))).body.code).toBe(
      "PICTURE_UNREADABLE",
    );
    await rest.ok(200, picture(bob, photo));
    const sam = await rest.newPerson(await rest.admin(), "Sam");
    expect(await seenBy(sam)).toEqual([]);
    const [link] = await seenBy(ann);
    expect(link.userId).toBe(bob.id);
    const shown = await open(link.url);
    const { width, height, exif } = await sharp(
      Buffer.from(await shown.arrayBuffer()),
    ).metadata();
    expect([shown.status, width, height, exif]).toEqual([200, 256, 256, undefined]);
    expect((await rest.as(bob).get("/users/me/export")).body.avatar).toMatch(
      /^data:image\/webp;base64,/,
    );
    await rest.ok(204, rest.as(bob).delete("/users/me"));
    expect([(await open(link.url)).status, await seenBy(ann)]).toEqual([404, []]);
  });

  it("the export of a resident who has moved out still has the photos of her posts", async () => {
    const cleo = await rest.newPerson(admin, "Cleo");
    await rest.moveIn(cleo, manager, unitId);
    const { id } = await send(cleo);
    const post = { buildingId, title: "The yard", body: "In bloom.", fileIds: [id] };
    await rest.ok(201, rest.as(cleo).post("/posts", post));
    await rest.moveOut(cleo);
    const { files } = (await rest.as(cleo).get("/users/me/export")).body.services
      .community;
    expect((await measure(files[0].url)).width).toBe(900);
  });

  it("a user with 50 uploads that are not attached to anything can't upload more until they attach one", async () => {
    const { id } = await send(manager);
    await copyUpTo(
      world,
      ["community", FILES],
      { ownerId: manager.id, subject: null },
      50,
    );
    const refused = await rest.as(manager).call("POST", "/files?name=yard.jpg", photo);
    expect([refused.status, refused.body.code]).toEqual([409, "TOO_MANY_FILES"]);
    const post = { buildingId, title: "The gate", body: "It is new.", fileIds: [id] };
    await rest.ok(201, rest.as(manager).post("/posts", post));
    await send(manager);
  });
});

/** Tests a building's documents through the REST API: who can read them, search, and revisions. */
import { describe, expect, it } from "@jest/globals";
import { type Body, type Person, PNG } from "#harness/product";
import { drawPdf } from "#shared/documents/pdf";
import {
  MAX_DOCUMENTS,
  MAX_REVISIONS,
} from "../../../services/residency/documents/model.ts";
import { DOCUMENTS } from "../../../services/residency/documents/store.ts";
import { copyUpTo } from "../../support/copies.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const pdf = (...pages: string[]): Promise<Buffer> =>
  drawPdf({ title: "Rules", language: "en" }, (sheet) => {
    for (const page of pages) sheet.addPage().font("regular").text(page);
  });

const { world, rest, manager, owner, tenant, stranger, buildingId } = await setUp(
  async (defer) => {
    const { world, rest, admin, buildingId, unitId, manager } = await openHouse(
      defer,
      {},
      { services: ["ai", "community", "search", "tickets"] },
    );
    const [owner, tenant, stranger] = await Promise.all(
      ["Olga", "Tom", "Sam"].map((name) => rest.newPerson(admin, name)) as [
        Promise<Person>,
        Promise<Person>,
        Promise<Person>,
      ],
    );
    await rest.moveIn(tenant, manager, unitId);
    await rest.moveIn(owner, manager, unitId);
    const [lived] = (await rest.as(owner).get("/residencies")).body.items;
    await rest.ok(
      200,
      rest.as(manager).patch(`/residencies/${lived.id}`, { relation: "owner" }),
    );
    return { world, rest, manager, owner, tenant, stranger, buildingId };
  },
);

describe("building documents", () => {
  const send = (by: Person, query: string, content: Buffer) =>
    rest.as(by).call("POST", `/buildings/${buildingId}/documents?${query}`, content);
  const searchIds = async (by: Person, q: string): Promise<string[]> =>
    (await rest.ok(200, rest.as(by).get(`/search?type=document&q=${q}`))).body.items.map(
      ({ id }: Body) => id,
    );
  const waitUntilSearchable = (by: Person, q: string, id: string) =>
    rest.whenSettled(
      async () => (await searchIds(by, q)).includes(id),
      `${q} to be found`,
    );
  const waitUntilTextExtracted = (id: string): Promise<Body> =>
    rest.whenSettled(async () => {
      const { body } = await rest.as(manager).get(`/documents/${id}`);
      return body.text === "waiting" ? undefined : body;
    }, "the file to be read");
  const listNotificationTitles = async (by: Person, id: string): Promise<string[]> =>
    (await rest.as(by).get("/notifications?limit=100")).body.items
      .filter(({ subject }: Body) => subject?.id === id)
      .map(({ title }: Body) => title);

  it("an uploaded PDF and each new revision of it can be found by full-text search, and residents are notified", async () => {
    const rules = await pdf(
      "Quiet from ten at night. ".repeat(900),
      "Drums are played in the laundry.",
    );
    const { body: made } = await rest.ok(
      201,
      send(manager, "title=House%20rules&kind=house_rules&name=a.txt", rules),
    );
    expect(made).toMatchObject({
      audience: "residents",
      text: "waiting",
      version: 1,
      file: { revision: 1 },
    });
    expect(made.file).toMatchObject({ name: "a.pdf", type: "application/pdf" });
    await waitUntilSearchable(tenant, "drums", made.id);
    expect(await waitUntilTextExtracted(made.id)).toMatchObject({
      text: "found",
      version: 2,
    });
    expect(await searchIds(stranger, "drums")).toEqual([]);
    await rest.settled();
    expect((await listNotificationTitles(tenant, made.id)).length).toBeGreaterThan(0);
    expect(await listNotificationTitles(tenant, made.id)).toEqual([
      "New document: House rules",
    ]);
    expect(await listNotificationTitles(manager, made.id)).toEqual([]);
    const file = await fetch(`${rest.url}${made.file.url}`);
    expect([file.status, Buffer.from(await file.arrayBuffer()).equals(rules)]).toEqual([
      200,
      true,
    ]);
    const asked = { buildingId, question: "Where are drums played?" };
    const { body: answer } = await rest.ok(
      200,
      rest.as(tenant).post("/ai/questions", asked),
    );
    expect(answer.sources).toEqual([
      expect.objectContaining({ type: "document", id: made.id }),
    ]);

    const shorter = await pdf("Trumpets are played on the roof.");
    const path = `/documents/${made.id}/revisions`;
    const stale = await rest
      .as(manager)
      .call("POST", `${path}?name=b.pdf`, shorter, { "if-match": '"1"' });
    expect(stale.status).toBe(412);
    const { body: next } = await rest.ok(
      201,
      rest.as(manager).call("POST", `${path}?name=b.pdf`, shorter),
    );
    expect(next).toMatchObject({
      id: made.id,
      text: "waiting",
      file: { revision: 2, name: "b.pdf" },
    });
    await waitUntilSearchable(tenant, "trumpets", made.id);
    expect(await searchIds(tenant, "drums")).toEqual([]);
    await rest.settled();
    expect(await listNotificationTitles(tenant, made.id)).toHaveLength(2);
    const { body: all } = await rest.ok(200, rest.as(tenant).get(path));
    expect(all.items.map(({ revision, name }: Body) => [revision, name])).toEqual([
      [2, "b.pdf"],
      [1, "a.pdf"],
    ]);

    await rest.ok(204, rest.as(manager).delete(`/documents/${made.id}`));
    expect((await rest.as(tenant).get(`/documents/${made.id}`)).status).toBe(404);
    expect((await fetch(`${rest.url}${made.file.url}`)).status).toBe(404);
    await rest.settled();
    expect(await searchIds(tenant, "trumpets")).toHaveLength(0);
    const bytes = world.client
      .db(`${world.env.DB_PREFIX}_residency`)
      .collection("files.files");
    await rest.settled();
    expect(await bytes.countDocuments({})).toBe(0);
  });

  it("a document for owners or managers is hidden from other users, and changing its audience takes effect", async () => {
    const owned = () => rest.as(owner).get(`/buildings/${buildingId}/documents`);
    const minutes = await pdf("The roof will be mended for ninety thousand.");
    const { body: made } = await rest.ok(
      201,
      send(manager, "title=Minutes&kind=minutes&audience=owners&name=m.pdf", minutes),
    );
    await waitUntilSearchable(owner, "ninety", made.id);
    await rest.settled();
    expect(await listNotificationTitles(owner, made.id)).toHaveLength(1);
    expect([
      await searchIds(tenant, "ninety"),
      await listNotificationTitles(tenant, made.id),
    ]).toEqual([[], []]);
    expect((await rest.as(tenant).get(`/documents/${made.id}`)).status).toBe(404);
    expect(
      (await rest.as(tenant).get(`/buildings/${buildingId}/documents`)).body.items,
    ).toEqual([]);
    expect((await owned()).body.items).toEqual([
      expect.objectContaining({ id: made.id }),
    ]);
    await waitUntilTextExtracted(made.id);
    const changes = { audience: "managers", title: "Minutes of May" };
    await rest.ok(200, rest.as(manager).patch(`/documents/${made.id}`, changes));
    expect((await owned()).body.items).toEqual([]);
    await rest.settled();
    expect(await searchIds(owner, "ninety")).toHaveLength(0);
    expect(await searchIds(manager, "ninety")).toEqual([made.id]);
  });

  it("accepts a picture without any text, rejects unsupported file types, and notifies nobody with `tell=false`", async () => {
    const { body: made } = await rest.ok(
      201,
      send(manager, "title=Plan&kind=other&tell=false&name=plan.png", PNG),
    );
    expect(made).toMatchObject({ text: "none", file: { type: "image/png" } });
    await waitUntilSearchable(tenant, "plan", made.id);
    expect(await listNotificationTitles(tenant, made.id)).toEqual([]);
    const page = Buffer.from("<html><script>1</script></html>");
    expect(
      (await send(manager, "title=Page&kind=other&name=a.pdf", page)).body.code,
    ).toBe("ATTACHMENT_TYPE");
    expect((await send(manager, "title=Plan&kind=novel&name=a.png", PNG)).status).toBe(
      422,
    );
    expect((await send(tenant, "title=Plan&kind=other&name=a.png", PNG)).status).toBe(
      403,
    );
  });

  const addPlan = () => send(manager, "title=Plan&kind=other&tell=false&name=a.png", PNG);

  it("rejects a new revision once a document has the maximum number of revisions", async () => {
    const { id } = (await rest.ok(201, addPlan())).body;
    await world.client
      .db(`${world.env.DB_PREFIX}_residency`)
      .collection(DOCUMENTS)
      .updateOne({ _id: id }, { $set: { "file.revision": MAX_REVISIONS - 1 } });
    const revise = () =>
      rest.as(manager).call("POST", `/documents/${id}/revisions?name=b.png`, PNG);
    expect((await rest.ok(201, revise())).body.file.revision).toBe(MAX_REVISIONS);
    expect((await rest.ok(409, revise())).body.code).toBe("DOCUMENT_REVISIONS_FULL");
  });

  it("rejects a new document while the building has the maximum number of documents", async () => {
    const { id } = (await rest.ok(201, addPlan())).body;
    await copyUpTo(world, ["residency", DOCUMENTS], { buildingId }, MAX_DOCUMENTS);
    expect((await rest.ok(409, addPlan())).body.code).toBe("BUILDING_DOCUMENTS_FULL");
    await rest.ok(204, rest.as(manager).delete(`/documents/${id}`));
    await rest.ok(201, addPlan());
  });
});

/** Tests uploading and downloading ticket attachments through the REST API. */
import { createHash, randomBytes } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { type ApiResponse, type Person, PNG } from "#harness/product";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const MB = 1024 * 1024;
const PDF_HEAD = Buffer.from("%PDF-1.7\n");
const ZIP = Buffer.from("504b0304140000000800", "hex");
const ELF = Buffer.concat([Buffer.from("7f454c4602010100", "hex"), Buffer.alloc(100)]);
const SVG = Buffer.from(
  '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>',
);

const { world, rest, admin, resident, manager, ticket, ticketId } = await setUp(
  async (defer) => {
    const { world, rest, admin, unitId, manager } = await openHouse(
      defer,
      {},
      { services: ["tickets"] },
    );
    const resident = await rest.newPerson(admin, "Ann");
    await rest.moveIn(resident, manager, unitId);
    const ticket = async (): Promise<string> => {
      const sent = {
        unitId,
        category: "other",
        title: "A tap",
        description: "It drips.",
      };
      return (await rest.ok(201, rest.as(resident).post("/tickets", sent))).body.id;
    };
    const ticketId = await ticket();
    return { world, rest, admin, resident, manager, ticket, ticketId };
  },
);

describe("attachments", () => {
  const database = () => world.client.db(`${world.env.DB_PREFIX}_tickets`);
  const upload = (
    content: Buffer,
    name = "photo.png",
    id = ticketId,
    headers: Record<string, string> = {},
  ) =>
    rest
      .as(resident)
      .call(
        "POST",
        `/tickets/${id}/attachments?name=${encodeURIComponent(name)}`,
        content,
        {
          "content-type": "application/octet-stream",
          ...headers,
        },
      );
  const download = (person: Person, id: string) =>
    fetch(`${rest.url}/api/v1/tickets/${ticketId}/attachments/${id}`, {
      headers: { authorization: `Bearer ${person.token}` },
    });

  it("a 10 MB file downloads unchanged, with the type detected from its bytes and with sandboxing headers", async () => {
    const content = Buffer.concat([PDF_HEAD, randomBytes(10 * MB - PDF_HEAD.length)]);
    const made = await upload(content, "Küche (1)'s.png");
    const sha256 = createHash("sha256").update(content).digest("hex");
    expect(made).toMatchObject({
      status: 201,
      body: { type: "application/pdf", bytes: 10 * MB, sha256 },
    });
    expect(made.headers.get("location")).toBe(
      `/api/v1/tickets/${ticketId}/attachments/${made.body.id}`,
    );
    const answer = await download(manager, made.body.id);
    expect(answer.status).toBe(200);
    expect(Object.fromEntries(answer.headers)).toMatchObject({
      "content-type": "application/pdf",
      "content-length": String(10 * MB),
      "content-disposition": "attachment; filename*=UTF-8''K%C3%BCche%20%281%29%27s.pdf",
      "content-security-policy": "default-src 'none'; frame-ancestors 'none'; sandbox",
      "x-content-type-options": "nosniff",
    });
    expect(Buffer.from(await answer.arrayBuffer()).equals(content)).toBe(true);
    const { items } = (await rest.as(manager).get(`/tickets/${ticketId}/attachments`))
      .body;
    expect(items.map(({ id }: { id: string }) => id)).toEqual([made.body.id]);
  });

  it.each<[string, () => Promise<ApiResponse>, number, string]>([
    ["an archive", () => upload(ZIP, "photo.png"), 415, "ATTACHMENT_TYPE"],
    [
      "a program that says it is a picture",
      () => upload(ELF, "x.png", ticketId, { "content-type": "image/png" }),
      415,
      "ATTACHMENT_TYPE",
    ],
    ["a drawing with a script", () => upload(SVG, "x.svg"), 415, "ATTACHMENT_TYPE"],
    ["a text", () => upload(Buffer.from("hello"), "x.png"), 415, "ATTACHMENT_TYPE"],
    ["nothing", () => upload(Buffer.alloc(0)), 400, "MALFORMED_BODY"],
    [
      "more than 10 MB",
      () => upload(Buffer.concat([PDF_HEAD, Buffer.alloc(10 * MB)])),
      413,
      "BODY_TOO_LARGE",
    ],
    ["a path as name", () => upload(PNG, "../../etc/passwd"), 422, "INVALID_INPUT"],
    ["a path of Windows as name", () => upload(PNG, "..\\x.png"), 422, "INVALID_INPUT"],
    ["two dots as name", () => upload(PNG, ".."), 422, "INVALID_INPUT"],
    [
      "a line break in the name",
      () => upload(PNG, "a\r\nx-evil: 1"),
      422,
      "INVALID_INPUT",
    ],
    ["no name", () => upload(PNG, ""), 422, "INVALID_INPUT"],
    ["a ticket that is not there", () => upload(PNG, "a.png", newId()), 404, "NOT_FOUND"],
  ])("rejects an upload and stores no file: %s", async (_, send, status, code) => {
    const before = await database().collection("files.files").countDocuments({});
    const answer = await send();
    expect([answer.status, answer.body.code]).toEqual([status, code]);
    expect(await database().collection("files.files").countDocuments({})).toBe(before);
  });

  it("rejects an upload with a client-supplied sha256 parameter", async () => {
    const path = `/tickets/${ticketId}/attachments?name=a.png&sha256=${"0".repeat(64)}`;
    expect((await rest.as(resident).call("POST", path, PNG)).status).toBe(422);
  });

  it("replays the response for the same idempotency key and file, and rejects the key with another file", async () => {
    const key = { "idempotency-key": "upload-1" };
    const first = await upload(PNG, "a.png", ticketId, key);
    const again = await upload(PNG, "a.png", ticketId, key);
    expect([again.status, again.body]).toEqual([201, first.body]);
    expect(again.headers.get("idempotency-replayed")).toBe("true");
    const other = await upload(
      Buffer.concat([PNG, Buffer.from("x")]),
      "a.png",
      ticketId,
      key,
    );
    expect(other.body.code).toBe("IDEMPOTENCY_KEY_REUSED");
    // Excludes thumbnails, which are stored in the same collection as the original files.
    const originals = { _id: { $not: /\.small$/ } } as object;
    const files = await database().collection("files.files").countDocuments(originals);
    expect(files).toBe(await database().collection("attachments").countDocuments({}));
  });

  it("a ticket accepts only 20 of 30 concurrent uploads, and none after it is cancelled", async () => {
    const id = await ticket();
    const answers = await Promise.all(
      Array.from({ length: 30 }, (_, n) => upload(PNG, `${n}.png`, id)),
    );
    const statuses = answers.map(({ status }) => status);
    expect(statuses.filter((status) => status === 201)).toHaveLength(20);
    expect(new Set(statuses)).toEqual(new Set([201, 409]));
    const stranger = await rest.newPerson(admin, "Stranger");
    expect((await rest.as(stranger).get(`/tickets/${id}/attachments`)).status).toBe(404);
    const done = await ticket();
    await rest.ok(
      200,
      rest
        .as(resident)
        .post(`/tickets/${done}/transitions`, { to: "cancelled", reason: "Fine." }),
    );
    expect((await upload(PNG, "a.png", done)).body.code).toBe("TICKET_FINAL");
  });

  const form = (
    ...parts: [name: string, content: Buffer | string, filename?: string][]
  ): FormData => {
    const data = new FormData();
    for (const [name, content, filename] of parts)
      if (filename === undefined) data.append(name, String(content));
      else data.append(name, new Blob([new Uint8Array(Buffer.from(content))]), filename);
    return data;
  };
  const send = async (
    body: FormData | string,
    query = "",
    headers: Record<string, string> = {},
  ) => {
    const response = await fetch(
      `${rest.url}/api/v1/tickets/${ticketId}/attachments${query}`,
      {
        method: "POST",
        headers: { authorization: `Bearer ${resident.token}`, ...headers },
        body,
      },
    );
    return {
      status: response.status,
      body: (await response.json()) as ApiResponse["body"],
    };
  };

  it("accepts a multipart form, and uses its file name unless the query gives a name", async () => {
    expect(await send(form(["file", PNG, "Küche 1.png"]))).toMatchObject({
      status: 201,
      body: { name: "Küche 1.png", type: "image/png", bytes: PNG.length },
    });
    expect((await send(form(["file", PNG, "C:\\photos\\tap.png"]))).body.name).toBe(
      "tap.png",
    );
    expect((await send(form(["file", PNG, "a.png"]), "?name=b.png")).body.name).toBe(
      "b.png",
    );
  });

  it.each([
    [
      "two files",
      () => form(["a", PNG, "a.png"], ["b", PNG, "b.png"]),
      /more than one file/,
    ],
    [
      "a field beside it",
      () => form(["note", "hello"], ["a", PNG, "a.png"]),
      /field note/,
    ],
    ["no file", () => form(["note", "hello"]), /field note|no file/],
    [
      "an empty file",
      () => form(["a", Buffer.alloc(0), "a.png"]),
      /no file, or an empty one/,
    ],
  ])("rejects a multipart form with %s", async (_, body, detail) => {
    expect(await send(body())).toMatchObject({
      status: 400,
      body: { detail: expect.stringMatching(detail) },
    });
  });

  it("rejects a multipart form that has no boundary or is truncated", async () => {
    const type = { "content-type": "multipart/form-data" };
    expect(await send("x", "?name=a.png", type)).toMatchObject({ status: 400 });
    const open =
      '--b\r\nContent-Disposition: form-data; name="f"; filename="a.png"\r\n\r\nabc';
    const answer = await send(open, "?name=a.png", {
      "content-type": "multipart/form-data; boundary=b",
    });
    expect(answer).toMatchObject({ status: 400 });
  });

  it.each([
    ["evil.exe", "evil.png"],
    ["invoice.pdf.exe", "invoice.png"],
    ["Plan v1.2", "Plan v1.2.png"],
    ["photo.PNG", "photo.PNG"],
    [".htaccess", "file.png"],
  ])(
    "stores a PNG named %s as %s, so that the extension matches the content",
    async (name, stored) => {
      expect((await upload(PNG, name)).body.name).toBe(stored);
    },
  );
});

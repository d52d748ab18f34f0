/** Tests the REST routes for dead letters and bulk replays. */
import { describe, expect, it } from "@jest/globals";
import type { ServiceSchema } from "moleculer";
import Type from "typebox";
import { getGatewayUrl } from "#harness/cluster";
import { waitFor } from "#harness/waits";
import { action, defineContract } from "#shared/contract";
import gateway from "../../../services/gateway/gateway.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { admin, envelope, startLab } from "./lab.ts";

/** A stub of `iam`. The token `manager` signs in a manager, and any other token an administrator of that name. */
const iam = defineContract({
  service: "iam",
  summary: "Knows everybody",
  events: {},
  consumes: [],
  actions: {
    authenticate: action({
      summary: "Token -> actor",
      access: "internal",
      params: { token: Type.String() },
      result: Type.Unknown(),
    }),
  },
});
const iamService: ServiceSchema = {
  name: "iam",
  actions: {
    authenticate: ({ params }: { params: { token: string } }) =>
      params.token === "manager"
        ? { ...admin("manager"), roles: [{ role: "manager", buildingId: "b1" }] }
        : admin(params.token),
  },
};

const { lab, base } = await setUp(async (defer) => {
  const lab = await startLab(
    {},
    { and: { contracts: [iam], services: [iamService, gateway as ServiceSchema] } },
  );
  defer(() => lab.dispose());
  const base = `${getGatewayUrl(lab.broker)}/api/v1`;
  return { lab, base };
});

interface ApiResponse {
  status: number;
  // biome-ignore lint/suspicious/noExplicitAny: whatever the server said
  body: any;
  etag: string | null;
  location: string | null;
}

async function send(
  method: string,
  path: string,
  body?: object,
  headers: Record<string, string> = {},
): Promise<ApiResponse> {
  const requestHeaders = {
    authorization: "Bearer ann",
    ...(body && { "content-type": "application/json" }),
    ...headers,
  };
  const response = await fetch(base + path, {
    method,
    headers: requestHeaders,
    ...(body && { body: JSON.stringify(body) }),
  });
  const { status, headers: responseHeaders } = response;
  return {
    status,
    body: await response.json(),
    etag: responseHeaders.get("etag"),
    location: responseHeaders.get("location"),
  };
}
const waitUntilResolved = (id: string) =>
  waitFor(
    async () => (await send("GET", `/ops/dead-letters/${id}`)).body.status === "resolved",
    {
      message: `${id} to be resolved`,
    },
  );

describe("dead letters over REST", () => {
  it("an administrator can list, group, show, edit, dry-run and replay a dead letter, and read its audit", async () => {
    const body = envelope({ size: "much", buildingId: "b1" });
    await lab.put("lab.q", body);
    const id = `lab:${body.eventId}`;
    await lab.letter(id);
    const list = await send(
      "GET",
      "/ops/dead-letters?consumer=lab&eventType=thing.made&status=open",
    );
    expect(list).toMatchObject({
      status: 200,
      body: {
        items: [{ id, code: "CONTRACT_VIOLATED" }],
        nextCursor: null,
        unavailable: [],
      },
    });
    expect((await send("GET", "/ops/dead-letters/groups")).body.items).toMatchObject([
      { count: 1, fingerprint: "lab|CONTRACT_VIOLATED|thing.made", sample: { id } },
    ]);
    const details = await send("GET", `/ops/dead-letters/${id}`);
    expect(details).toMatchObject({
      status: 200,
      etag: '"1"',
      body: { id, contract: { ok: false }, payload: { size: "much" } },
    });
    expect(
      (await send("POST", `/ops/dead-letters/${id}/replay`, { dryRun: true })).body,
    ).toMatchObject({
      allowed: false,
      refusal: { code: "DEAD_LETTER_NOT_REPLAYABLE" },
    });
    const edited = await send(
      "PATCH",
      `/ops/dead-letters/${id}`,
      { payload: { size: 5, buildingId: "b1" } },
      { "if-match": '"1"' },
    );
    expect(edited).toMatchObject({
      status: 200,
      etag: '"2"',
      body: { version: 2, edited: true, contract: { ok: true } },
    });
    expect(
      (await send("POST", `/ops/dead-letters/${id}/replay`, { dryRun: true })).body,
    ).toMatchObject({
      allowed: true,
      queue: "lab.q",
      inbox: { done: false },
    });
    expect(
      await send(
        "POST",
        `/ops/dead-letters/${id}/replay`,
        {},
        { authorization: "Bearer rob" },
      ),
    ).toMatchObject({
      status: 200,
      body: { id, episode: 2 },
    });
    await waitUntilResolved(id);
    expect(await lab.effects(body.eventId)).toBe(1);
    const audit = await send("GET", `/ops/audit?deadLetterId=${id}`);
    expect(
      audit.body.items.map(({ step, actorId }: { step: string; actorId: string }) => [
        step,
        actorId,
      ]),
    ).toEqual([
      ["resolved", "system:lab"],
      ["replayed", "rob"],
      ["edited", "ann"],
      ["archived", "system:lab"],
    ]);
  });

  it("a dead letter can be discarded and restored, and an action that its status forbids gets 409 with the allowed actions", async () => {
    const { id } = await lab.dead();
    const path = `/ops/dead-letters/${id}`;
    expect(await send("POST", `${path}/discard`, { reason: "a test" })).toMatchObject({
      status: 200,
      body: { status: "discarded", reason: "a test" },
    });
    expect(await send("POST", `${path}/replay`, {})).toMatchObject({
      status: 409,
      body: {
        code: "DEAD_LETTER_STATE",
        detail: expect.stringContaining("Allowed steps: restore."),
      },
    });
    expect(await send("POST", `${path}/restore`, {})).toMatchObject({
      status: 200,
      body: { status: "open" },
    });
  });

  it("a bulk replay is created idempotently, can be polled, and can't be stopped after it has finished", async () => {
    const { id } = await lab.dead({ size: 1 }, "BY_FILTER");
    const filter = { fingerprint: "lab|BY_FILTER|thing.made" };
    const counted = await send(
      "GET",
      `/ops/dead-letters/count?fingerprint=${encodeURIComponent(filter.fingerprint)}`,
    );
    expect(counted).toMatchObject({
      status: 200,
      body: { count: 1, services: [{ service: "lab", count: 1 }] },
    });
    const command = [
      { filter, until: counted.body.until },
      { "idempotency-key": "replay-by-filter" },
    ] as const;
    const created = await send("POST", "/ops/replays", ...command);
    expect(created).toMatchObject({
      status: 201,
      body: { expected: 1, startedBy: "ann", unavailable: [] },
    });
    expect((await send("POST", "/ops/replays", ...command)).body).toEqual(created.body);
    const path = `/ops/replays/${created.body.id}`;
    expect(created.location).toBe(`/api/v1${path}`);
    const ended = async () => {
      const { body } = await send("GET", path);
      return body.status === "done" ? body : undefined;
    };
    expect(await waitFor(ended, { message: "the end of the replay" })).toMatchObject({
      done: 1,
      refused: 0,
      left: 0,
    });
    await waitUntilResolved(id);
    expect((await send("GET", `${path}/letters`)).body).toEqual({
      items: [
        {
          id,
          consumer: "lab",
          outcome: "done",
          code: null,
          message: null,
          status: "resolved",
        },
      ],
      nextCursor: null,
    });
    expect(
      (await send("GET", "/ops/replays?verb=replay&status=done")).body.items,
    ).toHaveLength(1);
    expect(await send("POST", `${path}/stop`)).toMatchObject({
      status: 409,
      body: { code: "BULK_STATE" },
    });
  });

  it.each([
    ["GET", "/ops/dead-letters?nonsense=1", undefined, 422],
    ["GET", "/ops/dead-letters?limit=1000", undefined, 422],
    ["GET", "/ops/dead-letters/rubbish", undefined, 404],
    ["PATCH", "/ops/dead-letters/lab:1", { payload: { size: 1 }, eventId: "x" }, 422],
    ["POST", "/ops/dead-letters/lab:1/discard", {}, 422],
    ["POST", "/ops/replays", { filter: {} }, 422],
    [
      "POST",
      "/ops/replays",
      { filter: { consumer: "lab", eventType: "thing.never" } },
      422,
    ],
    ["POST", "/ops/discards", { filter: { consumer: "lab" } }, 422],
    ["GET", "/ops/replays?cursor=rubbish", undefined, 422],
    ["GET", "/ops/replays/0198c0de-0000-7000-8000-00000000dead/letters", undefined, 404],
  ])(
    "returns a problem response for the invalid request %s %s",
    async (method, path, body, status) => {
      const response = await send(method, path, body);
      expect(response.status).toBe(status);
      expect(response.body).toMatchObject({
        status,
        code: expect.any(String),
        requestId: expect.any(String),
      });
    },
  );

  it("only administrators have access: a manager gets 403, and an anonymous caller 401", async () => {
    for (const path of [
      "/ops/dead-letters",
      "/ops/replays",
      "/ops/audit",
      "/ops/queues",
      "/ops/relays",
    ]) {
      expect(
        (await send("GET", path, undefined, { authorization: "Bearer manager" })).status,
      ).toBe(403);
      expect((await send("GET", path, undefined, { authorization: "" })).status).toBe(
        401,
      );
      expect((await send("GET", path)).status).toBe(200);
    }
  });

  it("returns 412 for a stale If-Match header", async () => {
    const { id } = await lab.dead();
    expect(
      await send("POST", `/ops/dead-letters/${id}/replay`, {}, { "if-match": '"9"' }),
    ).toMatchObject({
      status: 412,
      body: { code: "VERSION_MISMATCH" },
    });
  });
});

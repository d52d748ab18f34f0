/**
 * Tests that very long input causes no catastrophic backtracking in regular expressions. A vulnerable pattern would
 * need many minutes for these texts, so the tests don't have to measure time.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { describe, expect, it } from "@jest/globals";
import { redact } from "#shared/node/log";
import { createMask } from "../../../services/ai/http/masking.ts";
import { isQuestion } from "../../../services/ai/local/questions.ts";
import { contracts } from "../../../services/contracts.ts";
import {
  createJsonReader,
  createTextReader,
} from "../../../services/gateway/requests/body.ts";
import { assembleParams } from "../../../services/gateway/requests/input.ts";
import { normalizeEtag } from "../../../services/gateway/requests/request.ts";
import { buildRoutes, type Route } from "../../../services/gateway/routes.ts";

const LONG = 1_000_000;
const routes = buildRoutes(contracts);
const response = {} as ServerResponse;
const createRequest = (type: string): IncomingMessage =>
  Object.assign(Readable.from([Buffer.from("{}")]), {
    headers: { "content-type": type, "content-length": "2" },
  }) as unknown as IncomingMessage;

describe("Content-Type with many parameters", () => {
  const padding = `;boundary=a${" ".repeat(9)}`.repeat(500);
  const readers = routes.flatMap(({ path, def: { rest } }) => {
    const body = rest?.textBody;
    return (
      body?.types.map((type) => [type, path, createTextReader(body), body] as const) ?? []
    );
  });

  it.each(readers)(
    "the type %s on %s is checked only by its media type and charset",
    async (type, _, read, body) => {
      const content = body.otherBytes ? btoa("{}") : "{}";
      expect(await read(createRequest(`${type}${padding};x`), response)).toBe(content);
      expect(
        await read(createRequest(`${type.toUpperCase()} ; Charset="UTF8"`), response),
      ).toBe(content);
      const utf16Result = read(
        createRequest(`${type}${padding};charset=utf-16`),
        response,
      );
      if (body.otherBytes) expect(await utf16Result).toBe(content);
      else await expect(utf16Result).rejects.toMatchObject({ status: 415 });
    },
  );

  it("recognises JSON in any letter case and with any parameters", async () => {
    const read = createJsonReader(100);
    for (const type of [`Application/JSON${padding};x`, "application/merge-patch+json"])
      expect(await read(createRequest(type), response)).toEqual({});
    await expect(
      read(createRequest("application/jsonp"), response),
    ).rejects.toMatchObject({
      status: 415,
    });
  });
});

describe("very long input", () => {
  it("a plus sign in a query is kept only in an e-mail address", () => {
    const route = routes.find(({ path }) => path === "/ops/deliveries") as Route;
    const read = (to: string): unknown =>
      assembleParams(route, { path: {}, search: `to=${to}`, body: undefined }).to;
    const atSigns = "@".repeat(LONG);
    expect(read(`a+${atSigns}/`)).toBe(`a ${atSigns}/`);
    expect(read("ann+home@example.com")).toBe("ann+home@example.com");
  });

  it("only a proxy's suffix is removed from a long ETag", () => {
    const dashes = "-".repeat(LONG);
    expect(normalizeEtag(`"3${dashes}x--gzip"`)).toBe(`"3${dashes}x"`);
  });

  it("only the secrets are redacted in a long log message", () => {
    const text = "ey-".repeat(LONG);
    expect(
      redact(`${text} amqp://ann:secret@host x-eyJhbGciOiJ9.eyJzdWIiOiJ9.c2ln`),
    ).toBe(`${text} amqp://ann:[redacted]@host x-[redacted]`);
  });

  it("only the e-mail address is masked in a long text for the AI provider", () => {
    const text = "x".repeat(LONG / 4);
    expect(createMask([], "0").hide(`${text} ann@example.com`)).toBe(
      `${text} [EMAIL_1_0]`,
    );
  });

  it("a long text of commas is not taken for a question", () => {
    expect(isQuestion(`When${" ,".repeat(LONG / 4)} call us`)).toBe(false);
  });
});

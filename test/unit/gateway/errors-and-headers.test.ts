/** Tests the gateway's error responses and its parsing of request headers. */
import { describe, expect, it } from "@jest/globals";
import { Errors } from "moleculer";
import { MongoNetworkError } from "mongodb";
import { InvalidInputError, NotFoundError, RateLimitedError } from "#backbone/basics";
import { KeyInUseError } from "../../../mixins/idempotency/errors.ts";
import { PaymentsOffError } from "../../../services/billing/documents/card-payments/errors.ts";
import {
  getClientIp,
  parseBearerToken,
  parseIfMatch,
  parseTraceparent,
} from "../../../services/gateway/requests/request.ts";
import { toProblemResponse } from "../../../services/gateway/responses/problem.ts";

describe("error responses", () => {
  it.each<[string, unknown, number, string]>([
    ["an error for callers", new NotFoundError("The ticket"), 404, "NOT_FOUND"],
    [
      "the same from another node",
      { status: 404, code: "NOT_FOUND", message: "The ticket was not found.", data: {} },
      404,
      "NOT_FOUND",
    ],
    [
      "an error of ours that means a mistake of ours",
      { status: 500, code: "CONTRACT_VIOLATED", message: "secret", data: {} },
      500,
      "INTERNAL_ERROR",
    ],
    [
      "a transaction that was too late",
      new Errors.MoleculerRetryableError("Busy.", 503, "OVERLOADED"),
      503,
      "OVERLOADED",
    ],
    ["MongoDB away", new MongoNetworkError("connect 10.0.0.7"), 503, "UNAVAILABLE"],
    [
      "a time-out of a service",
      { name: "RequestTimeoutError", code: 504, retryable: true, data: { nodeID: "n" } },
      503,
      "UNAVAILABLE",
    ],
    ["nothing", undefined, 500, "INTERNAL_ERROR"],
    ["a text", "secret", 500, "INTERNAL_ERROR"],
  ])(
    "returns the right status and code without internal details for: %s",
    (_, error, status, code) => {
      const { problem } = toProblemResponse(error, "request-1");
      expect([problem.status, problem.code, problem.requestId]).toEqual([
        status,
        code,
        "request-1",
      ]);
      expect(JSON.stringify(problem)).not.toMatch(/secret|10\.0\.0\.7|nodeID/);
    },
  );

  it("the error for a missing payment provider keeps its code PAYMENTS_OFF, because retrying would not help", () => {
    expect(toProblemResponse(new PaymentsOffError(), "r").problem.code).toBe(
      "PAYMENTS_OFF",
    );
  });

  it("a 503 error shows its code and message to the client only if it has the flag tellReason", () => {
    const error = {
      status: 503,
      code: "BROKER_AWAY",
      message: "RabbitMQ hangs.",
      data: { tellReason: true },
    };
    expect(toProblemResponse(error, "r").problem).toMatchObject({
      code: "BROKER_AWAY",
      detail: "RabbitMQ hangs.",
    });
    expect(toProblemResponse({ ...error, data: {} }, "r").problem).toMatchObject({
      code: "UNAVAILABLE",
    });
  });

  it.each([
    ["429", new RateLimitedError("slow", { retryAfter: 12.2 }), { "Retry-After": "13" }],
    ["429 that does not know", new RateLimitedError("slow"), { "Retry-After": "2" }],
    ["409 of a key in use", new KeyInUseError(), { "Retry-After": "1" }],
    ["404, for nothing would change", new NotFoundError("Thing"), {}],
  ])("sets Retry-After only where a retry can help: %s", (_, error, headers) => {
    expect(toProblemResponse(error, "r").headers).toEqual(headers);
  });
});

describe("request headers", () => {
  it("takes the client's IP from the socket, or from the last X-Forwarded-For entry behind a trusted proxy", () => {
    const forged = { "x-forwarded-for": "6.6.6.6, 192.0.2.1" };
    expect(getClientIp("::ffff:10.0.0.1", forged, false)).toBe("10.0.0.1");
    expect(getClientIp("10.0.0.1", forged, true)).toBe("192.0.2.1");
    expect(getClientIp("10.0.0.1", {}, true)).toBe("10.0.0.1");
  });

  it.each([
    ["192.0.2.1:51234", "192.0.2.1"],
    ["[2001:db8:1:2:3:4:5:6]:443", "2001:db8:1:2::/64"],
    ["2001:0DB8:1:2::7", "2001:db8:1:2::/64"],
    ["2001:db8::1", "2001:db8:0:0::/64"],
    ["::ffff:192.0.2.1", "192.0.2.1"],
    ["::1", "::1"],
    ["fe80::1%eth0", "fe80:0:0:0::/64"],
    ["unknown", "unknown"],
  ])(
    "drops the port and groups IPv6 addresses by /64: %s becomes %s",
    (forwardedFor, address) => {
      expect(getClientIp("10.0.0.1", { "x-forwarded-for": forwardedFor }, true)).toBe(
        address,
      );
    },
  );

  it("accepts only well-formed Authorization, If-Match and traceparent headers", () => {
    expect(parseBearerToken({ authorization: "Bearer a.b-c_d" })).toBe("a.b-c_d");
    expect(() => parseBearerToken({ authorization: "Bearer a b" })).toThrow(
      "Bearer <access token>",
    );
    expect(parseIfMatch({ "if-match": '"12"' })).toBe(12);
    // Proxies that compress responses rewrite the ETag into these forms.
    for (const tag of ['W/"12"', '"12-gzip"', 'W/"12--br"'])
      expect(parseIfMatch({ "if-match": tag })).toBe(12);
    for (const tag of ["12", '"12", "13"', '"a"'])
      expect(() => parseIfMatch({ "if-match": tag })).toThrow(InvalidInputError);
    const trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    expect(parseTraceparent({ traceparent: trace })).toBe(trace);
    expect(
      parseTraceparent({ traceparent: `00-${"0".repeat(32)}-b7ad6b7169203331-01` }),
    ).toBeUndefined();
  });
});

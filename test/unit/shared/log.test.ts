/** Tests the format of log lines, their context ids, and the redaction of secrets. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { withLogContext } from "#backbone/support";
import { formatJsonLine, formatReadableLine, redact } from "#shared/node/log";
import type { LogContext } from "../../../mixins/base/util/process/log-context.ts";

const bindings = { nodeID: "node-1", ns: "app", mod: "relay" };
const formatLine = (...args: unknown[]) =>
  JSON.parse(formatJsonLine("warn", args, bindings)[0] as string);

describe("log lines", () => {
  it("a line is one JSON object with the level, node, time and message", () => {
    const line = formatLine("The lease", "is taken.", { by: "node-2" });
    expect(line).toMatchObject({ level: "warn", nodeID: "node-1", mod: "relay" });
    expect(line.message).toBe('The lease is taken. {"by":"node-2"}');
    expect(new Date(line.time).toISOString()).toBe(line.time);
  });

  it("a line includes the ids of the current log context, even after an await, and no ids outside a context", async () => {
    const lineInContext = await withLogContext(
      { requestId: "r-1", eventId: "e-1" },
      async () => {
        await delay(1);
        return formatLine("failed");
      },
    );
    expect(lineInContext).toMatchObject({ requestId: "r-1", eventId: "e-1" });
    expect(formatLine("idle")).not.toHaveProperty("requestId");
  });

  it("a nested context keeps the outer job id only if it belongs to the same request", () => {
    const logInNestedContext = (inner: LogContext) =>
      withLogContext({ requestId: "r-1", jobId: "j-1" }, () =>
        withLogContext(inner, () => formatLine("called")),
      );
    expect(logInNestedContext({ requestId: "r-1" })).toMatchObject({
      requestId: "r-1",
      jobId: "j-1",
    });
    expect(logInNestedContext({ requestId: "r-2" })).toMatchObject({ requestId: "r-2" });
    expect(logInNestedContext({ requestId: "r-2" })).not.toHaveProperty("jobId");
    expect(logInNestedContext({ requestId: "r-1", eventId: "e-1" })).toMatchObject({
      requestId: "r-1",
      eventId: "e-1",
    });
  });

  it("logs the trace id as trace_id instead of the whole traceparent", () => {
    const traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    const line = withLogContext({ requestId: "r-1", traceparent }, () =>
      formatLine("slow"),
    );
    expect(line).toMatchObject({ trace_id: "4bf92f3577b34da6a3ce929d0e0e4736" });
    expect(line).not.toHaveProperty("traceparent");
  });

  it("the readable format appends the request and job ids", () => {
    const [line] = withLogContext({ requestId: "r-1", jobId: "j-1" }, () =>
      formatReadableLine("info", ["sent"], bindings),
    );
    expect(line).toMatch(
      /^\[\d\d:\d\d:\d\d\.\d{3}Z\] INFO {2}RELAY: sent \(request r-1, job j-1\)$/,
    );
  });

  it.each([
    ["a field", { userId: "u", password: "canary" }],
    [
      "a field of another spelling",
      { "refresh-token": "canary", Access_Token: "canary" },
    ],
    ["a field deep down", { a: [{ b: { authorization: "canary" } }] }],
    ["what lies too deep to look at", { a: { b: { c: { d: { e: "canary" } } } } }],
    ["a signed token in a text", "verified eyJcanary0.canary000.canary000"],
    ["a bearer token in an error", new Error("sent Bearer canary0canary0")],
    ["the password of a URL", "amqp://residents:canary@127.0.0.1:5672/events"],
    ["a code that opens a door", { code: "canary-1234" }],
  ])("redacts %s", (_, arg) => {
    expect(formatLine(arg).message).not.toContain("canary");
  });

  it("does not redact error codes or a URL without a password", () => {
    expect(redact({ code: "NOT_FOUND", other: { code: 11000 } })).toEqual({
      code: "NOT_FOUND",
      other: { code: 11000 },
    });
    expect(redact("amqp://127.0.0.1:5672/events")).toBe("amqp://127.0.0.1:5672/events");
  });
});

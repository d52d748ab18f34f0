/** Tests that repeated warnings are logged only once a minute. */
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { toMessageKey, withLogContext } from "#backbone/support";
import { formatReadableLine } from "#shared/node/log";
import { DeduplicatingLogger } from "#shared/node/logger";

const MINUTE_MS = 60_000;

describe("deduplication of log lines", () => {
  const lines: string[] = [];

  const createLog = (level: string) => {
    const logger = new DeduplicatingLogger({
      level,
      formatter: formatReadableLine,
      colors: false,
    });
    const recordLine = (line: unknown): void =>
      void lines.push(String(line).replace(/^\[[^\]]*\] /, ""));
    for (const name of ["log", "warn", "error"] as const)
      jest.spyOn(console, name).mockImplementation(recordLine);
    Object.assign(logger, { loggerFactory: { getBindingsIdentifier: () => "" } });
    return (mod: string, text: string, kind: "warn" | "error" | "info" = "warn") =>
      logger.getLogHandler({ nodeID: "n", ns: "app", mod })?.(kind, [text]);
  };
  beforeEach(() => {
    jest.useFakeTimers();
    lines.length = 0;
  });
  afterEach(() => {
    jest.useRealTimers();
    jest.restoreAllMocks();
  });

  it("logs a repeated warning once, and then once a minute with its count", () => {
    const log = createLog("info");
    for (let second = 0; second < 150; second++) {
      log("mongo", "MongoDB is not ready (connect ECONNREFUSED); trying again.");
      jest.advanceTimersByTime(1_000);
    }
    expect(lines).toEqual([
      "WARN  MONGO: MongoDB is not ready (connect ECONNREFUSED); trying again.",
      "WARN  MONGO: MongoDB is not ready (connect ECONNREFUSED); trying again. (59 more times since the last message)",
      "WARN  MONGO: MongoDB is not ready (connect ECONNREFUSED); trying again. (60 more times since the last message)",
    ]);
  });

  it("logs the warning immediately if it recurs after a quiet minute", () => {
    const log = createLog("info");
    log("mongo", "MongoDB is not ready.");
    jest.advanceTimersByTime(2 * MINUTE_MS);
    log("mongo", "MongoDB is not ready.");
    expect(lines).toHaveLength(2);
  });

  it("treats warnings that differ only in the service name or numbers as the same", () => {
    const log = createLog("info");
    for (const [index, service] of ["tickets", "booking", "iam"].entries()) {
      log(service, "jobs: can't be read (MongoServerSelectionError); trying again");
      log(service, `${service}.q: can't consume yet (Channel closed).`);
      log(
        service,
        `Publishing channel: closed by the broker; ${index} unconfirmed messages will be sent again.`,
      );
    }
    expect(lines).toHaveLength(3);
  });

  it("never suppresses info lines, or lines that differ in their event id, attempt number or request id", () => {
    const log = createLog("info");
    const [firstId, secondId] = [
      "01a231fb-1e93-76f7-a751-2847a6c64058",
      "01a231fb-1e93-76f7-a751-2847a6c64059",
    ];
    log("tickets", `tickets: ticket.created ${firstId} failed at attempt 1 (X).`);
    log("tickets", `tickets: ticket.created ${firstId} failed at attempt 2 (X).`);
    log("tickets", `tickets: ticket.created ${secondId} failed at attempt 1 (X).`);
    for (const requestId of ["r1", "r2"])
      withLogContext({ requestId }, () => log("api", "Unexpected end", "error"));
    for (let times = 0; times < 2; times++) log("api", "started", "info");
    expect(lines).toHaveLength(7);
  });

  it("logs every repetition at the debug level", () => {
    const log = createLog("debug");
    for (let times = 0; times < 3; times++) log("mongo", "MongoDB is not ready.");
    expect(lines).toHaveLength(3);
  });

  it("the deduplication key ignores numbers and queue names, but not ids", () => {
    expect(toMessageKey("ai.q: 3 left after 1.5 s")).toBe(
      toMessageKey("tickets.q: 12 left after 2 s"),
    );
    expect(toMessageKey("mark of 01a231fb-1e93-76f7-a751-2847a6c64058")).toContain(
      "01a231fb",
    );
  });
});

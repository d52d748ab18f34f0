/** Tests which faults the self-check finds, and when it e-mails the administrators. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "#backbone/basics";
import {
  createChecks,
  findBackupFaults,
  findOutageFaults,
  findProgressFaults,
  findServiceFaults,
} from "../../../cli/self-check/checks.ts";
import { composeMail } from "../../../cli/self-check/mail.ts";
import {
  findUnreportedChanges,
  markReported,
  trackFaults,
} from "../../../cli/self-check/tracking.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const afterTest = deferPerTest();

/**
 * Simulates one self-check per minute, and returns the e-mails as `{minute} begun` or `{minute} ended`.
 * @param timeline one character per minute: `x` if the check finds the fault, `-` if it doesn't, and `?` if it can't
 * tell
 */
function listMails(timeline: string, code = "disk_low"): string[] {
  let tracked = [];
  return [...timeline].flatMap((sign, minute) => {
    const faults = sign === "x" ? [{ code, subject: "/", amount: minute }] : [];
    tracked = trackFaults(
      tracked,
      sign === "?" ? {} : { disk: faults },
      minute * MINUTE_MS,
    );
    const changes = findUnreportedChanges(tracked, minute * MINUTE_MS);
    tracked = JSON.parse(JSON.stringify(markReported(tracked, changes)));
    return [
      ...changes.newFaults.map(() => `${minute} begun`),
      ...changes.endedFaults.map(() => `${minute} ended`),
    ];
  });
}

const quiet = (minutes: number): string => "-".repeat(minutes);

describe("e-mails to administrators", () => {
  it("reports RabbitMQ's damaged data, and for a day that they were set aside", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "self-check-"));
    afterTest(() => rmSync(dataDir, { recursive: true }));
    const path = (name) => join(dataDir, "rabbitmq", name);
    const check = (now = Date.now()) =>
      createChecks({ dataDir })["RabbitMQ data"]({ now });
    expect(await check()).toEqual([]);
    mkdirSync(path("mnesia.damaged-1"), { recursive: true });
    writeFileSync(path("set-aside"), "");
    expect(await check()).toMatchObject([
      { detail: expect.stringContaining("mnesia.damaged-1") },
    ]);
    expect(await check(Date.now() + 2 * DAY_MS)).toEqual([]);
    writeFileSync(path("damage.json"), '{"message":"It is damaged","remedy":"reset it"}');
    expect(await check()).toMatchObject([{ detail: "It is damaged; remedy: reset it." }]);
  });

  it("reports a paused consumer only after an hour", () => {
    const problems = [{ code: "paused", subject: "ai.q" }];
    expect(findProgressFaults({ problems, dependencies: { relay: {} } })).toEqual(
      problems,
    );
    expect(listMails("x".repeat(60) + quiet(20), "paused")).toEqual([]);
    expect(listMails("x".repeat(90), "paused")).toEqual(["60 begun"]);
  });

  it("sends one e-mail when a fault begins and one when it ends, even if its figures change in between", () =>
    expect(listMails(`-xxx${quiet(30)}`)).toEqual(["1 begun", "14 ended"]));

  it("does not report a fault as ended while its check returns no result", () =>
    expect(listMails(`x${"?".repeat(30)}`)).toEqual(["0 begun"]));

  it("does not report a short restart, but reports a service that stays down", () => {
    expect(listMails(`xx${quiet(30)}`, "not_ready")).toEqual([]);
    expect(listMails("xxxx", "not_ready")).toEqual(["2 begun"]);
  });

  it("sends only four e-mails for a fault that comes and goes all day", () =>
    expect(listMails(`x${quiet(14)}`.repeat(96) + quiet(1_500))).toEqual([
      "0 begun",
      "11 ended",
      "15 begun",
      "2866 ended",
    ]));

  it("reports repeated short outages, unless they are more than an hour apart", () => {
    expect(listMails("x--x--x--", "not_ready")).toEqual(["6 begun"]);
    expect(listMails(`x${quiet(90)}`.repeat(5), "not_ready")).toEqual([]);
  });

  it("reports a long outage that follows two short ones", () =>
    expect(listMails(`x${quiet(59)}`.repeat(2) + "x".repeat(600))).toEqual([
      "0 begun",
      "11 ended",
      "60 begun",
      "135 begun",
    ]));

  it("reports a fault as new when it returns more than a day later", () =>
    expect(listMails(`x${quiet(1_999)}x${quiet(20)}`).slice(2)).toEqual([
      "2000 begun",
      "2011 ended",
    ]));

  it("writes the e-mail in the administrator's language, and includes the cause verbatim", () => {
    const fault = { code: "disk_low", subject: "/srv", amount: 0.8, detail: "{a} <b>" };
    const ended = { code: "dead_letters", subject: "billing", amount: 1 };
    const changes = { newFaults: [{ fault }], endedFaults: [{ fault: ended }] };
    const { subject, text } = composeMail(changes, "de-AT", "https://example.com");
    expect(subject).toBe("example.com: Eine Störung muss behoben werden");
    expect(text).toMatch(
      /\/srv wird knapp: 0,8 GB.+\{a\} <b>.+nicht mehr zu.+billing konnte 1 Ereignis nicht.+https:\/\/example.com\/app\/admin\/server/s,
    );
  });
});

describe("fault detection", () => {
  it("reports a backup that has failed or is older than 26 hours", () => {
    const codes = (hours: number, overrides = {}) =>
      findBackupFaults({ at: new Date(0), ...overrides }, hours * HOUR_MS).map(
        ({ code }) => code,
      );
    expect(codes(26)).toEqual([]);
    expect(codes(27)).toEqual(["backup_old"]);
    expect(codes(1, { failure: { reason: "No room" } })).toEqual(["backup_failed"]);
  });

  it("reports a health problem once, without also reporting the affected service as not ready", () => {
    const problem = {
      code: "no_consumer",
      subject: "ai.q",
      message: "It stands",
      remedy: "push",
    };
    const up = { state: "up" };
    const dependencies = { mongodb: up, rabbitmq: up, relay: up, services: {} };
    const health = { status: "degraded", problems: [problem], dependencies };
    expect(findProgressFaults(health)).toEqual([
      expect.objectContaining({ detail: expect.stringMatching(/It stands.+push/) }),
    ]);
    expect(findServiceFaults(health)).toEqual([]);
    // An outage is reported as `not_ready`, so that it gets the same grace period.
    problem.code = "events_refused";
    expect(findProgressFaults(health)).toEqual([]);
    expect(findServiceFaults(health)).toEqual([]);
    expect(findOutageFaults(health)).toEqual([
      {
        code: "not_ready",
        subject: "ai.q, events_refused",
        detail: "It stands; remedy: push",
      },
    ]);
    // While MongoDB is down, the other outages can't be checked. The result is undefined, so that they don't count as
    // ended.
    Object.assign(problem, { code: "mongodb_unavailable", subject: "mongodb" });
    expect(findOutageFaults(health)).toBeUndefined();
    expect(findServiceFaults(undefined)).toMatchObject([{ code: "not_ready" }]);
  });
});

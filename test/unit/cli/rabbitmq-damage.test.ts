/** Tests when the private RabbitMQ's data count as damaged by a full disk, and what a start without them would lose. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { isDamaged, listLosses } from "../../../cli/servers/rabbitmq-damage.ts";

describe("isDamaged", () => {
  const crash = { hadRoom: true, isPortTaken: false, output: "exit:{missing_key,7," };
  const stall = { ...crash, output: "" };

  it("two failed or stalled starts with room after a full disk show damage", () => {
    expect(isDamaged(true, [crash, crash])).toBe(true);
    expect(isDamaged(true, [stall, stall])).toBe(true);
    expect(isDamaged(true, [{ ...crash, hadRoom: false }, crash, stall])).toBe(true);
  });

  it("one failed start shows no damage, nor do any without a full disk before", () => {
    expect(isDamaged(true, [crash])).toBe(false);
    expect(isDamaged(false, [crash, crash, crash])).toBe(false);
  });

  it.each([
    ["on a full disk", { hadRoom: false }],
    ["with a taken port", { isPortTaken: true }],
    ["with a port that was taken briefly", { output: "{listen_error,_,eaddrinuse}" }],
    ["without a permission", { output: "{error,{cannot_create_dir,eacces}}" }],
    ["with an open cookie", { output: "Cookie file must be accessible by owner only" }],
    ["with a later version's data", { output: "{error,incompatible_feature_flags}" }],
    ["with a skipped version", { output: "{disabled_required_feature_flag,khepri_db}" }],
    ["with an old Erlang", { output: "{error,erlang_version_too_old}" }],
  ])("a start %s does not count", (_, cause) => {
    expect(isDamaged(true, [crash, { ...crash, ...cause }])).toBe(false);
    expect(isDamaged(true, [{ ...crash, ...cause }, crash])).toBe(false);
  });
});

describe("listLosses", () => {
  const now = Date.parse("2027-01-10T12:00:00Z");
  const queue = (name, vhost = "events") => ({ vhost, name });
  const pause = (days, kind = null) => ({
    service: "tickets",
    kind,
    pausedAt: new Date(now - days * DAY_MS),
  });
  const list = ({ users = [], queues = [], ...usage }) =>
    listLosses(
      {
        inventory: {
          users: ["residents", ...users],
          queues: [
            queue("tickets.q"),
            queue("tickets.retry.2s"),
            queue("teams.q"),
            ...queues,
          ],
        },
        services: ["tickets"],
        teams: [],
        pauses: [],
        retention: { outboxDays: 7, inboxDays: 30 },
        setAsideAt: undefined,
        ...usage,
      },
      now,
    );

  it("the installation's own queues, a recent pause and a pause of jobs lose nothing", () => {
    expect(list({ pauses: [pause(6), pause(20, "remind")] })).toEqual([]);
  });

  it("a team is named once, with its login and its queues", () => {
    expect(
      list({
        teams: ["visits"],
        users: ["team-visits-events"],
        queues: [queue("visits.q")],
      }),
    ).toEqual(["the login and the queues of the team visits"]);
  });

  it("users and queues that no registered team has are lost", () => {
    expect(
      list({ users: ["crm"], queues: [queue("crm.q"), queue("tickets.q", "staging")] }),
    ).toEqual(["the user crm", "the queue crm.q", "the queue tickets.q"]);
  });

  it("parked dead letters are lost", () => {
    expect(list({ queues: [queue("parked.dlq")] })).toEqual([
      "the dead letters in parked.dlq",
    ]);
  });

  it("an unknown inventory counts as a loss", () => {
    expect(list({ inventory: undefined })).toHaveLength(1);
  });

  it("a pause that is older than the outbox's retention loses its earliest events", () => {
    expect(list({ pauses: [pause(8)] })).toEqual([
      "the events from before 2027-01-03T13:00:00.000Z that have waited for the paused service tickets",
    ]);
  });

  it.each([
    [
      "is older than half the inbox's retention",
      { retention: { outboxDays: 30, inboxDays: 6 } },
    ],
    ["has already outlasted one loss of the data", { setAsideAt: now - DAY_MS }],
  ])(
    "a pause that %s loses events, because the relay would not resend them",
    (_, usage) => {
      expect(list({ pauses: [pause(4)], ...usage })).toHaveLength(1);
    },
  );
});

/** Tests that the job options `perSecond` (a rate limit) and `repeat` (a cron schedule) apply across all nodes. */
import { describe, expect, it } from "@jest/globals";
import { jobsMixin } from "#backbone";
import { checkHealth } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

async function setUpOffice(start = "2087-03-01T12:00:00Z", options = { amqpUrl: false }) {
  const ground = await libraryGround(defer);
  let now = new Date(start);
  const startNodes = (count, kind, pools = undefined) =>
    Array.fromAsync({ length: count }, () =>
      ground.start(
        [
          {
            name: "office",
            mixins: [jobsMixin({ kinds: [{ kind: "report", ...kind }], pools })],
          },
        ],
        {
          ...options,
          clock: () => now,
        },
      ),
    );
  const setClock = (time) => {
    now = new Date(time);
  };
  const setClockAndSettle = (time) => ground.settled(setClock(time));
  const schedule = ([node], ...jobs) =>
    node.getLocalService("office").transaction(null, (tx) => tx.schedule(...jobs));
  const stop = (nodes) => Promise.all(nodes.map((node) => node.stop()));
  return {
    ground,
    startNodes,
    jump: setClock,
    moveTo: setClockAndSettle,
    schedule,
    stop,
  };
}

describe("job rate limits (perSecond)", () => {
  it.each(["kind", "pool"])(
    "the limit of a %s is shared by three nodes, and waiting for it is not a failure",
    async (where) => {
      const { ground, startNodes, schedule } = await setUpOffice();
      const starts = [];
      const run = ({ attempts, failures }) =>
        void starts.push({ at: performance.now(), attempts, failures });
      const lane = where === "pool" ? "mail" : undefined;
      const nodes = lane
        ? await startNodes(3, { run }, () => [
            { concurrency: 4, lanes: { mail: 1 }, perSecond: 10 },
          ])
        : await startNodes(3, { run, perSecond: 10 });
      const startedAt = performance.now();
      await Promise.all(
        nodes.map((node) => schedule([node], ...Array(7).fill({ kind: "report", lane }))),
      );
      await ground.settled();
      expect(starts).toMatchObject(Array(21).fill({ attempts: 1, failures: 0 }));
      // Only too early starts are checked, because a busy machine can delay any job.
      expect(starts.filter(({ at }, n) => at - startedAt < n * 100 - 10)).toEqual([]);
    },
  );

  it("`throttle()` pauses a job type on all nodes", async () => {
    const { ground, startNodes, schedule } = await setUpOffice();
    let runs = 0;
    const run = (_, { throttle }) => throttle(600_000, runs++);
    const [firstNode, secondNode] = await startNodes(2, { run, perSecond: 100 }, () => [
      { concurrency: 1, lanes: { fast: 1 } },
    ]);
    await schedule([firstNode], { kind: "report" });
    await ground.settled();
    await schedule([secondNode], { kind: "report" });
    await ground.settled();
    expect([runs, await ground.all("office", "jobs")]).toMatchObject([
      1,
      [{ attempts: 0 }],
    ]);
    await expect(schedule([firstNode], { kind: "report", lane: "fast" })).rejects.toThrow(
      "give perSecond to the pool",
    );
  });

  it.each([undefined, "mail"])(
    "without perSecond, `throttle()` pauses the lane %s until its time is over, also on another node",
    async (lane) => {
      const { ground, startNodes, schedule } = await setUpOffice();
      let runs = 0;
      const start = () =>
        startNodes(
          1,
          { run: (_, { throttle }) => runs++ === 0 && throttle(600_000) },
          () => [{ concurrency: 1, lanes: { mail: 1 } }],
        );
      const nodes = await start();
      await schedule(nodes, { kind: "report", lane });
      await ground.settled();
      await schedule(nodes, { kind: "report", lane });
      await schedule(await start(), { kind: "report", lane });
      await ground.settled();
      expect([runs, await ground.all("office", "jobs")]).toMatchObject([
        1,
        [{ attempts: 0 }, { attempts: 0 }],
      ]);

      await ground.client
        .db(ground.options.database("office"))
        .collection("backbone.rate_limits")
        .updateMany({}, { $set: { pausedUntil: new Date(0) } });
      await start();
      await waitFor(() => runs === 3, { message: "the waiting jobs" });
    },
  );

  it("`throttle()` also delays jobs that the rate limiter had already given a start time", async () => {
    const { ground, startNodes, schedule } = await setUpOffice();
    let runs = 0;
    const run = async (_, { throttle }) => {
      runs++;
      await waitFor(
        async () => {
          // A slot is reserved without waiting for a majority, so the first read may find no document.
          const limits = await ground.all("office", "backbone.rate_limits");
          return limits.some(({ next, at }) => next - at > 4_000);
        },
        { message: "the second job's slot" },
      );
      await throttle(600_000);
    };
    await schedule(
      await startNodes(1, { run, perSecond: 1 / 4 }),
      { kind: "report" },
      { kind: "report" },
    );
    await ground.settled();
    expect([runs, await ground.all("office", "jobs")]).toMatchObject([
      1,
      [{ attempts: 0 }],
    ]);
  });
});

describe("scheduled jobs (repeat)", () => {
  const daily = (runs, cron = "30 2 * * *") => ({
    repeat: { cron, timeZone: "Europe/Berlin" },
    run: ({ data }) => void runs.push(data.dueAt.toISOString()),
  });

  it("a repeating job runs once per due time across three nodes, and missed due times are made up with a single run", async () => {
    const {
      startNodes,
      moveTo: setClockAndSettle,
      jump: setClock,
      stop,
    } = await setUpOffice();
    const runs = [];
    const nodes = await startNodes(3, daily(runs));
    for (const time of ["02T01:29", "02T01:30", "02T09:00", "03T01:31"])
      await setClockAndSettle(`2087-03-${time}Z`);
    await stop(nodes);
    setClock("2087-03-09T12:00Z");
    await startNodes(2, daily(runs));
    for (const time of ["09T13:00", "10T01:30"])
      await setClockAndSettle(`2087-03-${time}Z`);
    expect(runs).toEqual(
      ["02", "03", "04", "10"].map((day) => `2087-03-${day}T01:30:00.000Z`),
    );
  });

  it.each([
    ["forward", "2087-03-29", ["03-29T01:30", "03-30T01:00", "03-31T00:30"]],
    ["back", "2087-10-25", ["10-25T00:30", "10-26T00:30", "10-27T01:30"]],
  ])(
    "a daily schedule runs once a day when the clocks go %s",
    async (_, first, expected) => {
      const { startNodes, moveTo: setClockAndSettle } = await setUpOffice(first);
      const runs = [];
      await startNodes(1, daily(runs));
      for (let day = 0; day < 3; day++)
        for (let minutes = 10; minutes < 180; minutes += 30)
          await setClockAndSettle(Date.parse(first) + (day * 1_440 + minutes) * 60_000);
      expect(runs).toEqual(expected.map((time) => `2087-${time}:00.000Z`));
    },
  );

  it("runs never overlap, and the schedule continues after a run that failed or awaits its retry", async () => {
    const {
      ground,
      startNodes,
      moveTo: setClockAndSettle,
      jump: setClock,
    } = await setUpOffice();
    const [ids, release] = [[], Promise.withResolvers()];
    let outcome = "hangs";
    const run = async ({ _id }) => {
      ids.push(_id.slice(-13, -8));
      if (outcome === "hangs") return release.promise;
      throw new Error(outcome);
    };
    const retryAfter = (_, { message }) => (message === "final" ? null : 86_400_000);
    const nodes = await startNodes(2, { repeat: { cron: "0 * * * *" }, run, retryAfter });
    defer(() => release.resolve());
    setClock("2087-03-01T13:00Z");
    await waitFor(() => ids.length, { message: "the first run" });
    setClock("2087-03-01T15:00Z");
    for (const node of nodes) await node.getLocalService("office").jobs.waiting();
    expect(await ground.all("office", "jobs")).toHaveLength(1);
    outcome = "final";
    release.resolve();
    await ground.settled();
    outcome = "passing";
    await setClockAndSettle("2087-03-01T16:00Z");
    await setClockAndSettle("2087-03-01T17:00Z");
    expect(ids).toEqual(["13:00", "14:00", "16:00", "17:00"]);
    expect((await nodes[0].call("office.failedJobs.list")).items).toMatchObject([
      {
        key: "repeat@2087-03-01T16:00:00.000Z",
        failures: 1,
        error: { message: "passing" },
      },
      { error: { message: "final" } },
    ]);
    expect(await nodes[0].call("office.jobsState")).toMatchObject([
      { failing: 1, failed: 2, schedule: { lastRun: { result: "failed" } } },
    ]);
    const [{ id }] = (await nodes[0].call("office.failedJobs.list")).items;
    await expect(nodes[0].call("office.failedJobs.retry", { id })).rejects.toThrow(
      "A later job of its schedule",
    );
  });

  it("the health check reports `jobs_failing` after 50 failed attempts of a repeating job, until a run succeeds", async () => {
    const withRelay = { relay: true, relayOptions: { leaseMs: 500 } };
    const { startNodes, moveTo: setClockAndSettle } = await setUpOffice(
      undefined,
      withRelay,
    );
    let isBroken = true;
    const [node] = await startNodes(1, {
      repeat: { cron: "0 * * * *" },
      run: () => isBroken && Promise.reject(new Error("The token has expired.")),
      retryAfter: (failures) => (failures < 25 ? 0 : 86_400_000),
    });
    const isReported = async () =>
      (await checkHealth(node)).problems.some(({ code }) => code === "jobs_failing");
    await setClockAndSettle("2087-03-01T13:00Z");
    expect(await isReported()).toBe(false);
    await setClockAndSettle("2087-03-01T14:00Z");
    await waitFor(isReported, { message: "the alarm" });
    isBroken = false;
    await setClockAndSettle("2087-03-01T15:00Z");
    await waitFor(async () => !(await isReported()), { message: "its end" });
  });

  it("the health check warns after the first permanently failed run, until a run succeeds", async () => {
    const withRelay = { relay: true, relayOptions: { leaseMs: 500 } };
    const { startNodes, moveTo: setClockAndSettle } = await setUpOffice(
      undefined,
      withRelay,
    );
    let isBroken = true;
    const [node] = await startNodes(1, {
      repeat: { cron: "0 3 * * *" },
      run: () => isBroken && Promise.reject(new Error("The template is missing.")),
      retryAfter: () => null,
    });
    const waitForHealth = (expected) =>
      waitFor(
        async () => {
          const { status, problems } = await checkHealth(node);
          const names = problems.map(({ code, subject }) => `${code} ${subject}`);
          return [status, ...names].join(", ") === expected;
        },
        { message: expected },
      );
    await setClockAndSettle("2087-03-02T03:00Z");
    await waitForHealth("ready, schedule_failed office/report");
    isBroken = false;
    await node.call(
      "office.jobsRunNow",
      { kind: "report" },
      { meta: { user: { id: "kim" } } },
    );
    await waitForHealth("ready");
  });

  it("a successful run marks the job's earlier failed runs as discarded, but an operator can still retry them", async () => {
    const { ground, startNodes, moveTo: setClockAndSettle } = await setUpOffice();
    let brokenDays = [undefined, 2, 3, 5];
    const [node] = await startNodes(1, {
      repeat: { cron: "0 3 * * *" },
      run: ({ data }) =>
        brokenDays.includes(data.dueAt?.getUTCDate()) &&
        Promise.reject(new Error("No template.")),
      retryAfter: () => null,
    });
    const list = async (status) =>
      (await node.call("office.failedJobs.list", { status })).items;
    const listKeys = async (status) =>
      (await list(status)).map(({ key }) => key.slice(0, 17));
    await node
      .getLocalService("office")
      .transaction(null, (tx) =>
        tx.schedule({ kind: "report", key: "by hand", data: {} }),
      );
    await ground.settled();
    for (const day of [2, 3, 4, 5]) await setClockAndSettle(`2087-03-0${day}T03:00Z`);
    expect(await listKeys("discarded")).toEqual([
      "repeat@2087-03-03",
      "repeat@2087-03-02",
    ]);

    brokenDays = [];
    const [{ id, closedBy }] = await list("discarded");
    await node.call("office.failedJobs.retry", { id }, { meta: { user: { id: "kim" } } });
    await ground.settled();
    expect([closedBy, await listKeys("retried")]).toEqual([
      "system:later-run",
      ["repeat@2087-03-03"],
    ]);
    expect(await listKeys("open")).toEqual(["repeat@2087-03-05", "by hand"]);
  });

  it("a repeating job that was due several times during a pause runs once afterwards", async () => {
    const {
      ground,
      startNodes,
      jump: setClock,
      moveTo: setClockAndSettle,
    } = await setUpOffice();
    const runs = [];
    const [node] = await startNodes(1, daily(runs));
    const [{ pauses }, target] = [node.backbone, { service: "office", kind: "report" }];
    await pauses.begin({ ...target, id: "a", pausedAt: new Date() });
    for (const day of ["02", "03", "04"]) {
      setClock(`2087-03-${day}T09:00Z`);
      await node.getLocalService("office").jobs.waiting();
    }
    await pauses.end(target, {});
    await ground.settled();
    await setClockAndSettle("2087-03-05T09:00Z");
    expect(runs).toEqual(["02", "05"].map((day) => `2087-03-${day}T01:30:00.000Z`));
  });

  it("only one run stays queued during an outage", async () => {
    const { ground, startNodes, moveTo: setClockAndSettle } = await setUpOffice();
    await startNodes(1, { ...daily([]), run: (_, { call }) => call("stock.count") });
    for (const day of ["02", "03"]) await setClockAndSettle(`2087-03-${day}T09:00Z`);
    expect(await ground.all("office", "jobs")).toMatchObject([
      { data: { dueAt: new Date("2087-03-02T01:30Z") } },
    ]);
  });

  it("the action `jobsState` shows the next and last run, and `jobsRunNow` neither overlaps nor replaces another run", async () => {
    const { ground, startNodes, jump: setClock } = await setUpOffice();
    const [runs, release] = [[], Promise.withResolvers()];
    const run = (job) => release.promise.then(() => daily(runs).run(job));
    const nodes = await startNodes(2, { ...daily(runs), run });
    defer(() => release.resolve());
    const show = async () => (await nodes[0].call("office.jobsState"))[0].schedule;
    expect(await show()).toEqual({
      ...daily(runs).repeat,
      nextAt: "2087-03-02T01:30:00.000Z",
      lastRun: null,
    });
    const answers = await Promise.all(
      nodes.map((node) =>
        node.call("office.jobsRunNow", { kind: "report" }).catch((error) => error),
      ),
    );
    expect(answers.map(({ code, kind }) => code ?? kind).sort()).toEqual([
      "SCHEDULE_BUSY",
      "report",
    ]);
    setClock("2087-03-02T01:31Z");
    await nodes[0].getLocalService("office").jobs.waiting();
    release.resolve();
    await ground.settled();
    expect(runs).toEqual(["2087-03-01T12:00:00.000Z", "2087-03-02T01:30:00.000Z"]);
    expect(await show()).toMatchObject({
      nextAt: "2087-03-03T01:30:00.000Z",
      lastRun: { endedAt: "2087-03-02T01:31:00.000Z", result: "done" },
    });
  });

  it.each(["report", "other"])(
    'a release without the schedule (job type "%s") drops its paused run, and the schedule restarts when it is back',
    async (kind) => {
      const {
        ground,
        startNodes,
        jump: setClock,
        moveTo: setClockAndSettle,
      } = await setUpOffice();
      const runs = [];
      const [old] = await startNodes(1, daily(runs));
      const target = { service: "office", kind: "report" };
      await old.backbone.pauses.begin({ ...target, id: "a", pausedAt: new Date() });
      await expect(old.call("office.jobsRunNow", { kind: "report" })).rejects.toThrow(
        "is paused",
      );
      setClock("2087-03-02T09:00Z");
      await old.getLocalService("office").jobs.waiting();
      const [next] = await startNodes(1, { kind, run: daily(runs).run });
      await old.stop();
      await next.backbone.pauses.end(target, {});
      await ground.settled();
      expect(await next.call("office.jobsState")).toEqual([]);
      setClock("2087-03-20T15:00Z");
      await startNodes(1, daily(runs));
      for (const time of ["20T15:01", "21T01:30"])
        await setClockAndSettle(`2087-03-${time}Z`);
      expect(runs).toEqual(["2087-03-21T01:30:00.000Z"]);
    },
  );

  it("a run missed during downtime is made up, even if a node with other job types starts first", async () => {
    const { ground, startNodes, jump: setClock, stop } = await setUpOffice();
    const runs = [];
    await stop(await startNodes(1, daily(runs)));
    setClock("2087-03-05T12:00Z");
    await startNodes(1, { kind: "other", run() {} });
    await startNodes(1, daily(runs));
    await ground.settled();
    expect(runs).toEqual(["2087-03-02T01:30:00.000Z"]);
  });

  it("a new release can change or remove a schedule", async () => {
    const {
      ground,
      startNodes,
      moveTo: setClockAndSettle,
      jump: setClock,
      stop,
    } = await setUpOffice();
    const runs = [];
    const first = await startNodes(1, daily(runs));
    await setClockAndSettle("2087-03-02T01:30Z");
    await stop(first);
    // The new schedule's time, 08:00, has already passed today. Today's report has been made, so no run is made up.
    setClock("2087-03-02T12:00Z");
    const second = await startNodes(1, daily(runs, "0 8 * * *"));
    for (const time of ["02T13:00", "03T01:30", "03T07:00"])
      await setClockAndSettle(`2087-03-${time}Z`);
    await stop(second);
    await startNodes(1, { run: daily(runs).run });
    await setClockAndSettle("2087-03-09T12:00Z");
    expect([runs, await ground.all("office", "jobs")]).toEqual([
      ["2087-03-02T01:30:00.000Z", "2087-03-03T07:00:00.000Z"],
      [],
    ]);
  });
});

it("the service fails to start with an invalid `perSecond` or `repeat` option", async () => {
  const { startNodes } = await setUpOffice();
  const wrong = [
    "61 * * * *",
    "* * *",
    "0 0 31 2 *",
    "2090-01-01T00:00:00",
    undefined,
  ].map((cron) => ({ cron }));
  const zones = [
    { cron: "@daily", timeZone: "Europe/Bonn" },
    { cron: "@daily", timezone: "UTC" },
  ];
  for (const repeat of [...wrong, ...zones, "0 6 * * *"])
    await expect(startNodes(1, { repeat, run() {} })).rejects.toThrow(
      "report has a wrong repeat",
    );
  for (const perSecond of [0, -1, "5", Number.NaN])
    await expect(startNodes(1, { perSecond, run() {} })).rejects.toThrow(
      "has a wrong perSecond",
    );
});

describe("the job a with the key b/c, and the job a/b with the key c", () => {
  const [short, long] = [
    { kind: "a", key: "b/c" },
    { kind: "a/b", key: "c" },
  ];
  async function startOffice(ground, kinds) {
    const mixins = [jobsMixin({ kinds: kinds.map((kind) => ({ kind, run() {} })) })];
    const broker = await ground.start([{ name: "office", mixins }], { amqpUrl: false });
    return async (method, job) => {
      await broker
        .getLocalService("office")
        .transaction(null, (tx) => tx[method]({ ...job, dueAt: "2099-01-01" }));
      return (await ground.all("office", "jobs"))
        .map(({ _id, kind }) => `${kind} ${_id}`)
        .sort();
    };
  }

  it("are two jobs, and each is scheduled, moved and cancelled alone", async () => {
    const change = await startOffice(await libraryGround(defer), ["a", "a/b"]);
    const both = ["a a\\b/c", "a/b a/b/c"];
    await change("reschedule", short);
    for (const method of ["schedule", "reschedule"])
      for (const job of [long, short]) expect(await change(method, job)).toEqual(both);
    expect(await change("unschedule", short)).toEqual(["a/b a/b/c"]);
  });

  it("a job that was stored before the other type was declared keeps its id", async () => {
    const ground = await libraryGround(defer);
    await (await startOffice(ground, ["a"]))("schedule", short);
    const change = await startOffice(ground, ["a", "a/b"]);
    for (const method of ["schedule", "reschedule"])
      expect(await change(method, short)).toEqual(["a a/b/c"]);
    expect(await change("unschedule", long)).toEqual(["a a/b/c"]);
    await expect(change("schedule", long)).rejects.toMatchObject({ code: 11_000 });
    expect(await change("unschedule", short)).toEqual([]);
  });
});

/** Tests job lanes and the rate gate: a long queue blocks no other lane, and all runners share one rate limit. */
import { afterEach, describe, expect, it } from "@jest/globals";
import type { JobKind, PoolOptions } from "#backbone";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import { RateGate } from "#backbone/support";
import { createWorld } from "#harness/cluster";
import {
  createProducerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { JobRunner } from "../../../mixins/jobs/runner.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { toolsFor } from "../../support/tools.ts";

interface Data {
  name: string;
}
const LANES = { urgent: 4, bulk: 1 };

const broker = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const broker = await world.startBroker({
    contracts: [producerContract, defineConsumerContract("search")],
    services: [createProducerService()],
  });
  return broker;
});

describe("job priorities (lanes), worker pools and rate limits", () => {
  const runners: JobRunner<"tickets">[] = [];
  const db = () => broker.backbone.database("tickets");
  const jobs = () => db().collection<JobDoc<Data>>(JOBS);
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const nothing = async () => {};

  function createRunner(
    run: (name: string) => Promise<void>,
    pools: PoolOptions[],
    more: Partial<JobKind<"tickets", Data>> = {},
  ) {
    const newRunner = new JobRunner<"tickets">({
      service: "tickets",
      backbone: broker.backbone,
      tools: toolsFor(broker, logger),
      pools,
    });
    const kind: JobKind<"tickets", Data> = {
      kind: "probe",
      run: async (job) => {
        await run(job.data.name);
        return nothing;
      },
      retryAfter: () => null,
      giveUp: () => nothing,
      ...more,
    };
    newRunner.add(kind);
    runners.push(newRunner);
    return newRunner;
  }
  const schedule = (_runner: JobRunner<"tickets">, lane: string, names: string[]) =>
    broker.backbone
      .store("tickets", {})
      .inTransaction((tx) =>
        tx.schedule(
          ...names.map((name) => ({ kind: "probe", key: name, data: { name }, lane })),
        ),
      );
  const names = (prefix: string, count: number) =>
    Array.from({ length: count }, (_, n) => `${prefix} ${n}`);

  afterEach(async () => {
    await Promise.all(runners.splice(0).map((jobRunner) => jobRunner.stop()));
    await jobs().deleteMany({});
  });

  it("urgent jobs run before a long backlog of other jobs in the same worker pool", async () => {
    const ran: string[] = [];
    const jobRunner = createRunner(
      async (name) => void ran.push(name),
      [{ concurrency: 1, lanes: LANES }],
    );
    await schedule(jobRunner, "bulk", names("bulk", 200));
    await jobRunner.start();
    await waitFor(() => ran.length >= 5, { message: "the queue on its way" });
    const before = ran.length;
    await schedule(jobRunner, "urgent", names("urgent", 3));
    await waitFor(() => ran.length === 203, { message: "all of it" });
    // Bulk jobs may run while the urgent jobs are being committed, so only the order from the first urgent job on is
    // checked.
    const done = ran.filter((name) => name.startsWith("bulk")).length;
    const behind = ran.length - 1 - ran.indexOf("urgent 2");
    expect([done, behind > 0, before < 203]).toEqual([200, true, true]);
    const [first, last] = [ran.indexOf("urgent 0"), ran.indexOf("urgent 2")];
    expect(
      ran.slice(first, last + 1).filter((name) => name.startsWith("bulk")).length,
    ).toBeLessThanOrEqual(1);
  });

  it("hanging jobs in one pool do not block another pool", async () => {
    const ran: string[] = [];
    let release = () => {};
    const hanging = new Promise<void>((resolve) => {
      release = resolve;
    });
    const pools = [
      { concurrency: 2, lanes: { slow: 1 } },
      { concurrency: 2, lanes: { quick: 1 } },
    ];
    const jobRunner = createRunner(async (name) => {
      if (name.startsWith("slow")) await hanging;
      ran.push(name);
    }, pools);
    await jobRunner.start();
    await schedule(jobRunner, "slow", names("slow", 5));
    await schedule(jobRunner, "quick", names("quick", 20));
    await waitFor(() => ran.length === 20, { message: "the quick ones" });
    expect(ran.every((name) => name.startsWith("quick"))).toBe(true);
    release();
    await waitFor(() => ran.length === 25, { message: "the slow ones" });
  });

  it("rejects a job whose lane is not assigned to any worker pool", async () => {
    const jobRunner = createRunner(nothing, [{ concurrency: 1, lanes: LANES }]);
    await expect(schedule(jobRunner, "nowhere", ["lost"])).rejects.toThrow(
      "no pool has the lane nowhere",
    );
  });

  it("two job runners that share a rate limiter stay within its limit together", async () => {
    const perSecond = 40;
    const name = newId();
    const startTimes: number[] = [];
    const make = () =>
      createRunner(
        async () => void startTimes.push(performance.now()),
        [{ concurrency: 4, lanes: LANES, gate: new RateGate(db(), name, perSecond) }],
      );
    const [firstRunner, secondRunner] = [make(), make()];
    await schedule(firstRunner, "bulk", names("mail", 60));
    const startedAt = performance.now();
    await Promise.all([firstRunner.start(), secondRunner.start()]);
    await waitFor(() => startTimes.length === 60, { message: "all of them" });
    const seconds = (Math.max(...startTimes) - startedAt) / 1000;
    expect(60 / seconds).toBeLessThan(perSecond * 1.1);
    // The last job has run, but may not be deleted yet.
    await waitFor(async () => (await jobs().countDocuments({})) === 0, {
      message: "no job left",
    });
  });

  it("pausing the rate limiter hands back a claimed job without using an attempt, and the job runs after the pause", async () => {
    const gate = new RateGate(db(), newId(), 0);
    const ran: number[] = [];
    const jobRunner = createRunner(
      async () => void ran.push(performance.now()),
      [{ concurrency: 2, lanes: LANES, gate }],
    );
    const startedAt = performance.now();
    await gate.pause(11_000);
    await schedule(jobRunner, "urgent", ["waits"]);
    await jobRunner.start();
    await waitFor(
      async () => (await jobs().findOne({ attempts: 0, token: null })) !== null,
      { message: "it is back" },
    );
    expect(ran).toEqual([]);
    await waitFor(() => ran.length === 1, { message: "the run" });
    expect((ran[0] as number) - startedAt).toBeGreaterThan(10_900);
  });

  it("the rate limiter keeps start times apart, and refuses requests that would wait too long", async () => {
    const intervalMs = 2_000;
    const gate = new RateGate(db(), newId(), 1_000 / intervalMs);
    const turns: { granted: boolean; inMs: number; at: number }[] = [];
    for (let n = 0; n < 10; n++) {
      const turn = await gate.take();
      turns.push({ ...turn, at: performance.now() + turn.inMs });
    }
    const slots = turns.filter(({ granted }) => granted).map(({ at }) => at);
    expect(slots.length).toBeLessThan(10);
    for (const [n, at] of slots.slice(1).entries())
      expect(at - (slots[n] as number)).toBeGreaterThan(intervalMs / 2);
    expect(
      turns.filter(({ granted }) => !granted).every(({ inMs }) => inMs > 10_000),
    ).toBe(true);
  });

  it("the rate limiter does not stay blocked when the server's clock is set back", async () => {
    const name = newId();
    const ahead = new Date(Date.now() + 3_600_000);
    const gates = db().collection<{ _id: string; next: Date; at: Date }>("gates");
    await gates.insertOne({ _id: name, next: ahead, at: ahead });
    const gate = new RateGate(db(), name, 0);
    expect(await gate.take()).toEqual({ granted: true, inMs: 0 });
  });

  it("stopping the runner hands back the jobs that are waiting for the rate limiter", async () => {
    // The gate lets one job start every 3 s. That is long enough for a slow machine, and short enough that all four
    // jobs are granted a start time.
    const gate = new RateGate(db(), newId(), 1 / 3);
    const ran: string[] = [];
    const jobRunner = createRunner(
      async (name) => void ran.push(name),
      [{ concurrency: 4, lanes: LANES, gate }],
    );
    await schedule(jobRunner, "bulk", names("mail", 4));
    await jobRunner.start();
    await waitFor(() => ran.length === 1, { message: "the first" });
    await jobRunner.stop();
    const remainingJobs = await jobs().find({}).toArray();
    expect(remainingJobs.map(({ attempts, token }) => [attempts, token])).toEqual([
      [0, null],
      [0, null],
      [0, null],
    ]);
  });

  it("a retry that is marked with `free: true` does not use up an attempt", async () => {
    const attempts: number[] = [];
    const jobRunner = createRunner(nothing, [], {
      run: async (job) => {
        attempts.push(job.attempts);
        if (attempts.length < 3) throw new Error("full");
        return nothing;
      },
      retryAfter: () => ({ inMs: 0, free: true }),
    });
    await jobRunner.start();
    await broker.backbone
      .store("tickets", {})
      .inTransaction((tx) =>
        tx.schedule({ kind: "probe", key: "free", data: { name: "free" } }),
      );
    await waitFor(() => attempts.length === 3, { message: "three runs" });
    expect(attempts).toEqual([1, 1, 1]);
  });
});

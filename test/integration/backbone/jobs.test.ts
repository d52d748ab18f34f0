/** Tests background jobs: transactional scheduling, retries, permanent failure, and takeover by other runners. */

import { expect, it } from "@jest/globals";
import { MongoServerError } from "mongodb";
import { UnavailableError } from "#backbone/basics";
import { waitFor } from "#harness/waits";
import { rethrowFromBackbone } from "../../../mixins/base/util/errors/origin.ts";
import { unavailablePauseMs } from "../../../mixins/jobs/job.ts";
import { POLL_MS } from "../../../mixins/jobs/pool.ts";
import { kind, settles, setUpJobs } from "../../support/fixtures/jobs.ts";

const { clock, jobs, effects, store, runner, schedule } = await setUpJobs();

it("a job is stored only if its transaction commits, and then runs without waiting for a poll", async () => {
  const ran: number[] = [];
  const jobRunner = runner(
    kind(async (job) => {
      ran.push(job.data.n);
      return settles(job);
    }),
  );
  await jobRunner.start();
  await expect(schedule(jobRunner, 1, undefined, true)).rejects.toThrow(
    "after the schedule",
  );
  const startedAt = performance.now();
  const ns = [2, 3, 4, 5, 6, 7, 8, 9];
  for (const n of ns) {
    await schedule(jobRunner, n);
    await waitFor(() => effects().findOne({ n }), { message: "the effect" });
  }
  // The jobs ran one after another. If the runner had relied on polling, each job would have waited for a poll
  // interval.
  expect(performance.now() - startedAt).toBeLessThan((ns.length - 2) * POLL_MS);
  await waitFor(async () => (await jobs().countDocuments({})) === 0, {
    message: "no job left",
  });
  expect(ran).toEqual(ns);
});

it("scheduling the same key twice creates one job", async () => {
  const jobRunner = runner(kind(async (job) => settles(job)));
  await schedule(jobRunner, 3);
  await schedule(jobRunner, 3);
  expect(await jobs().countDocuments({})).toBe(1);
});

it("a rescheduled job replaces the old one, and an unscheduled job does not run", async () => {
  const jobRunner = runner(kind(async (job) => settles(job)));
  const soon = new Date(Date.now() + 30_000);
  await schedule(jobRunner, 5, soon);
  await schedule(jobRunner, 6, soon);
  await store().inTransaction(async (tx) => {
    await tx.reschedule({
      kind: "probe",
      key: "5",
      data: { n: 55 },
      dueAt: new Date(soon.getTime() + 30_000),
    });
    await tx.unschedule({ kind: "probe", key: "6" });
    await tx.unschedule({ kind: "probe", key: "never there" });
  });
  await jobRunner.start();
  await clock.setAhead(40_000);
  await schedule(jobRunner, 7);
  await waitFor(() => effects().findOne({ n: 7 }), { message: "the one that is due" });
  expect((await jobs().find().toArray()).map(({ _id }) => _id)).toEqual(["probe/5"]);
  await clock.setAhead(70_000);
  await waitFor(() => effects().findOne({ n: 55 }), { message: "the later one" });
  expect((await effects().find().toArray()).map(({ n }) => n).sort()).toEqual([55, 7]);
});

it("a failed job is retried after the delay that `retryAfter` returns, and fails permanently if that is null", async () => {
  const attempts: number[] = [];
  const jobRunner = runner(
    kind(
      async (job) => {
        attempts.push(job.attempts);
        throw new TypeError("no");
      },
      { retryAfter: (done) => (done < 3 ? 0 : null) },
    ),
  );
  await jobRunner.start();
  await schedule(jobRunner, 4);
  await waitFor(() => effects().findOne({ _id: "given up 4" }), {
    message: "the end of it",
  });
  expect(attempts).toEqual([1, 2, 3]);
  expect(await jobs().countDocuments({})).toBe(0);
});

it("a run whose process died counts as an attempt, but not as a failure", async () => {
  const retryCalls: [attempts: number, failures: number][] = [];
  const jobRunner = runner(
    kind(
      async () => {
        throw new TypeError("no");
      },
      {
        retryAfter: (failures, _, job) => {
          retryCalls.push([job.attempts, failures]);
          return failures < 2 ? 0 : null;
        },
      },
    ),
  );
  await schedule(jobRunner, 13);
  // Four runners have taken the job and died.
  await jobs().updateOne({ _id: "probe/13" }, { $set: { attempts: 4 } });
  await jobRunner.start();
  await waitFor(() => effects().findOne({ _id: "given up 13" }), {
    message: "the end of it",
  });
  expect(retryCalls).toEqual([
    [5, 1],
    [6, 2],
  ]);
});

it("an outage of a dependency does not use up a job's attempts", async () => {
  const attempts: number[] = [];
  const jobRunner = runner(
    kind(async (job) => {
      attempts.push(job.attempts);
      if (attempts.length < 3) throw new UnavailableError("iam is away");
      return settles(job);
    }),
  );
  await jobRunner.start();
  await schedule(jobRunner, 5);
  await waitFor(() => effects().findOne({ n: 5 }), {
    message: "the effect, once iam is back",
  });
  expect(attempts).toEqual([1, 1, 1]);
});

it("an outage that lasts over a day counts as a failure, so that the job can't wait forever", async () => {
  const day = 24 * 3_600_000;
  const jobRunner = runner(
    kind(async () => {
      throw new UnavailableError("iam does not answer this");
    }),
  );
  await jobRunner.start();
  await schedule(jobRunner, 13);
  const job = await waitFor(
    () => jobs().findOne({ _id: "probe/13", awaySince: { $exists: true } }),
    {
      message: "its first failure",
    },
  );
  expect(job).toMatchObject({ failures: 0, lastError: { code: "UNAVAILABLE" } });
  await clock.setAhead(day + 1_000);
  await waitFor(() => effects().findOne({ _id: "given up 13" }), {
    message: "its end",
  });
  await clock.setAhead(0);
});

it("the retry delay during an outage grows from one second to one minute", () => {
  const now = new Date();
  const pauseAfter = (ms: number) =>
    unavailablePauseMs({ awaySince: new Date(now.getTime() - ms) }, now);
  expect(unavailablePauseMs({}, now)).toBe(1_000);
  expect([0, 5_000, 20_000, 3_600_000].map(pauseAfter)).toEqual([
    1_000, 5_000, 20_000, 60_000,
  ]);
});

it.each([
  ["an outage", 9, new UnavailableError("MongoDB is away")],
  ["a conflict", 12, new MongoServerError({ code: 112, errmsg: "WriteConflict" })],
])(
  "a job is retried promptly instead of failing if this occurs while its result is written: %s",
  async (_, n, error) => {
    const attempts: number[] = [];
    const jobRunner = runner(
      kind(async (job) => {
        attempts.push(job.attempts);
        if (attempts.length > 1) return settles(job);
        return async () => rethrowFromBackbone(error);
      }),
    );
    await jobRunner.start();
    await schedule(jobRunner, n);
    await waitFor(() => effects().findOne({ n }), { message: "the effect" });
    expect(attempts).toEqual([1, 2]);
  },
);

it("scheduling a job at the moment when a job with the same key finishes creates a new job", async () => {
  const jobRunner = runner(kind(async (job) => settles(job)));
  await schedule(jobRunner, 10, new Date(Date.now() + 3_600_000));
  let tries = 0;
  await store().inTransaction(async (tx) => {
    tries += 1;
    // This read takes the snapshot before the job ends.
    await tx.collection("effects").findOne({ _id: "none" });
    if (tries === 1) await jobs().deleteOne({ _id: "probe/10" });
    await tx.schedule({ kind: "probe", key: "10", data: { n: 10 } });
  });
  expect(tries).toBe(2);
  expect(await jobs().countDocuments({ _id: "probe/10" })).toBe(1);
});

it("a run writes no result if another runner has taken over its lease", async () => {
  const jobRunner = runner(
    kind(async (job) => {
      await jobs().updateOne({ _id: job._id }, { $set: { token: "somebody else's" } });
      return settles(job);
    }),
  );
  await jobRunner.start();
  await schedule(jobRunner, 6);
  await waitFor(() => jobs().findOne({ token: "somebody else's" }), {
    message: "the takeover",
  });
  await jobRunner.stop();
  expect(await effects().countDocuments({})).toBe(0);
  expect(await jobs().countDocuments({})).toBe(1);
});

it("with two runners each job runs once, and a delayed job survives a restart and runs only when due", async () => {
  const ran: number[] = [];
  const work = kind(async (job) => {
    ran.push(job.data.n);
    return settles(job);
  });
  const first = runner(work);
  await first.start();
  await schedule(first, 7, new Date(Date.now() + 3_600_000));
  await first.stop();
  const [second, third] = [runner(work), runner(work)];
  await Promise.all([second.start(), third.start()]);
  await Promise.all(
    Array.from({ length: 40 }, (_, n) => schedule(n % 2 === 0 ? second : third, 100 + n)),
  );
  await waitFor(async () => (await effects().countDocuments({})) === 40, {
    message: "what is due",
  });
  expect(ran).toHaveLength(40);
  expect(ran).not.toContain(7);
  await clock.setAhead(3_600_001);
  await waitFor(() => effects().findOne({ n: 7 }), {
    message: "the timer, by polling",
  });
  expect(ran).toHaveLength(41);
});

it("a dead runner's job is taken over when its lease expires", async () => {
  const jobRunner = runner(kind(async (job) => settles(job)));
  await schedule(jobRunner, 8);
  const deadRunnerClaim = { token: "of a dead one", attempts: 1 };
  await jobs().updateOne(
    {},
    { $set: { ...deadRunnerClaim, leasedUntil: new Date(Date.now() + 1_500) } },
  );
  await jobRunner.start();
  expect(await effects().countDocuments({})).toBe(0);
  await waitFor(() => effects().findOne({ n: 8 }), { message: "the takeover" });
});

it("a long run renews its lease, and its signal is aborted when the job is unscheduled", async () => {
  const signals = [];
  const hang = (_, { signal }) => new Promise(() => signals.push(signal));
  const jobRunner = runner(kind(hang), { renewMs: 20 });
  await jobRunner.start();
  await schedule(jobRunner, 20);
  await waitFor(() => signals[0], { message: "the run" });
  const { leasedUntil } = await jobs().findOne();
  await waitFor(
    () => jobs().findOne({ leasedUntil: { $gt: leasedUntil }, attempts: 1 }),
    { message: "a renewal" },
  );
  await store().inTransaction((tx) => tx.unschedule({ kind: "probe", key: "20" }));
  await waitFor(() => signals[0].aborted, { message: "the signal" });
});

it("a run that hangs fails with JOB_TIMEOUT", async () => {
  const codes = [];
  const retryAfter = (_, { code }) => void codes.push(code);
  const jobRunner = runner(
    kind(() => new Promise(() => {}), { timeoutMs: 20, retryAfter }),
  );
  await jobRunner.start();
  await schedule(jobRunner, 21);
  await waitFor(() => effects().findOne({ _id: "given up 21" }), { message: "the end" });
  expect(codes).toEqual(["JOB_TIMEOUT"]);
});

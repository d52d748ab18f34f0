/** Tests that a job that is rescheduled while it runs starts again after that run, never concurrently. */
import { expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { claimJobs, releaseJob } from "../../../mixins/jobs/job.ts";
import { kind, settles, setUpJobs } from "../../support/fixtures/jobs.ts";

const { jobs, effects, store, runner, schedule } = await setUpJobs();
const replacement = (n) => ({ kind: "probe", key: "1", data: { n } });
const reschedule = (n) => store().inTransaction((tx) => tx.reschedule(replacement(n)));
/** Claims the job as another node would. */
const claim = () =>
  claimJobs(jobs(), { lane: "default", kinds: ["probe"], now: new Date() }, 1);
const waitForEffect = (n) =>
  waitFor(() => effects().findOne({ n }), { message: `the effect ${n}` });

/** Starts the job with `n: 1`, whose run lasts until the test settles `end`. */
async function startFirstRun(kindOptions = {}, runnerOptions = {}) {
  const [started, end] = [Promise.withResolvers(), Promise.withResolvers()];
  const runs = [];
  const run = async (job, { signal }) => {
    runs.push(job.data.n);
    started.resolve(signal);
    if (job.data.n === 1) await end.promise;
    return settles(job);
  };
  const jobRunner = runner(kind(run, kindOptions), runnerOptions);
  await jobRunner.start();
  await schedule(jobRunner, 1);
  return { signal: await started.promise, end, runs };
}

it.each([
  ["succeeds", "resolve", {}],
  ["fails with a retry in an hour", "reject", { retryAfter: () => 3_600_000 }],
  ["fails permanently", "reject", {}],
])(
  "a job that is rescheduled twice while running runs once more, with the newest data, after the current run %s",
  async (_, settleMethod, options) => {
    const { end, runs } = await startFirstRun(options);
    await reschedule(2);
    await reschedule(3);
    expect(await claim()).toEqual([]);
    end[settleMethod](new Error("The provider is down."));
    await waitForEffect(3);
    expect([runs, await effects().countDocuments()]).toEqual([[1, 3], 1]);
  },
);

it("rescheduling a running job aborts its signal, but the run keeps its lease until it returns", async () => {
  const { signal, end } = await startFirstRun({}, { renewMs: 20 });
  await reschedule(2);
  await waitFor(() => signal.aborted, { message: "the signal" });
  const { leasedUntil } = await jobs().findOne();
  await waitFor(() => jobs().findOne({ leasedUntil: { $gt: leasedUntil } }), {
    message: "a renewal",
  });
  expect(await claim()).toEqual([]);
  end.resolve();
  await waitForEffect(2);
});

it("if a job is rescheduled while its run hangs, the new run waits only until the old one times out", async () => {
  const run = async (job) => {
    if (job.data.n === 1) await reschedule(2).then(() => new Promise(() => {}));
    return settles(job);
  };
  const jobRunner = runner(kind(run, { timeoutMs: 1_000 }));
  await jobRunner.start();
  await schedule(jobRunner, 1);
  await waitForEffect(2);
});

it("a job that is rescheduled while a dead node holds it can be claimed once the lease has expired", async () => {
  await reschedule(1);
  await claim();
  await reschedule(2);
  expect(await claim()).toEqual([]);
  await jobs().updateOne({}, { $set: { leasedUntil: new Date(1) } });
  expect(await claim()).toMatchObject([{ data: { n: 2 }, attempts: 1, lapses: 0 }]);
});

it("a job that is rescheduled while claimed can run once the claim is released, and a second release has no effect", async () => {
  await reschedule(1);
  const [first] = await claim();
  await reschedule(2);
  await releaseJob(jobs(), first);
  expect(await claim()).toMatchObject([{ data: { n: 2 } }]);
  await releaseJob(jobs(), first);
  expect(await claim()).toEqual([]);
});

it("a rescheduled job starts without waiting for the retry delay of its failed run", async () => {
  const { end } = await startFirstRun({ retryAfter: () => 3_600_000 });
  end.reject(new Error("The provider is down."));
  await waitFor(() => jobs().findOne({ failures: 1 }), { message: "the failure" });
  await reschedule(2);
  await waitForEffect(2);
});

it("a job can reschedule itself, both while it runs and in its result transaction", async () => {
  const run = async (job) => {
    if (job.data.n === 1) await reschedule(2);
    return job.data.n === 2 ? (tx) => tx.reschedule(replacement(3)) : settles(job);
  };
  const jobRunner = runner(kind(run));
  await jobRunner.start();
  await schedule(jobRunner, 1);
  await waitForEffect(3);
});

it("reschedule replaces all of the job's data, and stores strings that begin with $ unchanged", async () => {
  await reschedule({ old: true });
  await reschedule({ price: "$token", $where: 1 });
  expect((await jobs().findOne()).data).toEqual({ n: { price: "$token", $where: 1 } });
});

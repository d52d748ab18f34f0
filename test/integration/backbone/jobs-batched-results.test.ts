/** Tests that jobs that finish at the same moment write their results in one transaction. */

import { beforeEach, describe, expect, it } from "@jest/globals";
import type { JobKind } from "#backbone";
import { newId } from "#backbone/basics";
import type { JobDoc } from "#backbone/operations";
import type { LooseTx } from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { type Data, setUpJobs } from "../../support/fixtures/jobs.ts";

const { jobs, effects, store, runner } = await setUpJobs();

describe("batched job results", () => {
  /** Each transaction that reaches `endTogether` records its jobs' numbers and correlation ids here. */
  const transactions: { ns: number[]; causes: string[] }[] = [];
  const buildJobKind = (
    end: (job: JobDoc<Data>) => Promise<number>,
  ): JobKind<"tickets", Data, number> => ({
    kind: "probe",
    run: end,
    retryAfter: () => null,
    giveUp: ({ data }) => -data.n,
    endTogether: async (ends) => {
      transactions.push({
        ns: ends.map(({ end }) => end),
        causes: ends.map(({ tx }) => String(tx.cause.correlationId)),
      });
      if (ends.some(({ end }) => end === 666)) throw new Error("one of them is bad");
      const [{ tx }] = ends as [(typeof ends)[number]];
      const docs = ends.map(({ end }) => ({ _id: newId(), n: end }));
      await (tx as unknown as LooseTx)
        .collection<{ _id: string; n: number }>("effects")
        .insertMany(docs);
    },
  });
  const loadEffectNumbers = async () =>
    (await effects().find({}).toArray())
      .map(({ n }) => n)
      .sort((a, b) => Number(a) - Number(b));
  /** Runs the jobs so that they end together: none ends before all have begun. */
  const runTogether = async (
    end: (job: JobDoc<Data>) => Promise<number>,
    ...ns: number[]
  ) => {
    let begun = 0;
    const allBegun = Promise.withResolvers<void>();
    const jobKind = buildJobKind(async (job) => {
      const ended = await end(job);
      if (++begun === ns.length) allBegun.resolve();
      await allBegun.promise;
      return ended;
    });
    const jobRunner = runner(jobKind);
    const scheduled = ns.map((n) => ({
      kind: "probe",
      key: String(n),
      data: { n },
      cause: { correlationId: `request-${n}` },
    }));
    await store().inTransaction((tx) => tx.schedule(...scheduled));
    await jobRunner.start();
    await waitFor(
      async () =>
        (await jobs().countDocuments({ token: { $ne: "somebody else's" } })) === 0,
      {
        message: "the end of all",
      },
    );
  };
  beforeEach(() => {
    transactions.length = 0;
  });

  it("jobs that finish together share one transaction, and each keeps its own correlation id", async () => {
    await runTogether(async (job) => job.data.n, 21, 22, 23, 24);
    expect(await loadEffectNumbers()).toEqual([21, 22, 23, 24]);
    expect(transactions[0]?.ns).toHaveLength(4);
    for (const { ns, causes } of transactions)
      expect(causes).toEqual(ns.map((n) => `request-${n}`));
  });

  it("a job that another runner has taken over writes no result, while the rest of the batch does", async () => {
    const run = async ({ _id, data }: JobDoc<Data>) => {
      if (data.n === 32)
        await jobs().updateOne({ _id }, { $set: { token: "somebody else's" } });
      return data.n;
    };
    await runTogether(run, 31, 32, 33);
    expect(await loadEffectNumbers()).toEqual([31, 33]);
    expect(await jobs().countDocuments({ _id: "probe/32" })).toBe(1);
  });

  it("a job whose result can't be written fails permanently, while the rest of the batch succeeds", async () => {
    await runTogether(async ({ data }) => (data.n === 42 ? 666 : data.n), 41, 42, 43);
    expect(await loadEffectNumbers()).toEqual([-42, 41, 43]);
  });
});

/** Tests that several jobs are claimed with one update, and that concurrent reads by id share one query. */
import { setImmediate } from "node:timers/promises";
import { beforeEach, describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { JOBS, type JobDoc } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { testServers } from "#harness/servers";
import { createIdLoader } from "#shared/mongo/by-id";
import { claimJobs, releaseJob } from "../../../mixins/jobs/job.ts";
import { DEFAULT_LANE } from "../../../mixins/outbox/job-row.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

interface Thing {
  _id: string;
  n: number;
}

const commands: string[] = [];

const { jobs, things } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const client = new MongoClient(testServers().mongoUrl, { monitorCommands: true });
  defer(() => client.close());
  client.on("commandStarted", ({ commandName }) => commands.push(commandName));
  const db = client.db(`${world.env.DB_PREFIX}_tickets`);
  const jobs = db.collection<JobDoc>(JOBS);
  const things = db.collection<Thing>("things");
  await things.insertMany([
    { _id: "a", n: 1 },
    { _id: "b", n: 2 },
  ]);
  return { jobs, things };
});

describe("batched job claims and reads by id", () => {
  beforeEach(async () => {
    await jobs.deleteMany({});
    await jobs.insertMany(Array.from({ length: 10 }, (_, n) => job(n)));
    commands.length = 0;
  });

  const job = (n: number): JobDoc => ({
    _id: `probe/${n}`,
    kind: "probe",
    data: { n, since: new Date(n) },
    dueAt: new Date(n),
    attempts: 0,
    leasedUntil: new Date(0),
    token: null,
    cause: { correlationId: "request-1" },
    lastError: null,
  });
  const claim = { lane: DEFAULT_LANE, kinds: ["probe"], now: new Date() };
  const ids = (jobDocs: readonly JobDoc[]) => jobDocs.map(({ _id }) => _id);

  it("claims several jobs with one read and one write, the longest overdue first", async () => {
    const claimed = await claimJobs(jobs, claim, 4);
    expect(commands).toEqual(["find", "update"]);
    expect(ids(claimed)).toEqual(["probe/0", "probe/1", "probe/2", "probe/3"]);
    const stored = await jobs.find({ token: { $ne: null } }).toArray();
    const leases = new Map(stored.map(({ _id, leasedUntil }) => [_id, leasedUntil]));
    expect(
      claimed.map((claimedJob) => ({
        ...claimedJob,
        leasedUntil: leases.get(claimedJob._id),
      })),
    ).toEqual(stored);
    expect(
      stored.every(
        ({ attempts, leasedUntil }) => attempts === 1 && leasedUntil > new Date(),
      ),
    ).toBe(true);
    expect(ids(await claimJobs(jobs, claim, 20))).toEqual(
      Array.from({ length: 6 }, (_, n) => `probe/${n + 4}`),
    );
    expect(await claimJobs(jobs, claim, 20)).toEqual([]);
  });

  it("concurrent claims never return the same job twice", async () => {
    const claimedJobs = (
      await Promise.all([4, 4, 1, 4, 1, 4].map((limit) => claimJobs(jobs, claim, limit)))
    ).flat();
    expect([...new Set(ids(claimedJobs))]).toHaveLength(claimedJobs.length);
    const tokens = new Map(
      (await jobs.find().toArray()).map(({ _id, token }) => [_id, token]),
    );
    expect(claimedJobs.map(({ _id, token }) => tokens.get(_id) === token)).toEqual(
      claimedJobs.map(() => true),
    );
  });

  it.each([
    [undefined, 1, 1],
    [9, 10, 1],
    [10, 11, 2],
    [13, 14, 16],
    [40, 41, 60],
  ])(
    "a job's lease gets longer each time it expires: %s earlier expiries, %s in all, give %s minutes",
    async (before, lapses, minutes) => {
      const lapsed = {
        token: "somebody's",
        ...(before !== undefined && { lapses: before }),
      };
      for (const limit of [1, 4]) {
        await jobs.updateMany({}, { $set: { ...lapsed, leasedUntil: new Date(0) } });
        if (before === undefined) await jobs.updateMany({}, { $unset: { lapses: "" } });
        const claimed = await claimJobs(jobs, claim, limit);
        expect(claimed.map((claimedJob) => claimedJob.lapses)).toEqual(
          Array.from({ length: limit }, () => lapses),
        );
        const { leasedUntil } = (await jobs.findOne({ _id: "probe/0" })) as JobDoc;
        const leaseMinutes = (leasedUntil.getTime() - Date.now()) / 60_000;
        expect(leaseMinutes).toBeGreaterThan(minutes - 0.5);
        expect(leaseMinutes).toBeLessThanOrEqual(minutes + 0.1);
      }
    },
  );

  it("handing a claimed job back does not count as an expired lease", async () => {
    const [claimedJob] = (await claimJobs(jobs, claim, 1)) as [JobDoc];
    await releaseJob(jobs, claimedJob);
    expect((await claimJobs(jobs, claim, 1))[0]).toMatchObject({
      _id: claimedJob._id,
      attempts: 1,
      lapses: 0,
    });
  });

  it("skips a job that changes between the read and the claim, and claims the others", async () => {
    const meanwhile = async (): Promise<void> =>
      void (await jobs.updateOne({ _id: "probe/1" }, { $set: { data: { n: 100 } } }));
    const interrupted = Object.create(jobs, {
      find: {
        value: (...args: Parameters<typeof jobs.find>) => ({
          toArray: async () => {
            const found = await jobs.find(...args).toArray();
            await meanwhile();
            return found;
          },
        }),
      },
    }) as typeof jobs;
    const claimed = await claimJobs(interrupted, claim, 3);
    expect(ids(claimed)).toEqual(["probe/0", "probe/2"]);
    expect(await jobs.findOne({ _id: "probe/1" })).toMatchObject({
      data: { n: 100 },
      token: null,
      attempts: 0,
    });
  });

  it("reads by id from separate event loop callbacks, such as two HTTP requests, share one query", async () => {
    const request = (id: string) => setImmediate().then(() => createIdLoader(things)(id));
    const found = await Promise.all([request("a"), request("b")]);
    expect(found.map((doc) => doc?._id)).toEqual(["a", "b"]);
    expect(commands).toEqual(["find"]);
  });

  it("concurrent reads by id share one query, and the results are not cached", async () => {
    const read = createIdLoader(things);
    const found = await Promise.all([read("a"), read("none"), read("b"), read("a")]);
    expect(found.map((doc) => doc?.n ?? null)).toEqual([1, null, 2, 1]);
    expect(commands).toEqual(["find"]);
    await things.updateOne({ _id: "a" }, { $set: { n: 3 } });
    expect((await read("a"))?.n).toBe(3);
  });
});

/**
 * Looks for work that does not move, in the whole installation. Only the active relay does so, and it stores the problems
 * with its lease, where the health check of every node reads them.
 */

import { isDeepStrictEqual } from "node:util";
import type { ServiceBroker } from "moleculer";
import type { Db } from "mongodb";
import { queueDepths } from "../amqp/queue-depths.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { readDatabases, readServices } from "../installation/databases.ts";
import type { NodeReport } from "../installation/reports.ts";
import { readSchedules } from "../jobs/stored-schedules.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTimedReads } from "../mongo/timed-reads.ts";
import { listStoredKinds } from "../outbox/job-namespaces.ts";
import { LEASE_ID, type LeaseDoc } from "../relay/lease-rules.ts";
import type { Relay, TermSnapshot } from "../relay/relay.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { groupBy } from "../util/values/tables.ts";
import { findJobSymptoms } from "./jobs.ts";
import { MongoMembers } from "./mongo-members.ts";
import { findNodeSymptoms, listSilentNodes } from "./nodes.ts";
import { findUnroutable } from "./outboxes.ts";
import { type Problem, type ProblemCode, toProblemKey } from "./problem.ts";
import { findParked, findQueueSymptoms, QUEUE_CODES } from "./queues.ts";
import { findRelaySymptoms } from "./relay.ts";
import { findReplicaSymptoms, type Membership, readMembership } from "./replicas.ts";
import { Backlogs, type Finding, isSymptom, type Symptom, Watch } from "./watch.ts";

/** All of these count leases of the relay. Between two looks at the servers while there is a symptom, and otherwise: */
const LOOK_EVERY = 2;
const QUIET_LOOK_EVERY = 6;
/** Between two questions to the management API. */
const MEMBERS_EVERY = 6;
/** A relay that has not looked for this long starts from what is stored. */
const VALID_FOR = 12;
/** Only a relay ends a problem. Those of 1.2.0 let their problems run out, and its nodes expect a time. */
const NEVER = new Date("9999-01-01");

/** The checks that ask a server, and the problems that each can find. */
const CHECKS = {
  nodes: ["node_cut_off"],
  queues: QUEUE_CODES,
  jobs: [
    "jobs_unclaimed",
    "jobs_waiting",
    "jobs_stalled",
    "jobs_growing",
    "jobs_failing",
    "schedule_overdue",
    "schedule_failed",
  ],
  outboxes: ["events_unroutable"],
  replicas: ["too_few_replicas"],
} satisfies Record<string, readonly ProblemCode[]>;

const NOT_ASKED: Finding = { unknown: ["check_failed", ...Object.values(CHECKS).flat()] };

export interface LeaseWithProblems extends LeaseDoc {
  problems?: Problem[];
  problemsUntil?: Date;
}

/** A projection for the lease. */
export const CURRENT_PROBLEMS = {
  problems: { $cond: [{ $gt: ["$problemsUntil", "$$NOW"] }, "$problems", []] },
};

export class ProgressMonitor {
  readonly #broker: ServiceBroker;
  readonly #backbone: Backbone;
  readonly #relay: Relay;
  readonly #logger: Logger;
  readonly #mongoMembers: MongoMembers;
  readonly #backlogs = new Backlogs();
  readonly #failuresLog = new LogThrottle();
  #watch = new Watch();
  /** As they are stored. */
  #problems: readonly Problem[] = [];
  #savedInEpoch: number | undefined;
  #members: { at: number; reading: Promise<Membership> } | undefined;
  #lookedAt = Number.NEGATIVE_INFINITY;
  #dueAt = 0;
  #isLooking = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(broker: ServiceBroker, relay: Relay, logger: Logger) {
    this.#broker = broker;
    this.#backbone = broker.backbone;
    this.#relay = relay;
    this.#logger = logger;
    this.#mongoMembers = new MongoMembers(broker.backbone.client);
  }

  start(): void {
    const { leaseMs } = this.#backbone.settings.relay;
    this.#timer ??= setInterval(() => void this.#look(), leaseMs).unref();
    this.#mongoMembers.start();
  }

  stop(): void {
    this.#mongoMembers.stop();
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  get #leases() {
    return ownCollection<LeaseWithProblems>(this.#backbone.database("relay"), "leases");
  }

  async #look(): Promise<void> {
    const { leaseMs } = this.#backbone.settings.relay;
    // Rounded, so that a timer that is a moment early does not cost a whole interval.
    const now = Math.round(performance.now() / leaseMs);
    const { term } = this.#relay;
    if (!term || this.#isLooking) return;
    this.#isLooking = true;
    try {
      if (now - this.#lookedAt > VALID_FOR) await this.#takeOver();
      this.#lookedAt = now;
      const trend = this.#backlogs.measure("outboxes", term.oldestWaitingSeconds, now);
      const findings = [
        ...findRelaySymptoms(term, trend, leaseMs),
        ...this.#mongoMembers.findSymptoms(),
        ...(now < this.#dueAt ? [NOT_ASKED] : await this.#askServers(term, now)),
      ];
      const problems = withoutSuperseded(this.#watch.update(findings, now));
      term.backlog.isStalled = problems.some(({ code }) => code === "relay_stalled");
      await this.#save(problems, term.epoch);
    } catch {
      // The health check notices an outage of MongoDB by itself.
    } finally {
      this.#isLooking = false;
    }
  }

  async #takeOver(): Promise<void> {
    const lease = await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#leases.findOne(
        { _id: LEASE_ID },
        { projection: CURRENT_PROBLEMS, ...deadline },
      ),
    );
    this.#problems = lease?.problems ?? [];
    this.#watch = new Watch(this.#problems);
    this.#dueAt = 0;
  }

  async #askServers({ returned }: TermSnapshot, now: number): Promise<Finding[]> {
    const heard = this.#broker.registry.getNodeList({ onlyAvailable: true });
    const all = this.#backbone.reports.read(heard.flatMap((one) => one.instanceID ?? []));
    const running = all.then((reports) => reports.filter((one) => one.isRunning));
    const found = await Promise.all([
      this.#check("nodes", all.then(findNodeSymptoms)),
      this.#check("queues", this.#checkQueues(running, now)),
      this.#check("jobs", this.#checkJobs(running, now)),
      // Every sweep tries such events again, so without a return there are none.
      returned > 0 ? this.#check("outboxes", this.#checkDatabases(findUnroutable)) : [],
      this.#check("replicas", this.#checkReplicas(now)),
    ]);
    this.#dueAt = now + (found.flat().some(isSymptom) ? LOOK_EVERY : QUIET_LOOK_EVERY);
    return found.flat();
  }

  async #check(
    subject: keyof typeof CHECKS,
    finding: Promise<Finding[]>,
  ): Promise<Finding[]> {
    try {
      return await finding;
    } catch (error) {
      if (this.#timer && this.#failuresLog.isDue(false))
        this.#logger.warn(`The ${subject} can't be checked (${messageOfError(error)}).`);
      const message = `The ${subject} can't be checked, so a problem there would go unnoticed`;
      const remedy = "see the log of the active relay";
      return [
        { code: "check_failed", subject, message, remedy },
        { unknown: CHECKS[subject] },
      ];
    }
  }

  async #checkQueues(running: Promise<NodeReport[]>, now: number): Promise<Finding[]> {
    const { connection, record, settings, pauses } = this.#backbone;
    const [reports] = await Promise.all([running, pauses.refresh()]);
    const services = record.subscribers.flatMap(({ service, consumes }) =>
      consumes.length > 0 && !pauses.find({ service }) ? service : [],
    );
    if (record.subscribers.every(({ consumes }) => consumes.length === 0)) return [];
    const names = [...services.map(settings.queues.main), settings.queues.parked];
    return (await queueDepths(connection, names)).flatMap((queue, at) => {
      const service = services[at];
      if (!service) return findParked(queue);
      const isGrowing =
        this.#backlogs.measure(queue.name, queue.messages ?? 0, now) === "growing";
      const hasSilentNode = listSilentNodes(this.#broker, reports, service).length > 0;
      return findQueueSymptoms(
        { ...queue, service, isGrowing, hasSilentNode },
        reports,
        settings.relay.leaseMs,
      );
    });
  }

  async #checkJobs(running: Promise<NodeReport[]>, now: number): Promise<Finding[]> {
    const { clock, pauses, settings } = this.#backbone;
    const [reports, inForce] = await Promise.all([running, pauses.refresh()]);
    const scheduling = (await readServices(this.#backbone)).filter(
      (one) => one.hasSchedules,
    );
    const workers = reports
      .flatMap((one) => one.workers)
      .filter((one) => "database" in one);
    return this.#checkDatabases(async (db, subject, services) =>
      findJobSymptoms({
        db,
        subject,
        runners: workers.filter(({ database }) => database === db.databaseName),
        hasSilentNode: services.some(
          (one) => listSilentNodes(this.#broker, reports, one).length > 0,
        ),
        paused: await listStoredKinds(
          db,
          inForce.filter(({ service, kind }) => kind && services.includes(service)),
        ),
        schedules: scheduling.some(({ _id }) => services.includes(_id))
          ? await readSchedules(withTimedReads(db), this.#backbone.reports, {
              service: { $in: services },
            })
          : [],
        now: clock(),
        leaseMs: settings.relay.leaseMs,
        measure: (series, size) => this.#backlogs.measure(series, size, now),
      }),
    );
  }

  async #checkDatabases(
    find: (db: Db, subject: string, services: string[]) => Promise<Finding[]>,
  ): Promise<Finding[]> {
    const { client } = this.#backbone;
    const all = [...(await readDatabases(this.#backbone))];
    const found = [...groupBy(all, ([, database]) => database)].map(([name, owners]) => {
      const services = owners.map(([service]) => service);
      return find(client.db(name), services.join(", "), services);
    });
    return (await Promise.all(found)).flat();
  }

  async #checkReplicas(now: number): Promise<Symptom[]> {
    const { settings, management, declarations } = this.#backbone;
    if (!settings.hasManagement) return [];
    if (!this.#members || now - this.#members.at >= MEMBERS_EVERY)
      this.#members = { at: now, reading: readMembership(management()) };
    return findReplicaSymptoms(await this.#members.reading, declarations.queues);
  }

  async #save(problems: readonly Problem[], epoch: number): Promise<void> {
    if (epoch === this.#savedInEpoch && isDeepStrictEqual(problems, this.#problems))
      return;
    const update = { $set: { problems: [...problems], problemsUntil: NEVER } };
    await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#leases.updateOne({ _id: LEASE_ID, epoch }, update, deadline),
    );
    for (const { message, remedy } of without(problems, this.#problems))
      this.#logger.warn(`${message}; remedy: ${remedy}.`);
    for (const { code, subject } of without(this.#problems, problems))
      this.#logger.info(`The problem ${code} of ${subject} has ended.`);
    this.#problems = problems;
    this.#savedInEpoch = epoch;
  }
}

const without = (all: readonly Problem[], others: readonly Problem[]): Problem[] =>
  all.filter((one) => !others.map(toProblemKey).includes(toProblemKey(one)));

/** The stall says all that the warning before it has said. */
const withoutSuperseded = (all: readonly Problem[]): Problem[] =>
  all.filter(
    ({ code, subject }) =>
      code !== "jobs_waiting" ||
      !all.some((one) => one.code === "jobs_stalled" && one.subject === subject),
  );

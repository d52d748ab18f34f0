/**
 * Looks for events and jobs that make no progress, in all services. Only the active relay runs these checks. It stores
 * the problems in its lease document in MongoDB, where every node's health check reads them.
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
import { libraryCollection } from "../mongo/library-collection.ts";
import { withTimedReads } from "../mongo/timed-reads.ts";
import { listStoredKinds } from "../outbox/job-namespaces.ts";
import { LEASE_ID, type LeaseDoc } from "../relay/lease-rules.ts";
import type { Relay, TermSnapshot } from "../relay/relay.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { groupBy } from "../util/values/records.ts";
import { findJobSymptoms } from "./jobs.ts";
import { MongoMembers } from "./mongo-members.ts";
import { findNodeSymptoms, listUnreportingNodes } from "./nodes.ts";
import { findUnroutable } from "./outboxes.ts";
import { type Problem, type ProblemCode, toProblemKey } from "./problem.ts";
import { findParked, findQueueSymptoms, QUEUE_CODES } from "./queues.ts";
import { findRelaySymptoms } from "./relay.ts";
import { findReplicaSymptoms, type Membership, readMembership } from "./replicas.ts";
import {
  Backlogs,
  type Finding,
  isSymptom,
  type Symptom,
  SymptomTracker,
} from "./symptom-tracker.ts";

/**
 * How often the servers are checked while there is a symptom. Like the next three constants, it is measured in periods
 * of the relay's lease, which last 5 seconds by default.
 */
const CHECK_INTERVAL = 2;
/** How many lease periods pass between checks of the servers while there is no symptom. */
const QUIET_CHECK_INTERVAL = 6;
/** How many lease periods pass between requests to RabbitMQ's management API. */
const MEMBERSHIP_INTERVAL = 6;
/**
 * If this relay's last check is more lease periods ago than this, another relay may have been active since. It then
 * starts from the stored problems instead of its own state.
 */
const MAX_STATE_AGE = 12;
/**
 * The value stored as `problemsUntil`. Problems don't expire, because they last until a relay finds them gone. The
 * field is still written, because nodes of release 1.2.0 need it.
 */
const NEVER_EXPIRES = new Date("9999-01-01");

/** The checks that query MongoDB or RabbitMQ, each with the codes of the problems that it can find. */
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

const SERVERS_NOT_CHECKED: Finding = {
  uncheckedCodes: ["check_failed", ...Object.values(CHECKS).flat()],
};

export interface LeaseWithProblems extends LeaseDoc {
  problems?: Problem[];
  problemsUntil?: Date;
}

/** A projection that reads the problems from the relay's lease document, or an empty list if they have expired. */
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
  #tracker = new SymptomTracker();
  /** The problems as they are currently stored in MongoDB. */
  #problems: readonly Problem[] = [];
  #savedInEpoch: number | undefined;
  #membership: { at: number; result: Promise<Membership> } | undefined;
  #lastCheckAt = Number.NEGATIVE_INFINITY;
  #serverCheckDueAt = 0;
  #isChecking = false;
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
    this.#timer ??= setInterval(() => void this.#runChecks(), leaseMs).unref();
    this.#mongoMembers.start();
  }

  stop(): void {
    this.#mongoMembers.stop();
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  get #leases() {
    return libraryCollection<LeaseWithProblems>(
      this.#backbone.database("relay"),
      "leases",
    );
  }

  async #runChecks(): Promise<void> {
    const { leaseMs } = this.#backbone.settings.relay;
    // The time in lease periods. It is rounded, so that a timer that fires slightly early doesn't delay a check by a
    // whole period.
    const now = Math.round(performance.now() / leaseMs);
    const { term } = this.#relay;
    if (!term || this.#isChecking) return;
    this.#isChecking = true;
    try {
      if (now - this.#lastCheckAt > MAX_STATE_AGE) await this.#loadStoredProblems();
      this.#lastCheckAt = now;
      const trend = this.#backlogs.measure("outboxes", term.oldestWaitingSeconds, now);
      const findings = [
        ...findRelaySymptoms(term, trend, leaseMs),
        ...this.#mongoMembers.findSymptoms(),
        ...(now < this.#serverCheckDueAt
          ? [SERVERS_NOT_CHECKED]
          : await this.#checkServers(term, now)),
      ];
      const problems = withoutSuperseded(this.#tracker.update(findings, now));
      term.backlog.isStalled = problems.some(({ code }) => code === "relay_stalled");
      await this.#save(problems, term.epoch);
    } catch {
      // The error is ignored, because each node's health check detects an outage of MongoDB itself.
    } finally {
      this.#isChecking = false;
    }
  }

  async #loadStoredProblems(): Promise<void> {
    const lease = await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#leases.findOne(
        { _id: LEASE_ID },
        { projection: CURRENT_PROBLEMS, ...deadline },
      ),
    );
    this.#problems = lease?.problems ?? [];
    this.#tracker = new SymptomTracker(this.#problems);
    this.#serverCheckDueAt = 0;
  }

  async #checkServers(
    { returned: returnedCount }: TermSnapshot,
    now: number,
  ): Promise<Finding[]> {
    const availableNodes = this.#broker.registry.getNodeList({ onlyAvailable: true });
    const allReports = this.#backbone.reports.read(
      availableNodes.flatMap((node) => node.instanceID ?? []),
    );
    const runningReports = allReports.then((reports) =>
      reports.filter((report) => report.isRunning),
    );
    const findings = await Promise.all([
      this.#check("nodes", allReports.then(findNodeSymptoms)),
      this.#check("queues", this.#checkQueues(runningReports, now)),
      this.#check("jobs", this.#checkJobs(runningReports, now)),
      // Look for unroutable events only if RabbitMQ has returned any. The relay sends such events again regularly, so
      // without a return there are none.
      returnedCount > 0
        ? this.#check("outboxes", this.#checkDatabases(findUnroutable))
        : [],
      this.#check("replicas", this.#checkReplicas(now)),
    ]);
    this.#serverCheckDueAt =
      now + (findings.flat().some(isSymptom) ? CHECK_INTERVAL : QUIET_CHECK_INTERVAL);
    return findings.flat();
  }

  async #check(
    subject: keyof typeof CHECKS,
    check: Promise<Finding[]>,
  ): Promise<Finding[]> {
    try {
      return await check;
    } catch (error) {
      if (this.#timer && this.#failuresLog.isDue(false))
        this.#logger.warn(`The ${subject} can't be checked (${messageOfError(error)}).`);
      const message = `The ${subject} can't be checked, so a problem there would go unnoticed`;
      const remedy = "see the log of the active relay";
      return [
        { code: "check_failed", subject, message, remedy },
        { uncheckedCodes: CHECKS[subject] },
      ];
    }
  }

  async #checkQueues(
    runningReports: Promise<NodeReport[]>,
    now: number,
  ): Promise<Finding[]> {
    const { connection, record, settings, pauses } = this.#backbone;
    const [reports] = await Promise.all([runningReports, pauses.refresh()]);
    const services = record.subscribers.flatMap(({ service, consumes }) =>
      consumes.length > 0 && !pauses.find({ service }) ? service : [],
    );
    if (record.subscribers.every(({ consumes }) => consumes.length === 0)) return [];
    const names = [...services.map(settings.queues.main), settings.queues.parked];
    return (await queueDepths(connection, names)).flatMap((queue, index) => {
      const service = services[index];
      if (!service) return findParked(queue);
      const isGrowing =
        this.#backlogs.measure(queue.name, queue.messages ?? 0, now) === "growing";
      const hasUnreportingNode =
        listUnreportingNodes(this.#broker, reports, service).length > 0;
      return findQueueSymptoms(
        { ...queue, service, isGrowing, hasUnreportingNode },
        reports,
        settings.relay.leaseMs,
      );
    });
  }

  async #checkJobs(
    runningReports: Promise<NodeReport[]>,
    now: number,
  ): Promise<Finding[]> {
    const { clock, pauses, settings } = this.#backbone;
    const [reports, activePauses] = await Promise.all([runningReports, pauses.refresh()]);
    const servicesWithSchedules = (await readServices(this.#backbone)).filter(
      (service) => service.hasSchedules,
    );
    const workers = reports
      .flatMap((report) => report.workers)
      .filter((worker) => "database" in worker);
    return this.#checkDatabases(async (db, subject, services) =>
      findJobSymptoms({
        db,
        subject,
        runners: workers.filter(({ database }) => database === db.databaseName),
        hasUnreportingNode: services.some(
          (service) => listUnreportingNodes(this.#broker, reports, service).length > 0,
        ),
        paused: await listStoredKinds(
          db,
          activePauses.filter(({ service, kind }) => kind && services.includes(service)),
        ),
        schedules: servicesWithSchedules.some(({ _id }) => services.includes(_id))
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
    const serviceDatabases = [...(await readDatabases(this.#backbone))];
    const findings = [...groupBy(serviceDatabases, ([, database]) => database)].map(
      ([name, owners]) => {
        const services = owners.map(([service]) => service);
        return find(client.db(name), services.join(", "), services);
      },
    );
    return (await Promise.all(findings)).flat();
  }

  async #checkReplicas(now: number): Promise<Symptom[]> {
    const { settings, management, declarations } = this.#backbone;
    if (!settings.hasManagement) return [];
    if (!this.#membership || now - this.#membership.at >= MEMBERSHIP_INTERVAL)
      this.#membership = { at: now, result: readMembership(management()) };
    return findReplicaSymptoms(await this.#membership.result, declarations.queues);
  }

  async #save(problems: readonly Problem[], epoch: number): Promise<void> {
    if (epoch === this.#savedInEpoch && isDeepStrictEqual(problems, this.#problems))
      return;
    const update = { $set: { problems: [...problems], problemsUntil: NEVER_EXPIRES } };
    await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#leases.updateOne({ _id: LEASE_ID, epoch }, update, deadline),
    );
    for (const { message, remedy } of subtractProblems(problems, this.#problems))
      this.#logger.warn(`${message}; remedy: ${remedy}.`);
    for (const { code, subject } of subtractProblems(this.#problems, problems))
      this.#logger.info(`The problem ${code} of ${subject} has ended.`);
    this.#problems = problems;
    this.#savedInEpoch = epoch;
  }
}

const subtractProblems = (
  problems: readonly Problem[],
  excluded: readonly Problem[],
): Problem[] =>
  problems.filter(
    (problem) => !excluded.map(toProblemKey).includes(toProblemKey(problem)),
  );

/**
 * Removes the warning `jobs_waiting` of each subject that also has the problem `jobs_stalled`, which says the same and
 * adds the cause.
 */
const withoutSuperseded = (problems: readonly Problem[]): Problem[] =>
  problems.filter(
    ({ code, subject }) =>
      code !== "jobs_waiting" ||
      !problems.some(
        (other) => other.code === "jobs_stalled" && other.subject === subject,
      ),
  );

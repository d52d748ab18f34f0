/**
 * Looks for work that does not move, in the whole installation. Only the active relay does so, and it stores the problems
 * with its lease, where the health check of every node reads them.
 */
import type { Db } from "mongodb";
import { queueDepths } from "../amqp/queue-depths.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { readDatabases } from "../installation/databases.ts";
import type { NodeReport } from "../installation/reports.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { LEASE_ID, type LeaseDoc } from "../relay/lease-rules.ts";
import type { Relay } from "../relay/relay.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { Seldom } from "../util/process/repeats.ts";
import { groupBy } from "../util/values/tables.ts";
import { findJobSymptoms } from "./jobs.ts";
import { findUnroutable } from "./outboxes.ts";
import { type Problem, toProblemKey } from "./problem.ts";
import { findParked, findQueueSymptoms } from "./queues.ts";
import { findReplicaSymptoms, type Membership, readMembership } from "./replicas.ts";
import { Backlogs, GROWTH_PATIENCE, type Symptom, Watch } from "./watch.ts";

/** All of these count leases of the relay. Between two looks while there is a symptom, and otherwise: */
const LOOK_EVERY = 2;
const QUIET_LOOK_EVERY = 6;
/** Between two questions to the management API. */
const MEMBERS_EVERY = 6;
/** Problems that no look has confirmed for this long are forgotten. */
const VALID_FOR = 12;

export interface LeaseWithProblems extends LeaseDoc {
  problems?: Problem[];
  problemsUntil?: Date;
}

/** A projection for the lease. */
export const CURRENT_PROBLEMS = {
  problems: { $cond: [{ $gt: ["$problemsUntil", "$$NOW"] }, "$problems", []] },
};

export class ProgressMonitor {
  readonly #backbone: Backbone;
  readonly #relay: Relay;
  readonly #logger: Logger;
  readonly #backlogs = new Backlogs();
  readonly #tellingFailures = new Seldom();
  #watch = new Watch();
  /** As they are stored. */
  #problems: readonly Problem[] = [];
  #members: { at: number; reading: Promise<Membership> } | undefined;
  #lookedAt = Number.NEGATIVE_INFINITY;
  #dueAt = 0;
  #isLooking = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(backbone: Backbone, relay: Relay, logger: Logger) {
    this.#backbone = backbone;
    this.#relay = relay;
    this.#logger = logger;
  }

  start(): void {
    const everyMs = LOOK_EVERY * this.#backbone.settings.relay.leaseMs;
    this.#timer ??= setInterval(() => void this.#lookIfDue(), everyMs).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  get #leases() {
    return ownCollection<LeaseWithProblems>(this.#backbone.database("relay"), "leases");
  }

  async #lookIfDue(): Promise<void> {
    // Rounded, so that a timer that is a moment early does not cost a whole interval.
    const now = Math.round(performance.now() / this.#backbone.settings.relay.leaseMs);
    const { term } = this.#relay;
    if (!term || this.#isLooking || now < this.#dueAt) return;
    this.#isLooking = true;
    try {
      if (now - this.#lookedAt > VALID_FOR) await this.#takeOver();
      this.#lookedAt = now;
      const symptoms = await this.#findSymptoms(term, now);
      await this.#save(this.#watch.update(symptoms, now), term.epoch);
      this.#dueAt = symptoms.length > 0 ? 0 : now + QUIET_LOOK_EVERY;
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
  }

  async #findSymptoms(term: NonNullable<Relay["term"]>, now: number): Promise<Symptom[]> {
    const { oldestWaitingSeconds: waitingSeconds, returned } = term;
    const reports = await this.#backbone.reports.read();
    const findJobs = (db: Db, subject: string): Promise<Symptom[]> =>
      findJobSymptoms(db, subject, reports, this.#backbone.clock());
    const found = await Promise.all([
      this.#check("queues", this.#checkQueues(reports, now)),
      this.#check("jobs", this.#checkDatabases(findJobs)),
      // Every sweep tries such events again, so without a return there are none.
      returned > 0 ? this.#check("outboxes", this.#checkDatabases(findUnroutable)) : [],
      this.#check("replicas", this.#checkReplicas(now)),
    ]);
    if (this.#backlogs.isGrowing("outboxes", waitingSeconds, now))
      found.push([describeOutboxGrowth(waitingSeconds)]);
    return found.flat();
  }

  async #check(subject: string, finding: Promise<Symptom[]>): Promise<Symptom[]> {
    try {
      return await finding;
    } catch (error) {
      if (this.#timer && this.#tellingFailures.isDue(false))
        this.#logger.warn(`The ${subject} can't be checked (${messageOfError(error)}).`);
      const message = `The ${subject} can't be checked, so a problem there would go unnoticed`;
      const remedy = "see the log of the active relay";
      return [{ code: "check_failed", subject, message, remedy }];
    }
  }

  async #checkQueues(reports: readonly NodeReport[], now: number): Promise<Symptom[]> {
    const { connection, record, settings } = this.#backbone;
    const services = record.subscribers.flatMap(({ service, consumes }) =>
      consumes.length > 0 ? service : [],
    );
    if (services.length === 0) return [];
    const names = [...services.map(settings.queues.main), settings.queues.parked];
    return (await queueDepths(connection, names)).flatMap((queue, at) => {
      const service = services[at];
      if (!service) return findParked(queue);
      const isGrowing = this.#backlogs.isGrowing(queue.name, queue.messages ?? 0, now);
      return findQueueSymptoms(
        { ...queue, service, isGrowing },
        reports,
        settings.relay.leaseMs,
      );
    });
  }

  async #checkDatabases(
    find: (db: Db, subject: string) => Promise<Symptom[]>,
  ): Promise<Symptom[]> {
    const { client } = this.#backbone;
    const all = [...(await readDatabases(this.#backbone))];
    const found = [...groupBy(all, ([, database]) => database)].map(([name, owners]) => {
      const subject = owners.map(([service]) => service).join(", ");
      return find(client.db(name), subject);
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
    if (problems.length + this.#problems.length === 0) return;
    const validMs = VALID_FOR * this.#backbone.settings.relay.leaseMs;
    const fields = {
      problems: { $literal: problems },
      problemsUntil: { $add: ["$$NOW", validMs] },
    };
    await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#leases.updateOne({ _id: LEASE_ID, epoch }, [{ $set: fields }], deadline),
    );
    for (const { message, remedy } of without(problems, this.#problems))
      this.#logger.warn(`${message}; remedy: ${remedy}.`);
    for (const { code, subject } of without(this.#problems, problems))
      this.#logger.info(`The problem ${code} of ${subject} has ended.`);
    this.#problems = problems;
  }
}

const without = (all: readonly Problem[], others: readonly Problem[]): Problem[] =>
  all.filter((one) => !others.map(toProblemKey).includes(toProblemKey(one)));

const describeOutboxGrowth = (seconds: number): Symptom => ({
  code: "outbox_growing",
  subject: "relay",
  patience: GROWTH_PATIENCE,
  message: `The relay keeps falling behind: the oldest event has waited in its outbox for ${seconds} s`,
  remedy:
    "see the relay's log: either RabbitMQ confirms too slowly, or a service's database takes no writes",
});

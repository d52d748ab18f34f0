/**
 * Polls the list of other teams whose applications consume the product's events. For each active team, it archives the
 * dead letters and reports queue metrics, which the product's services do for themselves.
 */

import type { Backbone, Logger } from "#backbone";
import {
  DEAD_LETTERS,
  DeadLetterArchiver,
  queueDepths,
  type Subscription,
} from "#backbone/operations";
import { messageOfError } from "#backbone/support";
import { createTeamBackbone } from "./archive.ts";
import { listTeamQueues, TEAMS_QUEUE, type TeamDoc, teamCollection } from "./team.ts";
import { consumeTeamsQueue } from "./teams-queue.ts";

/** How often the list of teams is read again, so that a new team is noticed. */
const REFRESH_INTERVAL_MS = 5_000;

export class Teams {
  readonly #backbone: Backbone;
  readonly #logger: Logger;
  readonly #archivers = new Map<string, DeadLetterArchiver>();
  #teams: TeamDoc[] = [];
  #subscription: Subscription | undefined;
  #timer: NodeJS.Timeout | undefined;
  #stopSampling: (() => void) | undefined;
  #isRunning = false;

  constructor(backbone: Backbone, logger: Logger) {
    this.#backbone = backbone;
    this.#logger = logger;
  }

  /** The names of all teams. Removed teams are included, because their dead letters stay in the archive. */
  get names(): string[] {
    return this.#teams.map(({ _id }) => _id);
  }

  get queues(): string[] {
    const teamQueues = [...this.#archivers.keys()].flatMap(listTeamQueues);
    return this.#subscription ? [...teamQueues, TEAMS_QUEUE] : teamQueues;
  }

  async start(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#stopSampling = this.#backbone.metrics.sample(() => this.#sampleMetrics());
    await this.#refresh();
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    clearTimeout(this.#timer);
    this.#stopSampling?.();
    const subscription = this.#subscription;
    this.#subscription = undefined;
    await Promise.all([subscription?.close(), this.#syncArchivers([])]);
  }

  async #refresh(): Promise<void> {
    const { database, registry } = this.#backbone;
    try {
      const storedTeams = await teamCollection(database("ops"))
        .find()
        .sort({ _id: 1 })
        .toArray();
      if (!this.#isRunning) return;
      // Skips a team that has the same name as one of the product's services, which can happen if a later release adds
      // such a service. The queues with that name then belong to the service.
      this.#teams = storedTeams.filter(({ _id }) => !registry.contract(_id));
      if (storedTeams.length > 0)
        this.#subscription ??= consumeTeamsQueue(this.#backbone, this.#logger);
      await this.#syncArchivers(
        this.#teams.filter(({ isActive }) => isActive).map(({ _id }) => _id),
      );
    } catch (error) {
      if (this.#isRunning)
        this.#logger.warn(`The teams could not be read (${messageOfError(error)}).`);
    }
    if (this.#isRunning)
      this.#timer = setTimeout(() => void this.#refresh(), REFRESH_INTERVAL_MS).unref();
  }

  async #syncArchivers(teams: readonly string[]): Promise<void> {
    const changes: Promise<void>[] = [];
    for (const [team, archiver] of this.#archivers) {
      if (teams.includes(team)) continue;
      this.#archivers.delete(team);
      for (const queue of listTeamQueues(team))
        this.#backbone.metrics.set("queue.messages", 0, { queue });
      changes.push(archiver.stop());
    }
    for (const service of teams.filter((team) => !this.#archivers.has(team))) {
      const backbone = createTeamBackbone(this.#backbone);
      const archiver = new DeadLetterArchiver({
        service,
        backbone,
        logger: this.#logger,
      });
      this.#archivers.set(service, archiver);
      changes.push(archiver.start());
    }
    await Promise.all(changes);
  }

  async #sampleMetrics(): Promise<void> {
    if (this.#teams.length === 0) return;
    const { connection, database, metrics, heldMessages } = this.#backbone;
    const deadLetters = database("ops").collection(DEAD_LETTERS);
    for (const consumer of this.names) {
      const openCount = await deadLetters.countDocuments({ status: "open", consumer });
      metrics.set("deadletters.open", openCount, { consumer });
    }
    const depths = await queueDepths(connection, this.queues, heldMessages);
    for (const { name, messages } of depths)
      metrics.set("queue.messages", messages ?? 0, { queue: name });
  }
}

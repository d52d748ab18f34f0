/** Follows the list of teams, and runs for each what a service runs for itself: its archiver and its metrics. */

import type { Backbone, Logger } from "#backbone";
import {
  DEAD_LETTERS,
  DeadLetterArchiver,
  queueDepths,
  type Subscription,
} from "#backbone/operations";
import { messageOfError } from "#backbone/support";
import { forTeams } from "./archive.ts";
import { followNews } from "./news.ts";
import { queueNamesOf, TEAMS_QUEUE, type TeamDoc, teamsIn } from "./team.ts";

/** A new team is noticed within this time, in milliseconds. */
const LOOK_MS = 5_000;

export class Teams {
  readonly #backbone: Backbone;
  readonly #logger: Logger;
  readonly #archivers = new Map<string, DeadLetterArchiver>();
  #known: TeamDoc[] = [];
  #news: Subscription | undefined;
  #timer: NodeJS.Timeout | undefined;
  #endSample: (() => void) | undefined;
  #isRunning = false;

  constructor(backbone: Backbone, logger: Logger) {
    this.#backbone = backbone;
    this.#logger = logger;
  }

  /** Includes removed teams, whose dead letters stay. */
  get names(): string[] {
    return this.#known.map(({ _id }) => _id);
  }

  get queues(): string[] {
    const own = [...this.#archivers.keys()].flatMap(queueNamesOf);
    return this.#news ? [...own, TEAMS_QUEUE] : own;
  }

  async start(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#endSample = this.#backbone.metrics.sample(() => this.#sample());
    await this.#look();
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    clearTimeout(this.#timer);
    this.#endSample?.();
    const news = this.#news;
    this.#news = undefined;
    await Promise.all([news?.close(), this.#archiveFor([])]);
  }

  async #look(): Promise<void> {
    const { database, registry } = this.#backbone;
    try {
      const found = await teamsIn(database("ops")).find().sort({ _id: 1 }).toArray();
      if (!this.#isRunning) return;
      // A later version may bring a service of the same name, which then owns the queues.
      this.#known = found.filter(({ _id }) => !registry.contract(_id));
      if (found.length > 0) this.#news ??= followNews(this.#backbone, this.#logger);
      await this.#archiveFor(
        this.#known.filter(({ isActive }) => isActive).map(({ _id }) => _id),
      );
    } catch (error) {
      if (this.#isRunning)
        this.#logger.warn(`The teams could not be read (${messageOfError(error)}).`);
    }
    if (this.#isRunning)
      this.#timer = setTimeout(() => void this.#look(), LOOK_MS).unref();
  }

  async #archiveFor(teams: readonly string[]): Promise<void> {
    const changes: Promise<void>[] = [];
    for (const [team, archiver] of this.#archivers) {
      if (teams.includes(team)) continue;
      this.#archivers.delete(team);
      for (const queue of queueNamesOf(team))
        this.#backbone.metrics.set("queue.messages", 0, { queue });
      changes.push(archiver.stop());
    }
    for (const service of teams.filter((team) => !this.#archivers.has(team))) {
      const backbone = forTeams(this.#backbone);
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

  async #sample(): Promise<void> {
    if (this.#known.length === 0) return;
    const { connection, database, metrics, heldMessages } = this.#backbone;
    const letters = database("ops").collection(DEAD_LETTERS);
    for (const consumer of this.names) {
      const open = await letters.countDocuments({ status: "open", consumer });
      metrics.set("deadletters.open", open, { consumer });
    }
    const depths = await queueDepths(connection, this.queues, heldMessages);
    for (const { name, messages } of depths)
      metrics.set("queue.messages", messages ?? 0, { queue: name });
  }
}

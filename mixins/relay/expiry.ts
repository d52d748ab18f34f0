/** Deletes published events after their retention period. */
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { expirePublished } from "../outbox/expire.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { DAY_MS } from "../util/time/clock.ts";

/** Interval between two runs. */
export const EXPIRY_MS = 60_000;

export interface ExpiryOptions {
  backbone: Backbone;
  databases: readonly string[];
  logger: Logger;
  mayGoOn: () => boolean;
}

export class Expiry {
  readonly #options: ExpiryOptions;
  #isRunning = false;

  constructor(options: ExpiryOptions) {
    this.#options = options;
  }

  /** If a database refuses, the next run continues there. */
  async run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const { backbone, databases, logger, mayGoOn } = this.#options;
    const { client, clock, settings } = backbone;
    const before = new Date(clock().getTime() - settings.retention.outboxDays * DAY_MS);
    for (const database of databases)
      await expirePublished(client.db(database), before, mayGoOn).catch(
        (error: unknown) =>
          logger.warn(
            `Relay: expired events of ${database} are deleted later (${messageOfError(error)}).`,
          ),
      );
    this.#isRunning = false;
  }
}

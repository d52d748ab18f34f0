/** Counts the results of publishing outbox rows, and logs them. */
import type { Outcome } from "../base/amqp/publisher.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { LogThrottle } from "../base/util/process/repeats.ts";
import type { OutboxRow } from "../outbox/row.ts";
import type { BacklogAge } from "./backlog-age.ts";
import { RefusalBackoff } from "./refusal-backoff.ts";

export class OutcomeLog {
  readonly counts = { published: 0, returned: 0, failed: 0, swept: 0 };
  readonly refusals = new RefusalBackoff();
  readonly #refusalsLog = new LogThrottle();
  readonly #logger: Logger;
  readonly #backlog: BacklogAge;

  constructor(logger: Logger, backlog: BacklogAge) {
    this.#logger = logger;
    this.#backlog = backlog;
  }

  add(
    {
      eventType,
      eventId,
      optional,
    }: Pick<OutboxRow, "eventType" | "eventId" | "optional">,
    outcome: Outcome,
  ): void {
    this.#backlog.outcomeCount++;
    if (outcome.kind === "refused") return;
    if (outcome.kind === "routed") {
      this.counts.published++;
      this.#logger.debug(`Relay: ${eventType} ${eventId}, published.`);
    } else if (outcome.kind === "unroutable") this.counts.returned++;
    else this.counts.failed++;
    if (outcome.kind === "routed" || (optional && outcome.kind === "unroutable")) return;
    const reason = outcome.kind === "failed" ? ` (${outcome.reason})` : "";
    this.#logger.warn(`Relay: ${eventType} ${eventId} is ${outcome.kind}${reason}.`);
  }

  addRefusal(routingKey: string): void {
    const isNew = !this.refusals.routingKeys.includes(routingKey);
    this.refusals.add(routingKey, performance.now());
    if (!this.#refusalsLog.isDue(isNew)) return;
    this.#logger.warn(
      `Relay: RabbitMQ refuses ${this.refusals.routingKeys.join(", ")}: a queue that receives it is full ` +
        "(x-overflow reject-publish) or has no leader. These events wait in their outbox and are tried again; others " +
        "are not delayed. See OutboxOld in docs/operators/operations.md.",
    );
  }
}

/** Mutants: deliberate bugs that the suite must detect. Each is applied to a scratch copy of the code. */
export interface Mutant {
  name: string;
  /** A sentence that describes the deliberate bug. */
  what: string;
  edits: readonly { file: string; find: string; replace: string }[];
  /** The fault scenario or the test file that must fail when the mutant is applied. */
  noticedBy: { scenario: string } | { test: string };
}

export const mutants: readonly Mutant[] = [
  {
    name: "ack-before-commit",
    what: "The consumer acknowledges a message before it commits.",
    edits: [
      {
        file: "mixins/consumer/attempt-runner.ts",
        find: "      await this.#runTransaction([...firstCopies], (item) => item.state.attempts + 1);",
        replace: `      for (const item of items) this.#options.ack(item.delivery);
      await this.#runTransaction([...firstCopies], (item) => item.state.attempts + 1);`,
      },
      {
        file: "mixins/consumer/attempt-runner.ts",
        find: 'this.#ack(item, firstCopies.has(item) ? "handled" : "duplicate");',
        replace: "{}",
      },
      {
        file: "mixins/consumer/attempt-runner.ts",
        find: 'if (!remainingItems.includes(item)) this.#ack(item, "duplicate");',
        replace: "{}",
      },
      // Routes single messages through the batch path too.
      {
        file: "mixins/consumer/batching/batch-scheduler.ts",
        find: "while (remainingItems.length > 1)",
        replace: "while (remainingItems.length > 0)",
      },
    ],
    noticedBy: { scenario: "consumer-killed" },
  },
  {
    name: "receipt-before-confirm",
    what: "The relay records events as sent without waiting for RabbitMQ's confirm.",
    edits: [
      {
        file: "mixins/relay/row-publisher.ts",
        find: "    this.publisher.publish(message, onOutcome);",
        replace: `    this.publisher.publish(message, () => {});
    onOutcome({ kind: "routed" });`,
      },
    ],
    noticedBy: { scenario: "broker-restart" },
  },
  {
    name: "only-open-again",
    what: "A change stream that keeps failing at one position is reopened there for ever, and the sweep waits for it.",
    edits: [
      {
        file: "mixins/relay/stream-position.ts",
        find: 'return isRepeatedFailure ? "lost" : "open again";',
        replace: 'return isRepeatedFailure ? "open again" : "open again";',
      },
      {
        file: "mixins/relay/sweep-barriers.ts",
        find: "if (this.#stalledMs() >= STREAM_STALL_TIMEOUT_MS) barrier.resolve();",
        replace: "if (this.#stalledMs() < 0) barrier.resolve();",
      },
    ],
    noticedBy: { test: "test/integration/backbone/relay-stream.test.ts" },
  },
  {
    name: "no-mandatory",
    what: "Events are published without the flag `mandatory`, so RabbitMQ silently drops those that reach no queue.",
    edits: [
      {
        file: "mixins/base/amqp/message.ts",
        find: "mandatory: true",
        replace: "mandatory: false",
      },
    ],
    noticedBy: { test: "test/integration/backbone/relay.test.ts" },
  },
  {
    name: "inbox-outside-the-transaction",
    what: "The inbox entry is written outside the handler's transaction.",
    edits: [
      {
        file: "mixins/consumer/inbox-transaction.ts",
        find: "addInboxEntries(context.db, run, entries);",
        replace: 'await context.db.collection<InboxEntry>("inbox").insertMany(entries);',
      },
    ],
    noticedBy: { scenario: "consumer-killed" },
  },
  {
    name: "collected-error-forgotten",
    what: "A transaction commits although one of its delayed writes has failed, because its function caught the error.",
    edits: [
      {
        file: "mixins/base/mongo/operation-queue.ts",
        find: "    const { error, wasTold: reachedCallback } = this.failure;",
        replace:
          "    const { error, wasTold: reachedCallback } = this.failure;\n    this.failure = undefined;",
      },
    ],
    noticedBy: { test: "test/integration/backbone/collected-writes.test.ts" },
  },
  {
    name: "unknown-commit-repeated",
    what: "Transactions that shared a commit are run again, although that commit may have succeeded.",
    edits: [
      {
        file: "mixins/outbox/batching/commit-queue.ts",
        find: "if (group.length > 1 && !affectsAllOperations(error))",
        replace: "if (group.length > 1)",
      },
    ],
    noticedBy: { test: "test/integration/backbone/collected-writes.test.ts" },
  },
  {
    name: "batch-members-overlap",
    what: "A batch commits although one handler has used a document that an earlier handler in the batch has written.",
    edits: [
      {
        file: "mixins/base/mongo/batching/batch.ts",
        find: "if (writer < this.#memberIndex) this.#hasOverlap = true;",
        replace: "if (writer < 0) this.#hasOverlap = true;",
      },
    ],
    noticedBy: { test: "test/integration/library/plain-mode.test.ts" },
  },
  {
    name: "key-without-consumer",
    what: "The id of an inbox entry lacks the consumer's name.",
    edits: [
      {
        file: "mixins/idempotency/inbox.ts",
        // biome-ignore lint/suspicious/noTemplateCurlyInString: source text
        find: "`${consumer}/${eventId}`",
        // biome-ignore lint/suspicious/noTemplateCurlyInString: source text
        replace: "`${consumer && eventId}`",
      },
    ],
    noticedBy: { test: "test/integration/library/shared-database.test.ts" },
  },
  {
    name: "token-before-confirm",
    what: "The relay saves its position in the change stream before RabbitMQ has confirmed the events up to there.",
    edits: [
      {
        file: "mixins/relay/publish-pipeline.ts",
        find: "return this.#watermark.pending > 0",
        replace: "return false",
      },
    ],
    noticedBy: { scenario: "broker-restart" },
  },
  {
    name: "failed-event-overtaken",
    what: "An ordered service handles later events of an aggregate while an earlier one waits.",
    edits: [
      {
        file: "mixins/consumer/batching/next-batch.ts",
        find: "if (mustWait(item)) blockedAggregates.add(aggregate);",
        replace: "if (mustWait(item)) continue;",
      },
    ],
    noticedBy: { test: "test/unit/consumer/scheduling.test.ts" },
  },
  {
    name: "refund-without-claim",
    what: "A refund is sent without reserving its amount in the payment.",
    edits: [
      {
        file: "services/billing/sources/card-settlement/refund.ts",
        find: "    refundedAmount: payment.refundedAmount + amount,",
        replace: "    refundedAmount: payment.refundedAmount,",
      },
    ],
    noticedBy: { test: "test/integration/billing/refunds.test.ts" },
  },
  {
    name: "webhook-without-dedupe",
    what: "A repeated webhook is treated as a new one.",
    edits: [
      {
        file: "services/billing/documents/card-payments/webhooks.ts",
        // biome-ignore lint/suspicious/noTemplateCurlyInString: source text
        find: "const _id = `${provider}/${id}`;",
        // biome-ignore lint/suspicious/noTemplateCurlyInString: source text
        replace: "const _id = `${provider}/${id}/${newId()}`;",
      },
    ],
    noticedBy: { test: "test/integration/billing/webhooks.test.ts" },
  },
  {
    name: "number-outside-the-transaction",
    what: "An invoice's number is assigned outside the transaction that issues the invoice.",
    edits: [
      {
        file: "services/billing/documents/invoices/number.ts",
        find: "counters(tx).findOneAndUpdate",
        replace: "counters(tx.db).findOneAndUpdate",
      },
      {
        file: "services/billing/documents/invoices/number.ts",
        find: "{ upsert: true }",
        replace: '{ upsert: true, returnDocument: "after" }',
      },
    ],
    noticedBy: { test: "test/services/billing/billing.test.ts" },
  },
  {
    name: "late-money-kept",
    what: "A payment that arrives after its booking has expired is not refunded.",
    edits: [
      {
        file: "services/booking/bookings/payment.ts",
        find: "isLate: true,",
        replace: "isLate: false,",
      },
    ],
    noticedBy: { test: "test/unit/booking/payment.test.ts" },
  },
];

/**
 * Returns the source of each file with the mutant's edits applied. It writes nothing.
 * @throws Error unless each `find` text occurs exactly once
 */
export function mutatedFiles(
  { edits }: Pick<Mutant, "edits">,
  read: (file: string) => string,
): Map<string, string> {
  const files = new Map<string, string>();
  for (const { file, find, replace } of edits) {
    const source = files.get(file) ?? read(file);
    const count = source.split(find).length - 1;
    if (count !== 1)
      throw new Error(
        `${file} has the text to be changed ${count} times, not once: update test/proof/faults/lib/mutants.ts`,
      );
    files.set(
      file,
      source.replace(find, () => replace),
    );
  }
  return files;
}

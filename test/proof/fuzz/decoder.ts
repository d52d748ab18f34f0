/**
 * Feeds random messages to the decoder, and to all other code that reads a message's bytes and headers. None of that
 * code may throw.
 */
import type { ConsumeMessage } from "amqplib";
import * as fc from "fast-check";
import type { Registry } from "#backbone/contracts";
import { decode } from "#backbone/operations";
import { buildCopy, readDeliveryState } from "../../../mixins/base/amqp/delivery.ts";
import { readEventMeta } from "../../../mixins/base/amqp/message.ts";
import { parseIncoming } from "../../../mixins/dead-letters/incoming.ts";
import { type FuzzMessage, randomMessages } from "./messages.ts";

const REJECTION_CODES = new Set([
  "NOT_JSON",
  "NO_ENVELOPE",
  "UNKNOWN_TYPE",
  "UNKNOWN_VERSION",
  "CONTRACT_VIOLATED",
  "TOO_LARGE",
]);

export interface DecoderReport {
  cases: number;
  /**
   * The number of messages with each outcome, which is `event` or the code with which the decoder rejected the message.
   */
  outcomes: Record<string, number>;
  /** The failure and how to reproduce it, or undefined if nothing failed. */
  finding: string | undefined;
}

export async function fuzzDecoder(
  registry: Registry,
  cases: number,
  seed: number,
): Promise<DecoderReport> {
  let sentCount = 0;
  const outcomes: Record<string, number> = {};
  const property = fc.property(randomMessages(registry), (message) => {
    sentCount++;
    const outcome = decodeAndCheck(message, registry);
    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  });
  const finding = await fc
    .assert(property, {
      seed,
      numRuns: cases,
      noDefaultPlugins: true,
      plugins: [fc.defaultReporter({ includeErrorInReport: true })],
    })
    .then(
      () => undefined,
      (error: Error) => error.message,
    );
  return { cases: sentCount, outcomes, finding };
}

/**
 * Runs a message through the decoder and the retry and dead-letter code, and returns `event` or the rejection's code.
 * @throws if that code throws, rejects an intact message, or returns an invalid result
 */
function decodeAndCheck(
  { content, headers, properties, isIntact }: FuzzMessage,
  registry: Registry,
): string {
  const message = {
    content,
    fields: {},
    properties: { ...properties, headers },
  } as unknown as ConsumeMessage;
  const decoded = decode(content, readEventMeta(message), registry);
  const outcome = decoded.ok ? "event" : decoded.refusal.code;
  if (!decoded.ok && !REJECTION_CODES.has(outcome))
    throw new Error(`an unknown refusal: ${outcome}`);
  if (isIntact && !decoded.ok)
    throw new Error(`a whole message is refused: ${decoded.refusal.message}`);
  const state = readDeliveryState(message);
  if (!(state.attempts >= 0 && state.episode >= 0))
    throw new Error("the state has no numbers");
  buildCopy("lab.dlq", message, {
    consumer: "lab",
    attempt: 1,
    firstFailedAt: "",
    code: outcome,
    message: "",
  });
  const incoming = parseIncoming(message, "lab", registry, new Date(0));
  // Throws if the dead letter can't be serialized, because it could then not be stored.
  JSON.stringify({ ...incoming, content: undefined });
  if (!incoming.id.startsWith("lab:"))
    throw new Error(`a dead letter without a name: ${incoming.id}`);
  return outcome;
}

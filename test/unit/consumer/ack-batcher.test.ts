/** Tests how AckBatcher combines the acknowledgements of RabbitMQ messages. */
import { expect, it } from "@jest/globals";
import type { Message } from "amqplib";
import * as fc from "fast-check";
import { AckBatcher } from "../../../mixins/base/amqp/acks.ts";

/**
 * Creates an AckBatcher on a fake channel that has delivered `count` messages. `fates` records how AMQP would settle
 * each message, and `frames` records what was sent.
 */
function createFakeChannel(count: number) {
  const messages = Array.from({ length: count }, () => ({}) as Message);
  const fates = messages.map(() => "open");
  const frames: string[] = [];
  const settle = (outcome: string, message: Message, multiple = false): void => {
    const tag = messages.indexOf(message);
    frames.push(`${outcome} ${multiple ? "up to " : ""}${tag}`);
    fates[tag] = fates[tag] === "open" ? outcome : "settled twice";
    for (let earlier = 0; multiple && earlier < tag; earlier++)
      if (fates[earlier] === "open") fates[earlier] = outcome;
  };
  const acks = new AckBatcher({
    ack: (message, multiple) => settle("ack", message, multiple),
    nack: (message, multiple) => settle("nack", message, multiple),
    reject: (message) => settle("reject", message),
  });
  for (const message of messages) acks.track(message);
  return { acks, fates, frames, at: (tag: number) => messages[tag] as Message };
}

it("combines acks into one frame, up to the first message that is still being handled", async () => {
  const { acks, frames, at } = createFakeChannel(7);
  acks.nack(at(1));
  acks.reject(at(2));
  for (const tag of [3, 0, 5]) acks.ack(at(tag));
  await Promise.resolve();
  for (const tag of [4, 6]) acks.ack(at(tag));
  await Promise.resolve();
  expect(frames).toEqual(["nack 1", "reject 2", "ack up to 3", "ack 5", "ack up to 6"]);
});

it("every message is settled exactly as its consumer decided, whatever the order of the decisions", async () => {
  const decision = fc.record({
    tag: fc.nat(11),
    fate: fc.constantFrom("ack", "ack", "ack", "nack", "reject"),
    waits: fc.boolean(),
  });
  const decisions = fc.uniqueArray(decision, { selector: ({ tag }) => tag });
  await fc.assert(
    fc.property(decisions, async (decisionList) => {
      const { acks, fates, at } = createFakeChannel(12);
      const expected = [...fates];
      for (const { tag, fate, waits } of decisionList) {
        acks[fate](at(tag));
        expected[tag] = fate;
        if (waits) await Promise.resolve();
      }
      await Promise.resolve();
      expect(fates).toEqual(expected);
    }),
    { numRuns: 1_000 },
  );
});

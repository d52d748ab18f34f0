/**
 * Malformed messages must become dead letters immediately, without reaching a handler or affecting the process or other
 * messages.
 */

import { newId } from "#backbone/basics";
import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { MAX_BODY_BYTES } from "../../../../mixins/base/amqp/envelope.ts";
import { scenario } from "../lib/scenario.ts";
import { PROBE_EVENT } from "../probe/contracts.ts";

const encodeEnvelope = (fields: object) =>
  Buffer.from(
    JSON.stringify({
      eventId: newId(),
      version: "v1",
      eventType: PROBE_EVENT,
      timestamp: new Date().toISOString(),
      payload: { n: 1 },
      ...fields,
    }),
  );

const MALFORMED_MESSAGES: readonly [string, Buffer][] = [
  ["NOT_JSON", Buffer.from([0xff, 0x00, 0x7b, 0x22])],
  ["NOT_JSON", Buffer.alloc(0)],
  ["NO_ENVELOPE", Buffer.from('{"hello":"world"}')],
  ["NO_ENVELOPE", Buffer.from("[]")],
  ["NO_ENVELOPE", encodeEnvelope({ eventId: "7" })],
  ["UNKNOWN_TYPE", encodeEnvelope({ eventType: "nobody.knows" })],
  ["UNKNOWN_VERSION", encodeEnvelope({ version: "v99" })],
  ["UNKNOWN_VERSION", encodeEnvelope({ version: "__proto__" })],
  ["CONTRACT_VIOLATED", encodeEnvelope({ payload: { n: "one" } })],
  ["TOO_LARGE", Buffer.alloc(MAX_BODY_BYTES + 1, " ")],
];

export default scenario({
  row: 15,
  name: "broken-messages",
  fault:
    "Messages arrive that are not JSON, have no envelope, have an unknown type or version, violate their contract, or are too large.",
  short: "alone",
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    const node = await lab.start("work", { services: ["alpha", "beta"] });
    const { openChannel: channel, close } = await lab.openChannel();
    const startedAt = performance.now();
    for (const [, body] of MALFORMED_MESSAGES) {
      channel.publish("", "alpha.q", body, { deliveryMode: 2 });
      await lab.events.write();
    }
    await channel.waitForConfirms();
    await close();
    const deadLetters = lab.database("alpha").collection<DeadLetter>(DEAD_LETTERS);
    const areAllArchived = async () =>
      (await deadLetters.countDocuments()) === MALFORMED_MESSAGES.length;
    await waitFor(areAllArchived, {
      deadlineMs: 10_000,
      message: "a dead letter for each of them",
    });
    const healedMs = performance.now() - startedAt;
    const codes = (await deadLetters.find().toArray()).map(({ code }) => code).sort();
    const expectedCodes = MALFORMED_MESSAGES.map(([code]) => code).sort();
    if (String(codes) !== String(expectedCodes))
      throw new Error(`${codes} instead of ${expectedCodes}`);
    if (node.exits.length > 0) throw new Error("The process ended.");
    return {
      happened: `${MALFORMED_MESSAGES.length} broken bodies between good ones: each a dead letter with its reason`,
      healedMs,
    };
  },
});

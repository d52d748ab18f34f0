/** Tests the handler options `when`, which filters events, and `lingerMs`, which waits to fill a batch. */
import { afterAll, describe, expect, it } from "@jest/globals";
import { HOUR_MS } from "#backbone/basics";
import { INBOX, type InboxEntry } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  type LooseTx,
  type ProbeHandle,
  type ProbePayload,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { readPublicationTimes } from "../../../mixins/outbox/receipts.ts";
import { relay } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";

const PREFETCH = 4;
const handled: number[] = [];
const recordEvent: ProbeHandle = async ({ payload }) => void handled.push(payload.n);
const when = ({ mode }: ProbePayload): boolean => {
  if (mode === "breaks") throw new TypeError("a mistake in the condition");
  return mode !== "foreign";
};
const handlers = [
  buildHandlers(recordEvent, { when }),
  buildHandlers(recordEvent, { pattern: "ticket.closed", lingerMs: HOUR_MS }),
];
const world = await createWorld({ CONSUMER_PREFETCH: PREFETCH });
afterAll(world.dispose);
const { backbone } = await world.startBroker({
  contracts: [producerContract, relay, defineConsumerContract("search", ["ticket.*"])],
  services: [
    createProducerService(),
    relayService,
    createConsumerService("search", handlers, ["ticket.*"]),
  ],
});

const publish = (eventType: string, payload: ProbePayload): Promise<string> =>
  backbone
    .store("tickets", { actorId: "system:test" })
    .inTransaction(async (tx) => (tx as unknown as LooseTx).publish(eventType, payload));

async function waitForInboxResult(eventId: string): Promise<InboxEntry["result"]> {
  const inbox = backbone.database("search").collection<InboxEntry>(INBOX);
  return (await waitFor(() => inbox.findOne({ eventId }), { message: "the inbox entry" }))
    .result;
}

describe("handlers with a `when` condition", () => {
  it("the handler runs for matching events, and the inbox records the others as ignored", async () => {
    expect(
      await waitForInboxResult(
        await publish("ticket.created", { n: 1, mode: "foreign" }),
      ),
    ).toBe("ignored");
    expect(await waitForInboxResult(await publish("ticket.created", { n: 2 }))).toBe(
      "handled",
    );
    expect(handled).toEqual([2]);
  });

  it("the handler runs if its condition throws", async () => {
    expect(
      await waitForInboxResult(await publish("ticket.created", { n: 3, mode: "breaks" })),
    ).toBe("handled");
  });
});

describe("events that wait to be batched into one transaction", () => {
  it("an event that waits for a batch does not delay a later event whose handler runs immediately", async () => {
    const lingeringId = await publish("ticket.closed", { n: 4 });
    const tickets = backbone.database("tickets");
    await waitFor(
      async () => (await readPublicationTimes(tickets, [lingeringId])).size > 0,
      {
        message: "the first event's publication",
      },
    );
    await waitForInboxResult(await publish("ticket.created", { n: 5 }));
    expect(handled.slice(-2)).toEqual([4, 5]);
  });

  it("the wait for a batch ends when the prefetch limit is reached", async () => {
    const eventIds = await Promise.all(
      Array.from({ length: PREFETCH }, () => publish("ticket.closed", { n: 6 })),
    );
    expect(await Promise.all(eventIds.map(waitForInboxResult))).toEqual(
      Array(PREFETCH).fill("handled"),
    );
  });
});

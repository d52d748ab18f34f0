/**
 * The events of each ticket arrive in random order, so old versions can follow new ones. The search index must end with
 * the newest version.
 */
import { newId } from "#backbone/basics";
import { inTransaction } from "#backbone/operations";
import type { LooseTx } from "#harness/probe-domain";
import type { Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const TICKET_COUNT = 30;
const STATES = ["in_progress", "deferred", "in_progress", "resolved", "closed"] as const;
const LAST_VERSION = STATES.length + 1;

export default scenario({
  row: 13,
  name: "reordered",
  fault: "The events of one ticket arrive in any order at two consumer processes.",
  short: "alone",
  domain: "tickets,search,relay",
  alone:
    "its events are of tickets that nobody wrote, and its consumers the only ones of search",
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    await Promise.all(
      ["one", "two"].map((name) => lab.start(name, { services: ["search"] })),
    );
    const ids = Array.from({ length: TICKET_COUNT }, () => newId());
    for (const [ticketId, version] of shuffleVersions(ids))
      await publish(lab, ticketId, version);
    await lab.requireQuiet(40_000);
    const staleIds = await findStaleTickets(lab, ids);
    if (staleIds.length > 0)
      throw new Error(`Overwritten by older events: ${staleIds.join(", ")}`);
    return {
      happened: `${TICKET_COUNT * LAST_VERSION} events of ${TICKET_COUNT} tickets shuffled; each document shows its newest`,
      healedMs: null,
    };
  },
});

/** Returns all pairs of a ticket id and a version, in random order. */
function shuffleVersions(ids: readonly string[]): [string, number][] {
  const pairs = ids.flatMap((id) =>
    Array.from({ length: LAST_VERSION }, (_, index): [string, number] => [id, index + 1]),
  );
  return pairs
    .map((pair) => ({ pair, key: Math.random() }))
    .sort((a, b) => a.key - b.key)
    .map(({ pair }) => pair);
}

async function publish(lab: Lab, ticketId: string, version: number): Promise<void> {
  const options = {
    client: lab.client,
    db: lab.database("tickets"),
    service: "tickets",
    registry: lab.registry,
    now: new Date(),
    cause: { actorId: "system:tickets" },
  };
  const [eventType, payload] = makeEvent(ticketId, version);
  const eventId = await inTransaction(options, async (tx) =>
    (tx as unknown as LooseTx).publish(eventType, payload, {
      aggregateId: ticketId,
      aggregateVersion: version,
    }),
  );
  lab.writeLog.record({ owner: "tickets", eventType, state: "accepted", eventId });
}

function makeEvent(ticketId: string, version: number): [string, object] {
  const commonFields = {
    ticketId,
    number: 1,
    buildingId: BUILDING,
    reporterId: REPORTER,
    version,
  };
  if (version === 1) {
    const text = {
      category: "other",
      priority: "normal",
      title: "Tap",
      description: "It drips.",
      dueAt: null,
    };
    return ["ticket.created", { ...commonFields, ...text, unitId: newId() }];
  }
  const [from, to] = [STATES[version - 3] ?? "open", STATES[version - 2]];
  return [
    "ticket.status_changed",
    { ...commonFields, assigneeId: null, from, to, reason: null, actorId: REPORTER },
  ];
}

const BUILDING = newId();
const REPORTER = newId();

async function findStaleTickets(lab: Lab, ids: readonly string[]): Promise<string[]> {
  const db = lab.database("search");
  const collectionInfos = await db
    .listCollections({ name: /^documents/ }, { nameOnly: true })
    .toArray();
  const collections = collectionInfos.map(({ name }) =>
    db.collection<{ _id: string }>(name),
  );
  const newestState = {
    status: STATES.at(-1),
    statusVersion: LAST_VERSION,
    textVersion: 1,
  };
  const counts = await Promise.all(
    ids.map(async (id) => {
      const countQueries = collections.map((collection) =>
        collection.countDocuments({ _id: `ticket/${id}`, ...newestState }),
      );
      return {
        id,
        count: (await Promise.all(countQueries)).reduce((sum, count) => sum + count, 0),
      };
    }),
  );
  return counts.filter(({ count }) => count !== 1).map(({ id }) => id);
}

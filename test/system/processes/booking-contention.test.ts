/**
 * Tests three processes that book the same resources at the same moment: no slot is booked twice, and no request gets a
 * 5xx.
 */
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { type NodeProcess, startNode } from "#harness/node-process";
import type { ApiResponse, Person, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { addBuffers, type ClaimDoc } from "../../../services/booking/bookings/claims.ts";
import { type BookingDoc, RELEASED_STATUSES } from "../../../services/booking/model.ts";
import type { BookableResourceDoc } from "../../../services/booking/resources/resource.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const HOUR = 3_600_000;
const CLAIM_MS = 5 * 60_000;
const OPEN = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
/** The first process runs all services. The other two run only the gateway and the booking service. */
const NODE_SETTINGS: Record<string, string>[] = [
  {},
  { SERVICES: "gateway,booking" },
  { SERVICES: "gateway,booking" },
];

/** Returns a seeded generator of random integers below a limit, so that runs are repeatable. */
function createRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

const nodes: NodeProcess[] = [];
const restOfNode = (index: number): Rest =>
  (nodes[index % nodes.length] as NodeProcess).rest;

const { world, manager, residents, buildingId } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  defer(() => Promise.all(nodes.map((node) => node.stop())));
  const launch = async (part: Record<string, string>, index: number): Promise<void> => {
    // The timeout is long, because the tests check who wins, not how fast a busy machine is.
    const env = {
      NODE_ID: `${world.env.DB_PREFIX}-${index}`,
      REQUEST_TIMEOUT_MS: "60000",
      ...part,
    };
    const node = await startNode(world, env);
    nodes.push(node);
    await node.ready();
  };
  // The first node starts alone, because it creates the databases and queues.
  const [first = {}, ...others] = NODE_SETTINGS;
  await launch(first, 0);
  await Promise.all(others.map((part, index) => launch(part, index + 1)));
  const admin = await restOfNode(0).admin();
  const home = await restOfNode(0).newBuilding(admin, "Lime");
  const { buildingId, manager } = home;
  const names = ["Ann", "Bob", "Eve", "Dan", "Liz"];
  const residents = await Promise.all(
    names.map((name) => restOfNode(0).newPerson(admin, name)),
  );
  for (const person of residents)
    await restOfNode(0).moveIn(person, manager, home.unitId);
  const areResidentsKnown = async () =>
    (
      await Promise.all(
        nodes.flatMap((_, n) =>
          residents.map((resident) =>
            restOfNode(n).as(resident).get(`/buildings/${buildingId}`),
          ),
        ),
      )
    ).every(({ status }) => status === 200);
  await waitFor(areResidentsKnown, { message: "every node to know the residents" });
  return { world, manager, residents, buildingId };
});

describe("concurrent bookings from three processes", () => {
  const as = (n: number): Rest =>
    restOfNode(n).as(residents[n % residents.length] as Person);
  const start = (Math.floor(Date.now() / HOUR) + 24) * HOUR;
  const span = (hour: number, hours = 1) => ({
    from: new Date(start + hour * HOUR).toISOString(),
    to: new Date(start + (hour + hours) * HOUR).toISOString(),
  });
  const newResource = async (rules: object = {}): Promise<string> => {
    const court = {
      name: "Court",
      kind: "court",
      unit: "hour",
      openingHours: OPEN,
      ...rules,
    };
    return (
      await restOfNode(0).ok(
        201,
        restOfNode(0).as(manager).post(`/buildings/${buildingId}/resources`, court),
      )
    ).body.id;
  };
  const collection = <D extends object>(name: string) =>
    world.client.db(`${world.env.DB_PREFIX}_booking`).collection<D>(name);

  /** Checks that the claims match the bookings, and that no resource is booked beyond its capacity. */
  async function expectConsistentClaims(resourceIds: readonly string[]): Promise<void> {
    const [resources, bookings, claims] = await Promise.all([
      collection<BookableResourceDoc>("resources")
        .find({ _id: { $in: [...resourceIds] } })
        .toArray(),
      collection<BookingDoc>("bookings")
        .find({ resourceId: { $in: [...resourceIds] } })
        .toArray(),
      collection<ClaimDoc>("claims")
        .find({ resourceId: { $in: [...resourceIds] } })
        .toArray(),
    ]);
    const activeBookings = bookings.filter(
      ({ status }) => !RELEASED_STATUSES.includes(status),
    );
    expect(claims.map(({ _id }) => _id).sort()).toEqual(
      activeBookings.map(({ _id }) => _id).sort(),
    );
    const claimed = new Map(claims.map((claim) => [claim._id, claim]));
    const bookingsPerSlot = new Map<string, number>();
    for (const booking of activeBookings) {
      const resource = resources.find(
        ({ _id }) => _id === booking.resourceId,
      ) as BookableResourceDoc;
      const block = addBuffers(resource, booking);
      const { slots = [], startsAt, endsAt } = claimed.get(booking._id) ?? {};
      expect([booking._id, slots.length, startsAt, endsAt]).toEqual([
        booking._id,
        (+block.to - +block.from) / CLAIM_MS,
        booking.from,
        booking.to,
      ]);
      for (let time = +block.from; time < +block.to; time += CLAIM_MS) {
        const key = `${resource._id}/${time}`;
        bookingsPerSlot.set(key, (bookingsPerSlot.get(key) ?? 0) + 1);
        expect([key, (bookingsPerSlot.get(key) as number) <= resource.capacity]).toEqual([
          key,
          true,
        ]);
      }
    }
  }
  const tally = (answers: readonly ApiResponse[]): Record<string, number> => {
    const count: Record<string, number> = {};
    for (const { status, body } of answers) {
      const key = status < 300 ? String(status) : `${status} ${body?.code}`;
      count[key] = (count[key] ?? 0) + 1;
    }
    return count;
  };

  const countOutcomes = (answers: readonly ApiResponse[]): Record<string, number> => {
    const {
      "201": made,
      "409 SLOT_TAKEN": taken = 0,
      "409 BOOKING_CONTESTED": contested = 0,
      ...others
    } = tally(answers);
    return { made: made ?? 0, refused: taken + contested, ...others };
  };

  it("of 200 simultaneous requests for one slot, exactly one succeeds and the others get 409", async () => {
    const resourceId = await newResource();
    const answers = await Promise.all(
      Array.from({ length: 200 }, (_, n) =>
        as(n).post("/bookings", { resourceId, ...span(0) }),
      ),
    );
    expect(countOutcomes(answers)).toEqual({ made: 1, refused: 199 });
    await expectConsistentClaims([resourceId]);
  });

  it("of 200 simultaneous requests for a slot with ten places, exactly ten succeed", async () => {
    const resourceId = await newResource({ capacity: 10 });
    const answers = await Promise.all(
      Array.from({ length: 200 }, (_, n) =>
        as(n).post("/bookings", { resourceId, ...span(0) }),
      ),
    );
    expect(countOutcomes(answers)).toEqual({ made: 10, refused: 190 });
    await expectConsistentClaims([resourceId]);
  });

  it("2,000 random bookings, moves and cancellations leave no overlap, and no slot reserved without a booking", async () => {
    const resourceIds = await Promise.all([
      newResource(),
      newResource({ bufferBeforeMinutes: 15, bufferAfterMinutes: 30 }),
      newResource({ capacity: 2, bufferAfterMinutes: 60 }),
      newResource({ capacity: 3, maxSlots: 8 }),
    ]);
    const randomBelow = createRandom(20_270_301);
    /** `n` identifies the resident who made the booking. */
    const createdBookings: { id: string; n: number }[] = [];
    const results: Record<string, ApiResponse[]> = { create: [], move: [], cancel: [] };
    const runRandomRequest = async (n: number): Promise<void> => {
      const dice = randomBelow(100);
      const when = span(randomBelow(60), 1 + randomBelow(3));
      const target =
        createdBookings.length > 0
          ? createdBookings[randomBelow(createdBookings.length)]
          : undefined;
      if (dice < 55 || !target) {
        const answer = await as(n).post("/bookings", {
          resourceId: resourceIds[randomBelow(4)],
          ...when,
        });
        if (answer.status === 201) createdBookings.push({ id: answer.body.id, n });
        results.create?.push(answer);
      } else if (dice < 80)
        results.move?.push(await as(target.n).post(`/bookings/${target.id}/move`, when));
      else results.cancel?.push(await as(target.n).post(`/bookings/${target.id}/cancel`));
    };
    let next = 0;
    const worker = async (): Promise<void> => {
      while (next < 2_000) await runRandomRequest(next++);
    };
    await Promise.all(Array.from({ length: 60 }, worker));
    const counts = Object.fromEntries(
      Object.entries(results).map(([name, answers]) => [name, tally(answers)]),
    );
    const refusals = Object.values(counts).flatMap((count) =>
      Object.keys(count).filter((key) => !/^20[01]$/.test(key)),
    );
    const expected = [
      "409 SLOT_TAKEN",
      "409 BOOKING_CONTESTED",
      "409 BOOKING_FINAL",
      "409 ILLEGAL_BOOKING_STEP",
    ];
    expect(refusals.filter((key) => !expected.includes(key))).toEqual([]);
    // The test proves something only if enough requests of each kind succeeded.
    expect(
      [counts.create?.["201"], counts.move?.["200"], counts.cancel?.["200"]].every(
        (count = 0) => count > 50,
      ),
    ).toBe(true);
    await expectConsistentClaims(resourceIds);
  });
});

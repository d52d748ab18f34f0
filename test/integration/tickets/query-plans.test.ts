/**
 * Tests MongoDB's query plans for the staff's ticket list (the desk): an index covers every filter and sort order, and
 * only the returned tickets are read.
 */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import type { Actor } from "#shared/actor";
import { DEFAULT_HOURS } from "#shared/business-time";
import { buildDeskFields } from "../../../services/tickets/desk/desk.ts";
import { pageOfTickets } from "../../../services/tickets/desk/page.ts";
import { buildDeskQuery } from "../../../services/tickets/desk/query.ts";
import type { DeskFilter, Sort } from "../../../services/tickets/desk/schemas.ts";
import { computeTotals } from "../../../services/tickets/desk/totals.ts";
import { ensureIndexes } from "../../../services/tickets/indexes.ts";
import { newTicket } from "../../../services/tickets/model.ts";
import { tickets } from "../../../services/tickets/repository.ts";
import type { Category } from "../../../services/tickets/schemas.ts";
import { DEFAULT_TARGET_HOURS, type Priority } from "../../../services/tickets/sla.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const TICKETS = 3_000;
const [HOUSE, OTHER] = [newId(), newId()];
const UNITS = Array.from({ length: 20 }, newId);
const PEOPLE = Array.from({ length: 50 }, newId);
const PRIORITIES: Priority[] = ["low", "normal", "high", "urgent"];
const CATEGORIES: Category[] = ["plumbing", "electrical", "heating", "noise", "other"];
const NOW = new Date("2026-03-02T10:00:00Z");
const calendar = { timeZone: "Europe/Berlin", hours: DEFAULT_HOURS };
const nth = <T>(items: readonly T[], n: number): T => items[n % items.length] as T;

interface Profile {
  planSummary: string;
  docsExamined: number;
  nreturned: number;
}

function ticket(n: number) {
  const fields = {
    unitId: nth(UNITS, n),
    category: nth(CATEGORIES, n),
    priority: nth(PRIORITIES, n >> 3),
  };
  const text = {
    title: `Tap ${n}`,
    description: n % 100 === 0 ? "A seldom thing." : "It drips.",
  };
  const place = {
    buildingId: n % 3 === 0 ? OTHER : HOUSE,
    reporterId: nth(PEOPLE, n),
    calendar,
    targets: DEFAULT_TARGET_HOURS,
  };
  const baseTicket = newTicket(
    newId(),
    n,
    { ...fields, ...text },
    place,
    new Date(NOW.getTime() + n * 60_000),
  );
  const assignedTicket =
    n % 2 === 0 ? baseTicket : { ...baseTicket, assigneeId: nth(PEOPLE, n >> 2) };
  return {
    ...assignedTicket,
    awaitsReply: n % 7 === 0,
    desk: buildDeskFields(assignedTicket),
  };
}

const person = (roles: Actor["roles"]): Actor => ({
  userId: PEOPLE[0] as string,
  sessionId: "s",
  roles,
  memberships: [],
});
const admin = person([{ role: "admin", buildingId: null }]);
const manager = person(
  [HOUSE, OTHER].map((buildingId) => ({ role: "manager", buildingId })),
);

const FILTERS: [string, DeskFilter][] = [
  ["nothing else", {}],
  ["several statuses", { status: ["open", "in_progress"] }],
  [
    "priority and category",
    { priority: ["urgent", "high"], category: ["plumbing", "noise"] },
  ],
  ["a unit", { unitId: UNITS[3] as string }],
  ["an assignee", { assigneeId: PEOPLE[5] as string }],
  ["nobody's", { assigneeId: "none", teamId: "none" }],
  ["a resident's reply", { awaitsReply: true, status: ["open", "in_progress"] }],
  ["overdue, not breached", { overdue: true, breached: false }],
  [
    "ranges",
    {
      createdFrom: NOW.toISOString(),
      dueTo: new Date(NOW.getTime() + 40 * 24 * 3_600_000).toISOString(),
    },
  ],
];
const SORTS: Sort[] = [
  "created",
  "-created",
  "due",
  "-due",
  "updated",
  "-updated",
  "priority",
  "-priority",
];

const db = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const db = world.client.db(`${world.env.DB_PREFIX}_tickets`);
  await ensureIndexes(db);
  await tickets(db).insertMany(Array.from({ length: TICKETS }, (_, n) => ticket(n)));
  return db;
});

describe("query plans of the ticket list", () => {
  const later = new Date(NOW.getTime() + 30 * 24 * 3_600_000);

  async function profileReads(runQuery: () => Promise<unknown>): Promise<Profile[]> {
    await db.command({ profile: 0 });
    await db.dropCollection("system.profile");
    await db.createCollection("system.profile", { capped: true, size: 16 * 1024 * 1024 });
    await db.command({ profile: 2 });
    await runQuery();
    await db.command({ profile: 0 });
    const where = { ns: `${db.databaseName}.tickets` };
    return db.collection<Profile>("system.profile").find(where).toArray();
  }

  describe.each([
    ["a building", manager, HOUSE],
    ["all of a manager's buildings", manager, undefined],
    ["the whole platform", admin, undefined],
  ] as const)("tickets of %s", (_, actor, buildingId) => {
    const question = (filter: DeskFilter) =>
      buildDeskQuery(db, actor, { ...filter, ...(buildingId && { buildingId }) }, later);

    it.each(FILTERS)(
      "filtering by %s uses an index for every sort order, and reads only the returned tickets",
      async (_name, filter) => {
        const reads = await profileReads(async () => {
          for (const sort of SORTS) {
            const first = await pageOfTickets(db, {
              ...(await question(filter)),
              limit: 20,
              sort,
            });
            if (first.nextCursor)
              await pageOfTickets(db, {
                ...(await question(filter)),
                limit: 20,
                sort,
                cursor: first.nextCursor,
              });
          }
        });
        // Ignores the query for the caller's own tickets in other buildings, because they are few and have their own
        // index.
        const desk = reads.filter(
          ({ planSummary }) => !planSummary.includes("reporterId"),
        );
        expect(desk.length).toBeGreaterThanOrEqual(SORTS.length);
        // An in-memory sort would read all matching tickets, so it would examine more documents than it returns.
        for (const { planSummary, docsExamined, nreturned } of desk)
          expect([planSummary.split(" ")[0], docsExamined]).toEqual([
            "IXSCAN",
            nreturned,
          ]);
      },
    );

    it("totals are counted without reading a ticket", async () => {
      const reads = await profileReads(async () =>
        computeTotals(db, await question({ priority: ["high"] }), later),
      );
      const desk = reads.filter(({ planSummary }) => !planSummary.includes("reporterId"));
      expect(desk.length).toBeGreaterThan(0);
      expect(desk.filter(({ docsExamined }) => docsExamined > 0)).toEqual([]);
    });

    it("a text search reads only the tickets that contain the word", async () => {
      const reads = await profileReads(async () =>
        pageOfTickets(db, {
          ...(await question({ text: "seldom" })),
          sort: "due",
          limit: 5,
        }),
      );
      const [desk] = reads.filter(
        ({ planSummary }) => !planSummary.includes("reporterId"),
      );
      expect(desk?.docsExamined).toBeLessThanOrEqual(TICKETS / 100);
    });

    it("a text search starts with the rarest word, and reads few tickets if all words are common", async () => {
      const countExamined = async (text: string) => {
        const reads = await profileReads(async () =>
          pageOfTickets(db, { ...(await question({ text })), sort: "due", limit: 5 }),
        );
        const desk = reads.filter(
          ({ planSummary }) => !planSummary.includes("reporterId"),
        );
        return desk.reduce((sum, { docsExamined }) => sum + docsExamined, 0);
      };
      // Estimating how common a word is reads up to 500 tickets.
      expect(await countExamined("tap seldom")).toBeLessThanOrEqual(
        500 + (2 * TICKETS) / 100,
      );
      expect(await countExamined("tap")).toBeLessThanOrEqual(500 + 10);
    });
  });
});

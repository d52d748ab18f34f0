import { newId } from "#backbone/basics";
import { DEFAULT_HOURS } from "#shared/business-time";
import { deskOf } from "../../services/tickets/desk/desk.ts";
import { newTicket, type TicketDoc } from "../../services/tickets/model.ts";
import { percentile } from "../world/figures.ts";
import { Listener } from "../world/listener.ts";
import type { Person, Rest } from "../world/product.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { atSteadyRate, post } from "./lib/load.ts";
import { startMeasuredNode } from "./lib/node.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const TICKETS = 10_000;
const UNITS = 400;
const PEOPLE = 700;
const PER_SECOND = 50;
const SECONDS = 10;

const CATEGORIES = ["plumbing", "electrical", "heating", "noise", "other"] as const;
const PRIORITIES = ["low", "normal", "high", "urgent"] as const;
const FILTERS = [
  "",
  "&status=open,in_progress",
  "&priority=urgent&category=heating",
  "&assigneeId=none&overdue=true",
  "&breached=false&text=tap",
  "&text=seldom",
];
const SORTS = ["created", "due", "updated", "priority"].flatMap((one) => [
  one,
  `-${one}`,
]);
const calendar = { timeZone: "Europe/Berlin", hours: DEFAULT_HOURS };

export const b14: Bench = {
  id: "B14",
  title: `a manager's day: lists of ${TICKETS} tickets, the import of a house, and changes on an open stream`,
  units: { p50: "ms", p99: "ms" },
  goals: [
    {
      name: "a list with any filter and sort, p99, ms",
      value: (round) => figure(round, "lists", "p99"),
      atMost: 100,
    },
    {
      name: `import of ${UNITS} units and ${PEOPLE} people, ms`,
      value: (round) => figure(round, "import", "p99"),
      atMost: 5_000,
    },
    {
      name: `answer to a new ticket -> its event on an open stream, ${PER_SECOND} tickets/s, p99, ms`,
      value: (round) => figure(round, "stream", "p99"),
      atMost: 300,
    },
  ],
  limit:
    "Lists: names, validation of the answer and HTTP; MongoDB reads 20 documents off one index. Stream: 50 tickets/s " +
    "nearly fill two cores (B6), and the stream's consumer takes turns with eight others.",
  async open() {
    const world = await openWorld();
    const { rest, ready, stop } = await startMeasuredNode(world);
    await ready();
    const admin = await rest.admin();
    const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Bench");
    const house = { buildingId, unitId, reporterId: manager.id };
    await world.client
      .db(`${world.env.DB_PREFIX}_tickets`)
      .collection<TicketDoc>("tickets")
      .insertMany(Array.from({ length: TICKETS }, (_, n) => ticket(n, house)));
    return {
      variants: [
        { name: "lists", measure: () => lists(rest.as(manager), buildingId) },
        { name: "import", measure: () => importHouse(rest, admin) },
        { name: "stream", measure: () => changes(rest, manager, unitId) },
      ],
      close: () => stop().then(world.dispose),
    };
  },
};

const nth = <T>(all: readonly T[], n: number): T => all[n % all.length] as T;

function ticket(
  n: number,
  {
    buildingId,
    unitId,
    reporterId,
  }: Record<"buildingId" | "unitId" | "reporterId", string>,
) {
  const asked = {
    unitId,
    category: nth(CATEGORIES, n),
    priority: nth(PRIORITIES, n >> 3),
  };
  const text = {
    title: `Tap ${n}`,
    description: n % 100 === 0 ? "A seldom thing." : "It drips.",
  };
  const at = new Date(Date.now() - (TICKETS - n) * 600_000);
  const made = newTicket(
    newId(),
    1_000_000 + n,
    { ...asked, ...text },
    { buildingId, reporterId, calendar },
    at,
  );
  return { ...made, desk: deskOf(made) };
}

const spread = (all: readonly number[]): Figures => ({
  p50: percentile(all, 0.5),
  p99: percentile(all, 0.99),
});

async function timed(work: () => Promise<unknown>): Promise<number> {
  const from = performance.now();
  await work();
  return performance.now() - from;
}

async function lists(rest: Rest, buildingId: string): Promise<Figures> {
  const took: number[] = [];
  for (let round = 0; round < 4; round++)
    for (const filter of FILTERS)
      for (const sort of SORTS)
        took.push(
          await timed(() =>
            rest.ok(
              200,
              rest.get(
                `/tickets?buildingId=${buildingId}&limit=20&sort=${sort}${filter}`,
              ),
            ),
          ),
        );
  return spread(took);
}

async function importHouse(rest: Rest, admin: Person): Promise<Figures> {
  const house = { name: newId(), address: "1 Lime Street", timeZone: "Europe/Berlin" };
  const { body } = await rest.ok(201, rest.as(admin).post("/buildings", house));
  const rows = Array.from({ length: PEOPLE }, (_, n) => ({
    unit: `B ${n % UNITS}`,
    floor: (n % UNITS) >> 4,
    name: `Person ${n}`,
    email: `${n}-${body.id}@example.com`,
  }));
  return spread([
    await timed(() =>
      rest.ok(200, rest.as(admin).post(`/buildings/${body.id}/import`, { rows })),
    ),
  ]);
}

async function changes(rest: Rest, manager: Person, unitId: string): Promise<Figures> {
  const listener = await Listener.open(rest, manager.token);
  const answered = new Map<string, number>();
  const sent = { unitId, category: "other", title: "A tap", description: "It drips." };
  await atSteadyRate(PER_SECOND, SECONDS, async () => {
    const { status, body } = await post(
      `${rest.url}/api/v1/tickets`,
      manager.token,
      sent,
    );
    if (status !== 201) throw new Error(`A ticket was answered ${status}.`);
    answered.set(body.id, performance.now());
  });
  const took: number[] = [];
  for (const [id, at] of answered) {
    const { heardAt } = await listener.hears(
      ({ event, data }) => event === "ticket.created" && data.subject?.id === id,
    );
    took.push(Math.max(0, heardAt - at));
  }
  listener.close();
  return spread(took);
}

/** What programs must leave, by their steps alone. The comparison can't see what both modes do wrong. */
import { expect } from "@jest/globals";
import { ACCIDENTS } from "./generate.ts";

const WITHOUT_EFFECT = [...ACCIDENTS, "changeBytes", "callAfterFailure"];
const ADDING = "insert insertLater nest nestOwnContext nestStore compare".split(" ");
const TAKING_IDS = [...ADDING, "nestOtherService", "schedule", "countEarlier"];

const count = (steps, isIt) => steps.filter(isIt).length;

/** `remove` deletes the row with the program's first id. */
function countRows(steps) {
  const first = steps.findIndex((step) => TAKING_IDS.includes(step));
  const isRemoved = ADDING.includes(steps[first]) && steps.includes("remove", first);
  const added = count(steps, (step) => [...ADDING, "nestOtherService"].includes(step));
  return added - Number(isRemoved);
}

/** A read beside `tx` misses the program's own deposits. */
const countDeposits = (steps) =>
  steps
    .filter((step) => step.startsWith("deposit"))
    .reduce((sum, step) => (step === "deposit" ? sum + 1 : 1), 0);

/** The async context in which a program is begun. Handlers and jobs have none. */
export const findTenant = ({ way, input }) =>
  ({ action: input.owner, group: input.owner, siblings: input.crowd })[way] ?? null;

export function checkExpected(programs, { answers, shop, queue, other }) {
  const read = (name) =>
    [shop, queue, other].flatMap((all) => all[name].map((one) => JSON.parse(one)));
  const [rows, events, logs, totals] = ["rows", "events", "logs", "totals"].map(read);
  const expectedTotals = { count: 0, balance: 0 };
  const wantedSeats = { shop: 0, queue: 0 };
  for (const program of programs) {
    const { owner, steps: all } = program.input;
    const hasEffect = !all.some((step) => WITHOUT_EFFECT.includes(step));
    const steps = hasEffect ? all : [];
    const log = logs.find(({ _id }) => _id === owner);
    const listSeen = (field) =>
      log?.seen.filter((one) => Object.hasOwn(one ?? {}, field)) ?? [];
    const each = (name, value) => steps.flatMap((step) => (step === name ? value : []));
    expect({
      owner,
      hasEffect: log !== undefined,
      rows: count(rows, (row) => row.owner === owner),
      events: count(
        events,
        ([type, body]) => type === "thing.made" && body.owner === owner,
      ),
      tenants: listSeen("tenant"),
      lateUses: listSeen("accepted"),
      amounts: listSeen("amount"),
    }).toEqual({
      owner,
      hasEffect,
      rows: countRows(steps),
      events: count(steps, (step) => step === "publish"),
      tenants: each("readTenant", { tenant: findTenant(program) }),
      lateUses: each("useLate", { accepted: 0 }),
      amounts: steps
        .filter((step) => step.startsWith("changeInput"))
        .map((_, at) => ({ amount: 7 * 100 ** (at + 1) })),
    });
    wantedSeats[program.way === "ordered" ? "queue" : "shop"] +=
      count(steps, (step) => step === "takeSeat") +
      2 * count(steps, (step) => step === "takeSeatsInside");
    expectedTotals.count += count(steps, (step) => /^count(Later)?$/.test(step));
    expectedTotals.balance += countDeposits(steps);
  }
  for (const [name, n] of Object.entries(expectedTotals))
    expect(totals.reduce((sum, one) => sum + (one._id === name ? one.n : 0), 0)).toBe(n);
  expect([shop.seats.length, queue.seats.length]).toEqual(
    [wantedSeats.shop, wantedSeats.queue].map((wanted) => Math.min(3, wanted)),
  );
  // Each program that is called runs once.
  expect(answers).toHaveLength(count(programs, (one) => findTenant(one) !== null));
}

/**
 * Computes the results that programs must produce from their steps alone. This catches faults that occur both with and
 * without plain mode, which comparing the two would miss.
 */
import { expect } from "@jest/globals";
import { ACCIDENTS } from "./generate.ts";

const FAILING_STEPS = [...ACCIDENTS, "callAfterFailure"];
const INSERTING_STEPS =
  "insert insertLater nest nestOwnContext nestStore nestAction compare".split(" ");
const STEPS_USING_AN_ID = [
  ...INSERTING_STEPS,
  "nestOtherService",
  "schedule",
  "countEarlier",
];

const count = (steps, predicate) => steps.filter(predicate).length;

/**
 * Returns how many rows the steps leave. The step `remove` deletes the row with the first id that the program has
 * generated.
 */
function countRows(steps) {
  const first = steps.findIndex((step) => STEPS_USING_AN_ID.includes(step));
  const isRemoved =
    INSERTING_STEPS.includes(steps[first]) && steps.includes("remove", first);
  const added = count(steps, (step) =>
    [...INSERTING_STEPS, "nestOtherService"].includes(step),
  );
  return added - Number(isRemoved);
}

/**
 * Returns how much a program adds to the balance. A deposit that reads the balance outside `tx` misses the program's
 * earlier deposits, so it resets the sum to 1.
 */
const countDeposits = (steps) =>
  steps
    .filter((step) => step.startsWith("deposit"))
    .reduce((sum, step) => (step === "deposit" ? sum + 1 : 1), 0);

/** Returns the value of the async context (`tenants`) in which a program starts, or null for handlers and jobs. */
export const findTenant = ({ way, input }) =>
  ({ action: input.owner, group: input.owner, siblings: input.crowd })[way] ?? null;

export function checkExpected(programs, { answers, shop, queue, other }) {
  const read = (name) =>
    [shop, queue, other].flatMap((serviceData) =>
      serviceData[name].map((json) => JSON.parse(json)),
    );
  const [rows, events, logs, totals] = ["rows", "events", "logs", "totals"].map(read);
  const expectedTotals = { count: 0, balance: 0 };
  const requestedSeats = { shop: 0, queue: 0 };
  for (const program of programs) {
    const { owner, steps: allSteps } = program.input;
    const hasEffect = !allSteps.some((step) => FAILING_STEPS.includes(step));
    const steps = hasEffect ? allSteps : [];
    const log = logs.find(({ _id }) => _id === owner);
    const listSeen = (field) =>
      log?.seen.filter((entry) => Object.hasOwn(entry ?? {}, field)) ?? [];
    const valuePerStep = (name, value) =>
      steps.flatMap((step) => (step === name ? value : []));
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
      tenants: valuePerStep("readTenant", { tenant: findTenant(program) }),
      lateUses: valuePerStep("useLate", { accepted: 0 }),
      amounts: steps
        .filter((step) => step.startsWith("changeInput"))
        .map((_, index) => ({ amount: 7 * 100 ** (index + 1) })),
    });
    requestedSeats[program.way === "ordered" ? "queue" : "shop"] +=
      count(steps, (step) => step === "takeSeat") +
      2 * count(steps, (step) => step === "takeSeatsInside");
    expectedTotals.count += count(steps, (step) => /^count(Later)?$/.test(step));
    expectedTotals.balance += countDeposits(steps);
  }
  for (const [name, n] of Object.entries(expectedTotals))
    expect(
      totals.reduce((sum, total) => sum + (total._id === name ? total.n : 0), 0),
    ).toBe(n);
  expect([shop.seats.length, queue.seats.length]).toEqual(
    [requestedSeats.shop, requestedSeats.queue].map((seatCount) =>
      Math.min(3, seatCount),
    ),
  );
  // Each program that is started by a call returns exactly one response.
  expect(answers).toHaveLength(
    count(programs, (program) => findTenant(program) !== null),
  );
}

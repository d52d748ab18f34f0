/** Plays seeded random histories of tickets, people and bookings through the REST API, and checks their laws. */
import { it } from "@jest/globals";
import * as fc from "fast-check";
import { setUp } from "../fixtures/set-up.ts";
import { HOMES, ignoreRejection, isFinal, openHouse } from "./house.ts";
import { checkStep, listFollowers, same } from "./step-laws.ts";
import {
  choosePeople,
  offerBookingSteps,
  offerLifeSteps,
  offerTicketSteps,
} from "./steps.ts";
import { checkRoom, checkRoomViews, checkTicketViews } from "./view-laws.ts";

const STEPS = 16;

/** Declares one test for each history. `TICKET_SEED` and `TICKET_RUNS` replace the arguments. */
export async function testHistories(
  defaultSeed: number,
  defaultRuns: number,
): Promise<void> {
  const seed = Number(process.env.TICKET_SEED ?? defaultSeed);
  const runs = Number(process.env.TICKET_RUNS ?? defaultRuns);
  const house = await setUp(openHouse);
  it.each(Array.from({ length: runs }, (_, run) => run))(
    `with seed ${seed}, no law is broken in history %i`,
    async (run) => {
      const history = await begin(house, seed * 100_003 + run, run);
      try {
        await play(history);
      } catch (error) {
        const steps = history.log.map(({ text }) => text).join("\n");
        throw new Error(`${error.message}\n${steps}`, { cause: error });
      } finally {
        await tidy(history);
      }
    },
  );
}

async function begin(house, seed: number, run: number) {
  await house.resetPeople();
  await house.takeNotices();
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 3_000 });
  const random = () => numbers.pop() / 2 ** 31;
  const pick = (items) => items[Math.floor(random() * items.length)];
  const newWord = () =>
    Array.from({ length: 11 }, () => pick([..."bcdfghjklmnpqrstvwxz"])).join("");
  const kind = pick([
    {},
    { needsApproval: true },
    { quotaPerWeek: 2, quotaPer: "household" },
  ]);
  const room =
    run % 4 === 3 &&
    (await house.post(house.cast.max, `/buildings/${house.id}/resources`, {
      name: `Room ${run}`,
      kind: "room",
      unit: "hour",
      slotMinutes: 60,
      maxSlots: 4,
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "10:00", to: "14:00" }],
      ...kind,
    }));
  return {
    house,
    random,
    pick,
    newWord,
    room,
    hasFirm: run % 2 === 0,
    word: newWord(),
    since: house.clock().toISOString(),
    midnight: house.clock().setUTCHours(0, 0, 0, 0),
    log: [],
    tickets: [],
    jobs: [],
    waits: [],
    closedDays: [],
    waiting: new Set(),
    alarms: new Set(),
  };
}

/** Reads the history's tickets, jobs and bookings as the staff see them. */
async function loadState({ house, tickets, jobs, waits, room, since }) {
  const { max } = house.cast;
  const desk = room
    ? []
    : await house.list(max, `/tickets?buildingId=${house.id}&createdFrom=${since}`);
  const loadAll = (items, load) => Promise.all(items.map(load));
  return {
    tickets: await loadAll(
      tickets,
      ({ id }) => desk.find((row) => row.id === id) ?? house.get(max, `/tickets/${id}`),
    ),
    jobs: await loadAll(jobs, async (job) => {
      const { status } = await house.get(max, `/jobs/${job.id}`);
      return { ...job, status, isOpen: !["completed", "cancelled"].includes(status) };
    }),
    bookings: room
      ? (
          await house.list(max, `/bookings?buildingId=${house.id}&resourceId=${room.id}`)
        ).toSorted((a, b) => (a.id < b.id ? -1 : 1))
      : [],
    waits: await loadAll(
      waits.filter(({ who }) => !who.isGone),
      async ({ id, who }) => ({ ...(await house.get(who, `/waiting/${id}`)), who }),
    ),
    homes: Object.fromEntries(
      Object.keys(HOMES).map((name) => [name, house.cast[name].home]),
    ),
  };
}

function chooseStep(history) {
  const offers = [];
  const sumWeights = () => offers.reduce((sum, { weight }) => sum + weight, 0);
  const offerWith =
    (factor: number) =>
    (weight, who, verb, run, details = {}) => {
      const text = `${who?.name} ${verb} ${JSON.stringify(details)}`;
      if (weight && who)
        offers.push({ weight: weight * factor, who, verb, run, text, ...details });
    };
  const people = choosePeople(history);
  (history.room ? offerBookingSteps : offerTicketSteps)(history, people, offerWith(1));
  // About every sixth step changes the people or the flats.
  if (history.log.length > 1)
    offerLifeSteps(history, people, offerWith(sumWeights() / 35));
  let left = history.random() * sumWeights();
  return offers.find(({ weight }) => {
    left -= weight;
    return left < 0;
  });
}

async function play(history): Promise<void> {
  const { house, log } = history;
  history.state = await loadState(history);
  for (let count = 0; count < STEPS; count++) {
    const step = {
      ...chooseStep(history),
      before: history.state,
      notices: [],
      readers: [],
    };
    log.push(step);
    // A booking may be rejected because its time is taken. A step on a ticket must succeed.
    const done = step.run(step.who, step);
    await (history.room ? done.catch(ignoreRejection) : done);
    await house.rest.settled();
    history.state = await loadState(history);
    step.notices = await house.takeNotices();
    if (step.verb === "replies" && !(step.who.name in HOMES))
      step.readers = listFollowers(step.before, step.index).filter(
        (index) => step.toFormerReporter || !step.before.tickets[index].reporterLeft,
      );
    checkStep(history, step);
    if (history.room) checkRoom(history);
  }
  await (history.room ? checkRoomViews : checkTicketViews)(history);
  same("no event has failed", await house.list(house.admin, "/ops/dead-letters"), []);
}

/** Ends all that the history has left open, so that the next one starts with an empty desk. */
async function tidy(history): Promise<void> {
  const { house, room, team } = history;
  const { max, pat } = house.cast;
  const { tickets, jobs, waits } = await loadState(history);
  for (const { id, status } of tickets.filter(
    (ticket) => !isFinal(ticket) && !ticket.mergedInto,
  ))
    await house.post(max, `/tickets/${id}/transitions`, {
      to: status === "resolved" ? "closed" : "cancelled",
      reason: "Tidied",
    });
  for (const { id, status } of jobs.filter(({ isOpen }) => isOpen))
    await (status === "booked"
      ? house.post(pat, `/jobs/${id}/transitions`, { to: "cancelled", reason: "Tidied" })
      : house.post(max, `/jobs/${id}/transitions`, { to: "completed" }));
  for (const { id, who } of waits)
    await house.call(who, "DELETE", `/waiting/${id}`).catch(ignoreRejection);
  if (room)
    await house.call(max, "PATCH", `/resources/${room.id}`, {
      status: "inactive",
      affected: "cancel",
      reason: "Tidied",
    });
  if (team) await house.call(max, "DELETE", `/teams/${team.id}`);
}

import { JOBS } from "#backbone/operations";
import { lazy } from "#shared/flow/lazy";
import { DELIVER } from "../../services/notifications/deliver.ts";
import type { World } from "../world/cluster.ts";
import { percentile } from "../world/figures.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { ByHand, operationTime, writtenSince } from "./lib/by-hand.ts";
import { costByService, SERVICE_UNITS } from "./lib/by-service.ts";
import { COST_UNITS, CostMeter } from "./lib/cost.ts";
import { EffectsWatch, type Journey, now } from "./lib/effects.ts";
import { atSteadyRate, post } from "./lib/load.ts";
import { startMeasuredNode } from "./lib/node.ts";
import { SignedIn } from "./lib/signed-in.ts";
import { figure, median } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const STEADY = { perSecond: 50, seconds: 30 };
/** The JIT needs this long: the p99 of an answer was 94 ms after 5 s, and 74 ms after 20 s. */
const WARM_UP_S = 20;
/** The search for the highest rate holds each rate for STEP_S, then multiplies it by STEP_UP. */
const STEP_S = 8;
const STEP_UP = 1.25;
/** The long run uses this share of the best step's rate, because a short step hides a slowly growing backlog. */
const MARGIN = 0.9;
const BUILDINGS = 4;
/** A rate holds only if unfinished tickets and unsent messages amount to at most this many seconds of load. */
const MOST_OUTSTANDING_S = 1;
const MOST_GROWTH = 1.5;
const LOOK_EVERY_MS = 200;
/** This load is replayed by hand. With fewer tickets, compiling the driver makes the ceiling look expensive. */
const BY_HAND = { perSecond: 50, seconds: 30 };
const PROFILED = { perSecond: 25, seconds: 10 };
const IDLE_MS = 10_000;
/** The services that work for a new ticket. */
const SERVICES = [
  "tickets",
  "notifications",
  "search",
  "ai",
  "analytics",
  "stream",
  "integrations",
  "community",
  "marketplace",
];

export const b6: Bench = {
  id: "B6",
  title:
    "POST /tickets until notification, search hit and AI triage are there; one node with every service, as npm start runs it",
  units: {
    rate: "requests/s",
    "end to end p99": "ms",
    "end to end p50": "ms",
    "answer p50": "ms",
    "answer p99": "ms",
    "lag growth": "x",
    "messages to send": "",
    refused: "",
    ...COST_UNITS,
    ...SERVICE_UNITS,
  },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "processor time of a ticket, of the same writes and messages by hand",
      value: (r) =>
        figure(r, "50/s", "processor ms") / figure(r, "by hand", "processor ms"),
      atMost: 1.6,
    },
    {
      name: "documents inserted for a ticket",
      value: (r) => figure(r, "50/s", "inserted"),
      atMost: 18,
    },
    {
      name: "documents updated for a ticket",
      value: (r) => figure(r, "50/s", "updated"),
      atMost: 6,
    },
    {
      name: "transactions for a ticket",
      value: (r) => figure(r, "50/s", "transactions"),
      atMost: 6,
    },
    {
      name: "end to end p99 at half of the highest rate, ms",
      value: (r) => figure(r, "half of it", "end to end p99"),
      atMost: 250,
    },
    {
      name: "messages to send at the end of 50/s",
      value: (r) => figure(r, "50/s", "messages to send"),
      atMost: STEADY.perSecond * MOST_OUTSTANDING_S,
    },
    {
      name: "requests refused at 50/s",
      value: (r) => figure(r, "50/s", "refused"),
      atMost: 0,
    },
    {
      name: "lag at the end of the highest rate, of the one at its beginning",
      value: (r) => figure(r, "highest rate", "lag growth"),
      atMost: MOST_GROWTH,
    },
  ],
  limit:
    "Node, mongod and RabbitMQ share two cores, and half of the node's time is spent in the MongoDB driver and its " +
    "sockets. Even without inbox and outbox, a ticket is 25 documents; " +
    "[decision 15](adr/0015-every-delivery-has-an-inbox-entry.md) lists them.",
  async open({ minutes }) {
    const world = await openWorld();
    const journeys = await Journeys.open(world);
    const byService = lazy(() => journeys.byService());
    const variants = [
      { name: "50/s", measure: () => journeys.steady(STEADY.perSecond, STEADY.seconds) },
      { name: "by hand", measure: () => journeys.byHand() },
      ...SERVICES.map((name) => ({
        name: `service ${name}`,
        measure: async () => (await byService())[name] ?? {},
      })),
      { name: "highest rate", measure: () => journeys.highest(minutes * 60) },
      { name: "half of it", measure: () => journeys.atHalf() },
    ];
    return { variants, close: () => journeys.close() };
  },
};

class Journeys {
  readonly #world: World;
  readonly #watch: EffectsWatch;
  readonly #send: () => Promise<Journey | undefined>;
  readonly #stop: () => Promise<unknown>;
  readonly #nodePid: number;
  #highestRate = 0;

  private constructor(
    world: World,
    watch: EffectsWatch,
    send: () => Promise<Journey | undefined>,
    stop: () => Promise<unknown>,
    nodePid: number,
  ) {
    this.#nodePid = nodePid;
    this.#world = world;
    this.#watch = watch;
    this.#send = send;
    this.#stop = stop;
  }

  static async open(world: World): Promise<Journeys> {
    const node = await startMeasuredNode(world);
    await node.ready();
    const admin = await node.rest.admin();
    const reporters: { person: SignedIn; unitId: string }[] = [];
    for (let n = 0; n < BUILDINGS; n++) {
      const { unitId, manager } = await node.rest.newBuilding(admin, `Bench${n}`);
      const person = await node.rest.newPerson(admin, `Benita${n}`);
      await node.rest.moveIn(person, manager, unitId);
      reporters.push({
        unitId,
        person: new SignedIn(
          node.rest,
          await node.rest.login(person.email, person.password),
        ),
      });
    }
    const watch = await EffectsWatch.open(world.client, world.env.DB_PREFIX);
    let count = 0;
    /** @returns undefined if the service refused the ticket */
    const send = async (): Promise<Journey | undefined> => {
      const { person, unitId } = reporters[
        count++ % reporters.length
      ] as (typeof reporters)[number];
      const token = await person.token();
      const ticket = {
        unitId,
        category: "plumbing",
        title: `Leaking tap ${count}`,
        description: "It drips, day and night.",
      };
      const sentAt = now();
      const { status, body } = await post(
        `${node.rest.url}/api/v1/tickets`,
        token,
        ticket,
      );
      if (status === 201) return watch.accepted(body.id, sentAt);
      if (status < 500)
        throw new Error(`POST /tickets: ${status} ${JSON.stringify(body)}`);
      return undefined;
    };
    return new Journeys(world, watch, send, node.stop, node.pid);
  }

  async close(): Promise<void> {
    await this.#watch.close();
    await this.#stop();
    await this.#world.dispose();
  }

  async steady(perSecond: number, seconds: number): Promise<Figures> {
    await this.#run(perSecond, WARM_UP_S);
    const meter = new CostMeter(this.#world.client, this.#nodePid);
    await meter.idle(IDLE_MS);
    const { result, cost } = await meter.of(
      () => this.#run(perSecond, seconds),
      ({ accepted }) => accepted,
    );
    return { ...result.figures, ...cost };
  }

  /** Measures what the same writes and messages cost without the product. */
  async byHand(): Promise<Figures> {
    const { client, env } = this.#world;
    const since = await operationTime(client);
    const { accepted } = await this.#run(BY_HAND.perSecond, BY_HAND.seconds);
    const steps = await writtenSince(client, env.DB_PREFIX, since);
    const byHand = await new ByHand(this.#world).open(steps);
    try {
      const meter = new CostMeter(client, process.pid);
      await meter.idle(IDLE_MS);
      const { cost } = await meter.of(byHand.run, () => accepted);
      return cost;
    } finally {
      await byHand.close();
    }
  }

  /** The cost by service needs a separate run, because MongoDB's profiler slows the product down. */
  byService(): Promise<Record<string, Figures>> {
    const work = async () =>
      (await this.#run(PROFILED.perSecond, PROFILED.seconds)).accepted;
    return costByService(this.#world, SERVICES, work);
  }

  /** Runs at half the rate that `highest` found, so `highest` must run first. */
  async atHalf(): Promise<Figures> {
    return (await this.#run(this.#highestRate / 2, STEADY.seconds)).figures;
  }

  /** Raises the rate in steps until one fails, then lowers it until it holds for `seconds`. */
  async highest(seconds: number): Promise<Figures> {
    let rate = STEADY.perSecond;
    for (let next = rate; (await this.#run(next, STEP_S)).holds; next *= STEP_UP)
      rate = next;
    for (rate = Math.floor(rate * MARGIN); ; rate = Math.floor(rate * MARGIN)) {
      const { figures, holds } = await this.#run(rate, seconds);
      this.#highestRate = rate;
      if (holds || rate < 10) return figures;
    }
  }

  async #run(
    perSecond: number,
    seconds: number,
  ): Promise<{ figures: Figures; holds: boolean; accepted: number }> {
    const accepted: Journey[] = [];
    let refused = 0;
    const one = async (): Promise<void> => {
      const journey = await this.#send();
      if (journey) accepted.push(journey);
      else refused++;
    };
    const since = now();
    await atSteadyRate(perSecond, seconds, one);
    const until = now();
    const messages = await this.#messagesToSend();
    // The next run must begin without a backlog.
    const isEmpty = async () =>
      this.#watch.outstanding === 0 && (await this.#messagesToSend()) === 0;
    await waitFor(isEmpty, { deadlineMs: 120_000, message: "the last effects" });
    const outstanding = outstandingOf(accepted, since, until);
    const growth = growthOf(outstanding);
    const most = perSecond * MOST_OUTSTANDING_S;
    const holds =
      refused === 0 &&
      growth <= MOST_GROWTH &&
      median(outstanding) < most &&
      messages < most;
    const answers = accepted.map(({ sentAt, answeredAt }) => answeredAt - sentAt);
    const ends = accepted.map(({ sentAt, doneAt = Number.NaN }) => doneAt - sentAt);
    const figures = {
      rate: perSecond,
      "end to end p99": percentile(ends, 0.99),
      "end to end p50": percentile(ends, 0.5),
      "answer p50": percentile(answers, 0.5),
      "answer p99": percentile(answers, 0.99),
      "lag growth": growth,
      "messages to send": messages,
      refused,
    };
    return { figures, holds, accepted: accepted.length };
  }

  /** E-mails are sent by jobs, after the notification is there. */
  #messagesToSend(): Promise<number> {
    const { client, env } = this.#world;
    return client
      .db(`${env.DB_PREFIX}_notifications`)
      .collection(JOBS)
      .countDocuments({ kind: DELIVER });
  }
}

/** Counts, every LOOK_EVERY_MS, the tickets that were answered but still lacked an effect. */
function outstandingOf(
  accepted: readonly Journey[],
  since: number,
  until: number,
): number[] {
  const isUnderWay = (
    { answeredAt, doneAt = Number.POSITIVE_INFINITY }: Journey,
    at: number,
  ): boolean => answeredAt <= at && at < doneAt;
  const looks = Math.ceil((until - since) / LOOK_EVERY_MS);
  return Array.from(
    { length: looks },
    (_, n) => accepted.filter((one) => isUnderWay(one, since + n * LOOK_EVERY_MS)).length,
  );
}

/** Divides the backlog of the last third by that of the first. Both are padded, so that a few tickets are no growth. */
function growthOf(outstanding: readonly number[]): number {
  const third = Math.ceil(outstanding.length / 3);
  const some = 10;
  return (
    (median(outstanding.slice(-third)) + some) /
    (median(outstanding.slice(0, third)) + some)
  );
}

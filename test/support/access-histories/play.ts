/**
 * Plays seeded random histories of all that grants or ends access to a building, through the REST API. Their
 * law: nobody whose reason has ended gets in again by something older, or reads or is sent what is written later.
 */
import { it } from "@jest/globals";
import * as fc from "fast-check";
import { MINUTE_MS } from "#backbone/basics";
import { EventStreamClient } from "#harness/listener";
import { setUp } from "../fixtures/set-up.ts";
import { law, same } from "../ticket-histories/step-laws.ts";
import { buildHouse, openOffice } from "./house.ts";
import { EVERY_ROUTE, listUnplayedRoutes } from "./routes.ts";
import { offerScriptedSteps } from "./scripted-steps.ts";
import { join, offerSteps, report, writeEverywhere } from "./steps.ts";

const STEPS = 20;

/** Declares one test for each history. `ACCESS_SEED` and `ACCESS_RUNS` replace the arguments. */
export async function testHistories(defaultSeed: number, defaultRuns: number) {
  const seed = Number(process.env.ACCESS_SEED ?? defaultSeed);
  const runs = Number(process.env.ACCESS_RUNS ?? defaultRuns);
  const office = await setUp(openOffice);
  async function playHistory(run: number, script?: string[]): Promise<void> {
    const history = await begin(await buildHouse(office, run), seed * 100_003 + run);
    try {
      await play(history, script);
    } catch (error) {
      throw new Error(`${error.message}\n${history.log.join("\n")}`, { cause: error });
    } finally {
      for (const { streams } of Object.values(history.house.cast))
        for (const stream of streams) stream.close();
    }
  }
  it("nobody who has left gets in or reads on in a history with every route that grants or ends access", async () => {
    await playHistory(runs, EVERY_ROUTE);
    same("every such route is in the history", listUnplayedRoutes(office.requests), []);
  });
  it.each(Array.from({ length: runs }, (_, run) => run))(
    `with seed ${seed}, nobody who has left gets in or reads on in history %i`,
    (run) => playHistory(run),
  );
}

async function begin(house, seed: number) {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 10_000 });
  const random = () => numbers.pop() / 2 ** 31;
  const pick = (items) => items[Math.floor(random() * items.length)];
  const newWord = () =>
    Array.from({ length: 11 }, () => pick([..."bcdfghjklmnpqrstvwxz"])).join("");
  return { house, random, pick, newWord, log: [], tickets: [] };
}

/** Chooses the step with this text, or else a random one. */
function chooseStep(history, wantedText?: string) {
  // Each offer picks its people at random, so the wanted step may need several.
  for (let tries = 0; wantedText; tries++) {
    law(`the step "${wantedText}" is possible`, tries < 100);
    const step = [...offerSteps(history), ...offerScriptedSteps(history)].find(
      ([weight, text]) => weight && text === wantedText,
    );
    if (step) return step;
  }
  const offers = offerSteps(history).filter(([weight]) => weight);
  let left = history.random() * offers.reduce((sum, [weight]) => sum + weight, 0);
  return offers.find(([weight]) => {
    left -= weight;
    return left < 0;
  });
}

async function takeStep(history, wantedText?: string): Promise<void> {
  const [, text, run] = chooseStep(history, wantedText);
  history.log.push(text);
  await run();
  await history.house.rest.settled();
}

async function play(history, script?: string[]): Promise<void> {
  const { house } = history;
  const { admin, call, cast, clock, rest } = house;
  const everybody = Object.values(cast);
  const listLeavers = () => everybody.filter(({ hasLeft }) => hasLeft);
  await join(house, cast.nia);
  while (history.log.length < (script?.length ?? STEPS) || history.isRetired) {
    for (const who of everybody) await keepListening(house, who);
    await takeStep(history, script?.[history.log.length]);
    for (const who of everybody.filter(({ bookingId }) => bookingId)) {
      const { status } = await call(who, "GET", `/bookings/${who.bookingId}`);
      same(`${who.name} keeps the booking`, status, "confirmed");
    }
    for (const who of listLeavers()) await checkKeptOut(history, who);
  }
  for (const who of everybody) await keepListening(house, who);
  const announcement = await writeEverywhere(history);
  const ticket = await report(history, cast.nia);
  await cast.nia.streams.at(-1).hears(({ data }) => data.subject?.id === ticket.id);
  await clock.advance(MINUTE_MS);
  await rest.settled();

  for (const [source, found] of await findAll(history, cast.nia, [announcement, ticket]))
    law(`somebody who stays gets what is written by ${source}`, found.length > 0);
  for (const who of listLeavers())
    for (const [source, found] of await findAll(history, who, who.secrets))
      same(`${who.name} gets nothing that is written later by ${source}`, found, []);
  same("no event has failed", (await call(admin, "GET", "/ops/dead-letters")).items, []);
}

/** Opens the person's live stream, as the portal does whenever the last one has ended. */
async function keepListening({ call, rest }, who): Promise<void> {
  if (who.streams.at(-1)?.isEnded === false) return;
  await call(who, "GET", "/users/me");
  const lastId = who.streams.at(-1)?.lastId;
  who.streams.push(await EventStreamClient.open(rest, who.token, { lastId }));
}

/** Tries all that the person still holds. A claim is allowed, because a manager decides it. */
async function checkKeptOut({ house, pick }, who): Promise<void> {
  const { attempt, call, flats, rest } = house;
  const listResidencies = async () =>
    (await call(who, "GET", "/residencies")).items.filter(({ status }) =>
      ["pending", "upcoming", "verified"].includes(status),
    );
  const acceptOffers = async () => {
    for (const { unitId } of (await call(who, "GET", "/residencies/offers")).items)
      await attempt(who, "POST", "/residencies", { unitId });
  };
  const claim = () =>
    attempt(who, "POST", "/residencies", { unitId: flats[pick(["A", "B"])] });
  // A claim can stay from an earlier step, so that the next import meets it.
  for (const useKey of [acceptOffers, ...who.keys, ...pick([[], [], [claim]])]) {
    for (const { id, status } of await listResidencies()) {
      same(`${who.name} has at most a claim`, status, "pending");
      await call(who, "POST", `/residencies/${id}/end`, {});
    }
    await useKey();
  }
  await rest.settled();
  const { roles } = await call(who, "GET", "/users/me");
  same(
    `${who.name} has no residency, role, term or booking`,
    [
      ...(await listResidencies()).filter(({ status }) => status !== "pending"),
      ...roles.filter(({ buildingId }) => buildingId === house.id),
      ...(await call(who, "GET", "/deputies")).items,
      ...(await call(who, "GET", "/bookings?status=confirmed")).items,
    ],
    [],
  );
}

/** Returns, for each source, those of the writings whose word or id the person gets from it. */
async function findAll({ house, tickets }, who, writings) {
  const { admin, attempt, call } = house;
  async function read(paths: string[]) {
    const bodies = [];
    for (const path of paths) {
      const { status, body } = await attempt(who, "GET", path);
      if (status === 200) bodies.push(body.items ?? body);
    }
    return bodies;
  }
  const sources = {
    responses: await read([
      "/start",
      "/tickets",
      "/notifications",
      `/posts?buildingId=${house.id}`,
      ...writings.map(({ id }) => `/posts/${id}`),
      ...tickets.flatMap((id) =>
        ["", "/comments", "/history"].map((part) => `/tickets/${id}${part}`),
      ),
    ]),
    search: await read(writings.map(({ word }) => `/search?q=${word}`)),
    "the live stream": who.streams.flatMap(({ heard }) => heard),
    mail: await call(
      admin,
      "GET",
      `/ops/deliveries?limit=100&to=${encodeURIComponent(who.email)}`,
    ),
  };
  return Object.entries(sources).map(([source, value]) => {
    const text = JSON.stringify(value);
    return [
      source,
      writings.filter(({ word, id }) => text.includes(word) || text.includes(id)),
    ];
  });
}

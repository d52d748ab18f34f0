/** A fixture building for fault runs, with a resident, a paid court and a service provider. */
import type { Sandbox } from "../../../sandbox/server.ts";
import { type Court, openCourt } from "../../world/court.ts";
import { Market } from "../../world/market.ts";
import { paidAt, type Till, tillOf, webhooksOf } from "../../world/paying.ts";
import { allServices, type Body, type Person, Rest } from "../../world/product.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "./fault-node.ts";
import type { Lab } from "./lab.ts";

export interface Settled {
  till: Till;
  house: Court;
  market: Market;
  /** The resident. */
  olga: Person;
  /** The service provider. */
  pat: Person;
  court: Body;
  provider: Body;
  listing: Body;
}

/** Creates the fixture through the API. A relay must be running. */
export async function settle(rest: Rest): Promise<Settled> {
  await waitFor(() => rest.admin().catch(() => undefined), { message: "a log-in" });
  const till = tillOf(rest);
  const house = await openCourt(till);
  const olga = await house.moveIn("Olga");
  const pat = await rest.newPerson(house.admin, "Pat");
  const market = new Market(till);
  const offered = await market.provider(pat, house.manager, house.buildingId);
  const court = await house.newCourt();
  return { till, house, market, olga, pat, court, ...offered };
}

export interface House extends Settled {
  sandbox: Sandbox;
  first: FaultNode;
  /** The additional processes, in the order requested. */
  others: FaultNode[];
  /** A client for the gateway that `index` selects, round-robin. */
  on(index: number, person: Person): Rest;
}

export interface Split {
  /** The services of each additional process. */
  others?: readonly (readonly string[])[];
  /** If true, the first process doesn't run those services. */
  isApart?: boolean;
  /** The request timeout. The default is long, for scenarios that test races rather than speed. */
  answerMs?: number;
}

const QUIET_MS = 120_000;

/** Runs a scenario in the fixture, then waits until idle so that the checker can reconcile jobs, time slots and money. */
export async function inHouse<T>(
  lab: Lab,
  split: Split,
  run: (house: House) => Promise<T>,
): Promise<T> {
  const result = await run(await openHouse(lab, split));
  await lab.quiet(QUIET_MS);
  return result;
}

async function openHouse(
  lab: Lab,
  { others: asked = [], isApart = false, answerMs = 60_000 }: Split,
): Promise<House> {
  const sandbox = await lab.openSandbox();
  const env = { REQUEST_TIMEOUT_MS: String(answerMs), ...paidAt(sandbox) };
  const apart = isApart ? asked.flat() : [];
  const services = allServices.filter((name) => !apart.includes(name));
  const first = await lab.start("house", { services, restart: true, env });
  const others: FaultNode[] = [];
  for (const [index, names] of asked.entries())
    others.push(
      await lab.start(`other-${index + 1}`, { services: names, restart: true, env }),
    );
  sandbox.webhooks.url = webhooksOf(first);
  const gateways = [
    first,
    ...others.filter((_, index) => asked[index]?.includes("gateway")),
  ].map(({ url }) => new Rest(url));
  const on = (index: number, person: Person): Rest =>
    (gateways[index % gateways.length] as Rest).as(person);
  return { ...(await settle(new Rest(first.url))), sandbox, first, others, on };
}

/** Expires all unpaid jobs and payments now, instead of in 15 minutes. */
export async function endWaiting(lab: Lab): Promise<void> {
  const past = new Date(Date.now() - 60 * 60_000);
  const [billing, marketplace] = [lab.database("billing"), lab.database("marketplace")];
  const open = { status: { $in: ["initiated", "requires_action"] } };
  const waiting = { status: "payment_pending" };
  await marketplace.collection("work").updateMany(waiting, { $set: { payBefore: past } });
  await billing.collection("payments").updateMany(open, { $set: { expiresAt: past } });
  const now = { $set: { dueAt: new Date() } };
  await marketplace.collection("jobs").updateMany({ kind: "work" }, now);
  await billing.collection("jobs").updateMany({ kind: "follow-payment" }, now);
  await waitFor(
    async () => {
      const jobs = await marketplace.collection("work").countDocuments(waiting);
      return jobs + (await billing.collection("payments").countDocuments(open)) === 0;
    },
    { deadlineMs: 120_000, message: "what nobody has paid for to end" },
  );
}

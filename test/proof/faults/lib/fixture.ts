/**
 * The test data for fault runs: a building with a resident, a sports court that costs money to book, and a
 * tradesperson.
 */

import { type CourtFixture, createCourtFixture } from "#harness/court";
import { Market } from "#harness/market";
import {
  buildSandboxSettings,
  createPaymentClient,
  getWebhookUrl,
  type PaymentClient,
} from "#harness/paying";
import { allServices, type Body, type Person, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { Sandbox } from "../../../../cli/sandbox/server.ts";
import type { FaultNode } from "./fault-node.ts";
import type { Lab } from "./lab.ts";

export interface BuildingFixture {
  checkout: PaymentClient;
  house: CourtFixture;
  market: Market;
  /** The user who lives in the building, and who books, orders and pays. */
  resident: Person;
  /** The user who offers `listing` in the marketplace. */
  tradesperson: Person;
  court: Body;
  provider: Body;
  listing: Body;
}

/** Creates the test building and its users through the REST API. A relay must be running, because this needs events. */
export async function createFixture(rest: Rest): Promise<BuildingFixture> {
  await waitFor(() => rest.admin().catch(() => undefined), { message: "a log-in" });
  const checkout = createPaymentClient(rest);
  const house = await createCourtFixture(checkout);
  const resident = await house.moveIn("Olga");
  const tradesperson = await rest.newPerson(house.admin, "Pat");
  const market = new Market(checkout);
  const providerAndListing = await market.provider(
    tradesperson,
    house.manager,
    house.buildingId,
  );
  const court = await house.newCourt();
  return {
    checkout,
    house,
    market,
    resident,
    tradesperson,
    court,
    ...providerAndListing,
  };
}

export interface RunningProduct extends BuildingFixture {
  sandbox: Sandbox;
  mainNode: FaultNode;
  /** The additional nodes, in the order of `NodeLayout.extraServices`. */
  extraNodes: FaultNode[];
  /** Returns a REST client that is logged in as `person`. `index` selects one of the gateways, round-robin. */
  getClient(index: number, person: Person): Rest;
}

export interface NodeLayout {
  /** The services of each node that is started in addition to the main node. */
  extraServices?: readonly (readonly string[])[];
  /** If true, the main node doesn't run the services in `extraServices`. By default, it runs all services. */
  isExclusive?: boolean;
  /** The nodes' request timeout. The default of 60 s suits scenarios that test races rather than speed. */
  requestTimeoutMs?: number;
}

const QUIET_TIMEOUT_MS = 120_000;

/**
 * Starts the product, creates the test building, and calls `run`. It then waits until all work is done, so that the
 * checker can compare the marketplace's jobs, time slots and money.
 */
export async function withProduct<T>(
  lab: Lab,
  layout: NodeLayout,
  run: (product: RunningProduct) => Promise<T>,
): Promise<T> {
  const result = await run(await startProduct(lab, layout));
  await lab.waitForQuiet(QUIET_TIMEOUT_MS);
  return result;
}

async function startProduct(
  lab: Lab,
  { extraServices = [], isExclusive = false, requestTimeoutMs = 60_000 }: NodeLayout,
): Promise<RunningProduct> {
  const sandbox = await lab.openSandbox();
  const env = {
    REQUEST_TIMEOUT_MS: String(requestTimeoutMs),
    ...buildSandboxSettings(sandbox),
  };
  const excludedServices = isExclusive ? extraServices.flat() : [];
  const services = allServices.filter((name) => !excludedServices.includes(name));
  const mainNode = await lab.start("house", { services, restart: true, env });
  const extraNodes: FaultNode[] = [];
  for (const [index, names] of extraServices.entries())
    extraNodes.push(
      await lab.start(`other-${index + 1}`, { services: names, restart: true, env }),
    );
  sandbox.webhooks.url = getWebhookUrl(mainNode);
  const gateways = [
    mainNode,
    ...extraNodes.filter((_, index) => extraServices[index]?.includes("gateway")),
  ].map(({ url }) => new Rest(url));
  const getClient = (index: number, person: Person): Rest =>
    (gateways[index % gateways.length] as Rest).as(person);
  return {
    ...(await createFixture(new Rest(mainNode.url))),
    sandbox,
    mainNode,
    extraNodes,
    getClient,
  };
}

/** Makes all unpaid marketplace jobs and open payments expire now instead of in 15 minutes, and waits until they have. */
export async function expireUnpaidJobs(lab: Lab): Promise<void> {
  const past = new Date(Date.now() - 60 * 60_000);
  const [billing, marketplace] = [lab.database("billing"), lab.database("marketplace")];
  const openPayments = { status: { $in: ["initiated", "requires_action"] } };
  const unpaidJobs = { status: "payment_pending" };
  await marketplace
    .collection("work")
    .updateMany(unpaidJobs, { $set: { payBefore: past } });
  await billing
    .collection("payments")
    .updateMany(openPayments, { $set: { expiresAt: past } });
  const makeDue = { $set: { dueAt: new Date() } };
  await marketplace.collection("jobs").updateMany({ kind: "work" }, makeDue);
  await billing.collection("jobs").updateMany({ kind: "follow-payment" }, makeDue);
  await waitFor(
    async () => {
      const jobs = await marketplace.collection("work").countDocuments(unpaidJobs);
      return (
        jobs + (await billing.collection("payments").countDocuments(openPayments)) === 0
      );
    },
    { deadlineMs: 120_000, message: "what nobody has paid for to end" },
  );
}

/**
 * The product as deployed: two gateways behind a load balancer, four service nodes, three brokers and three mongods.
 * One of each is killed during the end-to-end ticket journey, while simulated users add load.
 */
import { join } from "node:path";
import { inspect } from "node:util";
import { newId } from "#backbone/basics";
import { MongoSet } from "../../world/mongo-set.ts";
import { paidAt } from "../../world/paying.ts";
import { type Answer, allServices, Rest } from "../../world/product.ts";
import { TcpProxy } from "../../world/proxy.ts";
import { ticketJourney } from "../../world/ticket-journey.ts";
import { waitFor, within } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { settle } from "../lib/house.ts";
import { isSettled } from "../lib/inhabitant.ts";
import type { Lab } from "../lib/lab.ts";
import { RabbitCluster } from "../lib/rabbit-cluster.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

/** As in docker-compose.yml. */
const REACTIONS = ["notifications", "search", "ai", "analytics", "ops"];
const DOMAINS = allServices.filter(
  (name) => !["gateway", "relay", ...REACTIONS].includes(name),
);
const ANSWER_MS = 15_000;
const AGAIN_MS = 400;
const PATIENCE_MS = 60_000;

let set: MongoSet;
let cluster: RabbitCluster;
let balancer: TcpProxy | undefined;

export default scenario({
  row: 45,
  name: "clusters",
  fault:
    "The product has three RabbitMQ servers, three MongoDB servers, four nodes and two gateways. One of each is killed while a ticket is processed.",
  domain: "product",
  alone: "it is the whole product",
  deadlineMs: 600_000,
  async own(dataDir) {
    const servers = { dataDir: join(dataDir, "clusters"), binDir: BIN_DIR };
    set = await MongoSet.start(servers);
    const stop = async (): Promise<void> => {
      await balancer?.close();
      await Promise.all([set.stop(), cluster.stop()]);
    };
    try {
      cluster = await RabbitCluster.start(servers);
    } catch (error) {
      await set.stop();
      throw error;
    }
    return { mongoUrl: set.url, ...cluster.addresses, stop };
  },
  async run(lab) {
    const { gateway, domains } = await startNodes(lab);
    const urlOf = (): string => `http://127.0.0.1:${balancer?.port}`;
    const rest = new PatientRest(urlOf());
    const settled = await settle(rest);
    const neighbours = [
      lab.addResident(settled, urlOf),
      lab.addGuest(settled, urlOf),
      lab.addDealer(settled, urlOf),
    ];
    const journey = ticketJourney(rest, await rest.admin());
    await journey.register();
    await journey.claim();
    await Promise.all([gateway.kill(), domains.kill()]);
    await journey.report();
    const leader = await cluster.leaderOf(lab.vhost, "tickets.q");
    await leader.kill();
    await journey.search();
    const primary = await set.primary();
    await primary.kill();
    await journey.work();
    primary.start();
    await leader.start();
    await Promise.all([set.healthy(), cluster.healthy()]);
    return {
      happened: `a gateway, a service node, the broker that led the queues and the MongoDB primary died; the ticket came to its end; beside it ${neighbours.map(({ told }) => told).join("; ")}`,
      healedMs: null,
    };
  },
});

async function startNodes(lab: Lab): Promise<{ gateway: FaultNode; domains: FaultNode }> {
  const env = paidAt(await lab.openSandbox());
  const start = (name: string, services: readonly string[]): Promise<FaultNode> =>
    lab.start(name, { services, restart: true, env });
  // Started sequentially: in parallel on two cores, they would exceed the startup timeout.
  await start("relay", ["relay"]);
  const domains = await start("domains-1", DOMAINS);
  await start("domains-2", DOMAINS);
  await start("reactions", REACTIONS);
  const gateway = await start("gateway-1", ["gateway"]);
  const other = await start("gateway-2", ["gateway"]);
  const targets = [gateway, other].map(({ url }) => ({
    host: "127.0.0.1",
    port: Number(new URL(url).port),
  }));
  balancer = await TcpProxy.to(targets);
  return { gateway, domains };
}

/** Retries until it gets a definitive response, as a client should. Writes reuse one idempotency key. */
class PatientRest extends Rest {
  override as({ token }: { token: string }): Rest {
    return new PatientRest(this.url, token);
  }

  override call(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ): Promise<Answer> {
    const key = method === "GET" ? {} : { "idempotency-key": newId() };
    let last: unknown;
    const ask = async (): Promise<Answer | undefined> => {
      try {
        const asked = super.call(method, path, body, { ...key, ...headers });
        const answer = await within(ANSWER_MS, asked);
        last = answer.body;
        return isSettled(answer) ? answer : undefined;
      } catch (error) {
        last = error;
        return undefined;
      }
    };
    const message = (): string => `${method} ${path}, at last ${inspect(last)}`;
    return waitFor(ask, { deadlineMs: PATIENCE_MS, message, everyMs: AGAIN_MS });
  }
}

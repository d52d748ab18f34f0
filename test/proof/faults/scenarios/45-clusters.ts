/**
 * Runs the product as it is deployed, with two gateways behind a load balancer, four service nodes, three RabbitMQ
 * servers and three MongoDB servers. One of each is killed while a ticket is reported and resolved, and while simulated
 * users add load.
 */
import { join } from "node:path";
import { inspect } from "node:util";
import { newId } from "#backbone/basics";
import { MongoSet } from "#harness/mongo-set";
import { buildSandboxSettings } from "#harness/paying";
import { type ApiResponse, allServices, Rest } from "#harness/product";
import { TcpProxy } from "#harness/proxy";
import { createTicketJourney } from "#harness/ticket-journey";
import { waitFor, withDeadline } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import { createFixture } from "../lib/fixture.ts";
import type { Lab } from "../lib/lab.ts";
import { RabbitCluster } from "../lib/rabbit-cluster.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";
import { isFinalResponse } from "../lib/simulated-user.ts";

/** The services that docker-compose.yml runs in its node `reactions`. */
const REACTION_SERVICES = ["notifications", "search", "ai", "analytics", "ops"];
const DOMAIN_SERVICES = allServices.filter(
  (name) => !["gateway", "relay", ...REACTION_SERVICES].includes(name),
);
const REQUEST_TIMEOUT_MS = 15_000;
const RETRY_DELAY_MS = 400;
const RETRY_TIMEOUT_MS = 60_000;

let replicaSet: MongoSet;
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
  async startServers(dataDir) {
    const servers = { dataDir: join(dataDir, "clusters"), binDir: BIN_DIR };
    replicaSet = await MongoSet.start(servers);
    const stop = async (): Promise<void> => {
      await balancer?.close();
      await Promise.all([replicaSet.stop(), cluster.stop()]);
    };
    try {
      cluster = await RabbitCluster.start(servers);
    } catch (error) {
      await replicaSet.stop();
      throw error;
    }
    return { mongoUrl: replicaSet.url, ...cluster.addresses, stop };
  },
  async run(lab) {
    const { gateway, domainNode } = await startNodes(lab);
    const getUrl = (): string => `http://127.0.0.1:${balancer?.port}`;
    const rest = new RetryingRest(getUrl());
    const fixture = await createFixture(rest);
    const users = [
      lab.addResident(fixture, getUrl),
      lab.addCourtBooker(fixture, getUrl),
      lab.addQuoteCustomer(fixture, getUrl),
    ];
    const journey = createTicketJourney(rest, await rest.admin());
    await journey.register();
    await journey.claim();
    await Promise.all([gateway.kill(), domainNode.kill()]);
    await journey.report();
    const leader = await cluster.findLeader(lab.vhost, "tickets.q");
    await leader.kill();
    await journey.search();
    const primary = await replicaSet.primary();
    await primary.kill();
    await journey.work();
    primary.start();
    await leader.start();
    await Promise.all([replicaSet.healthy(), cluster.waitUntilHealthy()]);
    return {
      happened: `a gateway, a service node, the broker that led the queues and the MongoDB primary died; the ticket came to its end; beside it ${users.map(({ summary }) => summary).join("; ")}`,
      healedMs: null,
    };
  },
});

async function startNodes(
  lab: Lab,
): Promise<{ gateway: FaultNode; domainNode: FaultNode }> {
  const env = buildSandboxSettings(await lab.openSandbox());
  const start = (name: string, services: readonly string[]): Promise<FaultNode> =>
    lab.start(name, { services, restart: true, env });
  // The nodes start one after another, because in parallel on two cores they would exceed the startup timeout.
  await start("relay", ["relay"]);
  const domainNode = await start("domains-1", DOMAIN_SERVICES);
  await start("domains-2", DOMAIN_SERVICES);
  await start("reactions", REACTION_SERVICES);
  const gateway = await start("gateway-1", ["gateway"]);
  const secondGateway = await start("gateway-2", ["gateway"]);
  const targets = [gateway, secondGateway].map(({ url }) => ({
    host: "127.0.0.1",
    port: Number(new URL(url).port),
  }));
  balancer = await TcpProxy.to(targets);
  return { gateway, domainNode };
}

/**
 * A REST client that retries each request until it gets a final response. All attempts of a write use the same
 * idempotency key.
 */
class RetryingRest extends Rest {
  override as({ token }: { token: string }): Rest {
    return new RetryingRest(this.url, token);
  }

  override call(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ): Promise<ApiResponse> {
    const key = method === "GET" ? {} : { "idempotency-key": newId() };
    let lastOutcome: unknown;
    const attempt = async (): Promise<ApiResponse | undefined> => {
      try {
        const request = super.call(method, path, body, { ...key, ...headers });
        const response = await withDeadline(REQUEST_TIMEOUT_MS, request);
        lastOutcome = response.body;
        return isFinalResponse(response) ? response : undefined;
      } catch (error) {
        lastOutcome = error;
        return undefined;
      }
    };
    const message = (): string => `${method} ${path}, at last ${inspect(lastOutcome)}`;
    return waitFor(attempt, {
      deadlineMs: RETRY_TIMEOUT_MS,
      message,
      everyMs: RETRY_DELAY_MS,
    });
  }
}

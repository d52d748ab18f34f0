/**
 * Compares one gateway with two gateways behind a load balancer. `npm run scale` runs this benchmark, and
 * docs/operators/scaling.md explains the result.
 */
import { allServices } from "#harness/product";
import { TcpProxy } from "#harness/proxy";
import type { Bench, Figures } from "./lib/bench.ts";
import { CostMeter, readProcessorMs } from "./lib/cost.ts";
import { startMeasuredNode } from "./lib/node.ts";
import { readAtFullSpeed, reportTickets } from "./lib/read-ticket.ts";
import { getFigure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

export const gateways: Bench = {
  id: "gateways",
  title:
    "scale: GET one ticket through a balancer and 1 or 2 gateways; the services run on another node",
  units: {
    rate: "requests/s",
    p50: "ms",
    p99: "ms",
    "gateway ms": "a request",
    "node ms": "a request",
    "mongod ms": "a request",
    "RabbitMQ ms": "a request",
  },
  maxRounds: 3,
  goals: [
    {
      name: "processor time of the gateways for a request, 2 gateways, of 1",
      value: (round) =>
        getFigure(round, "2 gateways", "gateway ms") /
        getFigure(round, "1 gateway", "gateway ms"),
      atMost: 1.5,
    },
  ],
  async open() {
    const world = await openWorld();
    const start = (NODE_ID: string, services: readonly string[]) =>
      startMeasuredNode(world, { NODE_ID, SERVICES: services.join(",") });
    const node = await start(
      "services",
      allServices.filter((name) => name !== "gateway"),
    );
    const firstGateway = await start("gateway-1", ["gateway"]);
    const secondGateway = await start("gateway-2", ["gateway"]);
    await Promise.all([firstGateway.ready(), secondGateway.ready()]);
    const ticketRequests = await reportTickets(firstGateway.rest);

    async function measureThrough(
      gateways: readonly (typeof firstGateway)[],
    ): Promise<Figures> {
      const balancer = await TcpProxy.to(
        gateways.map(({ rest }) => ({
          host: "127.0.0.1",
          port: Number(new URL(rest.url).port),
        })),
      );
      const gatewayMs = () =>
        gateways.reduce((sum, { pid }) => sum + readProcessorMs(pid), 0);
      const before = gatewayMs();
      const { result, cost } = await new CostMeter(world.client, node.pid)
        .measure(
          () => readAtFullSpeed(balancer.through(firstGateway.rest.url), ticketRequests),
          ({ requests }) => requests.total,
        )
        .finally(() => balancer.close());
      return {
        rate: result.requests.average,
        p50: result.latency.p50,
        p99: result.latency.p99,
        "gateway ms": (gatewayMs() - before) / result.requests.total,
        "node ms": cost["node ms"],
        "mongod ms": cost["mongod ms"],
        "RabbitMQ ms": cost["RabbitMQ ms"],
      };
    }

    return {
      variants: [
        { name: "1 gateway", measure: () => measureThrough([firstGateway]) },
        {
          name: "2 gateways",
          measure: () => measureThrough([firstGateway, secondGateway]),
        },
      ],
      close: async () => {
        await Promise.all([firstGateway, secondGateway, node].map(({ stop }) => stop()));
        await world.dispose();
      },
    };
  },
};

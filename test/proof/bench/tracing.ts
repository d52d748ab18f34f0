import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { ServiceBroker, type ServiceSchema } from "moleculer";
import ApiGateway from "moleculer-web";
import { startProduct } from "#harness/product";
import type { Env } from "#shared/settings/env";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import {
  readAtFullSpeed,
  reportTickets,
  type TicketRequests,
} from "./lib/read-ticket.ts";
import { getFigure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

export const tracing: Bench = {
  id: "tracing",
  title: "GET one ticket through gateway, authentication, service and MongoDB",
  units: { rate: "requests/s", p99: "ms", processor: "ms" },
  goals: [
    {
      name: "of a bare moleculer-web with the same read and no authentication",
      value: (round) =>
        getFigure(round, "product", "rate") /
        getFigure(round, "bare moleculer-web", "rate"),
      atLeast: 0.8,
    },
    {
      name: "processor time with every request traced, of the same without tracing",
      value: (round) =>
        getFigure(round, "product, traced", "processor") /
        getFigure(round, "product", "processor"),
      atMost: 1.25,
    },
  ],
  limit:
    "The product reads twice, the ticket and its names, but simultaneous requests share their queries. The bare server " +
    "makes one query for each request. A request that comes alone pays for both round trips.",
  async open() {
    const collector = await startTraceCollector();
    const untraced = await startWithTicket({});
    const traced = await startWithTicket({ OTEL_EXPORTER_OTLP_ENDPOINT: collector.url });
    const bareServer = await startBareServer(untraced.tickets);
    const variants: Variant[] = [
      { name: "product", measure: () => measureReads(untraced.url, untraced.reading) },
      {
        name: "product, traced",
        measure: () => measureReads(traced.url, traced.reading),
      },
      {
        name: "bare moleculer-web",
        measure: () => measureReads(bareServer.url, { ...untraced.reading, headers: {} }),
      },
    ];
    const close = async (): Promise<void> => {
      await bareServer.broker.stop();
      await Promise.all([untraced.dispose(), traced.dispose()]);
      await collector.stop();
    };
    return { variants, close };
  },
};

/** Starts the whole product, and creates a resident with tickets for the benchmark to read. */
async function startWithTicket(settings: Partial<Env>) {
  const world = await openWorld(settings);
  const { rest } = await startProduct(world);
  return {
    url: rest.url,
    reading: await reportTickets(rest),
    tickets: world.client.db(`${world.env.DB_PREFIX}_tickets`).collection("tickets"),
    dispose: world.dispose,
  };
}

/**
 * Starts a fake OpenTelemetry collector. It discards all requests, so that only the product's cost of tracing is
 * measured.
 */
async function startTraceCollector(): Promise<{
  url: string;
  stop: () => Promise<void>;
}> {
  const server = createServer((req, res) => {
    req.resume().on("end", () => res.end());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const stop = async (): Promise<void> => {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  };
  return { url: `http://127.0.0.1:${port}`, stop };
}

async function measureReads(url: string, reading: TicketRequests): Promise<Figures> {
  const before = process.cpuUsage();
  const { requests, latency } = await readAtFullSpeed(url, reading);
  const { user, system } = process.cpuUsage(before);
  /**
   * The processor time of this process for one request, in milliseconds. It includes sending the request, because the
   * load generator runs in this process too.
   */
  const processor = (user + system) / 1000 / requests.total;
  return { rate: requests.average, p99: latency.p99, processor };
}

interface TicketCollection {
  findOne(filter: object): Promise<object | null>;
}

async function startBareServer(
  tickets: TicketCollection,
): Promise<{ broker: ServiceBroker; url: string }> {
  const broker = new ServiceBroker({ logger: false, transporter: null });
  broker.createService({
    name: "bare",
    actions: {
      get: (ctx: { params: { id: string } }) => tickets.findOne({ _id: ctx.params.id }),
    },
  } as object as ServiceSchema);
  broker.createService({
    name: "api",
    mixins: [ApiGateway],
    settings: {
      port: 0,
      ip: "127.0.0.1",
      routes: [{ aliases: { "GET /api/v1/tickets/:id": "bare.get" } }],
    },
  } as object as ServiceSchema);
  await broker.start();
  const { server } = broker.getLocalService("api") as unknown as {
    server: { address(): { port: number } };
  };
  return { broker, url: `http://127.0.0.1:${server.address().port}` };
}

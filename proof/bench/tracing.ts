import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { ServiceBroker, type ServiceSchema } from "moleculer";
import ApiGateway from "moleculer-web";
import type { Env } from "#shared/settings/env";
import { startProduct } from "../world/product.ts";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { type Reading, readAtFullSpeed, reportTickets } from "./lib/read-ticket.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

export const tracing: Bench = {
  id: "tracing",
  title: "GET one ticket through gateway, authentication, service and MongoDB",
  units: { rate: "requests/s", p99: "ms", processor: "ms" },
  goals: [
    {
      name: "of a bare moleculer-web with the same read and no authentication",
      value: (r) =>
        figure(r, "product", "rate") / figure(r, "bare moleculer-web", "rate"),
      atLeast: 0.8,
    },
    {
      name: "processor time with every request traced, of the same without tracing",
      value: (r) =>
        figure(r, "product, traced", "processor") / figure(r, "product", "processor"),
      atMost: 1.25,
    },
  ],
  limit:
    "The product reads twice, the ticket and its names, but simultaneous requests share their queries. The bare server " +
    "makes one query for each request. A request that comes alone pays for both round trips.",
  async open() {
    const sink = await startSink();
    const plain = await startWithTicket({});
    const traced = await startWithTicket({ OTEL_EXPORTER_OTLP_ENDPOINT: sink.url });
    const bare = await startBare(plain.tickets);
    const variants: Variant[] = [
      { name: "product", measure: () => load(plain.url, plain.reading) },
      { name: "product, traced", measure: () => load(traced.url, traced.reading) },
      {
        name: "bare moleculer-web",
        measure: () => load(bare.url, { ...plain.reading, headers: {} }),
      },
    ];
    const close = async (): Promise<void> => {
      await bare.broker.stop();
      await Promise.all([plain.dispose(), traced.dispose()]);
      await sink.stop();
    };
    return { variants, close };
  },
};

/** The whole product, and somebody who reads their ticket. */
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

/** A collector that looks at nothing: what is measured is the product. */
async function startSink(): Promise<{ url: string; stop: () => Promise<void> }> {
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

async function load(url: string, reading: Reading): Promise<Figures> {
  const before = process.cpuUsage();
  const { requests, latency } = await readAtFullSpeed(url, reading);
  const { user, system } = process.cpuUsage(before);
  /** Processor time of this process for a request, sending it included. */
  const processor = (user + system) / 1000 / requests.total;
  return { rate: requests.average, p99: latency.p99, processor };
}

interface Readable {
  findOne(filter: object): Promise<object | null>;
}

async function startBare(
  tickets: Readable,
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

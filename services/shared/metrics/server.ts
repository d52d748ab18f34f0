/**
 * Serves the metrics, and the health of nodes without a gateway. If the port is taken, the node works without them and
 * keeps trying.
 */
import { createServer, type Server } from "node:http";
import type { Registry } from "prom-client";
import type { Logger } from "#backbone";

export interface MetricsAddress {
  host: string;
  /** 0: any free port. */
  port: number;
  /** Delay before trying a taken port again, in milliseconds. */
  retryMs?: number;
}

export interface MetricsServerOptions extends MetricsAddress {
  registry: Registry;
  /** Brings the gauges up to date before the page is made. Must not reject. */
  refresh?: () => Promise<void>;
  isReady?: () => boolean;
  logger: Pick<Logger, "info" | "warn">;
  /** The setting is wrong, so waiting does not help. */
  onFatal: (message: string) => void;
}

const RETRY_MS = 10_000;
/** The other program may exit at some point. */
const TAKEN = "EADDRINUSE";

export class MetricsServer {
  readonly server: Server;
  readonly #options: MetricsServerOptions;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: MetricsServerOptions) {
    const { registry, logger } = options;
    this.#options = options;
    this.server = createServer(async (request, response) => {
      const health = {
        "/health/live": true,
        "/health/ready": options.isReady?.() ?? false,
      }[request.url ?? ""];
      if (health !== undefined) return void response.writeHead(health ? 200 : 503).end();
      if (request.url !== "/metrics") return void response.writeHead(404).end();
      await options.refresh?.();
      const page = await registry.metrics();
      response.writeHead(200, { "content-type": registry.contentType }).end(page);
    });
    this.server.on("error", (error: NodeJS.ErrnoException) => this.#onError(error));
    this.server.on("listening", () => logger.info(`Metrics: on ${this.url}.`));
  }

  get url(): string {
    const { host, port } = this.#options;
    const address = this.server.address();
    return `http://${host}:${typeof address === "object" && address ? address.port : port}/metrics`;
  }

  start(): void {
    const { host, port } = this.#options;
    this.server.listen({ host, port });
  }

  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    if (!this.server.listening) return;
    this.server.closeIdleConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }

  #onError({ code, message }: NodeJS.ErrnoException): void {
    const { port, retryMs = RETRY_MS, logger, onFatal } = this.#options;
    if (code !== TAKEN)
      return onFatal(
        `Can't listen on METRICS_HOST and METRICS_PORT (${message}); remedy: correct them.`,
      );
    logger.warn(
      `Metrics: port ${port} is used by another program, so this node has no metrics page; remedy: free the port, or set METRICS_PORT.`,
    );
    this.#timer = setTimeout(() => this.start(), retryMs).unref();
  }
}

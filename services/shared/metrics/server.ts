/**
 * An HTTP server for a node's metrics, and for the health checks of nodes that have no gateway. If its port is in use,
 * the node runs without this server, and keeps trying to open the port.
 */
import { createServer, type Server } from "node:http";
import type { Registry } from "prom-client";
import type { Logger } from "#backbone";

export interface MetricsAddress {
  host: string;
  /** The port to listen on, or 0 for any free port. */
  port: number;
  /** The delay in milliseconds before the next attempt to listen, if the port is in use. */
  retryMs?: number;
}

export interface MetricsServerOptions extends MetricsAddress {
  registry: Registry;
  /** Updates the gauges before each scrape is answered. It must not reject. */
  refresh?: () => Promise<void>;
  /** Returns the lines of the page that follow those of the registry. */
  renderMore?: () => Promise<string>;
  isReady?: () => boolean;
  logger: Pick<Logger, "info" | "warn">;
  /**
   * Is called if the server can't listen for any reason except a port in use. The address is then misconfigured, so a
   * retry would not help.
   */
  onFatal: (message: string) => void;
}

const RETRY_MS = 10_000;
/** The only error after which the server tries again, because the program that uses the port may exit later. */
const PORT_IN_USE = "EADDRINUSE";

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
      const body = (await registry.metrics()) + ((await options.renderMore?.()) ?? "");
      response.writeHead(200, { "content-type": registry.contentType }).end(body);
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
    if (code !== PORT_IN_USE)
      return onFatal(
        `Can't listen on METRICS_HOST and METRICS_PORT (${message}); remedy: correct them.`,
      );
    logger.warn(
      `Metrics: port ${port} is used by another program, so this node has no metrics page; remedy: free the port, or set METRICS_PORT.`,
    );
    this.#timer = setTimeout(() => this.start(), retryMs).unref();
  }
}

/** A fake third-party server that records the webhooks it receives. */
import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import type { AddressInfo } from "node:net";

export interface Received {
  headers: IncomingHttpHeaders;
  body: string;
}

export class Receiver {
  readonly received: Received[] = [];
  /** The HTTP status that the server responds with. */
  status = 204;
  headers: Record<string, string> = {};
  readonly #server: Server = createServer((req, res) => {
    let body = "";
    req.setEncoding("utf8").on("data", (chunk: string) => {
      body += chunk;
    });
    req.on("end", () => {
      this.received.push({ headers: req.headers, body });
      res.writeHead(this.status, this.headers).end();
    });
  });

  static async start(): Promise<Receiver> {
    const receiver = new Receiver();
    await new Promise<void>((resolve) =>
      receiver.#server.listen(0, "127.0.0.1", resolve),
    );
    return receiver;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}/hooks`;
  }

  stop(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}

/** A minimal local HTTP server, on which the mocks of external providers are built. */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

export interface ReceivedRequest {
  method: string;
  path: string;
  headers: IncomingMessage["headers"];
  body: Buffer;
}
export interface Reply {
  status: number;
  headers?: Record<string, string>;
  body?: string;
  /** Destroys the connection instead of responding, so that the caller can't know whether its request took effect. */
  cut?: true;
}

export class HttpPeer {
  readonly url: string;
  readonly #close: () => Promise<void>;
  private constructor(url: string, close: () => Promise<void>) {
    this.url = url;
    this.#close = close;
  }

  static async start(
    handleRequest: (received: ReceivedRequest) => Reply | Promise<Reply>,
  ): Promise<HttpPeer> {
    const server = createServer((req, res) => void respond(req, res, handleRequest));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const close = () =>
      new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      });
    return new HttpPeer(
      `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      close,
    );
  }

  close = (): Promise<void> => this.#close();
}

async function respond(
  req: IncomingMessage,
  res: ServerResponse,
  handleRequest: (received: ReceivedRequest) => Reply | Promise<Reply>,
): Promise<void> {
  const pieces: Buffer[] = [];
  for await (const piece of req) pieces.push(piece as Buffer);
  const { method = "", url: path = "", headers } = req;
  const {
    status,
    headers: responseHeaders = {},
    body = "",
    cut,
  } = await handleRequest({ method, path, headers, body: Buffer.concat(pieces) });
  if (cut) return void req.socket.destroy();
  res.writeHead(status, responseHeaders);
  res.end(body);
}

/** A TLS-terminating proxy that runs in this process, in front of a test server that has no TLS. */
import { readFileSync } from "node:fs";
import { type AddressInfo, connect, type Socket } from "node:net";
import { join } from "node:path";
import { createServer, type Server } from "node:tls";

export interface TlsEndOptions {
  /** A folder that `makeCertificates` has filled, with a certificate called `server`. */
  dir: string;
  /** The port of the test server. */
  target: number;
  /** Whether to reject clients that have no certificate signed by the test's certificate authority. */
  asksClients?: boolean;
}

export class TlsEnd {
  readonly #options: TlsEndOptions;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor(options: TlsEndOptions) {
    this.#options = options;
    const { target, asksClients = false } = options;
    const rules = { requestCert: asksClients, rejectUnauthorized: asksClients };
    this.#server = createServer({ ...this.#readCertificates(), ...rules }, (outer) => {
      const inner = connect(target, "127.0.0.1");
      for (const socket of [outer, inner]) {
        this.#sockets.add(socket);
        socket.on("error", () => {});
        socket.on("close", () => {
          outer.destroy();
          inner.destroy();
        });
      }
      outer.pipe(inner).pipe(outer);
    });
    this.#server.on("tlsClientError", () => {});
  }

  static async open(options: TlsEndOptions): Promise<TlsEnd> {
    const end = new TlsEnd(options);
    await new Promise<void>((resolve) =>
      end.#server.listen(0, "127.0.0.1", () => resolve()),
    );
    return end;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /**
   * Whether a client has connected since the start or the last `restart`. After a restart, this proves that the client
   * accepts the new certificates.
   */
  get isUsed(): boolean {
    return this.#sockets.size > 0;
  }

  /** Reloads the certificates and closes every connection. */
  restart(): void {
    this.#server.setSecureContext(this.#readCertificates());
    this.#closeConnections();
  }

  close(): void {
    this.#server.close();
    this.#closeConnections();
  }

  #closeConnections(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
  }

  #readCertificates(): { ca: Buffer; cert: Buffer; key: Buffer } {
    const read = (name: string): Buffer => readFileSync(join(this.#options.dir, name));
    return { ca: read("ca.pem"), cert: read("server.pem"), key: read("server.key") };
  }
}

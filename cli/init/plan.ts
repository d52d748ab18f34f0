/** What `init` has learnt, and writes its files from. */
export interface Plan {
  /** The public address. */
  url: URL;
  /** Where the proxy finds the gateway: `127.0.0.1:3000`. */
  upstream: string;
  /** The proxy's own IP address. undefined: all addresses. */
  listen: string | undefined;
  /** undefined: Caddy gets a certificate itself, and nginx uses certbot's. */
  tls: { certificate: string; key: string } | undefined;
  user: string;
  /** Holds `.env`. All paths here are absolute. */
  folder: string;
  dataDir: string;
  backups: string;
  /** Number of nightly backups. */
  keep: number;
  /** Program and arguments of `residents`. */
  command: string[];
  /** What a checkout must run before it starts. */
  build: string[] | undefined;
  /** The PATH in which the servers' programs were found. */
  path: string;
}

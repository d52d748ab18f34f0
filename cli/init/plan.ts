/** The values from which `residents init` renders the systemd units and the proxy configurations. */
export interface InitPlan {
  /** The public URL of the installation. */
  url: URL;
  /** The address to which the reverse proxy forwards requests, such as `127.0.0.1:3000`. */
  upstream: string;
  /** The IP address on which the proxy listens, or undefined for all addresses. */
  listen: string | undefined;
  /**
   * The paths of the TLS certificate and its key. If undefined, Caddy obtains a certificate itself, and nginx uses the
   * certificate from certbot.
   */
  tls: { certificate: string; key: string } | undefined;
  user: string;
  /** The folder that contains `.env`. This path and all others in the plan are absolute. */
  folder: string;
  dataDir: string;
  backups: string;
  /** The number of nightly backups to keep. */
  keep: number;
  /** The program and arguments that run the `residents` command. */
  command: string[];
  /**
   * The command that builds the portal before each start. It is undefined in the installed package, whose portal is
   * already built.
   */
  build: string[] | undefined;
  /**
   * The PATH for the systemd units. It is taken from the shell that ran `init`, so that the units find the same MongoDB
   * and RabbitMQ programs.
   */
  path: string;
}

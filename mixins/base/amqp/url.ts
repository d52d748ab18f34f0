/** Converts a RabbitMQ URL to the connection options that amqplib expects. */

/**
 * The AMQP heartbeat interval, in seconds. A dead connection is noticed after 2.4 to 2.9 intervals (measured), which is
 * about 11 s. That is short enough to reconnect before the separate timeout of Moleculer's transporter, which carries
 * the calls between nodes, gives up on its channel.
 */
const HEARTBEAT_S = 4;

/**
 * Adds our heartbeat interval to a URL that has none. amqplib reads it only from the URL, and would otherwise use
 * RabbitMQ's default of 60 s.
 */
export function withHeartbeat(url: string): string {
  const parsedUrl = new URL(url);
  if (!parsedUrl.searchParams.has("heartbeat"))
    parsedUrl.searchParams.set("heartbeat", String(HEARTBEAT_S));
  return parsedUrl.href;
}

export interface ConnectOptions {
  protocol: string;
  hostname: string;
  port: number | undefined;
  username: string;
  password: string;
  vhost: string;
  heartbeat: number;
}

export function toConnectOptions(url: string): ConnectOptions {
  const { protocol, hostname, port, username, password, pathname, searchParams } =
    new URL(withHeartbeat(url));
  const isGuest = username === "" && password === "";
  return {
    protocol: protocol.slice(0, -1),
    hostname: hostname.replace(/^\[|\]$/g, ""),
    port: port === "" ? undefined : Number(port),
    username: isGuest ? "guest" : decodeURIComponent(username),
    password: isGuest ? "guest" : decodeURIComponent(password),
    // The vhost stays URL-encoded, because amqplib decodes it.
    vhost: pathname.slice(1),
    heartbeat: Number(searchParams.get("heartbeat")),
  };
}

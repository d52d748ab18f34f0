/** Converts a broker's URL to the form that amqplib expects. */

/**
 * Seconds. A dead network path is noticed after 2.4 to 2.9 intervals (measured), before the transporter's watchdog
 * concludes that the channel is dead.
 */
const HEARTBEAT_S = 4;

/** amqplib reads the heartbeat only from the URL. Without it, the broker's default of 60 s applies. */
export function withHeartbeat(url: string): string {
  const changed = new URL(url);
  if (!changed.searchParams.has("heartbeat"))
    changed.searchParams.set("heartbeat", String(HEARTBEAT_S));
  return changed.href;
}

export interface AmqpTarget {
  protocol: string;
  hostname: string;
  port: number | undefined;
  username: string;
  password: string;
  vhost: string;
  heartbeat: number;
}

export function targetOf(url: string): AmqpTarget {
  const { protocol, hostname, port, username, password, pathname, searchParams } =
    new URL(withHeartbeat(url));
  const guest = username === "" && password === "";
  return {
    protocol: protocol.slice(0, -1),
    hostname: hostname.replace(/^\[|\]$/g, ""),
    port: port === "" ? undefined : Number(port),
    username: guest ? "guest" : decodeURIComponent(username),
    password: guest ? "guest" : decodeURIComponent(password),
    // amqplib decodes it itself.
    vhost: pathname.slice(1),
    heartbeat: Number(searchParams.get("heartbeat")),
  };
}

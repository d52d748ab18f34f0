/**
 * Watches the kernel's queue of connections that the server has not accepted yet. Node.js accepts one connection in each
 * turn of its event loop, so under overload requests pile up there, where a report of a danger can't overtake them.
 */
import { type AddressInfo, connect, type Server } from "node:net";

/** The size of the queue, which is Linux's default limit. Node.js would ask for 511, and further connections fail. */
const BACKLOG = 4_096;
/** The queue is long while a connection has waited behind this many others, and for longer than `slowMs`. */
export const MAX_WAITING_CONNECTIONS = 128;
const CONNECTIONS_PER_PROBE = 32;

/**
 * Enlarges the server's queue, and returns a function that tells whether the queue is long. Node.js can't read its
 * length, so the server now and then connects to itself, and sees how long this probe waits.
 */
export function watchListenQueue(server: Server, slowMs: number): () => boolean {
  // moleculer-web calls `listen`, and has no setting for the backlog.
  const listen = server.listen.bind(server);
  server.listen = ((port: number, host: string, onListening: () => void) =>
    listen(port, host, BACKLOG, onListening)) as Server["listen"];
  /** The waiting probes, the oldest first. */
  const probes = new Set<{ sentAt: number; acceptedBefore: number }>();
  let accepted = 0;
  server.on("connection", () => {
    if (++accepted % CONNECTIONS_PER_PROBE !== 0) return;
    const probe = { sentAt: performance.now(), acceptedBefore: accepted };
    const { port, address } = server.address() as AddressInfo;
    // The probe sends nothing, so the server closes it as soon as it has accepted it. It counts only once it is in the
    // queue, so that a firewall which drops it stops no writes.
    connect(port, address, () => probes.add(probe))
      .on("error", () => {})
      .on("close", () => probes.delete(probe))
      .end()
      .resume();
  });
  return () => {
    const [oldest] = probes;
    return (
      oldest !== undefined &&
      accepted - oldest.acceptedBefore >= MAX_WAITING_CONNECTIONS &&
      performance.now() - oldest.sentAt > slowMs
    );
  };
}

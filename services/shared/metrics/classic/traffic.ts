/** Counts what passes through a broker: calls, Moleculer's events, and packets of the transporter. */
import { type Context, Errors } from "moleculer";
import { Calls, type Handler, Tally } from "./calls.ts";
import { type Family, gauge, withRate } from "./family.ts";

interface Endpoint {
  name: string;
  group?: string;
  service?: { fullName: string };
}

/** A hook of a middleware that shows the arguments to `count` and passes them on. */
const watching =
  <A extends unknown[]>(count: (...args: A) => void) =>
  (next: (...args: A) => unknown) =>
    function (this: unknown, ...args: A): unknown {
      count(...args);
      return next.apply(this, args);
    };
const counting = (tally: Tally, label: string) =>
  watching((value: string) => tally.add(value, { [label]: value }));

export class Traffic {
  readonly #requests = new Calls();
  readonly #received = new Calls();
  readonly #levels: number[] = [];
  readonly #timeouts = new Tally();
  readonly #emitted = new Tally();
  readonly #broadcast = new Tally();
  readonly #broadcastLocal = new Tally();
  readonly #packetsOut = new Tally();
  readonly #packetsIn = new Tally();
  readonly #wire = { sent: { total: 0, bytes: 0 }, received: { total: 0, bytes: 0 } };

  /** Hooks that the broker applies while it is created. */
  brokerHooks(): object {
    const onWire = (sums: { total: number; bytes: number }) =>
      watching((_topic: string, data?: Buffer) => {
        sums.total++;
        sums.bytes += data?.length ?? 0;
      });
    return {
      emit: counting(this.#emitted, "event"),
      broadcast: counting(this.#broadcast, "event"),
      broadcastLocal: counting(this.#broadcastLocal, "event"),
      transitPublish: watching(({ type }: { type: string }) =>
        this.#packetsOut.add(type, { type }),
      ),
      transitMessageHandler: counting(this.#packetsIn, "type"),
      transporterSend: onWire(this.#wire.sent),
      transporterReceive: onWire(this.#wire.received),
    };
  }

  /** Hooks for handlers. They must be the outermost, to see invalid input and timeouts. */
  handlerHooks(): object {
    return {
      localAction: (next: Handler, action: Endpoint) =>
        this.#action(next, action, "local"),
      remoteAction: (next: Handler, action: Endpoint) =>
        this.#action(next, action, "remote"),
      localEvent: (next: Handler, { name, group, service }: Endpoint) => {
        const owner = String(service?.fullName);
        return this.#received.wrap(next, {
          service: owner,
          group: group ?? owner,
          event: name,
        });
      },
    };
  }

  families(): Family[] {
    const levels = () =>
      this.#levels.flatMap((value, level) => [{ labels: { level }, value }]);
    return [
      ...this.#requests.families("moleculer_request", "Calls of actions"),
      {
        name: "moleculer_request_levels",
        help: "Calls of actions by their depth.",
        read: levels,
      },
      this.#timeouts.family(
        "moleculer_request_timeout_total",
        "Calls of actions that timed out.",
      ),
      ...this.#received.families(
        "moleculer_event_received",
        "Calls of handlers of Moleculer's events",
      ),
      this.#emitted.family(
        "moleculer_event_emit_total",
        "Moleculer's events that were emitted.",
      ),
      this.#broadcast.family(
        "moleculer_event_broadcast_total",
        "Broadcasts to all nodes.",
      ),
      this.#broadcastLocal.family(
        "moleculer_event_broadcast_local_total",
        "Broadcasts within the node.",
      ),
      this.#packetsOut.family(
        "moleculer_transit_publish_total",
        "Packets published, by type.",
      ),
      this.#packetsIn.family(
        "moleculer_transit_receive_total",
        "Packets received, by type.",
      ),
      ...Object.entries(this.#wire).flatMap(([way, sums]) => [
        withRate(
          gauge(
            `moleculer_transporter_packets_${way}_total`,
            `Packets ${way}.`,
            () => sums.total,
          ),
        ),
        withRate(
          gauge(
            `moleculer_transporter_packets_${way}_bytes`,
            `Bytes ${way}.`,
            () => sums.bytes,
          ),
        ),
      ]),
    ];
  }

  #action(next: Handler, { name: action, service }: Endpoint, type: string): Handler {
    const labels = { service: String(service?.fullName ?? null), action };
    const counted = this.#requests.wrap(next, { ...labels, type });
    const onError = (error: unknown): never => {
      if (error instanceof Errors.RequestTimeoutError) this.#timeouts.add(action, labels);
      throw error;
    };
    return (ctx: Context) => {
      this.#levels[ctx.level] = (this.#levels[ctx.level] ?? 0) + 1;
      return counted(ctx).catch(onError);
    };
  }
}

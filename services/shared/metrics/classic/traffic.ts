/** Counts the traffic of a Moleculer broker: action calls, Moleculer's own events, and the transporter's packets. */
import { type Context, Errors } from "moleculer";
import { CallMetrics, type Handler, LabelledCounter } from "./calls.ts";
import { gauge, type MetricFamily, withRate } from "./family.ts";

interface Endpoint {
  name: string;
  group?: string;
  service?: { fullName: string };
}

/** Creates a middleware hook that calls `count` with the arguments, and then passes them on unchanged. */
const createObserverHook =
  <A extends unknown[]>(count: (...args: A) => void) =>
  (next: (...args: A) => unknown) =>
    function (this: unknown, ...args: A): unknown {
      count(...args);
      return next.apply(this, args);
    };
const createCountingHook = (counter: LabelledCounter, label: string) =>
  createObserverHook((value: string) => counter.add(value, { [label]: value }));

export class TrafficMetrics {
  readonly #requests = new CallMetrics();
  readonly #receivedEvents = new CallMetrics();
  readonly #callsByDepth: number[] = [];
  readonly #timeouts = new LabelledCounter();
  readonly #emittedEvents = new LabelledCounter();
  readonly #broadcast = new LabelledCounter();
  readonly #broadcastLocal = new LabelledCounter();
  readonly #packetsOut = new LabelledCounter();
  readonly #packetsIn = new LabelledCounter();
  readonly #transporterTotals = {
    sent: { total: 0, bytes: 0 },
    received: { total: 0, bytes: 0 },
  };

  /**
   * Returns the middleware hooks that count events and packets. Moleculer applies these hooks while it creates the
   * broker.
   */
  brokerHooks(): object {
    const countPackets = (totals: { total: number; bytes: number }) =>
      createObserverHook((_topic: string, data?: Buffer) => {
        totals.total++;
        totals.bytes += data?.length ?? 0;
      });
    return {
      emit: createCountingHook(this.#emittedEvents, "event"),
      broadcast: createCountingHook(this.#broadcast, "event"),
      broadcastLocal: createCountingHook(this.#broadcastLocal, "event"),
      transitPublish: createObserverHook(({ type }: { type: string }) =>
        this.#packetsOut.add(type, { type }),
      ),
      transitMessageHandler: createCountingHook(this.#packetsIn, "type"),
      transporterSend: countPackets(this.#transporterTotals.sent),
      transporterReceive: countPackets(this.#transporterTotals.received),
    };
  }

  /**
   * Returns the middleware hooks that measure action and event handlers. They must be the outermost hooks, so that they
   * also count validation errors and timeouts.
   */
  handlerHooks(): object {
    return {
      localAction: (next: Handler, action: Endpoint) =>
        this.#wrapAction(next, action, "local"),
      remoteAction: (next: Handler, action: Endpoint) =>
        this.#wrapAction(next, action, "remote"),
      localEvent: (next: Handler, { name, group, service }: Endpoint) => {
        const serviceName = String(service?.fullName);
        return this.#receivedEvents.wrap(next, {
          service: serviceName,
          group: group ?? serviceName,
          event: name,
        });
      },
    };
  }

  families(): MetricFamily[] {
    const levels = () =>
      this.#callsByDepth.flatMap((value, level) => [{ labels: { level }, value }]);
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
      ...this.#receivedEvents.families(
        "moleculer_event_received",
        "Calls of handlers of Moleculer's events",
      ),
      this.#emittedEvents.family(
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
      ...Object.entries(this.#transporterTotals).flatMap(([direction, totals]) => [
        withRate(
          gauge(
            `moleculer_transporter_packets_${direction}_total`,
            `Packets ${direction}.`,
            () => totals.total,
          ),
        ),
        withRate(
          gauge(
            `moleculer_transporter_packets_${direction}_bytes`,
            `Bytes ${direction}.`,
            () => totals.bytes,
          ),
        ),
      ]),
    ];
  }

  #wrapAction(next: Handler, { name: action, service }: Endpoint, type: string): Handler {
    const labels = { service: String(service?.fullName ?? null), action };
    const countedHandler = this.#requests.wrap(next, { ...labels, type });
    const onError = (error: unknown): never => {
      if (error instanceof Errors.RequestTimeoutError) this.#timeouts.add(action, labels);
      throw error;
    };
    return (ctx: Context) => {
      this.#callsByDepth[ctx.level] = (this.#callsByDepth[ctx.level] ?? 0) + 1;
      return countedHandler(ctx).catch(onError);
    };
  }
}

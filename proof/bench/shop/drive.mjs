// Places orders in a shop, and reports when their shipments are committed. Each shop has its own process, which includes this load.
import { setTimeout as delay } from "node:timers/promises";

/** When each open order was called, by its article, which is unique. */
const calledAt = new Map();
let latencies = [];
let onShipment = () => {};

/** A shop calls this after the commit of a shipment. */
export function shipped(sku) {
  const at = calledAt.get(sku);
  if (!calledAt.delete(sku)) return;
  latencies.push(performance.now() - at);
  onShipment();
}

/** The library's relay begins with a sweep of the last minutes, which a running one does not repeat. */
async function quiet() {
  for (let left = 20; left > 0; left--) {
    const before = performance.eventLoopUtilization();
    await delay(250);
    if (performance.eventLoopUtilization(before).active < 8) return;
  }
}

/** @param shop `wake` starts its background work and `rest` ends it, so that it does not slow down the other shops */
export function drive({ broker, wake, rest, hasKeys }) {
  let number = 0;
  function order() {
    const sku = `A-${number++}`;
    calledAt.set(sku, performance.now());
    return broker.call(
      "orders.place",
      { sku },
      hasKeys ? { meta: { idempotencyKey: sku } } : {},
    );
  }

  async function untilShipped(count, place) {
    latencies = [];
    const all = new Promise((resolve) => {
      onShipment = () => latencies.length === count && resolve();
    });
    const [since, used] = [performance.now(), process.cpuUsage()];
    await Promise.all([place(), all]);
    const { user, system } = process.cpuUsage(used);
    return {
      milliseconds: performance.now() - since,
      nodeMs: (user + system) / 1_000,
      latencies,
    };
  }

  function burst({ orders, customers }) {
    let left = orders;
    const customer = async () => {
      while (left-- > 0) await order();
    };
    return untilShipped(orders, () =>
      Promise.all(Array.from({ length: customers }, customer)),
    );
  }

  /** An open loop: a late order does not delay the next one. */
  function steady({ orders, perSecond }) {
    return untilShipped(orders, async () => {
      const since = performance.now();
      const all = [];
      while (all.length < orders) {
        await delay(
          Math.max(0, since + (all.length * 1_000) / perSecond - performance.now()),
        );
        all.push(order());
      }
      await Promise.all(all);
    });
  }

  process.on("message", async (load) => {
    await wake?.();
    // Catching up with the oplog and opening connections are not timed.
    await burst({ orders: 2 * (load.customers ?? 2), customers: load.customers ?? 2 });
    await quiet();
    const result = await (load.perSecond ? steady(load) : burst(load));
    await rest?.();
    process.send({ ...result, placed: number });
  });
  process.on("disconnect", () => process.exit());
  process.send("ready");
}

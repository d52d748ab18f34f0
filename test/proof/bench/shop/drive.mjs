// Places orders in an example shop, and measures when their shipments are committed. Each shop runs in its own process,
// and this load generator runs in the same process.
import { setTimeout as delay } from "node:timers/promises";

/**
 * The time at which each order was placed, until it is shipped. The key is the order's SKU, which is different for
 * every order.
 */
const placedAtBySku = new Map();
let latencies = [];
let onShipment = () => {};

/** Records an order's latency. A shop calls this function after it has committed the order's shipment. */
export function recordShipment(sku) {
  const placedAt = placedAtBySku.get(sku);
  if (!placedAtBySku.delete(sku)) return;
  latencies.push(performance.now() - placedAt);
  onShipment();
}

/**
 * Waits up to five seconds until the event loop is almost idle. A relay that has just started first searches the outbox
 * for missed events. That search should not be measured, because a running relay doesn't repeat it.
 */
async function waitUntilIdle() {
  for (let attemptsLeft = 20; attemptsLeft > 0; attemptsLeft--) {
    const before = performance.eventLoopUtilization();
    await delay(250);
    if (performance.eventLoopUtilization(before).active < 8) return;
  }
}

/**
 * Runs each load that the parent process sends, and replies with the measurements. The shop's `resume` starts its
 * background work before a measurement. Its `pause` stops that work afterwards, so that the shop doesn't slow down the
 * other shops.
 */
export function serveBenchmark({ broker, resume, pause, hasKeys }) {
  let orderCount = 0;
  function placeOrder() {
    const sku = `A-${orderCount++}`;
    placedAtBySku.set(sku, performance.now());
    return broker.call(
      "orders.place",
      { sku },
      hasKeys ? { meta: { idempotencyKey: sku } } : {},
    );
  }

  async function measureUntilShipped(count, placeOrders) {
    latencies = [];
    const allShipped = new Promise((resolve) => {
      onShipment = () => latencies.length === count && resolve();
    });
    const [startedAt, cpuAtStart] = [performance.now(), process.cpuUsage()];
    await Promise.all([placeOrders(), allShipped]);
    const { user, system } = process.cpuUsage(cpuAtStart);
    return {
      milliseconds: performance.now() - startedAt,
      nodeMs: (user + system) / 1_000,
      latencies,
    };
  }

  function runBurst({ orders, customers }) {
    let remainingOrders = orders;
    const runCustomer = async () => {
      while (remainingOrders-- > 0) await placeOrder();
    };
    return measureUntilShipped(orders, () =>
      Promise.all(Array.from({ length: customers }, runCustomer)),
    );
  }

  /**
   * Places orders at a fixed rate without waiting for the responses, so that a slow order doesn't delay the next order.
   */
  function runSteadyLoad({ orders, perSecond }) {
    return measureUntilShipped(orders, async () => {
      const startedAt = performance.now();
      const calls = [];
      while (calls.length < orders) {
        await delay(
          Math.max(0, startedAt + (calls.length * 1_000) / perSecond - performance.now()),
        );
        calls.push(placeOrder());
      }
      await Promise.all(calls);
    });
  }

  process.on("message", async (load) => {
    await resume?.();
    // A few orders are placed before the timing starts, so that the shop catches up with the oplog and opens its
    // connections.
    await runBurst({ orders: 2 * (load.customers ?? 2), customers: load.customers ?? 2 });
    await waitUntilIdle();
    const result = await (load.perSecond ? runSteadyLoad(load) : runBurst(load));
    await pause?.();
    process.send({ ...result, placed: orderCount });
  });
  process.on("disconnect", () => process.exit());
  process.send("ready");
}

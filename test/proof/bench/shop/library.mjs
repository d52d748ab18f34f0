// The benchmarks' example shop, built on the library. It runs the first program of the library's README. With
// RELAY=await, that program awaits its inserts. With RELAY=keys, it runs examples/shop instead, and sends an idempotency
// key with each order. The shops of another commit have the suffix `-other`.
import { recordShipment, serveBenchmark } from "./drive.mjs";

const [variant] = process.env.RELAY.split("-");
const hasKeys = variant === "keys";
const PROGRAMS = { keys: "./shop.mjs", await: "./readme-await.mjs" };
const { broker } = await import(PROGRAMS[variant] ?? "./readme.mjs");

broker.localBus.on("shipped", recordShipment);
await broker.start();
const { relay } = broker.getLocalService("relay");
await relay.stop();
serveBenchmark({
  broker,
  hasKeys,
  resume: () => relay.start(),
  pause: () => relay.stop(),
});

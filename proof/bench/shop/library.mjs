// The first program of the library's README, or examples/shop with an idempotency key for each order.
import { drive, shipped } from "./drive.mjs";

const hasKeys = process.env.RELAY === "keys";
const { broker } = await import(hasKeys ? "./shop.mjs" : "./readme.mjs");

broker.localBus.on("shipped", shipped);
await broker.start();
const { relay } = broker.getLocalService("relay");
await relay.stop();
drive({ broker, hasKeys, wake: () => relay.start(), rest: () => relay.stop() });

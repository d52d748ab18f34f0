// The shop of examples/shop, unchanged.
import { drive, shipped } from "./drive.mjs";
import { broker } from "./shop.mjs";

broker.localBus.on("shipped", shipped);
await broker.start();
const { relay } = broker.getLocalService("relay");
await relay.stop();
drive({ broker, wake: () => relay.start(), rest: () => relay.stop() });

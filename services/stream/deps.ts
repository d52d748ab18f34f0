import type { ServiceBroker } from "moleculer";
import { ENTRIES_ADDED } from "./contract.ts";

export interface StreamDeps {
  notifyGateways: () => void;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    stream: StreamDeps;
  }
}

export const createDeps = (broker: ServiceBroker): StreamDeps => ({
  notifyGateways: () => void broker.broadcast(ENTRIES_ADDED, {}),
});

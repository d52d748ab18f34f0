import type { ServiceBroker } from "moleculer";
import { chooseProvider } from "./choose.ts";
import type { AiProvider } from "./provider.ts";

export interface AiDeps {
  provider: AiProvider;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    ai: AiDeps;
  }
}

export const createDeps = ({
  backbone: { env, clock, database },
}: ServiceBroker): AiDeps => ({
  provider: chooseProvider(env, database("ai"), clock),
});

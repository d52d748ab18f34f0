import type { ServiceBroker } from "moleculer";
import { chooseProvider } from "./choose.ts";
import { createEncoder, type Encoder } from "./encoder/encoder.ts";
import { findModelFolder } from "./encoder/files.ts";
import type { AiProvider } from "./provider.ts";

export interface AiDeps {
  provider: AiProvider;
  encoder: Encoder;
  /**
   * The time limit for the second attempt to answer a user's question, which uses a rephrased question. It is measured
   * from the start of the request, and is 80 % of the request timeout.
   */
  rephraseDeadlineMs: number;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    ai: AiDeps;
  }
}

export function createDeps(broker: ServiceBroker): AiDeps {
  const { env, clock, database, metrics } = broker.backbone;
  const logger = broker.getLogger("AI");
  const provider = chooseProvider(env, database("ai"), clock, {
    warn: (line) => logger.warn(line),
    count: (outcome) => metrics.increment("ai.requests.total", { outcome }),
  });
  const encoder = createEncoder({
    folder: findModelFolder(env),
    clock,
    warn: (line) => logger.warn(line),
    count: (outcome) => metrics.increment("ai.model.texts.total", { outcome }),
  });
  return {
    provider,
    encoder,
    rephraseDeadlineMs: Math.floor(env.REQUEST_TIMEOUT_MS * 0.8),
  };
}

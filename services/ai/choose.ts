/** Selects the external provider if it is configured, otherwise the built-in rules. */
import type { Db } from "mongodb";
import type { Clock } from "#backbone/basics";
import type { Env } from "#shared/settings/env";
import { createBudget } from "./http/budget.ts";
import { Chat, type ProviderMonitor } from "./http/chat.ts";
import { httpProvider } from "./http/provider.ts";
import { localProvider } from "./local/provider.ts";
import type { AiProvider } from "./provider.ts";

type Settings = Pick<
  Env,
  "AI_BASE_URL" | "AI_API_KEY" | "AI_MODEL" | "AI_TIMEOUT_MS" | "AI_DAILY_TOKENS"
>;

export function chooseProvider(
  env: Settings,
  db: Db,
  clock: Clock,
  monitor: ProviderMonitor,
): AiProvider {
  const {
    AI_BASE_URL: baseUrl,
    AI_API_KEY: apiKey,
    AI_MODEL: model,
    AI_TIMEOUT_MS: timeoutMs,
  } = env;
  if (baseUrl === "") return localProvider;
  const chat = new Chat({
    baseUrl,
    apiKey,
    model,
    timeoutMs,
    clock,
    monitor,
    budget: createBudget(db, env.AI_DAILY_TOKENS, clock),
  });
  return httpProvider(chat, new URL(baseUrl).host, model);
}

import { MODEL_NAME } from "../encoder/files.ts";
import type { AiProvider } from "../provider.ts";
import { answer } from "./answer.ts";
import { moderate } from "./moderation.ts";
import { summarise } from "./summary.ts";
import { triage } from "./triage.ts";

/**
 * The AI provider that consists of the built-in rules. It needs no network and no API key, and always gives the same
 * result for the same text.
 */
export const localProvider: AiProvider = {
  provider: "local",
  model: "rules-7",
  moderate: async (text) => moderate(text),
  triage: async (text) => triage(text),
  summarise: async (parts) => summarise(parts),
  answer: async (question) => answer(question),
};

/**
 * The `provider` and `model` that are recorded for a result of the built-in rules together with the local language
 * model.
 */
export const RULES_WITH_MODEL = {
  provider: localProvider.provider,
  model: `${localProvider.model}+${MODEL_NAME}`,
};

import { MODEL_NAME } from "../encoder/files.ts";
import type { AiProvider } from "../provider.ts";
import { answer } from "./answer.ts";
import { moderate } from "./moderation.ts";
import { summarise } from "./summary.ts";
import { triage } from "./triage.ts";

/** Needs no network and no key, and always gives the same results. */
export const localProvider: AiProvider = {
  provider: "local",
  model: "rules-7",
  moderate: async (text) => moderate(text),
  triage: async (text) => triage(text),
  summarise: async (parts) => summarise(parts),
  answer: async (question) => answer(question),
};

/** Names the results in which the language model has a part. */
export const WITH_MODEL = {
  provider: localProvider.provider,
  model: `${localProvider.model}+${MODEL_NAME}`,
};

/** Declares the settings (environment variables) that only the service `ai` reads. */
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import { integer, text, url } from "#shared/settings/setting-readers";

const table = {
  AI_MODEL_DIR: {
    read: text(""),
    help: "Folder of the language model that `residents model` installs. Empty: `model` in DATA_DIR. `off`: use no such model.",
    example: "/var/lib/residents/model",
  },
  AI_BASE_URL: {
    read: url("", ["http:", "https:"]),
    help: [
      "AI provider with an OpenAI-compatible chat API: its address including /v1. Empty: built-in rules without network access.",
      "E-mail addresses, phone numbers, bank accounts and names are masked before a text is sent.",
    ],
    example: "https://api.openai.com/v1",
  },
  AI_API_KEY: {
    read: text(""),
    example: "",
  },
  AI_MODEL: {
    read: text(""),
    example: "gpt-4o-mini",
  },
  AI_TIMEOUT_MS: {
    read: integer(8_000, 100, 30_000),
  },
  AI_DAILY_TOKENS: {
    read: integer(0, 0, 1_000_000_000),
    help: "Tokens per day (UTC) for all nodes together; further work waits for the next day. 0: no limit.",
  },
};

export const settings: DomainSettings = {
  table,
  together: [["AI_BASE_URL", "AI_MODEL"]],
};

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}

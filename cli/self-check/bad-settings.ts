/** Mails a start that fails on its settings. The few that the mail needs are read without the checks that have failed. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseEnv } from "node:util";
import { fromFiles } from "#shared/settings/setting-files";
import { readEnv } from "../../services/settings.ts";
import { BIN_DIR } from "../installation/folders.ts";
import { findStartTime } from "../installation/run-file.ts";
import { SelfCheck, STATE_FILE } from "./self-check.ts";

const NEEDED = ["DATA_DIR", "SMTP_URL", "SMTP_FROM", "PUBLIC_URL"] as const;

export async function reportBadSettings(root: string, error: unknown): Promise<void> {
  const file = join(root, ".env");
  const stored = existsSync(file) ? parseEnv(readFileSync(file, "utf8")) : {};
  const { source } = fromFiles({ ...stored, ...process.env }, [...NEEDED, "NODE_ID"]);
  const defaults = readEnv({});
  const env = { ...defaults };
  for (const name of NEEDED) env[name] = source[name]?.trim() || defaults[name];
  if (!URL.canParse(env.PUBLIC_URL)) env.PUBLIC_URL = defaults.PUBLIC_URL;
  const dataDir = resolve(root, env.DATA_DIR);
  // Without the file, this server has never checked itself. A start by another user, or beside the service, is not the service's.
  const owner = statSync(join(dataDir, STATE_FILE), { throwIfNoEntry: false })?.uid;
  if (owner !== process.getuid?.() || findStartTime(dataDir)) return;
  const machine = source.NODE_ID?.trim();
  await new SelfCheck({ env, dataDir, binDir: BIN_DIR, machine }).reportFailedStart(
    error,
  );
}

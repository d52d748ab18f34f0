/**
 * E-mails the administrators when a start fails because of invalid settings. The few settings that the e-mail needs are
 * read without validation, because the validation is what has failed.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseEnv } from "node:util";
import { resolveFileSettings } from "#shared/settings/setting-files";
import { readEnv } from "../../services/settings.ts";
import { BIN_DIR } from "../installation/folders.ts";
import { findStartTime } from "../installation/run-file.ts";
import { SelfCheck, STATE_FILE } from "./self-check.ts";

const MAIL_SETTINGS = ["DATA_DIR", "SMTP_URL", "SMTP_FROM", "PUBLIC_URL"] as const;

export async function reportBadSettings(root: string, error: unknown): Promise<void> {
  const file = join(root, ".env");
  const fileSettings = existsSync(file) ? parseEnv(readFileSync(file, "utf8")) : {};
  const { source } = resolveFileSettings({ ...fileSettings, ...process.env }, [
    ...MAIL_SETTINGS,
    "NODE_ID",
  ]);
  const defaults = readEnv({});
  const env = { ...defaults };
  for (const name of MAIL_SETTINGS) env[name] = source[name]?.trim() || defaults[name];
  if (!URL.canParse(env.PUBLIC_URL)) env.PUBLIC_URL = defaults.PUBLIC_URL;
  const dataDir = resolve(root, env.DATA_DIR);
  // Only failed starts of the production service are e-mailed, and not starts by hand. A start counts as by hand if the
  // self-check's state file is missing or belongs to another user, or if the service is already running.
  const ownerUid = statSync(join(dataDir, STATE_FILE), { throwIfNoEntry: false })?.uid;
  if (ownerUid !== process.getuid?.() || findStartTime(dataDir)) return;
  const machine = source.NODE_ID?.trim();
  await new SelfCheck({ env, dataDir, binDir: BIN_DIR, machine }).reportFailedStart(
    error,
  );
}

/** Reads `.env` strictly, because settings that are silently ignored are hard to notice. */
import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { parseEnv } from "node:util";
import { SettingsError, type Source } from "#shared/settings/env";
import { fileSettingOf } from "#shared/settings/setting-files";
import { typosBetween } from "#shared/text/typos";

/** An unquoted value in which # follows another character. Node's parser would cut it off there. */
const CUT = /^\s*(?:export\s+)?(\w+)\s*=(?![^\S\n]*["'`])[^#\n]*[^\s#]#/gm;
const LONG = 8;

/** The known name that was probably meant. */
const meant = (name: string, known: readonly string[]): string | undefined => {
  const limit = name.length < LONG ? 1 : 2;
  return known.find((one) => typosBetween(name, one, limit) <= limit);
};

/**
 * @param known names of all settings
 * @throws SettingsError for another encoding, values that would be cut off, and misspelt names
 */
export function readEnvFile(path: string, known: readonly string[]): Source {
  if (!existsSync(path)) return {};
  const bytes = readFileSync(path);
  // UTF-16 contains zeros.
  if (!isUtf8(bytes) || bytes.includes(0))
    throw new SettingsError([".env must be saved in UTF-8"]);
  const text = bytes.toString().replace(/^\ufeff/, "");
  const values = parseEnv(text);
  const names = known.flatMap((name) => [name, fileSettingOf(name)]);
  const faults = [
    ...[...text.matchAll(CUT)].map(
      ([, name]) => `${name} must be in quotes in .env, because it contains #`,
    ),
    ...Object.keys(values).flatMap((name) => {
      const other = names.includes(name) ? undefined : meant(name, names);
      return other ? [`${name} in .env must be spelt ${other}`] : [];
    }),
  ];
  if (faults.length > 0) throw new SettingsError(faults);
  return values;
}

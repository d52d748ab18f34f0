/** Reads `.env` strictly, because settings that are silently ignored are hard to notice. */
import { existsSync, readFileSync } from "node:fs";
import { parseEnv } from "node:util";
import { computeEditDistance } from "#backbone/basics";
import { SettingsError, type Source } from "#shared/settings/env";
import { toFileSettingName } from "#shared/settings/setting-files";

/**
 * Matches an unquoted value with a # directly after another character, such as `KEY=abc#def`. Node's parser would
 * silently cut the value off at the #.
 */
const TRUNCATED_VALUE = /^\s*(?:export\s+)?(\w+)\s*=(?![^\S\n]*["'`])[^#\n]*[^\s#]#/gm;
const LONG_NAME_LENGTH = 8;

/** Returns the known setting that `name` is probably a misspelling of. One typo is allowed, or two in a long name. */
const findIntendedName = (
  name: string,
  knownNames: readonly string[],
): string | undefined => {
  const maxTypos = name.length < LONG_NAME_LENGTH ? 1 : 2;
  return knownNames.find(
    (knownName) => computeEditDistance(name, knownName, maxTypos) <= maxTypos,
  );
};

function decode(bytes: Buffer): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new SettingsError([".env must be saved in UTF-8"]);
  }
}

/**
 * Reads and parses a `.env` file. Returns an empty object if the file doesn't exist.
 * @param knownNames the names of all settings
 * @throws SettingsError if the file is not UTF-8, a value would be cut off at a #, or a name is misspelt
 */
export function readEnvFile(path: string, knownNames: readonly string[]): Source {
  if (!existsSync(path)) return {};
  const text = decode(readFileSync(path));
  const values = parseEnv(text);
  const names = knownNames.flatMap((name) => [name, toFileSettingName(name)]);
  const faults = [
    ...[...text.matchAll(TRUNCATED_VALUE)].map(
      ([, name]) => `${name} must be in quotes in .env, because it contains #`,
    ),
    ...Object.keys(values).flatMap((name) => {
      const intendedName = names.includes(name)
        ? undefined
        : findIntendedName(name, names);
      return intendedName ? [`${name} in .env must be spelt ${intendedName}`] : [];
    }),
  ];
  if (faults.length > 0) throw new SettingsError(faults);
  return values;
}

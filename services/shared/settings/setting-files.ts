/**
 * `NAME_FILE` names a file that contains the setting NAME. Docker, Kubernetes and vaults provide secrets in this way.
 */
import { readFileSync } from "node:fs";
import { isAbsolute } from "node:path";
import { partOf } from "#backbone/basics";

export type Source = Readonly<Record<string, string | undefined>>;

export interface FromFiles {
  /** All settings under their own names, without `NAME_FILE`. */
  source: Source;
  faults: readonly string[];
}

export const fileSettingOf = (name: string): string => `${name}_FILE`;

/** An empty file counts as not set. */
export function fromFiles(given: Source, names: readonly string[]): FromFiles {
  const faults: string[] = [];
  const source = { ...given };
  for (const name of names) {
    const setting = fileSettingOf(name);
    const path = given[setting]?.trim();
    delete source[setting];
    if (!path) continue;
    if (given[name]?.trim()) faults.push(`${name} and ${setting} must not both be set`);
    else if (isAbsolute(path)) source[name] = read(path, setting, faults);
    // The value is not shown, because it may be the secret itself.
    else faults.push(`${setting} must be an absolute path, such as /run/secrets/${name}`);
  }
  return { source, faults };
}

function read(path: string, setting: string, faults: string[]): string | undefined {
  try {
    return readFileSync(path, "utf8").trim();
  } catch (error) {
    const code = partOf(error, "code");
    faults.push(`${setting} must be a readable file: ${path} (${code})`);
    return undefined;
  }
}

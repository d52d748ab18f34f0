/**
 * `NAME_FILE` names a file that contains the setting NAME. Docker, Kubernetes and vaults provide secrets in this way.
 * `NAME_URL_PASSWORD` is the password of the user in NAME_URL, for tools such as Compose that can't encode it.
 */
import { readFileSync } from "node:fs";
import { isAbsolute } from "node:path";
import { getField } from "#backbone/basics";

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
  const urls = names.filter((name) => name.endsWith("_URL"));
  for (const name of [...names, ...urls.map((url) => `${url}_PASSWORD`)]) {
    const setting = fileSettingOf(name);
    const path = given[setting]?.trim();
    delete source[setting];
    if (!path) continue;
    if (given[name]?.trim()) faults.push(`${name} and ${setting} must not both be set`);
    else if (isAbsolute(path)) source[name] = read(path, setting, faults);
    // The value is not shown, because it may be the secret itself.
    else faults.push(`${setting} must be an absolute path, such as /run/secrets/${name}`);
  }
  for (const name of urls) {
    const [url, password] = [source[name], source[`${name}_PASSWORD`]];
    if (url && password) source[name] = addPassword(url, password);
  }
  return { source, faults };
}

/** A URL without a user, or with a password of its own, stays as it is. */
const addPassword = (url: string, password: string): string =>
  url.replace(
    /((?:^|[,;])\s*[a-z+]+:\/\/)([^:/]+)(?=@[^@/]*(?:\/|$))/g,
    (_, scheme: string, user: string) =>
      `${scheme}${user.replaceAll("@", "%40")}:${encodeURIComponent(password)}`,
  );

function read(path: string, setting: string, faults: string[]): string | undefined {
  try {
    return readFileSync(path, "utf8").trim();
  } catch (error) {
    const code = getField(error, "code");
    faults.push(`${setting} must be a readable file: ${path} (${code})`);
    return undefined;
  }
}

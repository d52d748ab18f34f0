/**
 * Resolves settings that are given indirectly. `NAME_FILE` is the path of a file that contains the value of the setting
 * NAME, which is how Docker, Kubernetes and vaults provide secrets. `NAME_URL_PASSWORD` is a password to insert into
 * NAME_URL, for tools such as Compose that can't URL-encode it.
 */
import { readFileSync } from "node:fs";
import { isAbsolute } from "node:path";
import { getField } from "#backbone/basics";

export type Source = Readonly<Record<string, string | undefined>>;

export interface ResolvedSettings {
  /** All settings under their own names. Each `NAME_FILE` has been replaced by NAME with the file's content. */
  source: Source;
  faults: readonly string[];
}

export const toFileSettingName = (name: string): string => `${name}_FILE`;

/**
 * Replaces each `NAME_FILE` setting by the content of its file, and inserts separately given passwords into their URLs.
 * An empty file counts as a setting that is not set.
 */
export function resolveFileSettings(
  variables: Source,
  names: readonly string[],
): ResolvedSettings {
  const faults: string[] = [];
  const source = { ...variables };
  const urlSettings = names.filter((name) => name.endsWith("_URL"));
  for (const name of [...names, ...urlSettings.map((url) => `${url}_PASSWORD`)]) {
    const setting = toFileSettingName(name);
    const path = variables[setting]?.trim();
    delete source[setting];
    if (!path) continue;
    if (variables[name]?.trim())
      faults.push(`${name} and ${setting} must not both be set`);
    else if (isAbsolute(path)) source[name] = readSettingFile(path, setting, faults);
    // The message leaves out the value, because somebody may have put the secret itself there instead of a path.
    else faults.push(`${setting} must be an absolute path, such as /run/secrets/${name}`);
  }
  for (const name of urlSettings) {
    const [url, password] = [source[name], source[`${name}_PASSWORD`]];
    if (url && password) source[name] = addPassword(url, password);
  }
  return { source, faults };
}

/**
 * Inserts the password after the user name of a URL. A URL that has no user name, or already has a password, is
 * returned unchanged.
 */
const addPassword = (url: string, password: string): string =>
  url.replace(
    /((?:^|[,;])\s*[a-z+]+:\/\/)([^:/]+)(?=@[^@/]*(?:\/|$))/g,
    (_, scheme: string, user: string) =>
      `${scheme}${user.replaceAll("@", "%40")}:${encodeURIComponent(password)}`,
  );

function readSettingFile(
  path: string,
  setting: string,
  faults: string[],
): string | undefined {
  try {
    return readFileSync(path, "utf8").trim();
  } catch (error) {
    const code = getField(error, "code");
    faults.push(`${setting} must be a readable file: ${path} (${code})`);
    return undefined;
  }
}

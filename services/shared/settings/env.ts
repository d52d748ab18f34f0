/** Reads and validates the shared settings of settings.ts and those of the domains, once. */
import {
  CRASH_POINTS,
  isCrashSpec,
  isRemotePlainAmqp,
  isRemotePlainMongo,
} from "#backbone/support";
import { fromFiles, type Source } from "./setting-files.ts";
import { SETTINGS, type Setting } from "./settings.ts";

export type SettingTable = Readonly<Record<string, Setting>>;

/** For `interface Env extends ValuesOf<typeof table> {}`. */
export type ValuesOf<T extends SettingTable> = {
  -readonly [N in keyof T]: ReturnType<T[N]["read"]>;
};

/** All settings. Every domain adds its own by declaration merging. */
export interface Env extends ValuesOf<typeof SETTINGS> {}

/** The `settings` of a contract. */
export interface DomainSettings {
  readonly table: SettingTable;
  /** Groups of settings that require each other. */
  readonly together?: readonly (readonly (keyof Env)[])[];
  /** What is wrong with values that are valid one by one. A message must not show a value, which may be a secret. */
  readonly faultsOf?: (env: Env) => readonly string[];
  readonly requiredInProduction?: readonly (keyof Env)[];
  /** Like `faultsOf`, for what is allowed in development only. */
  readonly unsafeInProduction?: (env: Env, source: Source) => readonly string[];
}

/** What this file needs of a contract. */
interface Domain {
  readonly service: string;
  readonly settings?: DomainSettings;
}

/** Lists all invalid settings with the reasons, but without their values, which may be secrets. */
export class SettingsError extends Error {
  readonly faults: readonly string[];
  constructor(faults: readonly string[]) {
    super(
      `Invalid settings: ${faults.join("; ")}. See .env.example for names, units and defaults.`,
    );
    this.name = "SettingsError";
    this.faults = faults;
  }
}

export type { Source };

const SHARED: DomainSettings = {
  table: SETTINGS,
  faultsOf: findSharedFaults,
  requiredInProduction: ["MONGO_URL", "AMQP_URL"],
  unsafeInProduction,
};

/**
 * The shared settings, then those of each domain as a group.
 * @throws Error if a name is declared twice
 */
export function settingsOf(domains: readonly Domain[]): SettingTable {
  const all: Record<string, Setting> = { ...SETTINGS };
  for (const { service, settings } of domains)
    for (const [index, [name, setting]] of Object.entries(
      settings?.table ?? {},
    ).entries()) {
      if (name in all)
        throw new Error(`${service} declares the setting ${name}, which exists already.`);
      all[name] = index === 0 ? { ...setting, begins: true } : setting;
    }
  return all;
}

/**
 * The result has the shared settings and those of `domains`. `readEnv` of services/settings.ts passes all domains.
 * @throws SettingsError
 */
export function readSettings(
  domains: readonly Domain[],
  given: Source = process.env,
): Env {
  const table = settingsOf(domains);
  const { source, faults: ofFiles } = fromFiles(given, Object.keys(table));
  // Settings whose file can't be read would otherwise also be reported as missing.
  if (ofFiles.length > 0) throw new SettingsError(ofFiles);
  const faults: string[] = [];
  const values = Object.entries(table).map(([name, { read }]) => {
    const given = source[name]?.trim() || undefined;
    const isBlank = given === undefined && (source[name] ?? "") !== "";
    return [
      name,
      read({
        given,
        isBlank,
        refuse: (reason) => faults.push(`${name} must be ${reason}`),
      }),
    ];
  });
  const env: Env = Object.fromEntries(values);
  if (!source.TRANSPORTER_URL?.trim()) env.TRANSPORTER_URL = env.AMQP_URL;
  const declared = [SHARED, ...domains.flatMap(({ settings }) => settings ?? [])];
  faults.push(...brokenRules(declared, env, source));
  if (faults.length > 0) throw new SettingsError(faults);
  return env;
}

function brokenRules(
  declared: readonly DomainSettings[],
  env: Env,
  source: Source,
): string[] {
  const isMissing = (name: string): boolean => !source[name]?.trim();
  const halfSet = (group: readonly string[]): string[] => {
    const missing = group.filter(isMissing);
    return missing.length > 0 && missing.length < group.length
      ? [`${missing.join(", ")} must be set too`]
      : [];
  };
  const always = declared.flatMap(({ together = [], faultsOf }) => [
    ...together.flatMap(halfSet),
    ...(faultsOf?.(env) ?? []),
  ]);
  if (env.NODE_ENV !== "production") return always;
  return [
    ...always,
    ...declared
      .flatMap(({ requiredInProduction = [] }) => requiredInProduction.filter(isMissing))
      .map((name) => `${name} must be set when NODE_ENV=production`),
    ...declared.flatMap((one) => one.unsafeInProduction?.(env, source) ?? []),
  ];
}

function findSharedFaults({ CRASH_AT, PUBLIC_URL, APP_URL }: Env): string[] {
  const faults: string[] = [];
  if (CRASH_AT !== "" && !isCrashSpec(CRASH_AT))
    faults.push(
      `CRASH_AT must be one of ${CRASH_POINTS.join(", ")}, with :pass if it is not the first`,
    );
  if (!APP_URL && /[^/]/.test(URL.parse(PUBLIC_URL)?.pathname ?? ""))
    faults.push(
      "PUBLIC_URL must have no path, because the portal needs a host name of its own, such as https://residents.example.com (with another app, set APP_URL)",
    );
  return faults;
}

/** Defaults that are allowed in development, but not in production. */
function unsafeInProduction(env: Env, source: Source): string[] {
  const faults = unencrypted(env, source);
  if (env.AMQP_URL.includes("guest:guest@"))
    faults.push("AMQP_URL must not use the guest account when NODE_ENV=production");
  if (env.CRASH_AT !== "")
    faults.push(
      "CRASH_AT kills the process and must not be set when NODE_ENV=production",
    );
  if (env.APP_URL && !env.APP_URL.startsWith("https://"))
    faults.push(
      "APP_URL must be an https:// URL when NODE_ENV=production, because e-mails contain links to it with tokens",
    );
  return faults;
}

/** These connections carry passwords, personal data and all calls between nodes. */
function unencrypted(env: Env, source: Source): string[] {
  if (env.ALLOW_PLAIN_CONNECTIONS) return [];
  const plain = {
    MONGO_URL: isRemotePlainMongo(env.MONGO_URL) && "tls=true",
    AMQP_URL: isRemotePlainAmqp(env.AMQP_URL) && "amqps://",
    TRANSPORTER_URL:
      Boolean(source.TRANSPORTER_URL?.trim()) &&
      isRemotePlainAmqp(env.TRANSPORTER_URL) &&
      "amqps://",
  };
  return Object.entries(plain).flatMap(([name, remedy]) =>
    remedy
      ? `${name} must use TLS (${remedy}) when NODE_ENV=production and the server is another machine. Set ALLOW_PLAIN_CONNECTIONS=true only in a private network`
      : [],
  );
}

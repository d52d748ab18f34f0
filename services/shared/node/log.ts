/**
 * Log output: JSON in production, readable lines in development. Every line contains the ids of the current request,
 * event or job. Secrets are removed: values whose name is in REDACTED, tokens, and passwords in URLs.
 */
import { getLogContext } from "#backbone/support";

/** Names (in lower case, without - and _) whose values are never logged, at any depth of an object. */
const REDACTED: ReadonlySet<string> = new Set([
  "password",
  "currentpassword",
  "newpassword",
  "passwordhash",
  "secret",
  "apikey",
  "privatekey",
  "token",
  "accesstoken",
  "refreshtoken",
  "authorization",
  "cookie",
  "setcookie",
  "code",
  "codehash",
]);

const PLACEHOLDER = "[redacted]";
/** JSON Web Tokens and our other signed texts, bearer tokens, and passwords in URLs. */
const SECRETS: readonly [RegExp, (found: string, part?: string) => string][] = [
  // A beginning without the rest matches too, so that it is not searched again from each `ey` in it.
  [/\bey[\w-]{8,}(\.[\w-]{8,}\.[\w-]*)?/g, (found, rest) => (rest ? PLACEHOLDER : found)],
  [/\bBearer\s+[\w.~+/=-]{8,}/gi, () => `Bearer ${PLACEHOLDER}`],
  [/(:\/\/[^\s:/@]*):[^\s@/]+@/g, (_, user) => `${user}:${PLACEHOLDER}@`],
];
const MAX_DEPTH = 4;

const redactText = (text: string): string =>
  SECRETS.reduce((redacted, [pattern, by]) => redacted.replace(pattern, by), text);

/** Returns a copy for logging: secrets replaced, deep levels omitted, errors reduced to class and message. */
export function redact(value: unknown, depth = 0): unknown {
  if (typeof value === "string") return redactText(value);
  if (value instanceof Error)
    return redactText(value.stack ?? `${value.name}: ${value.message}`);
  if (typeof value !== "object" || value === null || value instanceof Date) return value;
  if (depth === MAX_DEPTH) return "…";
  if (Array.isArray(value)) return value.map((item) => redact(item, depth + 1));
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, redactField(name, item, depth)]),
  );
}

function redactField(name: string, value: unknown, depth: number): unknown {
  // Numeric and constant codes belong to errors and must be visible.
  if (
    name === "code" &&
    (typeof value === "number" || /^[A-Z][A-Z_]+$/.test(String(value)))
  )
    return value;
  return REDACTED.has(name.toLowerCase().replace(/[-_]/g, ""))
    ? PLACEHOLDER
    : redact(value, depth + 1);
}

export const textOf = (args: readonly unknown[]): string =>
  args
    .map((arg) => {
      const shown = redact(arg);
      return typeof shown === "string" ? shown : JSON.stringify(shown);
    })
    .join(" ");

interface Bindings {
  nodeID: string;
  ns: string;
  mod: string;
  [name: string]: unknown;
}

/** Formatter for Moleculer's console logger: one JSON object per line. */
export const jsonLine = (
  level: string,
  args: readonly unknown[],
  bindings: Bindings,
): string[] => {
  const { traceparent, ...ids } = getLogContext() ?? {};
  // OpenTelemetry's field name for JSON logs.
  const trace = traceparent && { trace_id: traceparent.split("-")[1] };
  return [
    JSON.stringify({
      time: new Date().toISOString(),
      level,
      message: textOf(args),
      ...bindings,
      ...ids,
      ...trace,
    }),
  ];
};

/** Formatter for people: `[08:42:12.973Z] INFO  RELAY: text (request …, event …)`. */
export const readableLine = (
  level: string,
  args: readonly unknown[],
  { mod }: Bindings,
): string[] => {
  const { requestId, eventId, jobId } = getLogContext() ?? {};
  const ids = [
    ...(requestId ? [`request ${requestId}`] : []),
    ...(eventId ? [`event ${eventId}`] : []),
    ...(jobId ? [`job ${jobId}`] : []),
  ];
  const about = ids.length > 0 ? ` (${ids.join(", ")})` : "";
  const time = new Date().toISOString().slice(11);
  return [
    `[${time}] ${level.toUpperCase().padEnd(5)} ${mod.toUpperCase()}: ${textOf(args)}${about}`,
  ];
};

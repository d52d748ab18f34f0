/**
 * Formats log output, as JSON in production and as readable lines in development. Every line contains the ids of the
 * current request, event or job. Secrets are removed: the values of the fields in SECRET_FIELDS, tokens, and passwords
 * in URLs.
 */
import { getLogContext } from "#backbone/support";

/**
 * The names of the fields whose values are redacted, at any depth of an object. Names are compared in lower case, and
 * without `-` and `_`. An error code in a field `code` is kept.
 */
const SECRET_FIELDS: ReadonlySet<string> = new Set([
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
/**
 * Patterns for secrets within strings, each with its replacement. They match JSON Web Tokens and similar signed tokens,
 * bearer tokens, and passwords in URLs.
 */
const SECRET_PATTERNS: readonly [RegExp, (match: string, part?: string) => string][] = [
  // The last two parts of the JWT are optional in this pattern, and a match without them is left unchanged. If they
  // were required, the search would restart at every `ey` within a long string, and take quadratic time.
  [/\bey[\w-]{8,}(\.[\w-]{8,}\.[\w-]*)?/g, (match, rest) => (rest ? PLACEHOLDER : match)],
  [/\bBearer\s+[\w.~+/=-]{8,}/gi, () => `Bearer ${PLACEHOLDER}`],
  [/(:\/\/[^\s:/@]*):[^\s@/]+@/g, (_, user) => `${user}:${PLACEHOLDER}@`],
];
const MAX_DEPTH = 4;

const redactText = (text: string): string =>
  SECRET_PATTERNS.reduce(
    (result, [pattern, replacer]) => result.replace(pattern, replacer),
    text,
  );

/**
 * Returns a copy of a value that is safe to log. Secrets are replaced, deeply nested objects are cut off, and errors
 * become their stack trace.
 */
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
  // A field named `code` may hold a secret, such as a login code. But a number or a constant such as `NOT_FOUND` is an
  // error code, so it is kept.
  if (
    name === "code" &&
    (typeof value === "number" || /^[A-Z][A-Z_]+$/.test(String(value)))
  )
    return value;
  return SECRET_FIELDS.has(name.toLowerCase().replace(/[-_]/g, ""))
    ? PLACEHOLDER
    : redact(value, depth + 1);
}

export const formatLogMessage = (args: readonly unknown[]): string =>
  args
    .map((arg) => {
      const redactedArg = redact(arg);
      return typeof redactedArg === "string" ? redactedArg : JSON.stringify(redactedArg);
    })
    .join(" ");

interface Bindings {
  nodeID: string;
  ns: string;
  mod: string;
  [name: string]: unknown;
}

/** Formats a log entry as one line of JSON, for Moleculer's console logger. */
export const formatJsonLine = (
  level: string,
  args: readonly unknown[],
  bindings: Bindings,
): string[] => {
  const { traceparent, ...ids } = getLogContext() ?? {};
  // `trace_id` is the field name that OpenTelemetry specifies for JSON logs.
  const trace = traceparent && { trace_id: traceparent.split("-")[1] };
  return [
    JSON.stringify({
      time: new Date().toISOString(),
      level,
      message: formatLogMessage(args),
      ...bindings,
      ...ids,
      ...trace,
    }),
  ];
};

/** Formats a log entry for people to read, such as `[08:42:12.973Z] INFO  RELAY: text (request …, event …)`. */
export const formatReadableLine = (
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
  const idsText = ids.length > 0 ? ` (${ids.join(", ")})` : "";
  const time = new Date().toISOString().slice(11);
  return [
    `[${time}] ${level.toUpperCase().padEnd(5)} ${mod.toUpperCase()}: ${formatLogMessage(args)}${idsText}`,
  ];
};

/** Checks the options of `backbone()`, and adds their defaults. */
import { EVENTS_EXCHANGE, queueNames, RETRY_DELAYS_S } from "./amqp/names.ts";
import type { BackboneOptions, RelayLimits, Retention, Settings } from "./options.ts";
import { SetupError } from "./util/errors/setup-error.ts";
import { defaultActor } from "./util/process/actor.ts";
import { checkAmqpUrl, checkMongoUrl } from "./util/servers/server-urls.ts";
import { formatId } from "./util/values/ids.ts";
import { getField } from "./util/values/part-of.ts";

/** Returns the end of "… must be", or undefined for a valid value. */
type Rule = (value: unknown) => string | undefined;
type Rules<T> = Record<keyof T, Rule | Record<string, Rule>>;

const rule =
  (wanted: string, fits: (value: unknown) => boolean): Rule =>
  (value) =>
    fits(value) ? undefined : wanted;
const whole = (least: number, most: number): Rule =>
  rule(
    `a whole number from ${least} to ${most}`,
    (value) => Number.isInteger(value) && Number(value) >= least && Number(value) <= most,
  );
const listOf = (wanted: string, fits: (item: unknown) => boolean): Rule =>
  rule(wanted, (value) => Array.isArray(value) && value.every(fits));
const name = (wanted: string, pattern: RegExp): Rule =>
  rule(wanted, (value) => typeof value === "string" && pattern.test(value));
const url =
  (fault: (url: string) => string | undefined): Rule =>
  (value) =>
    typeof value === "string" ? fault(value) : "a URL";
const hasMethod = (method: string) => (value: unknown) =>
  typeof getField(value, method) === "function";
const aBoolean = rule("true or false", (value) => typeof value === "boolean");
const aFunction = rule("a function", (value) => typeof value === "function");

const RULES: Rules<BackboneOptions> = {
  mongoUrl: url(checkMongoUrl),
  mongoClient: rule("a MongoClient", hasMethod("startSession")),
  amqpUrl: (value) => (value === false ? undefined : url(checkAmqpUrl)(value)),
  managementUrl: name("a URL that begins with http:// or https://", /^(https?:\/\/|$)/),
  exchange: name("a name of letters, digits and . _ : -", /^[\w.:-]{1,200}$/),
  database: aFunction,
  collectionPrefix: name(
    "at most 32 letters, digits, _ and -, such as backbone_",
    /^[\w-]{0,32}$/,
  ),
  queuePrefix: name(
    'a word of at most 32 letters, digits, _ and - with a dot after it, such as "trial."',
    /^((?!amq\.)[\w-]{1,32}\.)?$/,
  ),
  takeOverQueues: aBoolean,
  retryDelaysSeconds: listOf(
    "a list of seconds from 0.001 to 86400, such as [1, 2, 4, 8]",
    (one) => typeof one === "number" && one >= 0.001 && one <= 86_400,
  ),
  prefetch: whole(1, 2_000),
  ordered: listOf("a list of service names", (one) => typeof one === "string"),
  plain: aBoolean,
  strict: aBoolean,
  restoreInput: aBoolean,
  retention: {
    outboxDays: whole(1, 3_650),
    inboxDays: whole(1, 3_650),
    deadLetterDays: whole(0, 3_650),
  } satisfies Rules<Retention>,
  relay: aBoolean,
  relayOptions: {
    leaseMs: whole(500, 60_000),
    // A round of the sweep must be larger than twice the window.
    window: whole(1, 10_000),
    sweepMs: whole(500, 3_600_000),
    unrouted: name('"keep" or "drop"', /^(keep|drop)$/),
  } satisfies Rules<RelayLimits>,
  metricPrefix: name("a name of letters, digits and _", /^[a-z]\w*$/i),
  metrics: rule("an instance of Metrics", hasMethod("sample")),
  contracts: listOf(
    "a list of contracts: { service, events, consumes }",
    (one) =>
      typeof getField(one, "service") === "string" &&
      typeof getField(one, "events") === "object" &&
      Array.isArray(getField(one, "consumes")),
  ),
  omitServices: listOf("a list of service names", (one) => typeof one === "string"),
  actorOf: aFunction,
  metaKeys: listOf(
    'a list of top-level keys of ctx.meta, such as ["tenantId"], without idempotencyKey and those that begin with $',
    (one) =>
      typeof one === "string" && /^(?!\$|idempotency(Key|Replayed)$)[^.]+$/.test(one),
  ),
  openTelemetry: rule(
    "the module @opentelemetry/api",
    (value) =>
      hasMethod("inject")(getField(value, "propagation")) &&
      Boolean(getField(value, "ROOT_CONTEXT")),
  ),
  tenantField: name(
    "the name of a field that ends with Id, such as tenantId",
    /^(?!eventId$)[a-z]\w*Id$/,
  ),
  clock: aFunction,
};

/** Values are never repeated, because URLs contain passwords. */
function faultsOf(options: unknown, rules: Rules<object>, path = ""): string[] {
  if (typeof options !== "object" || options === null)
    return [`${path.slice(0, -1) || "the options"} must be an object`];
  return Object.entries(options).flatMap(([key, value]) => {
    const check = Object.hasOwn(rules, key) ? getField(rules, key) : undefined;
    if (!check)
      return `${path}${key} is not an option; there are ${Object.keys(rules).join(", ")}`;
    if (value === undefined) return [];
    if (typeof check !== "function") return faultsOf(value, check, `${path}${key}.`);
    const wanted = (check as Rule)(value);
    return wanted ? `${path}${key} must be ${wanted}` : [];
  });
}

/** Only a service with a queue can be ordered. @returns what the list must be, if it is not */
export function orderedFault(
  ordered: readonly string[],
  contracts: NonNullable<BackboneOptions["contracts"]>,
): string | undefined {
  const consuming = contracts.flatMap(({ service, consumes }) =>
    consumes.length > 0 ? service : [],
  );
  return ordered.every((service) => consuming.includes(service))
    ? undefined
    : `must be of ${consuming.join(", ")}`;
}

function conflictsOf(options: BackboneOptions): string[] {
  const { mongoUrl, mongoClient, amqpUrl, contracts } = options;
  const unordered = contracts && orderedFault(options.ordered ?? [], contracts);
  return [
    !mongoUrl &&
      !mongoClient &&
      "mongoUrl is missing; name a replica set, such as mongodb://localhost/?replicaSet=rs0",
    mongoUrl && mongoClient && "give either mongoUrl or mongoClient",
    amqpUrl === undefined &&
      "amqpUrl is missing; name RabbitMQ, such as amqp://localhost",
    amqpUrl === false && options.relay && "a relay needs amqpUrl",
    unordered && `ordered ${unordered}`,
  ].filter((fault) => typeof fault === "string" && fault !== "") as string[];
}

/** @throws SetupError that names every wrong option */
export function settingsOf(options: BackboneOptions): Settings {
  const wrong = faultsOf(options, RULES);
  const faults = wrong.length > 0 ? wrong : conflictsOf(options);
  if (faults.length > 0)
    throw new SetupError("backbone() has wrong options", faults.join("; and "));
  const { retention = {}, relayOptions: relay = {} } = options;
  const { queuePrefix = "", collectionPrefix = "" } = options;
  return {
    exchange: options.exchange ?? `${queuePrefix}${EVENTS_EXCHANGE}`,
    queues: queueNames(queuePrefix),
    collectionPrefix,
    takeOverQueues: options.takeOverQueues === true,
    retryDelaysSeconds: options.retryDelaysSeconds ?? RETRY_DELAYS_S,
    prefetch: options.prefetch ?? 128,
    ordered: options.ordered ?? [],
    plain: options.plain === true,
    strict: options.strict === true,
    restoreInput: options.restoreInput !== false,
    retention: {
      outboxDays: retention.outboxDays ?? 7,
      inboxDays: retention.inboxDays ?? 30,
      deadLetterDays: retention.deadLetterDays ?? 0,
    },
    relay: {
      leaseMs: relay.leaseMs ?? 5_000,
      window: relay.window ?? 1_000,
      sweepMs: relay.sweepMs ?? 30_000,
      unrouted: relay.unrouted ?? "keep",
    },
    metaKeys: options.metaKeys ?? [],
    openTelemetry: options.openTelemetry,
    hasAmqp: options.amqpUrl !== false,
    hasManagement: Boolean(options.managementUrl),
    databaseOf: options.database ?? ((service) => `app_${service}`),
    actorOf: (ctx) => formatId((options.actorOf ?? defaultActor)(ctx)),
  };
}

/**
 * Declares the settings that the whole application shares, with their parsers, defaults and descriptions. A domain
 * declares its own settings in its contract. `npm run docs` generates .env.example from all settings.
 */
import { hostname } from "node:os";
import { isAbsolute } from "node:path";
import { parseOrigin } from "#backbone/basics";
import { checkAmqpUrl, checkMongoUrl } from "#backbone/support";
import { OPTIONAL_SERVICES } from "#shared/installation/optional-services";
import {
  flag,
  fraction,
  host,
  integer,
  list,
  oneOf,
  parsedList,
  pattern,
  type SettingReader,
  serverUrl,
  someOf,
  text,
  url,
  validatedText,
} from "./setting-readers.ts";

export interface Setting<T = unknown> {
  read: SettingReader<T>;
  /** The setting's description in .env.example. */
  help?: string | readonly string[];
  /** An example value, which .env.example shows as a comment. It is meant for settings without a default. */
  example?: string;
  /** Whether this setting begins a new group of settings in .env.example. */
  begins?: true;
}

const DEFAULT_AMQP_URL = "amqp://guest:guest@127.0.0.1:5672";

const publicPageUrl = validatedText(
  "",
  (value) =>
    value === "" || (/^https?:\/\/[^\s/@]+(\/\S*)?$/.test(value) && URL.canParse(value)),
  "the whole address of a public page, without blanks, such as https://example.com/legal",
);

export const SETTINGS = {
  NODE_ENV: {
    read: oneOf(["development", "production", "test"]),
    begins: true,
    help: "development, production (refuses default secrets) or test.",
  },
  NODE_ID: {
    read: text(`${hostname()}-${process.pid}`),
    help: [
      "Unique name of this node in the cluster. Default: host name and process id, but node-1 under `npm start`, so set it on",
      "each of several machines. With NODES, the further nodes add .2, .3 and so on.",
    ],
    example: "",
  },
  HOST: {
    read: host("127.0.0.1"),
  },
  PORT: {
    read: integer(3000, 0, 65_535),
    help: "Port of the REST API. If it is set and taken, the start fails; if it is not set, the next free port is used.",
  },
  METRICS_HOST: {
    read: host("127.0.0.1"),
    help: "Address for Prometheus metrics. They have no authentication; 0.0.0.0 exposes them to other machines.",
  },
  METRICS_PORT: {
    read: integer(3030, 0, 65_535),
    help: "Port of the first node's metrics. Further nodes use the next free ports.",
  },
  OTEL_EXPORTER_OTLP_ENDPOINT: {
    read: url("", ["http:", "https:"]),
    begins: true,
    help: [
      "Tracing with OpenTelemetry (docs/operators/tracing.md): address of an OTLP collector (HTTP). Not set: off, without any cost.",
      "The exporter's other standard settings work too: OTEL_EXPORTER_OTLP_HEADERS (API key), _CERTIFICATE, _COMPRESSION, _TIMEOUT.",
    ],
    example: "http://127.0.0.1:4318",
  },
  OTEL_TRACES_SAMPLER: {
    read: oneOf([
      "parentbased_always_on",
      "parentbased_traceidratio",
      "parentbased_always_off",
      "always_on",
      "traceidratio",
      "always_off",
    ]),
    help: [
      "Which traces to keep: parentbased_always_on, parentbased_traceidratio, parentbased_always_off (these follow the decision of",
      "the client if it sends one), always_on, traceidratio or always_off.",
    ],
  },
  OTEL_TRACES_SAMPLER_ARG: {
    read: fraction(1),
    help: "For the samplers with a ratio: 0.05 keeps one trace in twenty.",
  },
  OTEL_SERVICE_NAME: {
    read: text(""),
    help: "One service name for all spans of this node. Default: the name of the domain.",
    example: "residents",
  },
  MONGO_URL: {
    read: serverUrl("mongodb://127.0.0.1:27017/?replicaSet=rs0", checkMongoUrl),
    begins: true,
    help: [
      "MongoDB replica set, 6.0 or later (in production, at least 7.0.35 or 8.0.24). Not set: a private server is started.",
      "TLS: &tls=true&tlsCAFile=/path/to/ca.pem.",
    ],
    example: "mongodb://user:password@host1,host2,host3/?replicaSet=rs0&authSource=admin",
  },
  AMQP_URL: {
    read: serverUrl(DEFAULT_AMQP_URL, checkAmqpUrl),
    help: [
      "RabbitMQ with the vhost for events. Not set: a private server is started.",
      "For a cluster, list its hosts, separated by commas. Encode special characters in the user name and password as %xx.",
      "TLS: amqps://, with ?cacertfile=/path/to/ca.pem for a private CA, and &certfile=...&keyfile=... for a client certificate.",
    ],
    example: "amqp://user:password@host1,host2:5673,host3/events",
  },
  TRANSPORTER_URL: {
    // If this setting is not set, `readSettings` uses the value of AMQP_URL instead of the default below.
    read: serverUrl(DEFAULT_AMQP_URL, checkAmqpUrl),
    help: [
      "RabbitMQ with the vhost for Moleculer's transporter. Whoever can write there can call any action. Same format as AMQP_URL.",
      "Default: AMQP_URL.",
    ],
    example: "amqp://user:password@host1,host2:5673,host3/transporter",
  },
  ALLOW_PLAIN_CONNECTIONS: {
    read: flag(false),
    help: "Production requires TLS to MongoDB and RabbitMQ on other machines. true: permit plain connections in a private network.",
  },
  RABBITMQ_MANAGEMENT_URL: {
    read: text(""),
    help: [
      "RabbitMQ's management URL, if AMQP_URL is set. With it, health counts the replicas of the queues, and queue lengths include held retries.",
      "The login of AMQP_URL is used, and needs the tag `management`.",
    ],
    example: "http://host:15672",
  },
  DB_PREFIX: {
    read: pattern(
      "app",
      /^[a-z][a-z0-9_]{0,24}$/,
      "lower-case letters, digits and _, at most 25",
    ),
    help: "Prefix of the databases, {DB_PREFIX}_{service}, and namespace of the transporter.",
  },
  OPTIONAL_SERVICES: {
    read: someOf([...OPTIONAL_SERVICES], [...OPTIONAL_SERVICES, "none"]),
    begins: true,
    help: "Which of these services the installation has besides the core, or none. The same on every node. One that was added stays.",
  },
  SERVICES: {
    read: list(),
    help: "Services to run here, by folder name, separated by commas. Empty: all that the installation has.",
  },
  NODES: {
    read: integer(1, 1, 32),
    help: "Number of Moleculer processes; the first one runs the gateway.",
  },
  LOG_LEVEL: {
    read: oneOf(["info", "fatal", "error", "warn", "debug", "trace"]),
    help: "fatal, error, warn, info, debug or trace.",
  },
  LOG_ERROR_MESSAGES: {
    read: flag(false),
    help: "Logs the messages and stacks of failed requests, handlers and jobs, which can hold personal data. `npm run dev` sets it. Not in production.",
  },
  DATA_DIR: {
    read: text(".data"),
    help: "Folder for the private servers' data, logs and run.json.",
  },
  SEED_DEMO: {
    read: flag(true),
    help: "Fill an empty database with a demo building (development only).",
  },
  DEMO_LOGINS: {
    read: parsedList((login) => login, "logins such as role:email:password"),
    help: "Accounts that the portal's login page offers to this machine (development without PUBLIC_URL only).",
  },
  DEMO_LOGINS_PATH: {
    read: text(""),
    help: "A file with more of them, which may change. `npm start` sets it, and lists the demo accounts that work there.",
  },
  APP_URL: {
    read: url("", ["https:", "http:"]),
    begins: true,
    help: [
      "Address of another app than the portal, for links in e-mails: {APP_URL}/verify-email, /reset-password, /tickets/{id},",
      "/posts/{id}, /bookings/{id}, /settings/security, ... Default: {PUBLIC_URL}/app.",
    ],
    example: "https://app.example.com",
  },
  PUBLIC_URL: {
    read: url("", ["https:", "http:"]),
    help: "Public address without a path, for links in e-mails (https in production with SMTP_URL). Default: http://127.0.0.1:PORT.",
    example: "https://api.example.com",
  },
  FIRM_NAME: {
    read: pattern("", /^\P{Cc}{0,120}$/u, "one line of at most 120 characters"),
    begins: true,
    help: "The firm that runs this installation, as the portal and e-mails show it.",
    example: '"Miller Property Management"',
  },
  FIRM_LOGO: {
    read: validatedText(
      "",
      (value) => value === "" || isAbsolute(value),
      "the absolute path of a picture, such as /srv/residents/logo.png",
    ),
    help: "Its logo, shown on white: a PNG, JPEG, WebP or SVG file. The nodes of gateway and notifications read it at their start.",
    example: "/srv/residents/logo.png",
  },
  FIRM_IMPRINT_URL: {
    read: publicPageUrl,
    help: "Its imprint and privacy notice, linked at registration, below every view and in every e-mail.",
    example: "https://example.com/imprint",
  },
  FIRM_PRIVACY_URL: {
    read: publicPageUrl,
    example: "https://example.com/privacy",
  },
  RELAY_LEASE_MS: {
    read: integer(5_000, 500, 60_000),
    begins: true,
    help: "Relay: lease of the active relay, maximum of unconfirmed messages, interval of the safety sweep.",
  },
  RELAY_WINDOW: {
    // RELAY_WINDOW is the number of outbox events that may await RabbitMQ's confirmation at once. Twice its maximum
    // must stay below MAX_CANDIDATES (mixins/relay/sweep.ts), the number of unpublished events that the relay reads at
    // once. Otherwise the relay might read only events that it is already publishing.
    read: integer(1_000, 1, 10_000),
  },
  RELAY_SWEEP_MS: {
    read: integer(30_000, 500, 3_600_000),
  },
  OUTBOX_RETENTION_DAYS: {
    read: integer(7, 1, 3_650),
    help: "Days to keep published outbox rows and inbox entries.",
  },
  INBOX_RETENTION_DAYS: {
    read: integer(30, 1, 3_650),
  },
  DEAD_LETTER_RETENTION_DAYS: {
    read: integer(0, 0, 3_650),
    help: "Days to keep resolved and discarded dead letters. 0: for ever. Open ones are always kept.",
  },
  CONSUMER_PREFETCH: {
    read: integer(128, 1, 2_000),
    help: "Maximum number of unacknowledged messages per consumer.",
  },
  ORDERED_SERVICES: {
    read: list(),
    help: [
      "Services that handle events in order even on several nodes, separated by commas. One node at a time consumes for each.",
      "Must be the same on all nodes. How to change it: docs/operators/scaling.md.",
    ],
  },
  TAKE_OVER_QUEUES: {
    read: flag(false),
    help: "Take the queues of another installation if nobody consumes them. Set it for one start or restore, after the data has moved to other servers or another DB_PREFIX.",
  },
  TRUST_PROXY: {
    read: flag(false),
    begins: true,
    help: "Trust X-Forwarded-For. Enable it only behind your own proxy.",
  },
  CORS_ORIGINS: {
    read: parsedList(parseOrigin, "origins such as https://app.example.com"),
    help: "Origins from which browsers may call the API, separated by commas. Empty: none.",
  },
  BODY_LIMIT: {
    read: integer(100 * 1024, 1_024, 10 * 1024 * 1024),
    help: "Maximum size of a request body, in bytes.",
  },
  REQUEST_TIMEOUT_MS: {
    read: integer(10_000, 100, 120_000),
    help: "Maximum duration of a request, unless its route takes a file. During shutdown, running requests get this time plus half a second.",
  },
  WATCHDOG_MS: {
    read: integer(15_000, 0, 600_000),
    help: [
      "A node exits, to be restarted, if it receives nothing through the transporter for this long although RabbitMQ is",
      "available; five times as long while it reconnects. 0: off.",
    ],
  },
  LOOP_GUARD_MS: {
    read: integer(15_000, 0, 600_000),
    help: "A node exits, to be restarted, if its event loop is blocked for this long, for example by an endless loop. 0: off.",
  },
  RATE_LIMIT_PER_MINUTE: {
    read: integer(6_000, 0, 10_000_000),
    help: "Requests per minute from one address. 0: no limit.",
  },
  RATE_LIMIT_AUTH_PER_MINUTE: {
    read: integer(60, 0, 10_000_000),
    help: "The same for the /auth routes that need no login, except /auth/refresh.",
  },
  HSTS_SECONDS: {
    read: integer(0, 0, 63_072_000),
    help: "Value of Strict-Transport-Security max-age. 0: the header is not sent.",
  },
  DRAIN_NOTICE_MS: {
    read: integer(0, 0, 60_000),
    help: [
      "During shutdown, GET /health/ready returns 503 for this long while requests are still served. Make it longer than your",
      "load balancer needs to react, so that rolling restarts lose no requests.",
    ],
  },
  CRASH_AT: {
    read: text(""),
    help: "Tests only: kill this process at a named point of the code (mixins/base/util/process/crash-point.ts). Refused in production.",
    example: "relay.after-confirm:3",
  },
} as const satisfies Record<string, Setting>;

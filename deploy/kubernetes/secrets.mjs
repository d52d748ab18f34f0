/**
 * Prints the secrets of a new installation with generated passwords, for the servers in `production/`:
 *
 *   node deploy/kubernetes/secrets.mjs | kubectl create -f -
 *
 * `create` refuses existing secrets, because other passwords would lock the nodes out. Values in the environment are
 * used instead of generated ones (SMTP_URL, STRIPE_SECRET_KEY, ... or MONGO_URL for an existing server). NAMESPACE:
 * default residents.
 *
 * With `--renew` it reads the existing secrets and prints them with new accounts for the nodes: docs/operators/kubernetes.md.
 */
import { randomBytes } from "node:crypto";
import { json } from "node:stream/consumers";

const namespace = process.env.NAMESPACE || "residents";
const prefix = process.env.DB_PREFIX || "app";
const password = () => randomBytes(24).toString("base64url");
const given = (name) => process.env[name] || password();
const members = [0, 1, 2];
const CA = "/run/tls/ca.crt";

function mongo(user, secret) {
  const hosts = members.map(
    (n) => `mongodb-${n}.mongodb-svc.${namespace}.svc.cluster.local:27017`,
  );
  return `mongodb://${user}:${encodeURIComponent(secret)}@${hosts}/?replicaSet=mongodb&authSource=admin&tls=true&tlsCAFile=${CA}`;
}
function rabbit(vhost, secret) {
  const hosts = members.map(
    (n) => `rabbitmq-server-${n}.rabbitmq-nodes.${namespace}.svc`,
  );
  return `amqps://residents-${vhost}:${encodeURIComponent(secret)}@${hosts}/${vhost}?cacertfile=${CA}`;
}

/** The secrets for `production/` by name. */
function made() {
  const passwords = {
    mongoRoot: password(),
    mongoNode: given("MONGO_NODE_PASSWORD"),
    rabbitRoot: password(),
    events: given("EVENTS_PASSWORD"),
    transporter: given("TRANSPORTER_PASSWORD"),
  };
  return {
    // Settings of the nodes, one file each. Empty ones are omitted.
    residents: {
      MONGO_URL: mongo(`${prefix}-node`, passwords.mongoNode),
      MONGO_RELAY_URL: mongo(`${prefix}-relay`, passwords.mongoNode),
      AMQP_URL: rabbit("events", passwords.events),
      TRANSPORTER_URL: rabbit("transporter", passwords.transporter),
      ADMIN_PASSWORD: password(),
      SECRETS_KEY: randomBytes(32).toString("base64"),
      SMTP_URL: "",
      STRIPE_SECRET_KEY: "",
      STRIPE_WEBHOOK_SECRETS: "",
      TWILIO_AUTH_TOKEN: "",
      VAPID_PRIVATE_KEY: "",
      AI_API_KEY: "",
    },
    // deploy/users.mjs
    "residents-setup": {
      MONGO_ROOT_URL: mongo("root", passwords.mongoRoot),
      RABBITMQ_ROOT_URL: `https://root:${passwords.rabbitRoot}@rabbitmq.${namespace}.svc:15671`,
      MONGO_NODE_PASSWORD: passwords.mongoNode,
      EVENTS_PASSWORD: passwords.events,
      TRANSPORTER_PASSWORD: passwords.transporter,
      ACCOUNT_SUFFIX: "",
    },
    "residents-keda": {
      host: `amqps://residents-events:${encodeURIComponent(passwords.events)}@rabbitmq.${namespace}.svc:5671/events`,
      tls: "enable",
    },
    "mongodb-root": { password: passwords.mongoRoot },
    // The name and the format that the Cluster Operator expects.
    "rabbitmq-default-user": {
      "default_user.conf": `default_user = root\ndefault_pass = ${passwords.rabbitRoot}\n`,
      username: "root",
      password: passwords.rabbitRoot,
      host: `rabbitmq.${namespace}.svc`,
      port: "5671",
      provider: "rabbitmq",
      type: "rabbitmq",
    },
  };
}

/**
 * An account has a single password, and MongoDB's driver drops working connections when a new one is refused. So nodes
 * alternate between two accounts, and running nodes keep theirs.
 */
function renewed({ items }) {
  const present = Object.fromEntries(
    items.map(({ metadata, data }) => [metadata.name, decoded(data)]),
  );
  const setup = present["residents-setup"];
  const before = setup.ACCOUNT_SUFFIX;
  setup.ACCOUNT_SUFFIX = before ? "" : "-b";
  for (const name of ["MONGO_NODE_PASSWORD", "EVENTS_PASSWORD", "TRANSPORTER_PASSWORD"]) {
    const login = `${before}:${encodeURIComponent(setup[name])}@`;
    setup[name] = password();
    const next = `${setup.ACCOUNT_SUFFIX}:${setup[name]}@`;
    for (const values of Object.values(present))
      for (const [key, value] of Object.entries(values))
        values[key] = value.replaceAll(login, next);
  }
  return present;
}

const decoded = (data) =>
  Object.fromEntries(
    Object.entries(data).map(([key, value]) => [
      key,
      Buffer.from(value, "base64").toString(),
    ]),
  );

const secrets = process.argv.includes("--renew")
  ? renewed(await json(process.stdin))
  : made();
const items = Object.entries(secrets).map(([name, values]) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name, namespace },
  stringData: Object.fromEntries(
    Object.entries(values).map(([key, value]) => [key, process.env[key] || value]),
  ),
}));
console.log(JSON.stringify({ apiVersion: "v1", kind: "List", items }, null, 2));

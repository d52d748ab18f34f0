/**
 * Creates vhosts and least-privilege users with an administrator's access. It can be run again, for example to set new
 * passwords.
 *
 *   MONGO_ROOT_URL, RABBITMQ_ROOT_URL (management API, with login): the administrator's access
 *   MONGO_ROOT_URL_PASSWORD, RABBITMQ_ROOT_URL_PASSWORD: the unencoded password, if the URL names only its user
 *   MONGO_NODE_PASSWORD, EVENTS_PASSWORD, TRANSPORTER_PASSWORD: passwords for the nodes' users
 *   DB_PREFIX: default app. If a root URL is not set, its server is skipped.
 *   ACCOUNT_SUFFIX: added to the users' names, such as -b, to change passwords without downtime
 *
 * Each can be read from a file: MONGO_ROOT_URL_FILE=/run/secrets/mongo-root-url.
 */
import { existsSync, readdirSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { MongoClient } from "mongodb";
import { resolveFileSettings } from "#shared/settings/setting-files";

const fail = (message) => {
  console.error(`✗ ${message}`);
  process.exit(1);
};
const { source, faults } = resolveFileSettings(process.env, [
  "MONGO_ROOT_URL",
  "RABBITMQ_ROOT_URL",
  "MONGO_NODE_PASSWORD",
  "EVENTS_PASSWORD",
  "TRANSPORTER_PASSWORD",
  "ACCOUNT_SUFFIX",
  "DB_PREFIX",
]);
if (faults.length > 0) fail(`Invalid settings: ${faults.join("; ")}.`);
const settingOf = (name) => source[name]?.trim();
// Blanks are a part of a password.
const required = (name) =>
  source[name]?.replace(/\r?\n$/, "") ||
  fail(`${name} is not set; remedy: set it, see deploy/users.mjs.`);
const prefix = settingOf("DB_PREFIX") || "app";
const suffix = settingOf("ACCOUNT_SUFFIX") || "";

const rabbitRoot = settingOf("RABBITMQ_ROOT_URL");
const mongoRoot = settingOf("MONGO_ROOT_URL");
if (!rabbitRoot && !mongoRoot)
  fail("There is nothing to do; remedy: set MONGO_ROOT_URL, RABBITMQ_ROOT_URL or both.");
await withRoot("RABBITMQ_ROOT_URL", rabbitRoot, (url) => makeRabbitUsers(new URL(url)));
await withRoot("MONGO_ROOT_URL", mongoRoot, makeMongoUsers);

/** Errors of parsers repeat the URL or a part of it, and so the password. */
async function withRoot(name, url, work) {
  if (!url) return;
  const invalid = `${name} is not a valid URL; remedy: encode special characters in the user name and password as %xx.`;
  const login = url.slice(url.indexOf("//") + 2, url.lastIndexOf("@") + 1);
  if (/[/?#]/.test(login)) fail(invalid);
  try {
    await work(url);
  } catch (error) {
    if (error.code === "ERR_INVALID_URL" || /Parse|URI/.test(error.name)) fail(invalid);
    const cause = (error.cause?.message ?? error.message).replace(login, "");
    const remedy =
      error.codeName === "AuthenticationFailed" || error.status === 401
        ? "the server keeps the root password of its first start, so set that one again; docs/operators/compose.md says how to change it"
        : "check that the server runs, and that this is an administrator's login";
    fail(`${name}: ${cause}; remedy: ${remedy}.`);
  }
}

async function makeRabbitUsers(root) {
  const authorization = `Basic ${Buffer.from(`${decodeURIComponent(root.username)}:${decodeURIComponent(root.password)}`).toString("base64")}`;
  // Creating a vhost can take RabbitMQ more than 10 s. It then returns 500, but continues.
  const put = async (path, body, triesLeft = 10) => {
    const answer = await fetch(`${root.protocol}//${root.host}/api/${path}`, {
      method: "PUT",
      headers: { authorization, "content-type": "application/json" },
      body: JSON.stringify(body),
    });
    if (answer.ok) return;
    const text = await answer.text();
    if (answer.status < 500 || triesLeft === 0)
      throw Object.assign(
        new Error(`RabbitMQ refused ${path}: ${answer.status} ${text}`),
        { status: answer.status },
      );
    await delay(2_000);
    return put(path, body, triesLeft - 1);
  };
  // The names of our queues. amq.default is the default exchange, used for retries, dead letters and replays.
  const queues = "[a-z]+\\.(q|dlq|retry\\.[1248]s)";
  // The marks that say to which installation the queues belong.
  const names = `${queues}|.+\\.owner`;
  const events = settingOf("EVENTS_VHOST") || "events";
  const transporter = settingOf("TRANSPORTER_VHOST") || "transporter";
  const users = [
    {
      vhost: events,
      name: `residents-${events}${suffix}`,
      password: required("EVENTS_PASSWORD"),
      // Shows the figures of this vhost, among them the retries that RabbitMQ holds.
      tags: "management",
      configure: `^(app\\.events|${names})$`,
      write: `^(app\\.events|amq\\.default|${names})$`,
      read: `^(app\\.events|${names})$`,
    },
    {
      // Whoever can write here can call any action, so no other program may use this login.
      vhost: transporter,
      name: `residents-${transporter}${suffix}`,
      password: required("TRANSPORTER_PASSWORD"),
      configure: "^MOL.*$",
      write: "^(MOL.*|amq\\.default)$",
      read: "^MOL.*$",
    },
  ];
  for (const { vhost, name, password, tags = "", ...permissions } of users) {
    await put(`vhosts/${encodeURIComponent(vhost)}`, {});
    await put(`users/${encodeURIComponent(name)}`, { password, tags });
    await put(
      `permissions/${encodeURIComponent(vhost)}/${encodeURIComponent(name)}`,
      permissions,
    );
    console.log(`RabbitMQ: user ${name} on vhost ${vhost}`);
  }
}

/**
 * Two users: nodes can read and write the databases with our prefix. The relay also needs a change stream over the
 * deployment, which requires permission to read everything.
 */
async function makeMongoUsers(url) {
  const client = await MongoClient.connect(url, { serverSelectionTimeoutMS: 30_000 });
  const admin = client.db("admin");
  const pwd = required("MONGO_NODE_PASSWORD");
  const folder = new URL("../services/", import.meta.url);
  const services = readdirSync(folder).filter((name) =>
    existsSync(new URL(`${name}/${name}.service.ts`, folder)),
  );
  const roles = services.map((service) => ({
    role: "readWrite",
    db: `${prefix}_${service}`,
  }));
  // A changed retention changes the lifetime of an index, which readWrite does not permit.
  const privileges = roles.map(({ db }) => ({
    resource: { db, collection: "" },
    actions: ["collMod"],
  }));
  const everywhere = {
    resource: { db: "", collection: "" },
    actions: ["find", "changeStream"],
  };
  const make = async (kind, id, body) => {
    const found = await admin.command({ [`${kind}sInfo`]: id });
    const verb = found[`${kind}s`].length > 0 ? "update" : "create";
    await admin.command({ [`${verb}${kind === "role" ? "Role" : "User"}`]: id, ...body });
  };
  await make("role", `${prefix}_node`, { privileges, roles });
  await make("role", `${prefix}_relay`, {
    privileges: [...privileges, everywhere],
    roles,
  });
  for (const kind of ["node", "relay"]) {
    const name = `${prefix}-${kind}${suffix}`;
    await make("user", name, {
      pwd,
      roles: [{ role: `${prefix}_${kind}`, db: "admin" }],
    });
    console.log(`MongoDB: user ${name}`);
  }
  await client.close();
}

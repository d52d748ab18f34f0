/**
 * Tests what a container runs, with the server accounts that `deploy/users.mjs` creates. No container engine is
 * available, so the commands run as plain processes.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { chmodSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { dropDatabases } from "#harness/databases";
import { allServices, Rest } from "#harness/product";
import { ROOT } from "#harness/root";
import { callManagementApi, createUniquePrefix, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { LATEST } from "../../../cli/servers/versions.ts";
import { findFreePort } from "../../../cli/system/ports.ts";
import { buildImage, dockerfile, stepWith } from "../../support/fixtures/image.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const image = await setUp(buildImage);
const COMMAND: string[] = JSON.parse(/^CMD (.+)$/m.exec(dockerfile)?.[1] ?? "");
const prefix = createUniquePrefix();
const vhosts = { EVENTS_VHOST: `${prefix}e`, TRANSPORTER_VHOST: `${prefix}t` };
const passwords = {
  EVENTS_PASSWORD: " events/@%41#: ü€ ",
  TRANSPORTER_PASSWORD: "t/@%41#: ü€",
  MONGO_NODE_PASSWORD: "m-secret",
};

function rootUrls(): Record<string, string> {
  const { mongoUrl, amqpUrl, managementUrl } = testServers();
  const { username, password } = new URL(amqpUrl);
  const rabbit = new URL(managementUrl);
  Object.assign(rabbit, { username, password });
  return { MONGO_ROOT_URL: mongoUrl, RABBITMQ_ROOT_URL: rabbit.href };
}

const makeUsers = (env: Record<string, string>) =>
  promisify(execFile)(process.execPath, ["deploy/users.mjs"], {
    cwd: image,
    env: { PATH: process.env.PATH, DB_PREFIX: prefix, ...env } as NodeJS.ProcessEnv,
  });

describe("containers", () => {
  const children: ChildProcess[] = [];
  const client = new MongoClient(testServers().mongoUrl);
  beforeAll(() => makeUsers({ ...rootUrls(), ...vhosts, ...passwords }));
  afterAll(async () => {
    for (const child of children) child.kill("SIGTERM");
    await Promise.all(
      children.map(
        (child) =>
          new Promise((done) =>
            child.exitCode !== null ? done(0) : child.on("exit", done),
          ),
      ),
    );
    const admin = client.db("admin");
    for (const suffix of ["", "-b"]) {
      for (const vhost of Object.values(vhosts))
        await callManagementApi("DELETE", `/api/users/residents-${vhost}${suffix}`);
      for (const kind of ["node", "relay"])
        await admin.command({ dropUser: `${prefix}-${kind}${suffix}` });
    }
    for (const vhost of Object.values(vhosts))
      await callManagementApi("DELETE", `/api/vhosts/${vhost}`);
    for (const kind of ["node", "relay"])
      await admin.command({ dropRole: `${prefix}_${kind}` });
    await dropDatabases(client, prefix);
    await client.close();
  });

  it("the account setup script `users.mjs` can be run twice, and reports a missing setting by name", async () => {
    const { stdout } = await makeUsers({ ...rootUrls(), ...vhosts, ...passwords });
    expect(stdout).toContain(`RabbitMQ: user residents-${prefix}e on vhost ${prefix}e`);
    expect(stdout).toContain(`MongoDB: user ${prefix}-relay`);
    await expect(makeUsers({ ...rootUrls(), ...vhosts })).rejects.toThrow(
      "EVENTS_PASSWORD is not set; remedy",
    );
  });

  it("ACCOUNT_SUFFIX creates new accounts with other passwords, and the old accounts keep working", async () => {
    const others = { ...passwords, MONGO_NODE_PASSWORD: "other", ACCOUNT_SUFFIX: "-b" };
    const { stdout } = await makeUsers({ ...rootUrls(), ...vhosts, ...others });
    expect(stdout).toContain(`RabbitMQ: user residents-${prefix}t-b on vhost ${prefix}t`);
    for (const [name, password] of [
      [`${prefix}-node`, passwords.MONGO_NODE_PASSWORD],
      [`${prefix}-node-b`, "other"],
    ] as const) {
      const auth = { username: name, password };
      const login = new MongoClient(testServers().mongoUrl, {
        auth,
        authSource: "admin",
      });
      await login.connect().finally(() => login.close());
    }
  });

  it("users.mjs retries when RabbitMQ returns 500, and fails immediately on 401", async () => {
    const requestedUrls: string[] = [];
    const statuses = [500, 201, 204, 204, 401];
    const fakeRabbit = createServer(({ url }, response) => {
      requestedUrls.push(String(url));
      response.writeHead(statuses.shift() ?? 204).end();
    });
    await new Promise<void>((resolve) => fakeRabbit.listen(0, "127.0.0.1", resolve));
    const { port } = fakeRabbit.address() as AddressInfo;
    try {
      const setupRun = makeUsers({
        ...passwords,
        ...vhosts,
        RABBITMQ_ROOT_URL: `http://root:x@127.0.0.1:${port}`,
      });
      await expect(setupRun).rejects.toThrow(
        `RabbitMQ refused vhosts/${vhosts.TRANSPORTER_VHOST}: 401`,
      );
      expect(requestedUrls.slice(0, 2)).toEqual(
        Array(2).fill(`/api/vhosts/${vhosts.EVENTS_VHOST}`),
      );
      expect(requestedUrls).toHaveLength(5);
    } finally {
      fakeRabbit.closeAllConnections();
      fakeRabbit.close();
    }
  });

  it("the node's MongoDB role has no privileges on other databases", async () => {
    const found = await client
      .db("admin")
      .command({ rolesInfo: `${prefix}_node`, showPrivileges: true });
    const databases = found.roles[0].inheritedPrivileges.map(
      (privilege: { resource: { db: string } }) => privilege.resource.db,
    );
    expect(databases.length).toBeGreaterThan(0);
    expect(databases.filter((name: string) => !name.startsWith(`${prefix}_`))).toEqual(
      [],
    );
  });

  it("two containers that use the created accounts form one cluster, and exchange requests, events and files", async () => {
    const port = await findFreePort(3_400);
    const amqp = new URL(testServers().amqpUrl);
    const url = (vhost: string): string =>
      `amqp://residents-${vhost}@${amqp.host}/${vhost}`;
    const env = {
      NODE_ENV: "production",
      DB_PREFIX: prefix,
      MONGO_URL: testServers().mongoUrl,
      AMQP_URL: url(vhosts.EVENTS_VHOST),
      AMQP_URL_PASSWORD: passwords.EVENTS_PASSWORD,
      TRANSPORTER_URL: url(vhosts.TRANSPORTER_VHOST),
      TRANSPORTER_URL_PASSWORD: passwords.TRANSPORTER_PASSWORD,
      ADMIN_PASSWORD: "correct horse battery",
      PORT: String(port),
    };
    const run = async (services: string, metrics: number): Promise<() => string> => {
      let text = "";
      const settings = {
        ...env,
        SERVICES: services,
        METRICS_PORT: String(await findFreePort(metrics)),
        NODE_ID: `${prefix}-${metrics}`,
      };
      const child = spawn(process.execPath, COMMAND.slice(1), {
        cwd: image,
        env: { PATH: process.env.PATH, ...settings } as NodeJS.ProcessEnv,
        stdio: ["ignore", "pipe", "pipe"],
      });
      for (const stream of [child.stdout, child.stderr])
        stream.on("data", (chunk: Buffer) => {
          text += chunk.toString();
        });
      children.push(child);
      return () => text;
    };
    const outputs = [
      await run("gateway,relay", 3_500),
      await run(
        allServices.filter((name) => name !== "gateway" && name !== "relay").join(","),
        3_600,
      ),
    ];
    const ready = async (): Promise<boolean> =>
      fetch(`http://127.0.0.1:${port}/health/ready`)
        .then(
          async (answer) =>
            ((await answer.json()) as { status: string }).status === "ready",
        )
        .catch(() => false);
    await waitFor(ready, { message: "the cluster", deadlineMs: 90_000 }).catch(
      (error) => {
        throw new Error(`${error.message}\n${outputs.map((text) => text()).join("\n")}`);
      },
    );
    const rest = new Rest(`http://127.0.0.1:${port}`);
    const admin = await rest.admin();
    const person = await rest.newPerson(admin, "Cora");
    expect(person.token).toMatch(/^ey/);
    // A file is streamed over the transporter, for both the upload and the download.
    const { unitId, manager } = await rest.newBuilding(admin, "Lime");
    await rest.moveIn(person, manager, unitId);
    const about = { unitId, category: "other", title: "A tap", description: "It drips." };
    const ticket = await rest.ok(201, rest.as(person).post("/tickets", about));
    const path = `/tickets/${ticket.body.id}/attachments`;
    const content = Buffer.concat([Buffer.from("%PDF-1.7\n"), randomBytes(3_000_000)]);
    const attachment = await rest.ok(
      201,
      rest.as(person).call("POST", `${path}?name=a.pdf`, content),
    );
    const headers = { authorization: `Bearer ${manager.token}` };
    const answer = await fetch(`${rest.url}/api/v1${path}/${attachment.body.id}`, {
      headers,
    });
    expect(Buffer.from(await answer.arrayBuffer()).equals(content)).toBe(true);
  });

  it("a container exits with an error that names an unknown service in SERVICES", async () => {
    const env = {
      PATH: process.env.PATH,
      SERVICES: "tickets,ticket",
    } as NodeJS.ProcessEnv;
    await expect(
      promisify(execFile)(process.execPath, ["deploy/node.mjs"], { cwd: image, env }),
    ).rejects.toThrow("SERVICES names ticket, which does not exist; remedy");
  });
});

describe("docker-compose.yml and Dockerfile", () => {
  const compose = readFileSync(join(ROOT, "docker-compose.yml"), "utf8");

  it("docker-compose.yml runs two relays", () => {
    expect(compose).toContain("replicas: 2");
  });

  it("Compose and Kubernetes use the latest MongoDB and RabbitMQ versions that the command `doctor` supports", () => {
    const manifests = ["mongodb", "rabbitmq"].map((name) =>
      readFileSync(join(ROOT, `deploy/kubernetes/production/${name}.yaml`), "utf8"),
    );
    for (const text of [compose, manifests.join()])
      for (const [version] of [LATEST.MongoDB, LATEST.RabbitMQ])
        expect(text).toContain(version);
  });

  it("the Dockerfile makes files readable even if the checkout has a strict umask", async () => {
    const file = join(image, "deploy/node.mjs");
    chmodSync(file, 0o600);
    await promisify(execFile)("sh", ["-c", stepWith("chmod")], {
      cwd: join(image, ".."),
    });
    expect(statSync(file).mode & 0o777).toBe(0o644);
  });

  it("docker-compose.yml contains no password, and the image can run the operators' tools", async () => {
    expect(compose.match(/(PASSWORD|PASS): (?!\$\{|"")/g)).toBeNull();
    const tools = ["backup", "restore", "repl"];
    for (const args of [
      ...tools.map((tool) => [`scripts/${tool}.ts`]),
      ...[...tools, "bindings"].map((tool) => ["scripts/residents", tool]),
    ])
      await expect(
        promisify(execFile)(process.execPath, args, {
          cwd: image,
          env: { PATH: process.env.PATH, NODE_ENV: "test" } as NodeJS.ProcessEnv,
        }),
      ).rejects.toThrow(/^✗ .+remedy: /m);
  });
});

/**
 * Tests that secrets don't leak. Recognisable secrets (canaries) are sent in valid and invalid requests, and then
 * searched for in logs, responses and databases.
 */
import { describe, expect, it } from "@jest/globals";
import { createWorld, type World } from "#harness/cluster";
import { listDatabases } from "#harness/databases";
import { startNode } from "#harness/node-process";
import { countUnpublished } from "#harness/outbox";
import type { ApiResponse, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";

const secrets: Record<string, string> = {
  "the password": "canary sings of passwords",
  "a wrong password": "canary who guesses in vain",
  "the next password": "canary with a newer password",
  "a weak password": "canarycanary",
  "the administrator's password": "canary of the administrator",
  "an internal comment": "canary of an internal comment",
  "a broken body": "canary in a broken body",
};
const refusals: ApiResponse[] = [];
/** Uses each secret in valid and invalid requests, and collects the error responses in `refusals`. */
async function useSecrets(rest: Rest): Promise<void> {
  const email = "ann@example.com";
  const [password, next] = [secrets["the password"], secrets["the next password"]] as [
    string,
    string,
  ];
  const expectRejection = async (answer: Promise<ApiResponse>): Promise<void> => {
    const response = await answer;
    expect(response.status).toBeGreaterThanOrEqual(400);
    refusals.push(response);
  };
  const admin = await rest.login(
    "admin@example.com",
    secrets["the administrator's password"] as string,
  );
  const about = { email, displayName: "Ann" };
  await expectRejection(
    rest.post("/auth/register", { ...about, password, extra: password }),
  );
  await rest.ok(201, rest.post("/auth/register", about));
  const verification = await rest.mailedToken(admin, email);
  secrets["a verification token"] = verification;
  const verify = (password) =>
    rest.post("/auth/verify-email", { token: verification, password });
  await expectRejection(verify(secrets["a weak password"]));
  await rest.ok(200, verify(password));
  await expectRejection(rest.post("/auth/verify-email", { token: `${verification}x` }));
  await expectRejection(
    rest.post("/auth/login", { email, password: secrets["a wrong password"] }),
  );
  await expectRejection(
    rest.call(
      "POST",
      "/auth/login",
      `{"email":"${email}","password":"${secrets["a broken body"]}`,
    ),
  );
  const ann = await rest.login(email, password);
  Object.assign(secrets, {
    "an access token": ann.token,
    "a refresh token": ann.refreshToken,
  });
  await expectRejection(rest.as({ token: `${ann.token}x` }).get("/users/me"));
  await expectRejection(
    rest.post("/auth/refresh", { refreshToken: ann.refreshToken, token: ann.token }),
  );
  const { unitId, manager } = await rest.newBuilding(admin, "Lime");
  const code = await rest.ok(201, rest.as(manager).post(`/units/${unitId}/codes`, {}));
  secrets["a unit's code"] = code.body.code;
  await expectRejection(
    rest
      .as(ann)
      .post("/residencies", { unitId, relation: "tenant", code: `${code.body.code}9` }),
  );
  await rest.ok(
    201,
    rest
      .as(ann)
      .post("/residencies", { unitId, relation: "tenant", code: code.body.code }),
  );
  const sent = { unitId, category: "other", title: "A tap", description: "It drips." };
  const ticket = await rest.ok(201, rest.as(ann).post("/tickets", sent));
  const internal = { body: secrets["an internal comment"], visibility: "internal" };
  await expectRejection(
    rest.as(ann).post(`/tickets/${ticket.body.id}/comments`, internal),
  );
  await rest.ok(
    201,
    rest.as(manager).post(`/tickets/${ticket.body.id}/comments`, internal),
  );
  const change = { currentPassword: password, newPassword: next };
  await expectRejection(
    rest.as(ann).post("/auth/change-password", { ...change, currentPassword: next }),
  );
  await rest.ok(204, rest.as(ann).post("/auth/change-password", change));
}

/** Returns true if all events are published, all queues are empty, and no background job is due or running. */
async function isIdle(world: World, asAdmin: Rest): Promise<boolean> {
  for (const db of await listDatabases(world.client, world.env.DB_PREFIX))
    if ((await countUnpublished(db)) > 0) return false;
  const list = async (path: string) =>
    (await asAdmin.ok(200, asAdmin.get(path))).body.items;
  return (
    (await list("/ops/queues")).every(({ messages }) => !messages) &&
    (await list("/ops/jobs")).every(({ due, running }) => due + running === 0)
  );
}

const { world, node } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const adminPassword = secrets["the administrator's password"] as string;
  const node = await startNode(world, {
    LOG_LEVEL: "debug",
    ADMIN_PASSWORD: adminPassword,
  });
  defer(() => node.stop());
  await node.ready();
  await useSecrets(node.rest);
  const asAdmin = node.rest.as(await node.rest.login("admin@example.com", adminPassword));
  await waitFor(() => isIdle(world, asAdmin), { message: "the node to be idle" });
  // A queue's depth leaves out the events that are being handled. The node finishes these before it exits.
  await node.stop();
  return { world, node };
});

describe("leaks of secrets", () => {
  const findSecrets = (text: string, exceptions: readonly string[] = []): string[] =>
    Object.entries(secrets).flatMap(([name, secret]) =>
      !exceptions.includes(name) && text.includes(secret) ? [name] : [],
    );

  it("the test has collected all its secrets, and each is long enough to search for", () => {
    expect(Object.keys(secrets)).toHaveLength(11);
    for (const secret of Object.values(secrets))
      expect(secret.length).toBeGreaterThanOrEqual(10);
    expect(refusals).toHaveLength(10);
  });

  it("the log contains no secret, and consists of one JSON object per line", () => {
    const lines = node
      .logs()
      .split("\n")
      .filter((line) => line !== "");
    expect(lines.length).toBeGreaterThan(20);
    expect(lines.filter((line) => !line.startsWith("{"))).toEqual([]);
    expect(findSecrets(node.logs())).toEqual([]);
  });

  it("requests are still logged with their id, route and status", () => {
    const lines = node
      .logs()
      .split("\n")
      .flatMap((line) =>
        /"[A-Z]+ \/api\/v1\/tickets\S* \d+ in /.test(line) ? [JSON.parse(line)] : [],
      );
    expect(lines.map(({ message }) => message)).toContainEqual(
      expect.stringMatching(/^POST \S+ 201 in [\d.]+ ms$/),
    );
    for (const line of lines) expect(line.requestId).toMatch(/^[\w-]{8,}$/);
  });

  it("no error response contains a secret", () => {
    expect(findSecrets(JSON.stringify(refusals.map(({ body }) => body)))).toEqual([]);
  });

  it("no database contains a secret, except in a comment that a user wrote and in e-mails in the built-in mailbox", async () => {
    const databases = await listDatabases(world.client, world.env.DB_PREFIX);
    const found: string[] = [];
    for (const db of databases)
      for (const collection of await db.collections()) {
        const text = JSON.stringify(await collection.find().toArray());
        for (const secret of findSecrets(text))
          found.push(
            `${db.databaseName.split("_").at(-1)}.${collection.collectionName}: ${secret}`,
          );
      }
    expect(databases.length).toBeGreaterThan(5);
    expect(found.sort()).toEqual([
      "notifications.deliveries: a verification token",
      "tickets.comments: an internal comment",
    ]);
  });
});

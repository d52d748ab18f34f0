/**
 * Tests the section "On one server" of docs/operators/deployment.md. The tests follow its steps, and each depends on
 * the ones before.
 */
import { chmodSync, cpSync, existsSync, realpathSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { expect } from "@jest/globals";
import { MongoClient } from "mongodb";
import { DAY_MS, earlier } from "#backbone/basics";
import { NODE_READY_TIMEOUT_MS } from "#harness/node-process";
import type { StartedProcess } from "#harness/npm-start";
import { type Person, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { BIN_DIR } from "../../cli/installation/folders.ts";
import type { RunFile } from "../../cli/installation/run-file.ts";
import { prepareLogin } from "../../cli/servers/mongod-login.ts";
import { claimRandomPort, findFreePort } from "../../cli/system/ports.ts";
import { contracts } from "../../services/contracts.ts";
import { makeCertificates } from "../support/certificates.ts";
import { openChromium } from "../support/fixtures/chromium.ts";
import { newServer, stop } from "../support/fixtures/one-server.ts";
import { shell, tarball } from "../support/fixtures/package.ts";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";
import { itOnLinux as it } from "../support/linux.ts";
import { SmtpPeer } from "../support/peers/smtp.ts";

const SLOW_MS = 900_000;
const ADMIN = "ida@example.com";
const defer = deferPerTest();
const { home, read, run, startUnit, startProxy, smtp, newPage } = await setUp(
  async (defer) => {
    const smtp = await SmtpPeer.start();
    defer(() => smtp.close());
    return { smtp, ...newServer(defer), newPage: await openChromium(defer) };
  },
);
const publicPort = await claimRandomPort();
// This port is not reserved here, because the service reserves it itself when it starts.
const port = await findFreePort(publicPort - 1_000);
const publicUrl = `https://127.0.0.1:${publicPort}`;
const rest = new Rest(`http://127.0.0.1:${port}`);
const residents = (line: string, env = {}) =>
  run([join(home, "node_modules/.bin/residents"), ...line.split(" ")], {
    NODE_EXTRA_CA_CERTS: join(home, "ca.pem"),
    ...env,
  });
const readRunFile = (): RunFile => JSON.parse(read(".data/run.json"));
const withoutLogin = (url: string): string => url.replace(/\w+:\w+@/, "");

async function succeed(command: ReturnType<typeof run>): Promise<string> {
  const { code, output } = await command;
  if (code !== 0) throw new Error(output);
  return output;
}

let service: StartedProcess;
let admin: Person;
let resident: Person;
let unitId: string;

async function startService(): Promise<void> {
  service = startUnit("residents.service");
  await service.said(/^ready /m, NODE_READY_TIMEOUT_MS);
}

async function moveIn(): Promise<void> {
  const [email, password] = ["olga@example.com", "seven quiet owls in a barn"];
  await rest.ok(201, rest.post("/auth/register", { email, displayName: "Olga" }));
  const { raw } = await waitFor(() => smtp.to(email)[0], {
    message: "her e-mail",
  });
  const text = raw.replaceAll("=\r\n", "");
  expect(text).toContain(`${publicUrl}/app/verify-email`);
  await rest.ok(
    200,
    rest.post("/auth/verify-email", { token: /^eyJ\S+/m.exec(text)?.[0], password }),
  );
  resident = await rest.login(email, password);
  const create = async (path: string, body = {}) =>
    (await rest.ok(201, rest.as(admin).post(path, body))).body;
  const { id } = await create("/buildings", {
    name: "Elm Court",
    address: "1 Elm Street",
    timeZone: "Europe/Berlin",
  });
  unitId = (await create(`/buildings/${id}/units`, { name: "1a", floor: 1 })).id;
  await rest.moveIn(resident, admin, unitId);
}

it(
  "the package installs, and `init` writes valid systemd units without overwriting existing files",
  async () => {
    cpSync(await tarball(defer), join(home, "residents.tgz"));
    const registry = (await shell(home, "npm config get registry")).trim();
    const { NODE_EXTRA_CA_CERTS } = process.env;
    await succeed(
      run(
        ["sh", "-ec", "npm init -y; npm install --no-audit ./residents.tgz; mkdir .data"],
        { NODE_EXTRA_CA_CERTS, npm_config_registry: registry, DO_NOT_TRACK: "1" },
      ),
    );
    // Reuses the server binaries that the tests have already downloaded.
    if (existsSync(BIN_DIR)) symlinkSync(realpathSync(BIN_DIR), join(home, ".data/bin"));
    makeCertificates(home, ["server"]);
    chmodSync(join(home, "server.key"), 0o644);
    await succeed(
      residents(
        `init --url ${publicUrl} --admin ${ADMIN} --smtp ${smtp.url} --from office@example.com --port ${port} --listen 127.0.0.1 --certificate server.pem --key server.key`,
      ),
    );
    const remarks = await shell(home, "systemd-analyze verify etc/systemd/* 2>&1");
    // Ignores systemd's warning about the user `nobody`, as which this test runs the service.
    expect(remarks.replace(/^.*Special user nobody.*$/gm, "")).not.toContain("residents");
    for (const unit of ["residents", "residents-backup"]) {
      const rating = await shell(
        home,
        `systemd-analyze security --offline=true etc/systemd/${unit}.service 2>&1`,
      );
      expect(
        Number(/Overall exposure level .*: ([\d.]+)/.exec(rating)?.[1]),
      ).toBeLessThan(4);
    }

    const written = () => [".env", "etc/nginx.conf"].map(read);
    const before = written();
    expect(await succeed(residents("init --keep 7"))).toMatch(
      /residents.service: up to date\n! \S+backup.service is left as it is/,
    );
    expect((await residents("init --admin other@example.com")).output).toContain(
      "never overwritten",
    );
    expect(written()).toEqual(before);
  },
  SLOW_MS,
);

it(
  "the systemd unit's command starts the service, with a MongoDB that requires authentication",
  async () => {
    await startService();
    const anonymousClient = new MongoClient(withoutLogin(readRunFile().mongoUrl));
    defer(() => anonymousClient.close());
    await expect(
      anonymousClient.db("app_iam").collection("users").findOne(),
    ).rejects.toThrow("authentication");
    const authenticatedClient = new MongoClient(readRunFile().mongoUrl);
    defer(() => authenticatedClient.close());
    await authenticatedClient
      .db("app_iam")
      .collection("users")
      .findOne({ displayName: { $ne: "Slow Sue" }, $where: "sleep(200) || true" });
    expect(read(".data/mongod.log")).not.toContain("Slow Sue");
    admin = await rest.login(ADMIN, String(parseEnv(read(".env")).ADMIN_PASSWORD));
    await moveIn();
  },
  SLOW_MS,
);

it.each([
  ["nginx", "etc/nginx.conf"],
  ["caddy", "etc/Caddyfile"],
] as const)(
  "behind the proxy %s, a resident logs in and sees a live update, and the command `doctor` finds no problem",
  async (name, file) => {
    const proxy = await startProxy(name, read(file), publicPort);
    defer(() => stop(proxy));
    const ticket = {
      unitId,
      category: "heating",
      title: `Cold behind ${name}`,
      description: "Since Monday.",
    };
    const { body } = await rest.ok(201, rest.as(resident).post("/tickets", ticket));
    const page = await newPage({ ignoreHTTPSErrors: true, serviceWorkers: "block" });
    await page.goto(`${publicUrl}/app/tickets/${body.id}`);
    await page.locator("[name=email]").fill(resident.email);
    await page.locator("[name=password]").fill(resident.password);
    await Promise.all([
      page.waitForResponse(/api\/v1\/stream/),
      page.waitForResponse(/comments/),
      page.keyboard.press("Enter"),
    ]);
    await rest.ok(
      201,
      rest.as(admin).post(`/tickets/${body.id}/comments`, { body: "We come at noon." }),
    );
    await page.getByText("We come at noon.").first().waitFor();

    const output = await succeed(residents(`doctor --mail-to ${name}@example.com`));
    expect(output).toMatch(
      /✓ access control.+✓ rights.+✓ events.+✓ streams.+✓ client address.+✓ uploads/s,
    );
    expect(output).not.toContain("does not offer HTTP/2");
    expect(smtp.mails.map(({ to }) => to)).toContain(`${name}@example.com`);
  },
);

it("the administrator gets an e-mail when a backup fails", async () => {
  expect((await residents("backup --to .env/backups")).code).toBe(1);
  await waitFor(
    () => smtp.to(ADMIN).some(({ raw }) => raw.includes("The last backup has failed")),
    { message: "the self-check's mail", deadlineMs: 120_000 },
  );
});

it(
  "the nightly systemd unit creates a backup that passes a trial restore while the service runs",
  async () => {
    expect(await startUnit("residents-backup.service").exited(SLOW_MS)).toBe(0);
    chmodSync(join(home, "backups"), 0);
    const { output } = await residents("restore --from backups --drill");
    chmodSync(join(home, "backups"), 0o700);
    expect(output).toContain("This user has no access");
    expect(await succeed(residents("restore --from backups --drill"))).toMatch(
      /✓ accounts +2,.+passed the drill/s,
    );
    expect(existsSync(join(home, ".data/drill"))).toBe(false);
  },
  SLOW_MS,
);

it(
  "an operator can restore a backup and reset the admin password, and the service then starts without ADMIN_PASSWORD",
  async () => {
    const { mongoUrl, amqpUrl } = readRunFile();
    expect(await stop(service)).toBe(0);
    expect((await residents("doctor")).output).toMatch(
      /✗ service +Nothing is running.+✗ TLS/s,
    );
    const asWorker = { MONGO_URL: mongoUrl, AMQP_URL: amqpUrl, SERVICES: "search" };
    expect((await residents("doctor", asWorker)).output).toMatch(
      /✗ service +Nothing is running/,
    );
    expect(await succeed(residents("restore --from backups --replace"))).toMatch(
      /numbers continue.+enable --now residents residents-backup.timer.+npx residents repl/s,
    );
    const output = await succeed(residents(`admin ${ADMIN} --reset`));
    await succeed(run(["sed", "-i", "/^ADMIN_/d", ".env"]));
    await startService();
    admin = await rest.login(ADMIN, String(/^ +password (\S+)$/m.exec(output)?.[1]));
  },
  SLOW_MS,
);

it(
  "`doctor` finds eight deliberate misconfigurations, and gives a remedy for each",
  async () => {
    const { mongoUrl, metricsUrl } = readRunFile();
    chmodSync(join(home, ".env"), 0o644);
    smtp.onRecipient = () => ({ code: 554, text: "5.7.1 Relay access denied" });
    const misconfiguredNginx = read("etc/nginx.conf")
      .replace(/client_max_body_size.+/, "")
      .replace(
        /proxy_set_header X-Forwarded-For.+/,
        // Compression is needed too, because over HTTP/2 nginx passes small events on even while buffering is on.
        "proxy_ignore_headers X-Accel-Buffering; gzip on; gzip_types text/event-stream;",
      );
    await startProxy("nginx", misconfiguredNginx, publicPort);
    const mongo = new MongoClient(
      withoutLogin(mongoUrl),
      prepareLogin(join(home, ".data"), true)?.systemUserOptions,
    );
    defer(() => mongo.close());
    await mongo
      .db("app_ops")
      .collection("backups")
      .updateOne({}, { $set: { at: earlier(new Date(), 3 * DAY_MS) } });
    await rest.post("/auth/forgot-password", { email: resident.email });
    await service.said("SMTP 554 5.7.1 RCPT TO: relay");
    const roles = contracts.map(({ service }) => ({
      role: "dbOwner",
      db: `app_${service}`,
    }));
    await mongo.db("admin").command({ updateUser: "residents", roles });
    const validator = { eventType: { $ne: "checkup.started" } };
    await mongo.db("app_analytics").command({ collMod: "events", validator });

    const { code, output } = await residents(`doctor --mail-to ${ADMIN}`);
    for (const finding of [
      "settings +Other users may open",
      "rights +MongoDB refuses the relay's change stream",
      "events +A test event has not arrived",
      "backup +No backup",
      "mail .+Relay access denied",
      "streams +The proxy holds streams back",
      "client address +The proxy does not name the client",
      "uploads +The proxy refuses files",
    ])
      expect(output).toMatch(new RegExp(`^✗ ${finding}.*; remedy: `, "m"));
    expect(code).toBe(1);
    const age = /^residents_backup_age_seconds\S* (\S+)/m.exec(
      await (await fetch(metricsUrl)).text(),
    );
    expect(Number(age?.[1])).toBeGreaterThan((3 * DAY_MS) / 1_000);
  },
  SLOW_MS,
);

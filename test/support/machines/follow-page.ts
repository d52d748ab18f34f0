/**
 * Executes the code blocks of docs/operators/several-machines.md on three simulated hosts, and sends its observations
 * to the parent process. It runs in the Linux namespaces that `isolate` creates.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { MongoClient } from "mongodb";
import { Rest } from "#harness/product";
import { BIN_DIR, ROOT } from "../../../cli/installation/folders.ts";
import { fetchReadiness } from "../../../cli/supervisor/readiness.ts";
import { formatElapsed, say } from "../../../cli/terminal/say.ts";
import { Network, ROUTER_ADDRESS } from "../../proof/faults/partitions/network.ts";
import { Host, mountEtc } from "./host.ts";
import { preparePackages } from "./packages.ts";
import { isOpen, makePassword, startCaddy, until } from "./servers.ts";
import { Traffic, traceEvents } from "./traffic.ts";

process.on("disconnect", () => process.exit(1));

const WARNINGS = ["mongodb_member_down", "too_few_replicas"];
const SITE = "residents.example.com";
/**
 * The source address of the test's own MongoDB connections. The firewall blocks the load balancer's address, which the
 * test would otherwise use.
 */
const OBSERVER = "10.77.0.2";
const [folder, environment] = process.argv.slice(2);
const page = readFileSync(join(ROOT, "docs/operators/several-machines.md"), "utf8");
const blocks = [...page.matchAll(/^```\w+\n(.*?)^```$/gms)].map(([, text]) => text);
const unused = new Set(blocks);

/** Returns the page's first code block that contains `words`, with its placeholders filled in, and marks it as used. */
function takeBlock(words: string, tarball = "present.tgz"): string {
  const block = blocks.find((text) => text.includes(words));
  if (!block) throw new Error(`The page has no block with "${words}".`);
  unused.delete(block);
  return block
    .replace("/tmp/residents-<version>.tgz", join(folder, tarball))
    .replace("<load-balancer-address>", ROUTER_ADDRESS)
    .replace(/<(mongo-key|erlang-cookie)>/, (_, name) =>
      Buffer.from(name).toString("hex"),
    )
    .replace(/<([a-z-]+password)>/g, (_, name) => makePassword(name));
}

const announce = (step: string): void =>
  say(`three machines, ${formatElapsed(0)}: ${step}`);

const waitUntilHealthy = ({ name, url }: Host) =>
  until(`the health of ${name}`, async () => {
    const health = await fetchReadiness(url);
    if (health?.status === "ready" && health.problems.length === 0) return health;
    throw new Error(JSON.stringify(health));
  });

const { machines } = await Network.create(3);
execFileSync("ip", ["address", "add", OBSERVER, "dev", "lo"]);
// Fixes the source address of each route. Otherwise each host would see the load balancer under a different address.
for (const { address } of machines)
  execFileSync("ip", ["route", "add", address, "via", address, "src", ROUTER_ADDRESS]);
const packages = await preparePackages(join(folder, "bin"));
const site = { folder, env: JSON.parse(environment) };
const hosts = machines.map(
  (machine, index) => new Host(`host${index + 1}`, machine, site),
);
const [first, ...others] = hosts;
const runOnAll = (block: string) => Promise.all(hosts.map((host) => host.run(block)));
const allowObserver = (host: Host) =>
  host.run(`nft insert rule inet residents input ip saddr ${OBSERVER} accept`);
const names = [
  "127.0.0.1 localhost",
  `${ROUTER_ADDRESS} ${SITE}`,
  ...hosts.map(({ name }, index) => `${machines[index].address} ${name}`),
  "",
].join("\n");
for (const host of hosts) {
  mountEtc(host.folder, names);
  await host.boot();
}
mountEtc(join(folder, "balancer"), names);
execFileSync("mount", ["--bind", join(folder, "balancer/etc"), "/etc"]);
await startCaddy(folder, takeBlock("reverse_proxy"));

announce("one server");
await first.run(`
  useradd --system --create-home --home-dir /srv/residents residents
  chown -R residents: "$npm_config_cache" ${folder}/trial`);
// Copies preinstalled dependencies to each host, because installing them would take minutes. npm then adds only the
// package itself.
for (const host of hosts)
  execFileSync(
    "sh",
    [
      "-ec",
      'cp -alT trial "$0"; cp -a --remove-destination trial/*.json "$0"',
      join(host.folder, "srv/residents"),
    ],
    { cwd: folder },
  );
await first.run(`
  sudo -iu residents npm install ${folder}/present.tgz
  sudo -iu residents sh -c 'mkdir .data; ln -s ${realpathSync(BIN_DIR)} .data/bin'
  sudo -iu residents npx residents init --url https://${SITE} --admin ida@example.com --smtp none
  echo HOST=0.0.0.0 >> residents/.env
  cp -rT residents/etc/systemd /etc/systemd/system
  systemctl enable --now residents residents-backup.timer`);
await waitUntilHealthy(first);
// Removes HOST=0.0.0.0. Only the first start needed it, because no proxy runs on that machine.
await first.run("sed -i /^HOST=/d residents/.env");
await first.run("sudo -iu residents npx residents team visits --consumes ticket.created");
const { ADMIN_EMAIL, ADMIN_PASSWORD } = parseEnv(first.read("residents/.env"));
const rest = new Rest(`https://${SITE}`);
const logIn = async (): Promise<Rest> =>
  rest.as(await until("a login", () => rest.login(ADMIN_EMAIL, ADMIN_PASSWORD)));
const admin = await logIn();
const create = async (path: string, body: object): Promise<string> =>
  (await rest.ok(201, admin.post(path, body))).body.id;
const buildingId = await create("/buildings", {
  name: "Elm Court",
  address: "1 Elm Street",
  timeZone: "Europe/Berlin",
});
const traffic = new Traffic(
  await create(`/buildings/${buildingId}/units`, { name: "1a", floor: 1 }),
);
// Pauses a consumer, so that events are certain to be waiting in the old RabbitMQ during the move.
await rest.ok(200, admin.post("/ops/pauses", { service: "search", reason: "The move" }));
await traffic.during(admin, () => traffic.waitForMore());

announce("building the clusters");
await runOnAll(packages.firewall);
await runOnAll(takeBlock("nftables"));
await first.run(takeBlock("stop residents && sudo systemctl start residents-backup"));
await runOnAll(packages.servers);
await runOnAll(takeBlock("mongod.key"));
await until("every mongod", () => runOnAll(": </dev/tcp/localhost/27017"));
await first.run(takeBlock("rs.initiate"));
await runOnAll(takeBlock("erlang.cookie"));
for (const host of others) await host.run(takeBlock("join_cluster"));
await first.run(takeBlock("add_user"));
for (const host of hosts) await allowObserver(host);
const connectToMongo = (auth?: { username: string; password: string }) =>
  new MongoClient("mongodb://host1,host2,host3/?replicaSet=rs0", {
    ...(auth && { auth }),
    localAddress: OBSERVER,
    socketTimeoutMS: 20_000,
  });
const client = connectToMongo({
  username: "root",
  password: makePassword("mongo-root-password"),
});

announce("moving the data");
await first.run(takeBlock("users.mjs"));
const [, time] = /outbox republish --from (\S+)/.exec(
  await first.run(takeBlock("residents restore")),
);
await until(
  "the moved service",
  () => first.read("journal").match(/^ready /gm).length === 2,
);
await first.run(takeBlock("residents team"));
await first.run(takeBlock("outbox republish").replace("<time>", time));
await until("the events that waited for the other team", async () => {
  const queues = await first.run("rabbitmqctl list_queues --vhost events name messages");
  return Number(/^visits\.q\s+(\d+)/m.exec(queues)[1]) >= traffic.accepted.length;
});
await rest.ok(200, (await logIn()).post("/ops/pauses/resume", { service: "search" }));

announce("adding two machines");
const growth = await traffic.during(await logIn(), async () => {
  for (const host of others) {
    writeFileSync(join(host.folder, "srv/.env"), first.read("residents/.env"));
    await host.run(takeBlock("useradd"));
  }
  for (const host of hosts) await waitUntilHealthy(host);
});

await first.run(takeBlock("rm -r .data"));

announce(`${JSON.stringify(growth)}; a power cut`);
const powerCut = await traffic.during(await logIn(), async () => {
  first.cutPower();
  await traffic.waitForMore(20);
  const [id] = traffic.accepted.slice(-1);
  await until("an event to arrive without the first host", () =>
    client.db("app_analytics").collection("events").findOne({ aggregateId: id }),
  );
  await until("the warnings of both lost members", async () => {
    const response = await fetch(`${others[0].url}/health/ready`);
    const codes = (await response.json()).problems.map(({ code }) => code);
    if (response.ok && WARNINGS.every((code) => codes.includes(code))) return true;
    throw new Error(`${response.status} ${codes}`);
  });
  await others[0].run(takeBlock("residents-backup.timer"));
  announce("the power returns");
  await first.boot();
  await allowObserver(first);
  // Waits for the first host's re-election. Otherwise the election could happen during the upgrade, when no request may
  // fail.
  await until("the first host to be the primary again", async () =>
    (await client.db("admin").command({ hello: 1 })).me.startsWith(first.name),
  );
  for (const host of hosts) await waitUntilHealthy(host);
});

announce(`${JSON.stringify(powerCut)}; the upgrade`);
const findings: string[] = [];
const upgrade = await traffic.during(await logIn(), async () => {
  for (const host of hosts) {
    await host.run(takeBlock("stop residents && sudo -iu", "next.tgz"));
    if (host === first) await host.run(takeBlock("users.mjs"));
    await host
      .run(takeBlock("residents doctor"))
      .then((output) => findings.push(...(output.match(/^! access control.*/m) ?? [])))
      .catch((error: Error) => findings.push(error.message));
  }
  await traffic.waitForMore();
});

const trace = await until("every event", async () => {
  const found = await traceEvents(client);
  if (found.missing.length > 0) throw new Error(found.missing.join("\n"));
  return found;
});
announce(JSON.stringify({ upgrade, trace }));
const openPorts = await Promise.all(
  hosts.flatMap(({ name }) =>
    [3000, 4369, 5672, 15672, 25672, 27017].map(async (port) =>
      (await isOpen(name, port)) ? [`${name}:${port}`] : [],
    ),
  ),
);
const observations = {
  openPorts: openPorts.flat(),
  readWithoutLogin: await connectToMongo()
    .db("app_iam")
    .collection("users")
    .countDocuments()
    .catch(({ codeName }) => codeName),
  unusedBlocks: [...unused],
  accepted: traffic.accepted,
  stored: await client.db("app_tickets").collection("tickets").distinct("_id"),
  nodes: (await (await logIn()).get("/ops/nodes")).body.items,
  selfChecks: await client.db("app_ops").collection("self_check").distinct("machine"),
  findings,
  trace,
  upgrade,
};
process.send(observations, () => process.exit(0));

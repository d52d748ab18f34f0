/** Follows docs/operators/several-machines.md in the namespaces of `isolate`, and sends its parent what it has seen. */
import { execFileSync } from "node:child_process";
import { readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { BIN_DIR, ROOT } from "../../../cli/installation/folders.ts";
import { findRabbit } from "../../../cli/servers/rabbitmq-binary.ts";
import { fetchReadiness } from "../../../cli/supervisor/readiness.ts";
import { say, seconds } from "../../../cli/terminal/say.ts";
import { Network, ROUTER } from "../../../proof/faults/partitions/network.ts";
import { Rest } from "../../../proof/world/product.ts";
import { Host, mountEtc } from "./host.ts";
import {
  makePassword,
  startBrokers,
  startCaddy,
  startMongoSet,
  until,
} from "./servers.ts";
import { Traffic, traceEvents } from "./traffic.ts";

process.on("disconnect", () => process.exit(1));

const SITE = "residents.example.com";
const [folder, environment] = process.argv.slice(2);
const page = readFileSync(join(ROOT, "docs/operators/several-machines.md"), "utf8");
const blocks = [...page.matchAll(/^```\w+\n(.*?)^```$/gms)].map(([, text]) => text);
const unused = new Set(blocks);

/** The first block that has these words, with its placeholders filled in. */
function takeBlock(words: string, tarball = "present.tgz"): string {
  const block = blocks.find((text) => text.includes(words));
  if (!block) throw new Error(`The page has no block with "${words}".`);
  unused.delete(block);
  return block
    .replace("/tmp/residents-<version>.tgz", join(folder, tarball))
    .replace(/<([a-z-]+password)>/g, (_, name) => makePassword(name));
}

const announce = (step: string): void => say(`three machines, ${seconds(0)}: ${step}`);

const waitUntilWell = ({ name, url }: Host) =>
  until(`the health of ${name}`, async () => {
    const health = await fetchReadiness(url);
    if (health?.status === "ready" && health.problems.length === 0) return health;
    throw new Error(JSON.stringify(health));
  });

const { machines } = await Network.create(3);
const site = { folder, rabbit: await findRabbit(BIN_DIR), env: JSON.parse(environment) };
const hosts = machines.map((machine, at) => new Host(`host${at + 1}`, machine, site));
const [first, ...others] = hosts;
const names = [
  "127.0.0.1 localhost",
  `${ROUTER} ${SITE}`,
  ...hosts.map(({ name }, at) => `${machines[at].address} ${name}`),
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
// Installing the dependencies would take each host minutes, so they are there already. npm adds the package itself.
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
await waitUntilWell(first);
// Only this start needed it, in place of a proxy on the same machine.
await first.run("sed -i /^HOST=/d residents/.env");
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
// With a pause, events are certain to wait in the RabbitMQ that is left behind.
await rest.ok(200, admin.post("/ops/pauses", { service: "search", reason: "The move" }));
await traffic.during(admin, () => traffic.waitForMore());

announce("moving the data");
await first.run(takeBlock("stop residents && sudo systemctl start residents-backup"));
const [client] = await Promise.all([startMongoSet(hosts), startBrokers(hosts)]);
await first.run(takeBlock("users.mjs"));
const [republish] = /outbox republish --from \S+/.exec(
  await first.run(takeBlock("residents restore")),
);
await until(
  "the moved service",
  () => first.read("journal").match(/^ready /gm).length === 2,
);
await first.run(`echo '${republish}' | sudo -iu residents npx residents repl`);
await rest.ok(200, (await logIn()).post("/ops/pauses/resume", { service: "search" }));

announce("adding two machines");
const growth = await traffic.during(await logIn(), async () => {
  for (const host of others) {
    writeFileSync(join(host.folder, "srv/.env"), first.read("residents/.env"));
    await host.run(takeBlock("useradd"));
  }
  for (const host of hosts) await waitUntilWell(host);
});

announce(`${JSON.stringify(growth)}; a power cut`);
const powerCut = await traffic.during(await logIn(), async () => {
  await first.cutPower();
  await traffic.waitForMore(20);
  const [id] = traffic.accepted.slice(-1);
  await until("an event to arrive without the first host", () =>
    client.db("app_analytics").collection("events").findOne({ aggregateId: id }),
  );
  await others[0].run(takeBlock("residents-backup.timer"));
  announce("the power returns");
  await first.boot();
  await Promise.all([
    first.startMongod(),
    first.broker.launch(),
    first.run("systemctl start residents"),
  ]);
  // Otherwise its election could fall into the upgrade, where no request may fail.
  await until("the first host to be the primary again", async () =>
    (await client.db("admin").command({ hello: 1 })).me.startsWith(first.name),
  );
  for (const host of hosts) await waitUntilWell(host);
});

announce(`${JSON.stringify(powerCut)}; the upgrade`);
const findings: string[] = [];
const upgrade = await traffic.during(await logIn(), async () => {
  for (const host of hosts) {
    await host.run(takeBlock("stop residents && sudo -iu", "next.tgz"));
    if (host === first) await host.run(takeBlock("users.mjs"));
    await host
      .run(takeBlock("residents doctor"))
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
const seen = {
  unusedBlocks: [...unused],
  accepted: traffic.accepted,
  stored: await client.db("app_tickets").collection("tickets").distinct("_id"),
  nodes: (await (await logIn()).get("/ops/nodes")).body.items,
  selfChecks: await client.db("app_ops").collection("self_check").distinct("machine"),
  findings,
  trace,
  upgrade,
};
process.send(seen, () => process.exit(0));

/**
 * Tests the library as a Moleculer team installs it: from its tarball into an empty folder, with the peer dependencies
 * that npm chooses.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { ROOT } from "#harness/root";
import { createVhost, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { startMongod } from "../../cli/servers/mongod.ts";
import { findMongod } from "../../cli/servers/mongod-binary.ts";
import { findFreePort } from "../../cli/system/ports.ts";
import { buildLibrary } from "../../scripts/build/library.ts";
import {
  findExample,
  joinExamples,
  readManual,
} from "../../scripts/released/readme-programs.ts";
import { chromiumPath } from "../../scripts/testing/chromium.ts";
import { compile } from "../support/compiler.ts";
import { openChromium } from "../support/fixtures/chromium.ts";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";
import { followTutorial, readTutorial } from "../support/fixtures/tutorial.ts";

const BIN_DIR = join(ROOT, ".data/bin");
const { NODE_ENV: _, NODE_COMPILE_CACHE: __, ...inherited } = process.env;
const env = {
  ...inherited,
  npm_config_prefer_offline: "true",
  npm_config_audit: "false",
};
const systemPath = (process.env.PATH ?? "")
  .split(":")
  .filter((folder) => !folder.includes("node_modules"))
  .join(":");
/** The oldest supported peer dependencies run on the system's Node, and the newest on the project's Node. */
const SET_UPS = [
  {
    name: "oldest",
    peers: [
      "moleculer@0.14",
      "moleculer-repl@0.7",
      "moleculer-web@0.10",
      "mongodb@7.0",
      "amqplib@0.10",
      "mongoose@8",
    ],
    PATH: systemPath,
  },
  {
    name: "newest",
    peers: [
      "moleculer",
      "moleculer-repl",
      "moleculer-web",
      "mongodb",
      "amqplib",
      "mongoose@9",
    ],
    PATH: `${dirname(process.execPath)}:${systemPath}`,
  },
];
const run = async ({ folder, PATH = systemPath }, file, ...args) =>
  (await promisify(execFile)(file, args, { cwd: folder, env: { ...env, PATH } })).stdout;

const { apps, tarball, mongoUrl, client } = await setUp(async (defer) => {
  const scratch = mkdtempSync(join(tmpdir(), "backbone-"));
  defer(() => rmSync(scratch, { recursive: true, force: true }));
  // The library is built outside the checkout, so that other tests don't see the build.
  const staged = join(scratch, "staged");
  await buildLibrary(ROOT, join(staged, "dist"));
  for (const file of ["package.json", "README.md", "docs"])
    cpSync(join(ROOT, "mixins", file), join(staged, file), { recursive: true });
  const tarball = join(
    staged,
    (await run({ folder: staged }, "npm", "pack", "--ignore-scripts", "--silent")).trim(),
  );
  const apps = [];
  for (const { name, peers, PATH } of SET_UPS) {
    const app = { name, PATH, folder: join(scratch, name) };
    cpSync(join(ROOT, "examples/shop"), app.folder, { recursive: true });
    writeFileSync(join(app.folder, "package.json"), "{}");
    const install = async (...names) =>
      JSON.parse(await run(app, "npm", "install", "--json", ...names)).added;
    await install(...peers, "moleculer-db", "moleculer-db-adapter-mongo", "@types/node");
    apps.push({ ...app, added: await install(tarball) });
  }
  // The tests start their own MongoDB, because the example programs use the default database names.
  const mongod = await startMongod({
    dataDir: scratch,
    binDir: BIN_DIR,
    port: 28_300,
    forTests: true,
  });
  defer(() => mongod.stop());
  const client = new MongoClient(mongod.url);
  defer(() => client.close());
  return { apps, tarball, mongoUrl: mongod.url, client };
});
const [, newest] = apps;
const defer = deferPerTest();
const openPage = await setUp(openChromium);

const readme = readManual(join(ROOT, "mixins"));
const findReadmeExample = (text) => findExample(readme, text);
const program = findReadmeExample("await broker.start()");
const asCommonJs = (code) => {
  const lines = code.split("\n");
  const imports = lines.filter((line) => line.startsWith("import "));
  const requires = imports.map((line) =>
    line.replace(/^import (.*) from (".*");/, "const $1 = require($2);"),
  );
  return [
    ...requires,
    "(async () => {",
    ...lines.filter((line) => !imports.includes(line)),
    "})();",
  ].join("\n");
};
const collection = (service, name) => client.db(`app_${service}`).collection(name);

/**
 * Drops the programs' databases and creates a new RabbitMQ virtual host.
 * @returns a function that starts a program on these servers
 */
async function resetServers({ folder, PATH } = newest) {
  for (const service of ["orders", "shipping", "relay", "products", "mail", "stock"])
    await client.db(`app_${service}`).dropDatabase();
  const vhost = await createVhost();
  defer(vhost.dispose);
  return (args, more = {}, command = "node") => {
    const child = spawn(command, args, {
      cwd: folder,
      env: { ...env, PATH, MONGO_URL: mongoUrl, AMQP_URL: vhost.amqpUrl, ...more },
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (text) => {
        output += text;
      });
    const ended = once(child, "close").then(([code]) => code);
    const kill = () => child.kill("SIGKILL") && ended;
    defer(kill);
    const until = (condition) =>
      waitFor(condition, { message: () => output, deadlineMs: 90_000 });
    const type = (line) => child.stdin.write(`${line}\n`);
    return { output: () => output, ended, kill, until, type };
  };
}

describe("the library's package", () => {
  it("the tarball is under 1 MB, and installs at most five additional packages", () => {
    expect(statSync(tarball).size).toBeLessThan(1_000_000);
    for (const { added } of apps) expect(added - 1).toBeLessThanOrEqual(5);
  });

  it.each(["README.md", "mixins/README.md"])(
    "the install command in %s gives the library amqplib 2",
    async (page) => {
      const folder = mkdtempSync(join(newest.folder, "../install-"));
      const [commands] = /npm install \S+\.tgz.*/.exec(
        readFileSync(join(ROOT, page), "utf8"),
      );
      await run({ folder }, "sh", "-ec", commands.replace(/\S+\.tgz/, tarball));
      const query = '[name="@residents/backbone"] > #amqplib';
      const found = JSON.parse(await run({ folder }, "npm", "query", query));
      expect(found.map(({ version }) => version)).toEqual([
        expect.stringMatching(/^2\./),
      ]);
    },
  );

  it("the package includes the licences of its bundled dependencies", () => {
    const file = join(
      newest.folder,
      "node_modules/@residents/backbone/dist/LICENSES.txt",
    );
    for (const name of ["typebox", "uuid", "lit-html"])
      expect(readFileSync(file, "utf8")).toMatch(
        new RegExp(`^${name} \\d[^=]+Copyright`, "m"),
      );
  });

  it("the package passes publint and arethetypeswrong", async () => {
    const tool = (name, ...args) =>
      run(newest, process.execPath, join(ROOT, "node_modules/.bin", name), ...args).catch(
        ({ stdout, stderr }) => stdout + stderr,
      );
    expect(
      await tool("publint", "run", tarball, "--strict", "--level", "warning"),
    ).toContain("All good");
    expect(await tool("attw", tarball)).toContain("No problems found");
  });
});

describe.each(apps)("the README's program with the $name peer dependencies", (app) => {
  const { folder } = app;
  it("the README's examples type-check, with and without contracts", () => {
    const check = (name, files) => {
      const directory = join(folder, name);
      mkdirSync(directory);
      for (const [file, code] of Object.entries(files))
        writeFileSync(join(directory, file), code);
      const compilerOptions = {
        strict: true,
        module: "nodenext",
        target: "es2023",
        declaration: true,
        skipLibCheck: true,
        types: ["node"],
      };
      writeFileSync(
        join(directory, "tsconfig.json"),
        JSON.stringify({ compilerOptions }),
      );
      return compile(directory);
    };
    const untyped = `${program} ${app === newest ? findReadmeExample("shell.repl()").replace("process.env.AMQP_URL", '"TCP"') : ""}
      broker.createService({ name: "x", mixins: [outboxMixin()], actions: { y(ctx) {
        // @ts-expect-error: tx has a type
        return this.transaction(ctx, async (tx) => tx.publis("a.b", {}));
      } } });
      // @ts-expect-error: options have a type
      backbone({ mongoUrl: "", amqpUrl: "", prefetch: "many" });
      type Tx = import("@residents/backbone").Tx;
      (await import("@residents/backbone")).jobsMixin({ kinds: [{
        kind: "ship",
        async run({ data }: { data: { sku: string } }) { return async (tx: Tx) => tx.publish("a.b", data); },
      }] });`;
    expect(
      check("plain", {
        "a.mts": untyped,
        "b.cts": asCommonJs(program).replaceAll(
          /^const (\{.*\}) = require\((.*)\);/gm,
          "import $1 from $2;",
        ),
      }),
    ).toBe("");
    const jobs = readFileSync(join(ROOT, "test/support/typed-jobs.txt"), "utf8");
    expect(check("jobs", { "a.mts": findReadmeExample("jobKind<"), "b.mts": jobs })).toBe(
      "",
    );
    expect(check("ids", { "a.mts": findReadmeExample("collection<Order>") })).toBe("");
    const typed = `${findReadmeExample("defineContract")}
      import { ServiceBroker } from "moleculer";
      import { consumerMixin } from "@residents/backbone";
      new ServiceBroker({}).createService({ name: "orders", mixins: [consumerMixin()], consumes: {
        async "order.placed"({ payload }, tx) {
          tx.publish("order.placed", { sku: payload.sku, count: payload.count + 1 });
          // @ts-expect-error: count is missing
          tx.publish("order.placed", { sku: payload.sku });
          // @ts-expect-error: no such field
          payload.colour;
        },
      } });`;
    expect(check("typed", { "a.mts": typed })).toBe("");
    const adopted = `${findReadmeExample("backbone/service-types")}
      import { Service, ServiceBroker } from "moleculer";
      import mongoose from "mongoose";
      import { mongooseTransactions } from "@residents/backbone/mongoose";
      class Orders extends Service {
        constructor(broker: ServiceBroker) {
          super(broker);
          this.parseServiceSchema({ name: "orders", mixins: [consumerMixin()], consumes: {
            // @ts-expect-error: tx has a type
            "a.b": (event, tx) => tx.publis(event.eventId),
          } });
        }
        place(ctx: Context): Promise<string> {
          return this.transaction(ctx, async (tx) => tx.publish("a.b", {}));
        }
      }
      const broker = new ServiceBroker({ middlewares: [mongooseTransactions(mongoose)] });
      broker.createService(shipping);
      new Orders(broker);
      broker.createService({ name: "bulk", mixins: [consumerMixin()], consumes: {
        "a.b": { async handleAll([{ event, tx }]) { tx.publish("c.d", { id: event.eventId }); } },
        "c.d": { handle() {}, onDeadLetter: (_, tx, { error }) => tx.publish("e.f", { code: error.code }) },
      }, actions: { a(ctx) { return this.transaction(ctx, async () => 1, { group: "all", retry: true }); } } });`;
    expect(check("adopted", { "a.mts": adopted, "b.cts": adopted })).toBe("");
  });

  const withTransporter = program.replace(
    "  middlewares:",
    "  transporter: { type: 'AMQP', options: { url: process.env.AMQP_URL } },\n  middlewares:",
  );

  it.each([
    ["as an ES module", "program.mjs", program],
    ["as CommonJS", "program.cjs", asCommonJs(program)],
    ["with a transporter", "cluster.mjs", withTransporter],
  ])("the program ships an order when run %s", async (_, file, code) => {
    writeFileSync(join(folder, file), code);
    const started = (await resetServers(app))([file]);
    await started.until(() =>
      collection("shipping", "shipments").countDocuments({ sku: "A-1" }),
    );
    expect(started.output()).not.toMatch(/WARN|ERROR/);
  });

  it("the README's later examples also run: moleculer-db service, job, contract and test", async () => {
    writeFileSync(join(folder, "all.mjs"), joinExamples(readme));
    const started = (await resetServers(app))(["all.mjs"]);
    expect([await started.ended, started.output()]).toEqual([
      0,
      expect.stringContaining("mail for A-1"),
    ]);
    expect(started.output()).toContain("found Lamp");
    expect(
      await collection("products", "outbox").countDocuments({
        eventType: "product.created",
      }),
    ).toBe(1);
  });

  it("the test of the packaged manual's order process passes in Jest's CommonJS mode, and Jest exits", async () => {
    const page = readFileSync(
      join(folder, "node_modules/@residents/backbone/docs/order-process.md"),
      "utf8",
    );
    writeFileSync(join(folder, "shop.cjs"), findExample(page, "onDeadLetter"));
    writeFileSync(join(folder, "shop.test.cjs"), findExample(page, "isolate("));
    const jest = join(ROOT, "node_modules/jest/bin/jest.js");
    const started = (await resetServers(app))([jest, "shop.test"], { NODE_OPTIONS: "" });
    expect([await started.ended, started.output()]).toEqual([
      0,
      expect.stringContaining("3 passed"),
    ]);
  });

  it("the library's guarantees hold for Mongoose models, with and without moleculer-db", async () => {
    cpSync(join(ROOT, "test/support/mongoose-program.mjs"), join(folder, "models.mjs"));
    const started = (await resetServers(app))(["--test-reporter=tap", "models.mjs"], {
      OTHER_MONGO_URL: testServers().mongoUrl,
    });
    await started.until(() => started.output().includes("# fail"));
    const passed = /^# Subtest: .*\nok .*\n(?: {2}.*\n)*/gm;
    expect([await started.ended, started.output().replace(passed, "")]).toEqual([
      0,
      expect.stringMatching(/# pass [1-9]\d+\n# fail 0/),
    ]);
  });

  it("the REPL commands work from a node that doesn't use the library's middleware", async () => {
    const start = await resetServers(app);
    const transporter = "  transporter: process.env.AMQP_URL,\n  middlewares:";
    writeFileSync(
      join(folder, "node.mjs"),
      program.replace("  middlewares:", transporter),
    );
    let code = findReadmeExample("shell.repl()").replace(
      "shell.repl()",
      'await shell.waitForServices(["relay", "shipping"]); shell.repl()',
    );
    if (app.name === "oldest") code = code.replace(/replOptions.*0\.14: (.*)/, "$1");
    writeFileSync(
      join(folder, "shell.mjs"),
      `import { ServiceBroker } from "moleculer";\n${code}`,
    );
    start(["node.mjs"]);
    // Sets HOME to a temporary folder, because moleculer-repl writes its history there.
    const shell = start(["shell.mjs"], { HOME: folder });
    await shell.until(() => shell.output().includes("mol $"));
    for (const [line, answer] of [
      ["queues shipping", /shipping\.q +\d +\d/],
      ["outbox", /orders +\d +0 +0/],
      ["relay", /state +(holder|standby)/],
      ["dlq list --consumer shipping", /No dead letters\./],
      ["dlq show shipping:1 --json", /DEAD_LETTER_NOT_FOUND/],
    ]) {
      shell.type(line);
      await shell.until(() => answer.test(shell.output()));
    }
  });

  it.each(["", "?replicaSet=rs0"])(
    'the program exits and explains the fix when MongoDB is a standalone server (URL query: "%s")',
    async (query) => {
      const [port, dbPath] = [
        await findFreePort(28_350),
        mkdtempSync(join(folder, "standalone-")),
      ];
      const mongod = spawn(
        await findMongod(BIN_DIR),
        ["--bind_ip", "127.0.0.1", "--port", String(port), "--dbpath", dbPath],
        { stdio: "ignore" },
      );
      defer(() => mongod.kill("SIGKILL") && once(mongod, "exit"));
      writeFileSync(join(folder, "program.mjs"), program);
      const started = (await resetServers(app))(["program.mjs"], {
        MONGO_URL: `mongodb://127.0.0.1:${port}/${query}`,
      });
      await started.until(() => /standalone server.*--replSet/.test(started.output()));
      expect(await started.ended).toBe(1);
    },
  );
});

describe.each(apps)(
  "the example applications with the $name peer dependencies",
  (app) => {
    /**
     * Starts an example application with moleculer-runner.
     * @param stored for each collection, a document that the application had before it adopted the library
     */
    async function startExample(name, stored = {}) {
      const folder = join(app.folder, name);
      cpSync(join(ROOT, "examples", name), folder, { recursive: true });
      const isTyped = name === "typescript";
      if (isTyped)
        await run({ ...newest, folder }, join(ROOT, "node_modules/.bin/tsc")).catch(
          ({ stdout }) => Promise.reject(new Error(stdout)),
        );
      await client.db(name).dropDatabase();
      for (const [collection, document] of Object.entries(stored))
        await client.db(name).collection(collection).insertOne(document);
      const start = await resetServers({
        ...app,
        folder: join(folder, isTyped ? "dist" : ""),
      });
      const started = start(
        [join(app.folder, "node_modules/.bin/moleculer-runner"), "services"],
        {
          PORT: "0",
          CONSOLE_PASSWORD: "tea",
          MANAGEMENT_URL: testServers().managementUrl,
        },
      );
      await started.until(() => /started successfully|Error/.test(started.output()));
      expect(started.output()).not.toMatch(/WARN|Error/);
      const [url] = /http:\/\/127\.0\.0\.1:\d+/.exec(started.output());
      const api = (path, body) =>
        fetch(
          `${url}/api/${path}`,
          body && {
            method: "POST",
            headers: { "content-type": "application/json" },
            body: JSON.stringify(body),
          },
        ).then((answer) => answer.json());
      return { ...started, url, api };
    }

    it("the forum example counts a reply to an existing topic, and its console replays dead letters", async () => {
      const { api, until, url } = await startExample("forum", {
        topics: { _id: "tea", replies: 4 },
        inbox: { text: "Hello" },
      });
      for (const topicId of ["tea", "milk", "milk"]) await api("replies", { topicId });
      await until(async () => (await api("topics/tea")).replies === 5);
      expect((await fetch(`${url}/health`)).status).toBe(200);
      expect((await fetch(`${url}/console`)).status).toBe(401);
      if (!chromiumPath()) return;

      await until(
        async () =>
          (await client
            .db("forum")
            .collection("backbone_dead_letters")
            .countDocuments()) === 2,
      );
      const page = await openPage({
        httpCredentials: { username: "admin", password: "tea" },
      });
      page.on("dialog", (dialog) => dialog.accept());
      await page.goto(`${url}/console`);
      for (const [name, text] of [
        ["Overview", "2 dead letters"],
        ["Queues", "topics.retry.1s"],
        ["Outboxes", "replies"],
        ["Stale bindings", "Remove the bindings"],
        ["Dead letters", "There is no topic milk."],
        ["reply.created", "Save the change"],
        ["Overview", "RangeError"],
        ["RangeError", "Replay all open ones"],
      ]) {
        await page.getByRole("link", { name, exact: true }).first().click();
        await page.getByText(text).filter({ visible: true }).first().waitFor();
      }
      await api("topics", { _id: "milk" });
      await page.getByRole("button", { name: "Replay all open ones" }).click();
      await until(async () => (await api("topics/milk")).replies === 2);
    });

    it("the blog example counts simultaneous likes of an existing post", async () => {
      const posts = { title: "Tea", likes: 2 };
      const { api, until } = await startExample("blog", { posts });
      await Promise.all([1, 2, 3].map(() => api("likes", { post: posts._id })));
      await until(async () => (await api(`posts/${posts._id}`)).likes === 5);
    });

    it("the TypeScript example compiles, and creates a stock record for a new product", async () => {
      const { api, until } = await startExample("typescript");
      await api("products", { name: "Tea" });
      expect(await until(async () => (await api("stock"))[0])).toMatchObject({
        name: "Tea",
        count: 0,
      });
    });
  },
);

describe("the tutorial", () => {
  const blocks = readTutorial();

  it("the tutorial's code blocks equal the files in examples/tutorial", () => {
    const folder = join(ROOT, "examples/tutorial");
    const files = globSync("**/*.*", { cwd: folder }).map((file) => [
      file,
      readFileSync(join(folder, file), "utf8"),
    ]);
    const shown = blocks.flatMap(({ file, text }) => (file ? [[file, text]] : []));
    expect(Object.fromEntries(shown)).toEqual(Object.fromEntries(files));
  });

  // Both runs share one folder, so that the packages are downloaded only once. npm installs the newest versions in
  // their ranges.
  it.each(apps)(
    "following the tutorial gives the documented results, on the Node version of the $name setup",
    async ({ PATH }) => {
      const folder = join(newest.folder, "../tutorial");
      mkdirSync(folder, { recursive: true });
      cpSync(tarball, join(folder, basename(tarball)));
      for (const generatedFolder of ["services", "test", "dist"])
        rmSync(join(folder, generatedFolder), { recursive: true, force: true });
      const start = await resetServers({ folder, PATH });
      const more = {
        npm_config_prefer_offline: "false",
        npm_config_update_notifier: "false",
        NODE_OPTIONS: "",
      };
      await followTutorial(blocks, folder, (line) => start(["-c", line], more, "bash"));
    },
  );
});

describe("the shop example", () => {
  it("the dead-letter example corrects and replays a dead letter", async () => {
    const started = (await resetServers())(["dead-letter.mjs"]);
    expect([await started.ended, started.output()]).toEqual([
      0,
      expect.stringContaining("Dead after 6 attempts: a1 is not in the warehouse."),
    ]);
    expect(started.output()).toContain(
      "The letter is resolved. Shipments of the order: 1.",
    );
  });

  it("each order is placed and shipped exactly once, although the process is killed three times under load", async () => {
    const start = await resetServers();
    const total = 1_500;
    const count = (service, name) => collection(service, name).countDocuments();
    const kills = [
      () => count("orders", "orders"),
      () => count("shipping", "shipments"),
      () => count("shipping", "shipments"),
    ];
    for (const progress of kills) {
      const before = await progress();
      const started = start(["load.mjs", String(total)]);
      await started.until(async () => (await progress()) > before || before === total);
      await started.kill();
    }
    const last = start(["load.mjs", String(total)]);
    expect([await last.ended, last.output()]).toEqual([
      0,
      expect.stringContaining(`shipped ${total}`),
    ]);
    const skus = async (service, name) =>
      (await collection(service, name).find().toArray()).map(({ sku }) => sku).sort();
    const expectedSkus = Array.from(
      { length: total },
      (_, number) => `A-${number}`,
    ).sort();
    expect(await skus("orders", "orders")).toEqual(expectedSkus);
    expect(await skus("shipping", "shipments")).toEqual(expectedSkus);
  });
});

/** Tests the options and settings of `npm run dev`, `npm run service` and a bare moleculer-runner. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, jest } from "@jest/globals";
import { addRunningSettings } from "../../../cli/installation/running-settings.ts";
import { toAddress } from "../../../cli/supervisor/banner.ts";
import {
  parseDevOptions,
  warnOfUnloadedServices,
} from "../../../cli/supervisor/development.ts";
import { spawnIdleProcess } from "../../support/fixtures/idle-process.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

function capturePrinted() {
  const lines = [];
  const log = jest.spyOn(console, "log").mockImplementation((line) => lines.push(line));
  defer(() => log.mockRestore());
  return lines;
}

it.each([
  ["--watch --repl", { watch: true, repl: true, inspectorPort: undefined }],
  ["tickets --inspect", { positionals: ["tickets"], inspectorPort: 9229 }],
  ["--inspect=9300", { inspectorPort: 9300 }],
  ["--without tickets,ai --without=search", { without: ["tickets", "ai", "search"] }],
])("the arguments %s give %j", (args, options) => {
  expect(parseDevOptions(args.split(" "))).toMatchObject(options);
});

it("an unknown option is an error that names the known ones", () => {
  expect(() => parseDevOptions(["--hot"])).toThrow(
    "There is no option --hot; remedy: use --repl",
  );
});

it("a service file that is not named after its folder causes a warning", () => {
  const root = newFolder(defer);
  mkdirSync(join(root, "services/greeter"), { recursive: true });
  for (const file of ["greeter/greeter.service.ts", "math.service.js"])
    writeFileSync(join(root, "services", file), "");
  const lines = capturePrinted();
  warnOfUnloadedServices(root);
  expect(lines).toEqual([
    "! services/math.service.js is not loaded; remedy: move it to services/math/math.service.ts",
  ]);
});

it.each([
  ["mongodb://ann:s3cret@a:1,b:2/?tlsCertificateKeyFilePassword=x", "mongodb://a:1,b:2"],
  ["http://residents:s3cret@127.0.0.1:15672", "http://127.0.0.1:15672"],
])("the banner shows %s as %s", (url, address) => {
  expect(toAddress(url)).toBe(address);
});

describe("the settings of a bare moleculer-runner", () => {
  const urls = {
    mongoUrl: "mongodb://m",
    amqpUrl: "amqp://a",
    transporterUrl: "amqp://t",
  };

  /** Returns a checkout whose run.json names a living process that looks like `npm start`. */
  async function createCheckout(fields = {}) {
    const root = newFolder(defer);
    const supervisor = await spawnIdleProcess(defer, "commands/start.ts");
    mkdirSync(join(root, "data"));
    writeFileSync(join(root, ".env"), "DATA_DIR=data\nNODE_ID=app\nLOG_LEVEL=warn\n");
    const runFile = {
      ...urls,
      optionalServices: [],
      nodeSettings: { PORT: "3001" },
      pids: { supervisor },
      ...fields,
    };
    writeFileSync(join(root, "data/run.json"), JSON.stringify(runFile));
    return root;
  }

  it("come from the running start and its .env, except for the node's id", async () => {
    expect(addRunningSettings({ LOG_LEVEL: "debug" }, await createCheckout())).toEqual({
      MONGO_URL: "mongodb://m",
      AMQP_URL: "amqp://a",
      TRANSPORTER_URL: "amqp://t",
      OPTIONAL_SERVICES: "none",
      DATA_DIR: "data",
      LOG_LEVEL: "debug",
      PORT: "3001",
      METRICS_PORT: "0",
    });
  });

  it.each([
    [{ NODE_ENV: "production" }, {}],
    [{ NODE_ENV: "test" }, {}],
    [{ AMQP_URL: "amqp://other" }, {}],
    [{ MONGO_URL_FILE: "/run/secrets/mongo" }, {}],
    [{}, { pids: { supervisor: 0 } }],
    [{}, { nodeSettings: undefined }],
  ])("stay %j if run.json has %j", async (variables, fields) => {
    expect(addRunningSettings(variables, await createCheckout(fields))).toEqual(
      variables,
    );
  });
});

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import * as moleculer from "moleculer";
import { settled } from "#backbone/testing";
import * as library from "../../../mixins/index.ts";
import { ROOT } from "../../../proof/world/root.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

it("the program of the front page stores a fault, and gives the caretaker one task", async () => {
  const { options, all } = await libraryGround(defer);
  const [, program] = /```js\n(.*?)```/s.exec(
    readFileSync(join(ROOT, "README.md"), "utf8"),
  );
  // Only the databases' names and the log differ, because tests share the servers and the process.
  const modules = {
    moleculer: {
      ServiceBroker: class extends moleculer.ServiceBroker {
        constructor(own) {
          super({ ...own, logger: false, skipProcessEventRegistration: true });
          defer(() => this.stop());
        }
      },
    },
    "@residents/backbone": {
      ...library,
      backbone: (own) => library.backbone({ ...own, database: options.database }),
    },
  };
  const body = program.replace(/^import (.+) from (".+");$/gm, "const $1 = modules[$2];");
  const run = new Function(
    "modules",
    "process",
    `return (async () => { ${body} return broker; })()`,
  );
  await settled(
    await run(modules, {
      env: { MONGO_URL: options.mongoUrl, AMQP_URL: options.amqpUrl },
    }),
  );
  expect(await all("repairs", "faults")).toMatchObject([{ title: "Blocked drain" }]);
  expect(await all("caretaker", "tasks")).toMatchObject([{ title: "Blocked drain" }]);
});

/** Tests that jobs and event handlers end before the `stopped` hooks of their services run. */
import { setTimeout as delay } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin } from "#backbone";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

it.each([
  ["the broker stops", (broker) => broker.stop(), ["letters stopped", "printer stopped"]],
  [
    "only the service is destroyed",
    (broker) => broker.destroyService("letters"),
    ["letters stopped"],
  ],
])(
  "when %s, running work ends first, and `stopped` can still use a transaction",
  async (_, stop, hooks) => {
    const ground = await libraryGround(defer);
    const log = [];
    const mayEnd = Promise.withResolvers();
    const print = async (what) => {
      log.push(`${what} began`);
      await mayEnd.promise;
      await broker.call("printer.print", { what });
    };
    const letters = {
      name: "letters",
      mixins: [
        consumerMixin(),
        jobsMixin({
          kinds: [{ kind: "print", run: () => print("job"), retryAfter: () => null }],
        }),
      ],
      consumes: { "letter.asked": () => print("handler") },
      async stopped() {
        log.push("letters stopped");
        await this.transaction(null, (tx) => tx.collection("farewells").insertOne({}));
      },
    };
    const printer = {
      name: "printer",
      actions: { print: ({ params }) => void log.push(`${params.what} printed`) },
      stopped: () => void log.push("printer stopped"),
    };
    const broker = await ground.start([letters, printer]);
    await broker.getLocalService("letters").transaction(null, async (tx) => {
      await tx.schedule({ kind: "print" });
      tx.publish("letter.asked", {});
    });
    await waitFor(() => log.length === 2, { message: "the job and the handler" });

    const stopped = stop(broker);
    // The pause gives the hooks time to run too early.
    await delay(200);
    mayEnd.resolve();
    await stopped;

    expect([log.slice(2, 4).sort(), log.slice(4).sort()]).toEqual([
      ["handler printed", "job printed"],
      hooks,
    ]);
    for (const [name, count] of [
      ["farewells", 1],
      ["inbox", 1],
      ["jobs", 0],
      ["backbone.failed_jobs", 0],
    ])
      expect([name, (await ground.all("letters", name)).length]).toEqual([name, count]);
  },
);

/**
 * Tests that a node of the last release's library can run next to a current node, as during an upgrade. The test is skipped
 * without the git history.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it } from "@jest/globals";
import * as today from "#backbone";
import { checkHealth } from "#backbone/operations";
import { extractLastRelease, hasLastRelease } from "#harness/releases";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

function loadLibrary() {
  const folder = mkdtempSync(join(tmpdir(), "residents-library-"));
  defer(() => rmSync(folder, { recursive: true }));
  extractLastRelease(folder, ["mixins"]);
  return import(pathToFileURL(join(folder, "mixins/index.ts")).href);
}

(hasLastRelease() ? it : it.skip)(
  "the last release shares a queue and jobs with the current one, without a false alarm",
  async () => {
    const [ground, earlier] = [await libraryGround(defer), await loadLibrary()];
    const long = Promise.withResolvers();
    const options = { ...ground.options, prefetch: 1, relayOptions: { leaseMs: 500 } };
    const start = (library, services, relay, cluster = {}) =>
      ground.start(
        services,
        {},
        { middlewares: [library.backbone({ ...options, relay })], ...cluster },
      );
    const shipping = (library, by) => ({
      name: "shipping",
      mixins: [library.consumerMixin()],
      consumes: {
        "order.placed": ({ payload }, tx) =>
          tx.collection("shipments").insertOne({ ...payload, by }),
      },
    });
    const reports = {
      name: "reports",
      mixins: [
        earlier.jobsMixin({ kinds: [{ kind: "render", run: () => long.promise }] }),
      ],
    };
    const cluster = { transporter: "Fake", namespace: ground.options.database("bus") };
    const node = await start(today, [shipping(today, "today")], true, cluster);
    const old = await start(earlier, [shipping(earlier, "earlier")], false, cluster);
    // This node has no transporter, so the others know of it only through its job leases.
    const worker = await start(earlier, [reports], false);
    defer(() => long.resolve());
    const transact = (broker, name, work) =>
      broker.getLocalService(name).transaction(null, work);
    for (let n = 0; n < 6; n++)
      await transact(worker, "reports", (tx) =>
        tx.schedule({ kind: "render", key: `${n}`, data: {} }),
      );
    for (let n = 0; n < 20; n++)
      await transact(n % 2 ? node : old, "shipping", async (tx) =>
        tx.publish("order.placed", { n }),
      );
    await waitFor(async () => (await ground.all("shipping", "inbox")).length === 20, {
      message: "all orders",
    });
    const shipments = await ground.all("shipping", "shipments");
    expect([shipments.length, new Set(shipments.map(({ by }) => by)).size]).toEqual([
      20, 2,
    ]);

    // Creates a real stall. It begins later than a false alarm would and takes as long to be reported, so any false
    // alarm has appeared by then.
    const writer = await start(
      today,
      [{ name: "printing", mixins: [today.outboxMixin()] }],
      false,
    );
    await transact(writer, "printing", (tx) => tx.schedule({ kind: "print" }));
    const problems = await waitFor(
      async () => {
        const { problems } = await checkHealth(node);
        return problems.some(({ subject }) => subject === "printing") && problems;
      },
      { message: "the real stall" },
    );
    const alarms = problems.filter(({ code }) => code !== "jobs_waiting");
    expect(alarms).toMatchObject([{ code: "jobs_unclaimed", subject: "printing" }]);
  },
);

/** Tests the library's REPL commands, run on a node that has neither services nor the backbone middleware. */
import { describe, expect, it } from "@jest/globals";
import { consumerMixin, outboxMixin } from "#backbone";
import { replCommands } from "#backbone/repl";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const orders = {
  name: "orders",
  mixins: [outboxMixin()],
  actions: {
    place(ctx) {
      return this.transaction(ctx, async (tx) => tx.publish("order.placed", ctx.params));
    },
  },
};
const consumer = (name, more = {}) => ({
  name,
  ...more,
  mixins: [consumerMixin()],
  consumes: {
    async "order.placed"({ payload }, tx) {
      if (payload.sku === "bad") throw new Error("No such article.");
      await tx.collection("done").insertOne(payload);
    },
  },
});

const { ground, main, other, shell } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const transporter = "Fake";
  const main = await ground.start(
    [orders, consumer("shipping", { version: 2 })],
    {},
    { transporter },
  );
  const other = await ground.start(
    [consumer("gift_wrap", { whilePaused: "Nothing is wrapped." })],
    { relay: false },
    { transporter },
  );
  const shell = await ground.start([], {}, { transporter, middlewares: [] });
  await shell.waitForServices(["orders", "v2.shipping", "gift_wrap", "relay"], 0, 20);
  await main.call("orders.place", { sku: "bad" });
  await waitForDeadLetter(main, "v2.shipping");
  await waitForDeadLetter(other, "gift_wrap");
  await ground.settled();
  return { ground, main, other, shell };
});

/**
 * Runs a REPL command. `line` has the command and its arguments, and `options` its flags.
 * @returns the printed output
 */
async function runCommand(line, options = {}, { on = shell, meta = undefined } = {}) {
  const [name, first, id] = line.split(" ");
  let printed = "";
  const print = (text) => {
    printed += text;
  };
  await replCommands({ print, meta })
    .find(({ completable }) => completable.name === name)
    .action(on, { options, verb: first, service: first, pattern: first, id, kind: id });
  return printed;
}
const runJsonCommand = async (line, options = {}) =>
  JSON.parse(await runCommand(line, { ...options, json: true }));
const findDeadLetterId = async (consumer) =>
  (await runJsonCommand("dlq list", { consumer })).items[0].id;

describe("the library's REPL commands", () => {
  it("the command `queues` lists the queues of all nodes, even if the REPL's node doesn't use the library's middleware", async () => {
    const { items } = await runJsonCommand("queues");
    expect(items.map(({ name }) => name)).toEqual([
      "parked.dlq",
      ...["gift_wrap", "shipping"].flatMap((service) =>
        ["dlq", "q", "retry.0.05s", "retry.0.1s"].map((queue) => `${service}.${queue}`),
      ),
    ]);
    expect(await runCommand("queues shipping", {}, { on: other })).toMatch(
      /^shipping\.q +0 +1$/m,
    );
  });

  it("the commands `relay` and `outbox` show the active relay and each service's outbox", async () => {
    expect(await runJsonCommand("relay")).toMatchObject({ nodeId: main.nodeID });
    expect(await runJsonCommand("outbox")).toMatchObject({
      items: ["gift_wrap", "orders", "shipping"].map((service) => ({
        service,
        pending: 0,
      })),
      unavailable: [],
    });
    expect(await runCommand("outbox failed")).toBe("All events can be published.");
    expect(await runCommand("outbox republish", { from: "1h", dryRun: true })).toMatch(
      /^orders +1 +0$/m,
    );
  });

  it("the commands `dlq list` and `dlq groups` combine the dead letters of all services", async () => {
    const first = await runJsonCommand("dlq list", { limit: 1 });
    const second = await runJsonCommand("dlq list", {
      limit: 1,
      cursor: first.nextCursor,
    });
    expect(
      [...first.items, ...second.items].map(({ consumer }) => consumer).sort(),
    ).toEqual(["gift_wrap", "shipping"]);
    expect(second.nextCursor).toBeNull();
    expect((await runJsonCommand("dlq groups")).items).toMatchObject([
      { count: 1 },
      { count: 1 },
    ]);
  });

  it("the command `dlq edit` changes one field, keeps strings as strings, and explains invalid options", async () => {
    const id = await findDeadLetterId("gift_wrap");
    const edit = (options) => runCommand(`dlq edit ${id}`, options);
    await edit({ field: "lines", jsonValue: '[{"count":1,"note":"a"}]' });
    await edit({ field: "lines.0.count", jsonValue: "2" });
    expect(await edit({ field: "lines.0.note", value: "007" })).toContain(
      'lines.0.note was "a", and is "007" now.',
    );
    for (const [options, expectedMessage] of [
      [{ field: "lines.0.count", value: "3" }, "needs --json-value"],
      [{ field: "lines.0.count", jsonValue: "three" }, "must be JSON"],
      [{ field: "lines.1", jsonValue: "{}" }, "no place for lines.1"],
      [{ field: "__proto__.sku", value: "x" }, "no place"],
      [{ field: "sku.size", value: "x" }, "no place"],
      [{ field: "sku" }, "either --value or --json-value"],
      [{ field: "sku", value: "x", payload: "{}" }, "or else --field"],
    ])
      expect(await edit(options)).toContain(expectedMessage);
    expect((await runJsonCommand(`dlq show ${id}`)).payload).toEqual({
      sku: "bad",
      lines: [{ count: 2, note: "007" }],
    });
  });

  it("each of two concurrent `dlq edit` commands either saves its change or reports an error", async () => {
    const id = await findDeadLetterId("gift_wrap");
    const outputs = await Promise.all(
      ["a", "b"].map((field) => runCommand(`dlq edit ${id}`, { field, value: "x" })),
    );
    const { payload } = await runJsonCommand(`dlq show ${id}`);
    expect(outputs.map((text) => !text.startsWith("Error"))).toEqual([
      "a" in payload,
      "b" in payload,
    ]);
  });

  it("the command `event-types` lists the event types with their publishers and consumers", async () => {
    await main.backbone.reports.beat();
    expect(await runCommand("event-types order.*")).toMatch(
      /^order\.placed +\d +orders +gift_wrap shipping$/m,
    );
    expect(await runCommand("event-types order")).toContain(
      "No event type matches order.",
    );
  });

  it("an operator can edit, dry-run and replay a dead letter", async () => {
    const id = await findDeadLetterId("shipping");
    expect(await runCommand(`dlq show ${id}`)).toContain("No such article.");
    await runCommand(`dlq edit ${id}`, { payload: '{"sku":"A-1"}' });
    expect(await runCommand(`dlq dry-run ${id}`)).toMatch(/^allowed +yes$/m);
    await runCommand(`dlq replay ${id}`);
    await ground.settled();
    expect(await ground.all("shipping", "done")).toMatchObject([{ sku: "A-1" }]);
  });

  it("an operator can pause a consumer, see its waiting events, and resume it", async () => {
    expect(await runCommand("pause shipping", { reason: "Broken." })).toMatch(
      /^The consumer of shipping is paused by operator:\S+ Broken\.$/,
    );
    await main.call("orders.place", { sku: "B-2" });
    await waitFor(
      async () => /^shipping\.q +1 +0 +paused$/m.test(await runCommand("queues")),
      {
        message: "the event in its queue",
      },
    );
    expect((await main.call("relay.flow")).queues).toMatchObject([
      { pause: null },
      { waiting: 1, pause: { reason: "Broken." } },
    ]);
    expect(await runCommand("pauses")).toMatch(
      /^shipping +- +[\d :-]+ - +operator.+Broken\.$/m,
    );
    expect(await runCommand("resume shipping")).toBe(
      "The consumer of shipping is resumed.",
    );
    await ground.settled();
    expect(await ground.all("shipping", "done")).toHaveLength(2);
  });

  it("the audit records who discarded and restored a dead letter", async () => {
    const id = await findDeadLetterId("gift_wrap");
    await runCommand(`dlq discard ${id}`, { reason: "a test" });
    await runCommand(`dlq restore ${id}`, {}, { meta: { user: { id: "ada" } } });
    expect((await runJsonCommand(`dlq audit ${id}`)).items.slice(0, 2)).toMatchObject([
      { step: "restored", actorId: "ada" },
      { step: "discarded", actorId: expect.stringMatching(/^operator:./) },
    ]);
  });

  it.each([
    ["dlq show", {}, "dlq show needs the id of a dead letter"],
    ["dlq replay", { consumer: "shipping" }, "operationsService()"],
    ["pause gift_wrap", {}, "While it is paused: Nothing is wrapped."],
    ["jobs run", { service: "shipping", kind: "mail" }, "The schedule mail of shipping"],
    ["pause shipping", {}, "pause needs --reason"],
    ["pause shipping mail", { reason: "x" }, "shipping has no kind of job mail"],
    ["resume gift_wrap", {}, "is not paused"],
    ["retire shipping", {}, "A node still runs shipping"],
    ["retire shiping", {}, "The record has no service named shiping."],
    ["dlq burn", {}, "dlq has no verb burn"],
    ["dlq list", { consumer: "orders" }, "A consumer named orders was not found."],
    ["dlq list", { status: "lost" }, "/status"],
    [
      "outbox failed",
      { service: "x" },
      "A service with an outbox named x was not found.",
    ],
  ])(
    "the command `%s` with the invalid arguments %j explains the mistake",
    async (line, options, expectedMessage) => {
      expect(await runCommand(line, options)).toContain(expectedMessage);
    },
  );

  it("reports a stopped service as not responding, and still shows its queue", async () => {
    await other.stop();
    await waitFor(
      async () => (await runCommand("dlq list")).includes("No answer from: gift_wrap."),
      { message: "the gap" },
    );
    await waitFor(
      async () =>
        /^gift_wrap\.q +0 +0 +nobody consumes$/m.test(await runCommand("queues")),
      { message: "no consumer" },
    );
  });
});

/** Tests the library's REPL commands, run on a node that has neither services nor the backbone middleware. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { newId } from "#backbone/basics";
import { defineContract, event } from "#backbone/contracts";
import { replCommands } from "#backbone/repl";
import { waitFor } from "#harness/waits";
import { findRequestRows } from "../../../mixins/outbox/find-rows.ts";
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
    .action(on, {
      options,
      verb: first,
      service: first,
      pattern: first,
      id: id ?? (/^(event|request)$/.test(name) ? first : undefined),
      kind: id,
    });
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

const SECRET = "for your eyes only";
const HOUR_MS = 3_600_000;
const reminded = [];
const slowRun = Promise.withResolvers();
const shopContracts = [
  defineContract({
    service: "shop",
    consumes: ["shipment.failed"],
    events: {
      "order.placed": event({}),
      "order.followed_up": event({}),
      "note.sent": event(
        { userId: Type.String(), text: Type.String() },
        { personal: { of: "userId", blank: { text: "" }, confidential: true } },
      ),
    },
  }),
  defineContract({
    service: "international_shipping",
    consumes: ["order.placed"],
    events: { "shipment.failed": event({}) },
  }),
  defineContract({ service: "mail", consumes: ["note.sent", "order.*"], events: {} }),
];
const shopServices = [
  {
    name: "shop",
    mixins: [
      consumerMixin(),
      jobsMixin({
        kinds: [
          {
            kind: "remind",
            run: ({ data }) => reminded.push(data),
            giveUp: () => reminded.push("gave up"),
          },
          { kind: "slow", run: () => slowRun.promise },
        ],
      }),
    ],
    consumes: {
      "shipment.failed": (_, tx) =>
        tx.publish("note.sent", { userId: "ann", text: SECRET }),
    },
    actions: {
      place(ctx) {
        return this.transaction(ctx, async (tx) => ({
          placed: tx.publish("order.placed", {}),
          delayed: tx.publish(
            "note.sent",
            { userId: "ann", text: SECRET },
            { dueAt: "2099-01-01" },
          ),
        }));
      },
    },
  },
  {
    name: "international_shipping",
    mixins: [consumerMixin()],
    consumes: {
      "order.placed": {
        handle() {
          throw Object.assign(new Error("No address."), {
            code: "ADDRESS_OUTSIDE_DELIVERY_AREA",
          });
        },
        onDeadLetter: (_, tx) => tx.publish("shipment.failed", {}),
      },
    },
  },
];

// Both subjects share a second cluster. The service `mail` has its own node, and shares the database of `shop`.
const shop = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  defer(() => slowRun.resolve());
  const options = {
    contracts: shopContracts,
    database: (service) => ground.options.database(service === "mail" ? "shop" : service),
  };
  const cluster = { transporter: "Fake", namespace: "shop" };
  const main = await ground.start(shopServices, options, cluster);
  const consumes = { "note.sent"() {}, "order.*"() {} };
  const mail = await ground.start(
    [{ name: "mail", mixins: [consumerMixin()], consumes }],
    { ...options, relay: false },
    cluster,
  );
  await main.waitForServices(["mail"], 0, 20);
  const ids = await main.call("shop.place", {}, { requestID: "req-7" });
  await ground.settled();
  return { ground, main, mail, ids };
});

/** Runs a command in the second cluster on a terminal of 80 columns, and checks that it reveals nothing. */
async function runInShop(line, options = {}) {
  const { columns } = process.stdout;
  process.stdout.columns = 80;
  const text = await runCommand(line, options, { on: shop.main });
  process.stdout.columns = columns;
  expect(text).not.toContain(SECRET);
  return text;
}
const expectToFit = (text) =>
  expect(text.split("\n").filter((line) => line.length > 80)).toEqual([]);
const inShop = (work) =>
  shop.main.getLocalService("shop").transaction(null, async (tx) => work(tx));

describe("single jobs", () => {
  const remind = { service: "shop", kind: "remind" };
  const listKeys = async (options = {}) =>
    JSON.parse(
      await runInShop("jobs waiting", { kind: "remind", ...options, json: true }),
    ).items.map(({ key }) => key);

  it("`jobs waiting` lists jobs by due time or by the start of their key, without their data", async () => {
    await inShop((tx) =>
      tx.schedule(
        ...["order-2", "order-10", "order-1", "visit/1"].map((key, index) => ({
          kind: "remind",
          key,
          data: { key, text: SECRET },
          dueAt: Date.now() + (index + 1) * HOUR_MS,
        })),
      ),
    );
    expect(await listKeys()).toEqual(["order-2", "order-10", "order-1", "visit/1"]);
    expect(await listKeys({ key: "order-1" })).toEqual(["order-1", "order-10"]);
    expect(await runInShop("jobs waiting", { ...remind, limit: 1 })).toMatch(
      /^order-2 +shop +\d{4}-.*\nThere may be more/m,
    );
  });

  it("`jobs run` runs one job now, with its data", async () => {
    expect(await runInShop("jobs run", { ...remind, key: "order-1" })).toBe(
      "remind/order-1 of shop is due now.",
    );
    await shop.ground.settled();
    expect(reminded).toEqual([{ key: "order-1", text: SECRET }]);
  });

  it("`jobs cancel` asks first, and then deletes the job without calling it", async () => {
    const options = { ...remind, key: "order-2", reason: "Paid in cash" };
    expect(await runInShop("jobs cancel", options)).toContain(
      "jobs cancel --service shop --kind remind --key order-2 --reason 'Paid in cash' --confirm",
    );
    expect(await listKeys()).toContain("order-2");
    await runInShop("jobs cancel", { ...options, confirm: true });
    await shop.ground.settled();
    expect(await listKeys()).toEqual(["order-10", "visit/1"]);
    expect(reminded).toHaveLength(1);
  });

  it("`jobs audit` shows both decisions, which keep no data and wait for nobody", async () => {
    const text = await runInShop("jobs audit");
    expect(text).toMatch(
      /cancelled +operator:.*\s+remind\/order-2 +Paid in cash\n.*run now +operator:.*\s+remind\/order-1 /,
    );
    expectToFit(text);
    expect(await runInShop("jobs failed")).toBe("There are no such jobs.");
    expect(
      JSON.stringify(await shop.ground.all("shop", "backbone.failed_jobs")),
    ).not.toContain(SECRET);
  });

  it.each([
    ["jobs waiting", {}, "needs --kind"],
    ["jobs run order-10", remind, "needs --service, --kind and --key"],
    ["jobs run", { ...remind, key: "order-" }, "remind/order- of shop was not found"],
    [
      "jobs run",
      { ...remind, service: "mail", key: "order-10" },
      "of mail was not found",
    ],
    ["jobs cancel", { ...remind, key: "order-10" }, "needs --reason"],
    ["jobs cancel", { ...remind, key: "order-", reason: "x" }, "was not found"],
  ])("`%s` with %j explains the mistake", async (line, options, message) => {
    expect(await runInShop(line, options)).toContain(message);
  });

  it("a job can't be run while its type is paused", async () => {
    const { pauses } = shop.main.backbone;
    await pauses.begin({
      ...remind,
      id: newId(),
      reason: "Broken.",
      pausedBy: "ada",
      pausedAt: new Date(),
    });
    expect(await runInShop("jobs run", { ...remind, key: "order-10" })).toMatch(
      /WAITING_JOB_STATE.*paused by ada/,
    );
    await shop.main.call("relay.resume", remind);
  });

  it("a running job and the job of a schedule can be neither run nor cancelled", async () => {
    const repeatKey = "repeat@2099-01-01T00:00:00.000Z";
    await inShop((tx) =>
      tx.schedule(
        { kind: "slow", key: "1" },
        { kind: "slow", key: repeatKey, dueAt: "2099-01-01" },
      ),
    );
    await waitFor(
      async () => (await runInShop("jobs waiting", { kind: "slow" })).includes("running"),
      { message: "the job's start" },
    );
    const options = { service: "shop", kind: "slow", reason: "x", confirm: true };
    for (const line of ["jobs run", "jobs cancel"]) {
      expect(await runInShop(line, { ...options, key: "1" })).toContain("is running");
      expect(await runInShop(line, { ...options, key: repeatKey })).toContain(
        "belongs to a schedule",
      );
    }
    slowRun.resolve();
    await shop.ground.settled();
  });
});

describe("following an event or a request", () => {
  const deadLetterId = `international_shipping:${shop.ids.placed}`;

  it("`event` shows what became of an event in each consumer", async () => {
    const text = await runInShop(`event ${shop.ids.placed.toUpperCase()}`);
    expect(text).toMatch(/^request +req-7$/m);
    expect(text).toMatch(
      /^international_shipping +dead .*\s+open: ADDRESS_OUTSIDE_DELIVERY_AREA, compensated$/m,
    );
    expect(text).toMatch(/^mail +done /m);
    expectToFit(text);
    expect(await runInShop(`event ${newId()}`)).toContain("The event was not found.");
  });

  it("`event` finds a delayed event, and hides its confidential field", async () => {
    const text = await runInShop(`event ${shop.ids.delayed}`);
    expect(text).toMatch(/^published +delayed: It is due at 2099-01-01/m);
    expect(text).toMatch(/^payload +{"userId":"ann","text":""}$/m);
    expect(text).toMatch(/^mail +waiting /m);
  });

  it("`request` draws the events of one request as a tree with their outcomes", async () => {
    await inShop((tx) => tx.publish("order.followed_up", {}));
    await runInShop("request req-7", { json: true });
    const text = await runInShop("request req-7");
    expectToFit(text);
    expect(
      text
        .replace(/[0-9a-f-]{36}/g, "ID")
        .replace(/, \d{4}-.*/g, "")
        .split("\n"),
    ).toEqual([
      "order.placed from shop",
      "│ ID",
      "│ international_shipping: dead (ADDRESS_OUTSIDE_DELIVERY_AREA, compensated)",
      "│ mail: done",
      "└─ shipment.failed from international_shipping",
      "   │ ID  shop: done",
      "   └─ note.sent from shop",
      "        ID  mail: done",
      "note.sent from shop",
      "  ID  not published: delayed  mail: waiting",
      "",
      "Searched from the oldest event in the outboxes to now.",
    ]);
  });

  it("`request` searches only the given period, and names it", async () => {
    const earlier = await runInShop("request req-7", { from: "2h", to: "1h" });
    expect(earlier).not.toContain("order.placed");
    expect(earlier).toMatch(/^Searched from \d{4}-.* to \d{4}-/m);
    expect(await runInShop("request req-7", { from: "1h" })).toContain("order.placed");
    expect(await runInShop("request req-7", { from: "1h", to: "2h" })).toContain(
      "from must be before to",
    );
  });

  it("without a start, the search for a request reads only the newest rows, and says where it began", async () => {
    const db = shop.main.backbone.database("shop");
    const { rows, from } = await findRequestRows(db, { requestId: "req-7" }, 1);
    expect(rows.map(({ eventType }) => eventType)).not.toContain("order.placed");
    expect(from).not.toBeNull();
  });

  it("`dlq list` shows the whole event type and code at 80 columns", async () => {
    const text = await runInShop("dlq list");
    expect(text).toContain(
      `${deadLetterId}  open\n  order.placed  ADDRESS_OUTSIDE_DELIVERY_AREA`,
    );
    expectToFit(text);
  });

  it("`dlq replay` asks before it replays a compensated event", async () => {
    const line = `dlq replay ${deadLetterId}`;
    const countReplays = async () =>
      (
        await shop.ground.all("international_shipping", "outbox", {
          target: { $exists: true },
        })
      ).length;
    expect(await runInShop(line)).toMatch(
      new RegExp(`^Nothing was replayed.*\\nTo do it:\\n${line} --force$`),
    );
    expect(await runInShop(line, { force: true, dryRun: true })).toContain("dlq dry-run");
    expect(await countReplays()).toBe(0);
    await runInShop(line, { force: true });
    expect(await countReplays()).toBe(1);
  });

  it("`event` and `request` report the outcome in a stopped consumer as unknown", async () => {
    await shop.ground.settled();
    await shop.mail.stop();
    await waitFor(() => !shop.main.registry.hasService("mail"), { message: "the stop" });
    expect(await runInShop(`event ${shop.ids.placed}`)).toMatch(/^mail +unknown /m);
    expect(await runInShop("request req-7")).toMatch(
      /mail: unknown[\s\S]*No answer from: mail/,
    );
  });
});

/**
 * Records the data and the waiting messages of the example shop with a release of the library (see README.md). Usage:
 * `record-shop.ts <release> <checkout>`.
 */
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Body } from "#harness/product";
import { createVhost } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { dumpDatabases, movePublicationTimes } from "./databases.ts";
import { putMessages, readTopology, takeMessages, withChannel } from "./queues.ts";
import { installLibrary, type ShopRecording, shopRecordingFile } from "./shop.ts";
import { RECORDING_BEGINS, travelTo } from "./time.ts";

const [release, checkout] = process.argv.slice(2);
if (!release || !checkout || existsSync(shopRecordingFile(release))) {
  console.error("Usage: record-shop.ts <frozen release without a recording> <checkout>");
  process.exit(2);
}
await using cleanup = new AsyncDisposableStack();
const { folder, mongoUrl, client } = await installLibrary(resolve(checkout), (close) =>
  cleanup.defer(async () => void (await close())),
);
const { amqpUrl, dispose } = await createVhost();
cleanup.defer(dispose);
cpSync(join(checkout, "examples/shop/shop.mjs"), join(folder, "shop.mjs"));
Object.assign(process.env, { MONGO_URL: mongoUrl, AMQP_URL: amqpUrl });
travelTo(RECORDING_BEGINS);
const { broker } = await import(join(folder, "shop.mjs"));
const shipping = broker.getLocalService("shipping").originalSchema;
broker.createService((await import(join(folder, "survey.mjs"))).survey);
broker.createService((await import(join(folder, "digest.mjs"))).digest);
cleanup.defer(() => broker.stop());
await broker.start();

await broker.call("digest.jobsRunNow", { kind: "write" });
await waitFor(() => client.db("app_digest").collection("digests").findOne(), {
  message: "the first digest",
});
const pause = { service: "digest", kind: "write", reason: "Its layout is wrong." };
await broker.call("relay.pause", pause);

const placed: ShopRecording["placed"] = {};
const place = async (sku: string): Promise<void> => {
  placed[sku] = await broker.call(
    "orders.place",
    { sku },
    { meta: { idempotencyKey: sku } },
  );
};
const waitForMessage = (queue: string): Promise<Body> =>
  withChannel(amqpUrl, (channel) =>
    waitFor(async () => (await channel.checkQueue(queue)).messageCount, {
      message: `a message in ${queue}`,
    }),
  );

console.log("A-1 is shipped, and waits in the queue once more");
await broker.destroyService("shipping");
await place("A-1");
await waitForMessage("shipping.q");
const messages = await takeMessages(amqpUrl);
await putMessages(amqpUrl, messages);
broker.createService(shipping);
await broker.waitForServices("shipping");

const waitForDeadLetter = (): Promise<Body> =>
  waitFor(
    async () =>
      (await broker.call("shipping.deadLetters.list", { status: "open" })).items[0],
    { message: "the dead letter", deadlineMs: 90_000, everyMs: 500 },
  );

const discarded = "junk";
console.log(`${discarded} is edited and discarded, and its first form is sent again`);
await broker.destroyService("shipping");
await broker.call("orders.place", { sku: discarded });
await waitForMessage("shipping.q");
const [junk] = await takeMessages(amqpUrl);
await putMessages(amqpUrl, [junk]);
broker.createService(shipping);
await broker.waitForServices("shipping");
const { id } = await waitForDeadLetter();
await broker.call("shipping.deadLetters.edit", { id, payload: { sku: "B-6" } });
await broker.call("shipping.deadLetters.discard", { id, reason: "Nobody wants it." });
const resent = { ...JSON.parse(junk.content), timestamp: new Date() };
messages.push({ ...junk, content: JSON.stringify(resent) });

console.log("a2 is a dead letter");
await place("a2");
await waitForDeadLetter();

console.log("a3 waits for its last retry");
await place("a3");
await waitForMessage("shipping.retry.8s");
await broker.destroyService("shipping");
messages.push(...(await takeMessages(amqpUrl)));

console.log("A-4 waits in the queue, and A-5 in the outbox");
await place("A-4");
await waitForMessage("shipping.q");
await broker.destroyService("relay");
await place("A-5");
await broker.stop();
messages.push(...(await takeMessages(amqpUrl)));

await movePublicationTimes(client, "app");
const recording: ShopRecording = {
  at: new Date().toISOString(),
  collections: await dumpDatabases(client, "app"),
  rabbit: { ...(await readTopology(amqpUrl)), messages },
  placed,
  pause,
  discarded,
};
writeFileSync(shopRecordingFile(release), `${JSON.stringify(recording)}\n`);

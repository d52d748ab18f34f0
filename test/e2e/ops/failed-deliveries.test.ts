/** Tests that operators can list and retry e-mails and webhooks that have failed permanently. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Body } from "#harness/product";
import { waitFor } from "#harness/waits";
import { deliveries } from "../../../cli/repl/deliveries.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { SmtpPeer } from "../../support/peers/smtp.ts";
import { Receiver } from "../../support/receiver.ts";

const { smtp, receiver, world, broker, rest, admin, buildingId, unitId } = await setUp(
  async (defer) => {
    const [smtp, receiver] = await Promise.all([SmtpPeer.start(), Receiver.start()]);
    defer(() => smtp.close());
    defer(() => receiver.stop());
    const settings = { SMTP_URL: smtp.url, WEBHOOKS_TO_PRIVATE_NETWORKS: true };
    const product = await openProduct(defer, settings, {
      services: ["integrations", "ops", "tickets"],
    });
    const { rest, admin } = product;
    const create = async (path: string, body: object): Promise<string> =>
      (await rest.ok(201, rest.as(admin).post(path, body))).body.id;
    const buildingId = await create("/buildings", {
      name: "Lime",
      address: "1 Lime Street",
      timeZone: "Europe/Berlin",
      managerId: admin.id,
    });
    const unitId = await create(`/buildings/${buildingId}/units`, {
      name: "A1",
      floor: 1,
    });
    return { ...product, smtp, receiver, buildingId, unitId };
  },
);
const ops = rest.as(admin);

const listFailures = async (query = ""): Promise<Body> =>
  (await rest.ok(200, ops.get(`/ops/failed-deliveries${query}`))).body;
const waitForFailure = (what: string): Promise<Body> =>
  waitFor(
    async () => (await listFailures()).items.find((one: Body) => one.what === what),
    {
      message: `a failed ${what}`,
    },
  );
const retry = ({ channel, id }: Body) =>
  ops.post(`/ops/failed-deliveries/${channel}/${id}/retry`);
const setRejectMails = (isRefusing: boolean): void => {
  smtp.onMessage = () =>
    isRefusing ? { code: 552, text: "5.2.2 Mailbox full" } : undefined;
};
const report = () => {
  const ticket = { unitId, category: "other", title: newId(), description: "It drips." };
  return rest.ok(201, ops.post("/tickets", ticket));
};
const register = async (email: string): Promise<void> => {
  const person = { email, displayName: "Olga" };
  await rest.ok(201, rest.post("/auth/register", person));
  await world.settled();
};
const waitForMail = (email: string) =>
  waitFor(() => smtp.to(email).length > 0, { message: `an e-mail to ${email}` });

it("a rejected e-mail is listed until a retry succeeds, and two concurrent retries send it only once", async () => {
  setRejectMails(true);
  await register("olga@example.com");
  const failed = await waitForFailure("verify_email");
  expect(failed).toMatchObject({ channel: "email", cause: "REFUSED" });
  await rest.ok(200, retry(failed));
  expect((await waitForFailure("verify_email")).id).toBe(failed.id);
  setRejectMails(false);
  await rest.ok(404, retry({ ...failed, channel: "sms" }));
  const answers = await Promise.all([retry(failed), retry(failed)]);
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 404]);
  await waitForMail("olga@example.com");
  await world.settled();
  expect(smtp.to("olga@example.com")).toHaveLength(1);
  expect((await listFailures()).items).toEqual([]);
});

it("a failed invitation e-mail can be retried from the REPL, although no in-app notification belongs to it", async () => {
  setRejectMails(true);
  await rest.ok(
    201,
    ops.post(`/buildings/${buildingId}/staff-invitations`, {
      email: "ivan@example.com",
      role: "staff",
    }),
  );
  const { id, recipientId } = await waitForFailure("staff_invitation");
  expect(recipientId).toBeNull();
  setRejectMails(false);
  await deliveries.action(broker, { verb: "retry", id, options: { channel: "email" } });
  await waitForMail("ivan@example.com");
});

it("a failed webhook is listed along with failed e-mails, and can be retried only while its endpoint is enabled", async () => {
  receiver.status = 500;
  const asked = {
    url: receiver.url,
    buildingIds: [buildingId],
    eventTypes: ["ticket.created"],
  };
  const { body: endpoint } = await rest.ok(201, ops.post("/webhook-endpoints", asked));
  await report();
  // Skips a day of retries by making the job's next attempt its last one, and due now.
  const jobs = broker.backbone.database("integrations").collection("jobs");
  const last = { $set: { failures: 8, dueAt: new Date(0) } };
  await waitFor(
    async () =>
      (await jobs.updateOne({ failures: { $gt: 0 }, token: null }, last)).matchedCount >
      0,
    { message: "the first attempt" },
  );
  const failed = await waitForFailure("ticket.created");
  expect(failed).toMatchObject({
    channel: "webhook",
    cause: "HTTP_500",
    recipientId: endpoint.id,
  });

  // Lets the e-mail about the disabled endpoint reach its owner before the mail server starts to reject e-mails.
  await world.settled();
  setRejectMails(true);
  await register("petro@example.com");
  const mail = await waitForFailure("verify_email");
  const first = await listFailures("?limit=1");
  const second = await listFailures(`?limit=1&cursor=${first.nextCursor}`);
  expect([first.items, second.items, second.nextCursor]).toEqual([
    [mail],
    [failed],
    null,
  ]);
  expect((await listFailures("?channel=webhook")).items).toEqual([failed]);

  expect((await rest.ok(409, retry(failed))).body.code).toBe("WEBHOOK_ENDPOINT_DISABLED");
  await rest.ok(
    200,
    ops.patch(`/webhook-endpoints/${endpoint.id}`, { status: "active" }),
  );
  receiver.status = 204;
  const before = receiver.received.length;
  await rest.ok(200, retry(failed));
  await world.settled();
  expect(receiver.received).toHaveLength(before + 1);
  expect((await listFailures("?channel=webhook")).items).toEqual([]);
});

it("deleting an account removes its failed deliveries from the list", async () => {
  setRejectMails(true);
  await register("quinn@example.com");
  const [{ recipientId }] = (await listFailures()).items;
  await rest.ok(204, ops.delete(`/users/${recipientId}`));
  await world.settled();
  expect(JSON.stringify(await listFailures())).not.toContain(recipientId);
});

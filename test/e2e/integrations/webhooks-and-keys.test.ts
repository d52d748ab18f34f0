/**
 * Tests webhooks and API keys through the REST API: what external applications receive and may do, and how their access
 * ends.
 */
import { describe, expect, it } from "@jest/globals";
import { Webhook } from "standardwebhooks";
import { newId } from "#backbone/basics";
import { seedMatrixFixture } from "#harness/matrix";
import { type Body, createProductWorld, startProduct } from "#harness/product";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { type Received, Receiver } from "../../support/receiver.ts";

const { house, rest, receiver } = await setUp(async (defer) => {
  const receiver = await Receiver.start();
  defer(() => receiver.stop());
  const world = await createProductWorld({ WEBHOOKS_TO_PRIVATE_NETWORKS: true });
  defer(() => world.dispose());
  const { rest } = await startProduct(world, {
    services: ["integrations", "ops", "stream", "tickets"],
  });
  const house = await seedMatrixFixture(rest, await rest.admin());
  return { house, rest, receiver };
});

describe("integrations", () => {
  const report = async (title = newId()): Promise<Body> => {
    const ticket = {
      unitId: house.unitId,
      category: "other",
      title,
      description: "It drips.",
    };
    return (await rest.ok(201, house.as("residentA").post("/tickets", ticket))).body;
  };
  const createEndpoint = async (
    as = house.as("managerA"),
    eventTypes = ["ticket.created"],
  ): Promise<Body> => {
    const asked = { url: receiver.url, buildingIds: [house.buildingId], eventTypes };
    return (await rest.ok(201, as.post("/webhook-endpoints", asked))).body;
  };
  const waitForWebhook = (of: string): Promise<Received> =>
    rest.whenSettled(
      async () => receiver.received.findLast(({ body }) => body.includes(of)),
      `a webhook of ${of}`,
    );
  const endpoint = async (id: string): Promise<Body> =>
    (await rest.ok(200, house.as("managerA").get(`/webhook-endpoints/${id}`))).body;
  const waitUntilDisabled = (id: string, because: string) =>
    waitFor(async () => (await endpoint(id)).disabledBecause === because, {
      message: `an endpoint that is ${because}`,
    });
  const lastDelivery = (id: string, wanted: (delivery: Body) => boolean): Promise<Body> =>
    rest.whenSettled(async () => {
      const { items } = (
        await rest.ok(
          200,
          house.as("managerA").get(`/webhook-endpoints/${id}/deliveries`),
        )
      ).body;
      return items.find(wanted);
    }, "the delivery in the log");

  describe("webhooks", () => {
    it("an endpoint receives signed events of its subscribed types, and its secret is shown only once", async () => {
      const { id, secret } = await createEndpoint();
      const { id: ticketId } = await report();
      const { headers, body } = await waitForWebhook(ticketId);
      const payload = new Webhook(secret).verify(body, headers as Record<string, string>);
      expect(payload).toMatchObject({
        type: "ticket.created",
        data: { ticketId, buildingId: house.buildingId },
      });
      expect(await endpoint(id)).not.toHaveProperty("secret");
      const delivery = await lastDelivery(id, ({ status }) => status === "delivered");
      expect(delivery).toMatchObject({
        eventId: headers["webhook-id"],
        tries: [{ answer: 204, fault: null }],
      });
      await rest.ok(204, house.as("managerA").delete(`/webhook-endpoints/${id}`));
    });

    it("after a secret rotation, deliveries can be verified with both the old and the new secret", async () => {
      const { id, secret } = await createEndpoint();
      const { body: next } = await rest.ok(
        200,
        house.as("managerA").post(`/webhook-endpoints/${id}/secret`),
      );
      expect(next).toMatchObject({ id, version: 2 });
      expect(next.secret).not.toBe(secret);
      const { headers, body } = await waitForWebhook((await report()).id);
      for (const one of [secret, next.secret])
        expect(() =>
          new Webhook(one).verify(body, headers as Record<string, string>),
        ).not.toThrow();
      await rest.ok(204, house.as("managerA").delete(`/webhook-endpoints/${id}`));
    });

    it("a failed delivery waits for a retry, and a manager can resend it immediately with the same id", async () => {
      receiver.status = 500;
      const { id } = await createEndpoint();
      const { id: ticketId } = await report();
      const failed = await lastDelivery(id, ({ tries }) => tries.length > 0);
      expect(failed).toMatchObject({ status: "waiting", tries: [{ answer: 500 }] });
      receiver.status = 204;
      const path = `/webhook-endpoints/${id}/deliveries/${failed.id}/resend`;
      await rest.ok(200, house.as("managerA").post(path));
      await lastDelivery(id, ({ status }) => status === "delivered");
      const ids = receiver.received
        .filter(({ body }) => body.includes(ticketId))
        .map(({ headers }) => headers["webhook-id"]);
      expect(ids.length).toBeGreaterThan(1);
      expect(new Set(ids)).toEqual(new Set([failed.eventId]));
      await rest.ok(204, house.as("managerA").delete(`/webhook-endpoints/${id}`));
    });

    it("an endpoint that responds 410 is disabled, its owner is notified, and it can be enabled again", async () => {
      receiver.status = 410;
      const { id } = await createEndpoint();
      await report();
      await waitUntilDisabled(id, "gone");
      const isNotified = async () =>
        (await house.as("managerA").get("/notifications")).body.items.some(
          ({ subject }: Body) => subject?.id === id,
        );
      await rest.whenSettled(isNotified, "its owner to be told");
      receiver.status = 204;
      const delivery = await lastDelivery(id, () => true);
      const refused = await house
        .as("managerA")
        .post(`/webhook-endpoints/${id}/deliveries/${delivery.id}/resend`);
      expect([refused.status, refused.body.code]).toEqual([
        409,
        "WEBHOOK_ENDPOINT_DISABLED",
      ]);
      await rest.ok(
        200,
        house.as("managerA").patch(`/webhook-endpoints/${id}`, { status: "active" }),
      );
      const { id: ticketId } = await report();
      await waitForWebhook(ticketId);
      await rest.ok(204, house.as("managerA").delete(`/webhook-endpoints/${id}`));
    });

    it("an endpoint is disabled when its creator loses the manager role", async () => {
      const deputy = await house.another("managerA");
      const { id } = await createEndpoint(rest.as(deputy));
      const role = `/users/${deputy.id}/roles/manager?buildingId=${house.buildingId}`;
      await rest.ok(204, house.as("admin").delete(role));
      const { id: ticketId } = await report();
      await waitUntilDisabled(id, "owner_not_manager");
      expect(receiver.received.filter(({ body }) => body.includes(ticketId))).toEqual([]);
    });
  });

  describe("API keys", () => {
    const createKey = async (
      scopes: string[],
      as = house.as("managerA"),
    ): Promise<Body> =>
      (
        await rest.ok(
          201,
          as.post("/api-keys", {
            name: "Monitor",
            buildingIds: [house.buildingId],
            scopes,
          }),
        )
      ).body;

    it("a key can do only what its scopes allow, and only in its buildings", async () => {
      const { key } = await createKey(["tickets:read"]);
      const program = rest.as({ token: key });
      const { id } = await report();
      expect((await rest.ok(200, program.get(`/tickets/${id}`))).body.id).toBe(id);
      const refused = [
        program.post(`/tickets/${id}/transitions`, { to: "in_progress" }),
        program.get("/users/me"),
        program.get("/api-keys"),
        program.get("/stream"),
        program.get("/ops/audit"),
      ];
      for (const { status, body } of await Promise.all(refused))
        expect([status, body.code]).toEqual([403, "SCOPE_MISSING"]);
      const elsewhere = await house.as("managerB").get("/buildings");
      const foreign = elsewhere.body.items.find(
        (one: Body) => one.id !== house.buildingId,
      );
      expect((await program.get(`/tickets?buildingId=${foreign.id}`)).status).toBe(404);
    });

    it("a key created by an administrator has no administrator rights", async () => {
      const { key } = await createKey(["buildings:write"], house.as("admin"));
      const made = {
        name: "Elm",
        address: "1 Elm Street",
        timeZone: "Europe/Kyiv",
        managerId: house.managerId,
      };
      expect((await rest.as({ token: key }).post("/buildings", made)).body.code).toBe(
        "FORBIDDEN",
      );
    });

    it("a revoked key gets 401 immediately, as does a key with a wrong secret", async () => {
      const { id, key } = await createKey(["tickets:read"]);
      const program = rest.as({ token: key });
      await rest.ok(200, program.get("/tickets"));
      const guess = await rest
        .as({ token: `${key.slice(0, -1)}${key.endsWith("A") ? "B" : "A"}` })
        .get("/tickets");
      expect([guess.status, guess.body.code]).toEqual([401, "API_KEY_INVALID"]);
      await rest.ok(204, house.as("managerA").delete(`/api-keys/${id}`));
      const revoked = await program.get("/tickets");
      expect([revoked.status, revoked.body.code]).toEqual([401, "API_KEY_INVALID"]);
    });
  });
});

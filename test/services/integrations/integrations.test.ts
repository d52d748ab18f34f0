/** Tests the integrations service: API keys and webhooks. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../../services/integrations/integrations.service.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { Receiver } from "../../support/receiver.ts";
import { newActor } from "../../support/services/actors.ts";
import { ticketCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const buildingId = newId();
const manager = newActor("manager", buildingId);
const integrations = await setUpService(schema, {
  env: { WEBHOOKS_TO_PRIVATE_NETWORKS: true },
  answers: { "iam.getActor": manager, "iam.hasRole": { allowed: true } },
});
const asManager = integrations.as(manager);
const defer = deferPerTest();

it("accepts an API key until it is revoked", async () => {
  const scopes = ["tickets:read"];
  const { id, key } = await asManager("integrations.createKey", {
    name: "Lift",
    buildingIds: [buildingId],
    scopes,
  });
  expect(await integrations.call("integrations.authenticate", { key })).toMatchObject({
    actor: { keyId: id },
    scopes,
  });
  await asManager("integrations.revokeKey", { id });
  await expect(
    integrations.call("integrations.authenticate", { key }),
  ).rejects.toMatchObject({ status: 401 });
});

it("a webhook receives the events of its own building only", async () => {
  const receiver = await Receiver.start();
  defer(() => receiver.stop());
  await asManager("integrations.createEndpoint", {
    url: receiver.url,
    buildingIds: [buildingId],
    eventTypes: ["ticket.created"],
  });
  const ticket = ticketCreated({ buildingId });
  await integrations.deliver("ticket.created", ticket);
  await integrations.deliver("ticket.created", ticketCreated());
  expect(receiver.received).toMatchObject([
    { body: expect.stringContaining(ticket.ticketId) },
  ]);
});

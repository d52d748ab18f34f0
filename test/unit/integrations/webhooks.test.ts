/** Tests that outgoing webhooks are signed according to Standard Webhooks, and never go to a private address. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { Webhook } from "standardwebhooks";
import {
  buildSecretRotation,
  buildSignedMessage,
  type DeliveryDoc,
  type EndpointDoc,
  getRetryDelayMs,
  isFailing,
} from "../../../services/integrations/model.ts";
import { post } from "../../../services/integrations/post.ts";
import { makeCertificates } from "../../support/certificates.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { withoutNetwork } from "../../support/no-network.ts";
import { Receiver } from "../../support/receiver.ts";

const defer = deferPerTest();
const secret = `whsec_${Buffer.alloc(32, 7).toString("base64")}`;
const delivery: DeliveryDoc = {
  _id: "d",
  endpointId: "e",
  eventId: "01932b6e-7c00-7000-8000-000000000001",
  eventType: "ticket.created",
  occurredAt: new Date("2026-01-31T09:30:00Z"),
  payload: { title: "Wasserhahn tropft, très fort" },
  status: "waiting",
  tries: [],
  createdAt: new Date("2026-01-31T09:30:00Z"),
};

describe("webhook messages", () => {
  it("the Standard Webhooks library accepts the signature, and rejects it if the body, id or secret is changed", () => {
    const { headers, body } = buildSignedMessage(delivery, { secret }, new Date());
    const webhook = new Webhook(secret);
    expect(webhook.verify(body, headers)).toEqual({
      type: "ticket.created",
      timestamp: "2026-01-31T09:30:00.000Z",
      data: delivery.payload,
    });
    expect(() => webhook.verify(body.replace("tropft", "platzt"), headers)).toThrow(
      "signature",
    );
    expect(() => webhook.verify(body, { ...headers, "webhook-id": "another" })).toThrow(
      "signature",
    );
    const otherWebhook = new Webhook(`whsec_${Buffer.alloc(32, 8).toString("base64")}`);
    expect(() => otherWebhook.verify(body, headers)).toThrow("signature");
  });

  it("the old secret stays valid for a day after a rotation", () => {
    const now = new Date();
    const next = `whsec_${Buffer.alloc(32, 9).toString("base64")}`;
    const secrets = buildSecretRotation({ secret } as EndpointDoc, next, now);
    const early = buildSignedMessage(delivery, secrets, now);
    for (const signingSecret of [secret, next])
      expect(() =>
        new Webhook(signingSecret).verify(early.body, early.headers),
      ).not.toThrow();
    const late = buildSignedMessage(
      delivery,
      secrets,
      new Date(now.getTime() + 24 * 3_600_000),
    );
    expect(late.headers["webhook-signature"].split(" ")).toHaveLength(1);
  });

  it("a replayed message is rejected as too old", () => {
    const { headers, body } = buildSignedMessage(
      delivery,
      { secret },
      new Date(Date.now() - 600_000),
    );
    expect(() => new Webhook(secret).verify(body, headers)).toThrow("old");
  });

  it("retries with growing delays for about a day, and then stops", () => {
    const pauses: number[] = [];
    for (
      let pause = getRetryDelayMs(1);
      pause !== null;
      pause = getRetryDelayMs(pauses.length + 1)
    )
      pauses.push(pause);
    expect(pauses).toEqual([...pauses].sort((a, b) => a - b));
    const hours = pauses.reduce((sum, pause) => sum + pause, 0) / 3_600_000;
    expect(hours).toBeGreaterThan(20);
    expect(hours).toBeLessThan(24);
  });
});

describe("disabling an endpoint after a delivery has failed for a day", () => {
  const since = delivery.createdAt;
  it.each([
    ["is disabled if it has never taken any", null, true],
    ["is disabled if it has taken none since", new Date(since.getTime() - 1), true],
    ["goes on if it has taken a later one", new Date(since.getTime() + 1), false],
  ])("the endpoint %s", (_, deliveredAt, expected) =>
    expect(isFailing({ deliveredAt }, since)).toBe(expected),
  );
});

const receiver = await setUp(async (defer) => {
  const receiver = await Receiver.start();
  defer(() => receiver.stop());
  return receiver;
});

const message = { headers: {}, body: "{}" };

describe.each(["http", "https"])(
  "webhook calls over %s, with stubbed sockets",
  (scheme) => {
    const PUBLIC = "93.184.215.14";
    const callTo = (host: string) => post(`${scheme}://${host}/`, message, false);
    const names = {
      localhost: "127.0.0.1",
      "inside.test": "10.0.0.1",
      "outside.test": PUBLIC,
    };
    const withStubbedNetwork = (
      work: (dialledAddresses: string[]) => Promise<void>,
    ): Promise<void> =>
      withoutNetwork(names, async (dialledAddresses) => {
        // A safety check: first prove with the test's own server that the stub intercepts calls, and only then try other
        // addresses.
        await post(`${scheme}://127.0.0.1:${receiver.port}/`, message, true);
        expect(dialledAddresses.splice(0)).toEqual(["127.0.0.1"]);
        await work(dialledAddresses);
      });

    it.each([
      "127.0.0.1",
      "localhost",
      "2130706433",
      "0x7f.1",
      "0.0.0.0",
      "[::1]",
      "[::ffff:127.0.0.1]",
      "10.0.0.1",
      "192.168.1.1",
      "172.16.0.1",
      "169.254.169.254",
      "100.64.0.1",
      "[fd00::1]",
      "[fe80::1]",
      "inside.test",
    ])("does not connect to the local or private address %s", (host) =>
      withStubbedNetwork(async (dialledAddresses) => {
        expect(await callTo(host)).toEqual({ answer: null, fault: "ADDRESS_NOT_PUBLIC" });
        expect(dialledAddresses).toEqual([]);
      }),
    );

    it("connects to a public address, and reports a failure with a fixed code", () =>
      withStubbedNetwork(async (dialledAddresses) => {
        expect(await callTo("outside.test")).toEqual({
          answer: null,
          fault: "NOT_REACHED",
        });
        expect(await callTo("nobody.test")).toEqual({
          answer: null,
          fault: "NAME_NOT_FOUND",
        });
        expect(dialledAddresses).toEqual([PUBLIC]);
      }));
  },
);

describe("webhook redirects", () => {
  it("reports a receiver that does not send its issuer's certificate as a problem of the certificate", async () => {
    const folder = newFolder(defer);
    makeCertificates(folder, ["server"]);
    const pem = readFileSync(join(folder, "server-both.pem"));
    const server = createServer({ cert: pem, key: pem }).listen(0, "127.0.0.1");
    defer(() => server.close());
    await once(server, "listening");
    expect(
      await post(`https://127.0.0.1:${server.address().port}/`, message, true),
    ).toEqual({ answer: null, fault: "CERTIFICATE_REFUSED" });
  });

  it("does not follow a redirect", async () => {
    Object.assign(receiver, { status: 307, headers: { location: receiver.url } });
    expect(await post(receiver.url, message, true)).toEqual({ answer: 307, fault: null });
    expect(receiver.received).toHaveLength(1);
  });
});

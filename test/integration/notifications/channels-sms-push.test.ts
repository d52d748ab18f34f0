/** Tests the Twilio and Web Push adapters against local mocks: what they send, and how they classify each response. */

import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { createSecureServer } from "node:http2";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { beforeEach, describe, expect, it } from "@jest/globals";
import { generateVAPIDKeys } from "web-push";
import { newId } from "#backbone/basics";
import { fetchFromProvider } from "#shared/flow/fetch-from-provider";
import type { Message } from "../../../services/notifications/channels/channel.ts";
import {
  type TwilioSettings,
  twilioSender,
} from "../../../services/notifications/channels/twilio.ts";
import { webPushSender } from "../../../services/notifications/channels/web-push.ts";
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../../../services/notifications/errors.ts";
import { makeCertificates } from "../../support/certificates.ts";
import { message } from "../../support/fixtures/channels.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { type Browser, PushPeer } from "../../support/peers/push.ts";
import { ACCOUNT, TwilioPeer } from "../../support/peers/twilio.ts";

const clock = () => new Date();

const peer = await setUp(async (defer) => {
  const peer = await TwilioPeer.start();
  defer(() => peer.close());
  return peer;
});

it("after a request to a provider is aborted, the next one uses a new connection, even if the provider offers HTTP/2", async () => {
  using dir = mkdtempDisposableSync(join(tmpdir(), "provider-"));
  makeCertificates(dir.path, ["server"]);
  const read = (name: string) => readFileSync(join(dir.path, name), "utf8");
  const timeout = new AbortController();
  let silentPort: number | undefined;
  const options = { key: read("server.key"), cert: read("server.pem"), allowHTTP1: true };
  await using server = createSecureServer(options, ({ socket }, response) => {
    silentPort ??= socket.remotePort;
    response.statusCode = socket.remotePort === silentPort ? 500 : 200;
    if (timeout.signal.aborted) response.end();
    timeout.abort();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  using cleanUp = new DisposableStack();
  cleanUp.adopt(getCACertificates(), setDefaultCACertificates);
  setDefaultCACertificates([read("ca.pem")]);
  const url = `https://127.0.0.1:${server.address().port}`;
  await expect(fetchFromProvider(url, { signal: timeout.signal })).rejects.toMatchObject({
    name: "AbortError",
  });
  expect((await fetchFromProvider(url, {})).status).toBe(200);
});

describe("SMS through Twilio", () => {
  const settings = (overrides: Partial<TwilioSettings> = {}): TwilioSettings => ({
    url: peer.url,
    accountSid: ACCOUNT.sid,
    authToken: ACCOUNT.token,
    from: ACCOUNT.from,
    perSecond: 1,
    clock,
    ...overrides,
  });
  beforeEach(() => {
    peer.taken.length = 0;
  });

  it("sends from the configured number or through a messaging service", async () => {
    const sent = message("+4930100001");
    await twilioSender(settings()).send(sent);
    await twilioSender(settings({ from: `MG${"a".repeat(32)}` })).send(
      message("+4930100002"),
    );
    expect(peer.taken).toMatchObject([
      {
        to: "+4930100001",
        from: ACCOUNT.from,
        body: sent.text,
        messaging_service_sid: null,
      },
      { to: "+4930100002", from: null, messaging_service_sid: `MG${"a".repeat(32)}` },
    ]);
  });

  it.each([
    ["invalid", "21211, no number", AddressDeadError],
    ["stopped", "21610, its owner wants nothing from us", AddressDeadError],
    ["landline", "21614, no mobile", AddressDeadError],
    ["foreign landline", "21635, no mobile", AddressDeadError],
    ["region", "21408, not allowed there", ChannelUnavailableError],
    ["sender", "21606, our number is wrong", ChannelUnavailableError],
    ["busy", "429", ThrottledError],
    ["down", "503", ChannelUnavailableError],
    ["cut", "no answer", ChannelUnavailableError],
  ] as const)(
    'throws the matching error class for the response "%s" (%s)',
    async (response, _, errorClass) => {
      peer.plan("+4930100003", response);
      await expect(
        twilioSender(settings()).send(message("+4930100003")),
      ).rejects.toBeInstanceOf(errorClass);
    },
  );

  it("sends under an alphanumeric sender name, even if it starts like a messaging service id", async () => {
    await twilioSender(settings({ from: "MG Homes" })).send(message("+4930100001"));
    expect(peer.taken).toMatchObject([{ from: "MG Homes", messaging_service_sid: null }]);
  });

  it.each([21612, 21702, 21705, 99999])(
    "treats Twilio's error code %i as an outage, not as an invalid recipient",
    async (error_code) => {
      const sender = twilioSender(settings());
      peer.plan("+4930100009", { status: "failed", error_code });
      const { error } = await sender.fetchProgress(
        await sender.send(message("+4930100009")),
      );
      expect(error).toBeInstanceOf(ChannelUnavailableError);
    },
  );

  it("the error for a 429 response includes the time to wait", async () => {
    peer.plan("+4930100004", "busy");
    await expect(
      twilioSender(settings()).send(message("+4930100004")),
    ).rejects.toMatchObject({ retryAfterMs: 1_000 });
  });

  it("treats a wrong auth token as an outage, not as an invalid recipient", async () => {
    const wrong = twilioSender(settings({ authToken: "wrong" }));
    await expect(wrong.send(message("+4930100005"))).rejects.toBeInstanceOf(
      ChannelUnavailableError,
    );
  });

  it("a retry does not resend an SMS that Twilio accepted before its response was lost", async () => {
    const sender = twilioSender(settings());
    const sent = message("+4930100006");
    peer.plan("+4930100006", "cut");
    await expect(sender.send(sent)).rejects.toBeInstanceOf(ChannelUnavailableError);
    await sender.send({ ...sent, repeated: true });
    expect(peer.taken.filter(({ to }) => to === "+4930100006")).toHaveLength(1);
    await sender.send({ ...sent, text: "Another one.", repeated: true });
    expect(peer.taken.filter(({ to }) => to === "+4930100006")).toHaveLength(2);
  });

  it("a retry is sent if the earlier SMS has failed", async () => {
    const sender = twilioSender(settings());
    const sent = message("+4930100008");
    peer.plan("+4930100008", { status: "failed", error_code: 30002 });
    const first = await sender.send(sent);
    expect(await sender.send({ ...sent, repeated: true })).not.toBe(first);
  });

  it("a retry does not mistake an older SMS with the same text for its own first attempt", async () => {
    const sender = twilioSender(settings());
    const sent = message("+4930100007");
    await sender.send(sent);
    await sender.send({ ...sent, repeated: true, since: new Date(Date.now() + 3_000) });
    expect(peer.taken.filter(({ to }) => to === "+4930100007")).toHaveLength(2);
  });
});

const vapid = generateVAPIDKeys();

const pushPeer = await setUp(async (defer) => {
  const pushPeer = await PushPeer.start(vapid.publicKey);
  defer(() => pushPeer.close());
  return pushPeer;
});

describe("Web Push", () => {
  const sender = (overrides: object = {}) =>
    webPushSender({
      ...vapid,
      subject: "mailto:admin@example.com",
      hosts: ["127.0.0.1"],
      perSecond: 50,
      clock,
      ...overrides,
    });
  const buildPushMessage = (
    { endpoint, keys }: Browser,
    overrides: Partial<Message> = {},
  ) => message(endpoint, { address: { to: endpoint, keys }, ...overrides });

  it("the browser can decrypt the message, and the push service gets the sender and the urgency", async () => {
    const browser = pushPeer.subscribe();
    const subject = { type: "ticket", id: newId() };
    const sent = buildPushMessage(browser, {
      urgency: "critical",
      data: { template: "emergency", subject },
    });
    await sender().send(sent);
    expect(browser.received).toEqual([
      {
        data: {
          id: sent.notificationId,
          title: sent.subject,
          body: sent.text,
          template: "emergency",
          subject,
        },
        urgency: "high",
        ttl: "86400",
        topic: expect.stringMatching(/^[\w-]{32}$/),
        subject: "mailto:admin@example.com",
      },
    ]);
  });

  it("a retry has the same `Topic` header, so that it replaces the first attempt, while other messages have their own", async () => {
    const browser = pushPeer.subscribe();
    const sent = buildPushMessage(browser);
    for (const pushMessage of [
      sent,
      { ...sent, repeated: true },
      buildPushMessage(browser),
    ])
      await sender().send(pushMessage);
    const [first, again, other] = browser.received.map(({ topic }) => topic);
    expect([first === again, first === other]).toEqual([true, false]);
  });

  it.each([
    [404, AddressDeadError],
    [410, AddressDeadError],
    [429, ThrottledError],
    [400, ChannelUnavailableError],
    [413, RefusedError],
    [500, ChannelUnavailableError],
  ])(
    "throws the matching error class for the HTTP status %s",
    async (status, errorClass) => {
      const browser = pushPeer.subscribe();
      browser.statuses.push(status);
      await expect(sender().send(buildPushMessage(browser))).rejects.toBeInstanceOf(
        errorClass,
      );
      expect(browser.received).toEqual([]);
    },
  );

  it("treats the rejection of wrong VAPID keys as an outage", async () => {
    const browser = pushPeer.subscribe();
    await expect(
      sender(generateVAPIDKeys()).send(buildPushMessage(browser)),
    ).rejects.toBeInstanceOf(ChannelUnavailableError);
    expect(browser.received).toEqual([]);
  });

  it("does not call a push host that is not on the allowed list", async () => {
    const browser = pushPeer.subscribe();
    await expect(
      sender({ hosts: ["fcm.googleapis.com"] }).send(buildPushMessage(browser)),
    ).rejects.toBeInstanceOf(RefusedError);
    expect(browser.received).toEqual([]);
  });

  it("a message of maximum length fits in a push payload", async () => {
    const browser = pushPeer.subscribe();
    await sender().send(
      buildPushMessage(browser, { subject: "Щ".repeat(500), text: "Щ".repeat(500) }),
    );
    expect(browser.received[0]?.data.body).toBe("Щ".repeat(500));
  });
});

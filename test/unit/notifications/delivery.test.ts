/** Tests delivery attempts for notifications, push endpoints and unsubscribe tokens. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { LEASE_MS } from "../../../mixins/jobs/job.ts";
import { MAX_SLOT_WAIT_MS } from "../../../mixins/jobs/rate-gate.ts";
import { parseRetryAfter } from "../../../services/notifications/channels/channel.ts";
import { classifySmtpFailure } from "../../../services/notifications/channels/smtp-verdict.ts";
import {
  computeRetry,
  MAX_AGE_MS,
} from "../../../services/notifications/delivery/deliver.ts";
import {
  SEND_DEADLINE_MS,
  withSendTimeout,
} from "../../../services/notifications/delivery/send-to-addresses.ts";
import {
  AddressDeadError,
  ChannelUnavailableError,
  QuietHoursError,
  RefusedError,
  ThrottledError,
} from "../../../services/notifications/errors.ts";
import {
  checkEndpoint,
  checkKeys,
  isTrusted,
} from "../../../services/notifications/preferences/push-subscription.ts";
import {
  createUnsubscribeToken,
  parseUnsubscribeToken,
} from "../../../services/notifications/preferences/unsubscribe.ts";

const now = new Date("2030-03-01T12:00:00Z");

const userId = newId();

describe("a delivery attempt", () => {
  it("an attempt times out before its job's lease expires, even if no renewal succeeds", async () => {
    expect(SEND_DEADLINE_MS + MAX_SLOT_WAIT_MS).toBeLessThan(LEASE_MS);
    await expect(withSendTimeout(5, new Promise(() => {}))).rejects.toBeInstanceOf(
      ChannelUnavailableError,
    );
    await expect(
      withSendTimeout(5_000, Promise.reject(new RefusedError("no"))),
    ).rejects.toBeInstanceOf(RefusedError);
    await withSendTimeout(5_000, Promise.resolve());
  });

  it("waiting for the end of quiet hours does not count as an attempt, however old the message is", () => {
    const until = new Date(now.getTime() + 3_600_000);
    const since = new Date(now.getTime() - 2 * MAX_AGE_MS);
    expect(computeRetry(3, new QuietHoursError(until), since, now)).toEqual({
      inMs: 3_600_000,
      free: true,
    });
  });
});

describe("classification of SMTP errors", () => {
  it.each([
    [
      { responseCode: 550, command: "RCPT TO", response: "550 5.1.1 No such user" },
      AddressDeadError,
    ],
    [
      { responseCode: 550, command: "RCPT TO", response: "550 No such user here" },
      AddressDeadError,
    ],
    [
      { responseCode: 550, command: "RCPT TO", response: "550 5.7.1 Blocked by policy" },
      ChannelUnavailableError,
    ],
    [
      {
        responseCode: 550,
        command: "RCPT TO",
        response: "550-5.2.1 The account is disabled\n550 5.2.1 ...",
      },
      AddressDeadError,
    ],
    [
      { responseCode: 552, command: "RCPT TO", response: "552 5.2.2 Mailbox full" },
      RefusedError,
    ],
    [
      { responseCode: 554, command: "DATA", response: "554 5.7.1 Spam" },
      ChannelUnavailableError,
    ],
    [
      { responseCode: 550, command: "DATA", response: "550 rejected" },
      ChannelUnavailableError,
    ],
    [
      {
        responseCode: 421,
        command: "CONN",
        response: "421 4.7.0 Too many messages, slow down",
      },
      ThrottledError,
    ],
    [
      { responseCode: 451, command: "RCPT TO", response: "451 4.3.0 Greylisted" },
      ChannelUnavailableError,
    ],
    [
      { responseCode: 454, command: "AUTH", response: "454 4.7.0 Temporary" },
      ChannelUnavailableError,
    ],
    [
      { responseCode: 535, command: "AUTH PLAIN", response: "535 5.7.8 Bad credentials" },
      ChannelUnavailableError,
    ],
    [
      { responseCode: 553, command: "MAIL FROM", response: "553 5.7.1 Not your address" },
      ChannelUnavailableError,
    ],
    [
      { responseCode: 550, command: "RCPT TO", response: "550 5.1.8 Unknown sender" },
      ChannelUnavailableError,
    ],
    [
      { responseCode: 552, command: "MAIL FROM", response: "552 5.3.4 Too large" },
      RefusedError,
    ],
    [{}, ChannelUnavailableError],
  ])("maps the SMTP response %j to the right error class", (failure, expectedError) =>
    expect(classifySmtpFailure(failure)).toBeInstanceOf(expectedError),
  );
});

describe("delivery retries", () => {
  const unavailableError = new ChannelUnavailableError("away");
  it("retries with backoff for up to a day", () => {
    expect(
      [1, 2, 3, 4, 5, 6, 7, 20].map((attempt) =>
        computeRetry(attempt, unavailableError, now, now),
      ),
    ).toEqual([1_000, 5_000, 30_000, 120_000, 600_000, 3_600_000, 3_600_000, 3_600_000]);
    expect(
      computeRetry(
        30,
        unavailableError,
        now,
        new Date(now.getTime() + MAX_AGE_MS - 1_000),
      ),
    ).toBeNull();
  });

  it("does not retry a permanent failure, and does not count a throttled send as an attempt", () => {
    expect(computeRetry(1, new RefusedError("no"), now, now)).toBeNull();
    expect(computeRetry(1, new AddressDeadError("gone"), now, now)).toBeNull();
    expect(computeRetry(1, new ThrottledError(7_000), now, now)).toEqual({
      inMs: 7_000,
      free: true,
    });
  });

  it.each([
    ["120", 120_000],
    ["0", 1_000],
    [new Date(now.getTime() + 90_000).toUTCString(), 90_000],
    ["999999", 3_600_000],
    ["soon", 30_000],
    [null, 30_000],
  ])("converts the Retry-After header %s to a bounded delay", (header, ms) =>
    expect(parseRetryAfter(header, now)).toBe(ms),
  );
});

describe("push subscriptions", () => {
  const hosts = ["fcm.googleapis.com", "*.push.apple.com", "127.0.0.1"];
  it.each([
    ["https://fcm.googleapis.com/fcm/send/abc", true],
    ["https://web.push.apple.com/abc", true],
    ["http://127.0.0.1:9000/abc", true],
    ["http://fcm.googleapis.com/abc", false],
    ["https://push.apple.com.evil.example/abc", false],
    ["https://evilpush.apple.com.example/", false],
    ["https://fcm.googleapis.com@evil.example/", false],
    ["https://user@fcm.googleapis.com/", false],
    ["https://169.254.169.254/latest/meta-data", false],
    ["https://localhost/", false],
    ["ftp://127.0.0.1/", false],
    ["nonsense", false],
  ])("the endpoint %s is trusted: %s", (endpoint, trusted) =>
    expect(isTrusted(endpoint, hosts)).toBe(trusted),
  );

  it("rejects invalid encryption keys, and an endpoint outside the permitted push services", () => {
    const p256dh =
      "BNcRdreALRFXTkOOUHK1EtK2wtaz5Ry4YfYCA_0QTpQtUbVlUls0VJXg7A8u-Ts1XbjhazAkj7I99e8QcYP7DkM";
    const auth = "tBHItJI5svbpez7KI4CCXg";
    expect(() => checkKeys({ p256dh, auth })).not.toThrow();
    expect(() => checkKeys({ p256dh, auth: "dG9vIHNob3J0" })).toThrow(
      "do not belong to a push subscription",
    );
    expect(() => checkKeys({ p256dh: `${p256dh.slice(0, -4)}AAAA`, auth })).toThrow(
      "do not belong to a push subscription",
    );
    expect(() => checkEndpoint("https://evil.example/", hosts)).toThrow(
      "does not belong to a permitted push service",
    );
  });
});

describe("unsubscribe tokens", () => {
  const secret = Buffer.alloc(32, 1);
  const token = createUnsubscribeToken(secret, userId, "tickets");
  it("a token contains only the user and the topic", () => {
    expect(parseUnsubscribeToken(secret, token)).toEqual({ userId, topic: "tickets" });
  });

  it.each([
    ["of another person", token.replace(userId, newId())],
    ["of another topic", token.replace(".tickets.", ".posts.")],
    [
      "of a topic that can't be ended",
      createUnsubscribeToken(secret, userId, "emergencies"),
    ],
    ["of another secret", createUnsubscribeToken(Buffer.alloc(32, 2), userId, "tickets")],
    ["with more after it", `${token}.x`],
    ["cut short", token.slice(0, -5)],
    ["empty", ""],
  ])("rejects an invalid token: %s", (_, invalidToken) =>
    expect(() => parseUnsubscribeToken(secret, invalidToken)).toThrow("link is invalid"),
  );
});

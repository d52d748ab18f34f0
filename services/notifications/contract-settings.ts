/** The settings that only the notifications service reads. */
import { createECDH } from "node:crypto";
import { parseHostPattern } from "#backbone/basics";
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import {
  integer,
  parsedList,
  pattern,
  text,
  url,
} from "#shared/settings/setting-readers";

/**
 * Returns true if the public key belongs to the private key. Browsers subscribe with the public key, so push services
 * would reject all messages that are signed with a private key from another pair.
 */
function isVapidPair(publicKey: string, privateKey: string): boolean {
  try {
    const pair = createECDH("prime256v1");
    pair.setPrivateKey(privateKey, "base64url");
    return pair.getPublicKey("base64url") === publicKey;
  } catch {
    return false;
  }
}

const settingDefinitions = {
  SMTP_URL: {
    read: url("", ["smtp:", "smtps:"]),
    help: "SMTP server for outgoing e-mail, smtp:// or smtps://. Not set: e-mails are stored; see GET /api/v1/ops/deliveries.",
    example: "smtp://user:password@host:587",
  },
  SMTP_FROM: {
    read: pattern(
      "Residents <no-reply@example.com>",
      /^([^<>@]*<[^<>@\s]+@[^<>@\s]+>|[^<>@\s]+@[^<>@\s]+)$/,
      "an address: no-reply@example.com, or Residents <no-reply@example.com>",
    ),
  },
  SMTP_PER_SECOND: {
    read: integer(10, 0, 1_000),
    help: "Limits of the providers in messages per second, for all nodes together. 0: no limit.",
  },
  TWILIO_PER_SECOND: {
    read: integer(1, 0, 1_000),
  },
  PUSH_PER_SECOND: {
    read: integer(50, 0, 1_000),
  },
  TWILIO_ACCOUNT_SID: {
    read: pattern("", /^$|^AC[0-9a-f]{32}$/, "an account SID: AC and 32 hex digits"),
    help: [
      "Text messages by Twilio: account SID, auth token, and a number (E.164) or the SID of a messaging service. Not set: they are",
      "stored; see GET /api/v1/ops/deliveries.",
    ],
    example: "AC0123456789abcdef0123456789abcdef",
  },
  TWILIO_AUTH_TOKEN: {
    read: text(""),
    example: "",
  },
  TWILIO_FROM: {
    read: pattern(
      "",
      /^$|^\+[1-9][0-9]{6,14}$|^MG[0-9a-f]{32}$|^(?=[^A-Za-z]{0,10}[A-Za-z])[\w +&-]{1,11}$/,
      "a number (E.164), a name of up to 11 Latin letters, digits and blanks, or the SID of a messaging service",
    ),
    example: "+15005550006",
  },
  TWILIO_URL: {
    read: url("https://api.twilio.com", ["https:", "http:"]),
  },
  VAPID_PUBLIC_KEY: {
    read: pattern("", /^$|^[\w-]{87}$/, "65 bytes in base64url"),
    help: [
      "Push messages to browsers: a VAPID key pair (`npx web-push generate-vapid-keys`) and a contact for the push services.",
      "Not set: they are stored; see GET /api/v1/ops/deliveries.",
    ],
    example: "",
  },
  VAPID_PRIVATE_KEY: {
    read: pattern("", /^$|^[\w-]{43}$/, "32 bytes in base64url"),
    example: "",
  },
  VAPID_SUBJECT: {
    read: pattern(
      "mailto:admin@example.com",
      /^(mailto:\S+@\S+|https:\/\/\S+)$/,
      "mailto: or https:",
    ),
  },
  PUSH_HOSTS: {
    read: parsedList(
      parseHostPattern,
      "host names without https://, such as fcm.googleapis.com or *.push.apple.com",
      "fcm.googleapis.com,jmt17.google.com,*.push.services.mozilla.com,*.push.apple.com,*.notify.windows.com",
    ),
    help: "Permitted push services, separated by commas: a host, or *. and a domain.",
  },
  NOTIFICATION_RETENTION_DAYS: {
    read: integer(0, 0, 3_650),
    help: "Days to keep notifications and records of sent messages. 0: for ever.",
  },
};

export const settings: DomainSettings = {
  table: settingDefinitions,
  together: [
    ["TWILIO_ACCOUNT_SID", "TWILIO_AUTH_TOKEN", "TWILIO_FROM"],
    ["VAPID_PUBLIC_KEY", "VAPID_PRIVATE_KEY"],
  ],
  faultsOf: ({ VAPID_PUBLIC_KEY, VAPID_PRIVATE_KEY }) =>
    VAPID_PUBLIC_KEY &&
    VAPID_PRIVATE_KEY &&
    !isVapidPair(VAPID_PUBLIC_KEY, VAPID_PRIVATE_KEY)
      ? ["VAPID_PUBLIC_KEY must be the public part of VAPID_PRIVATE_KEY"]
      : [],
  unsafeInProduction: ({ SMTP_URL, PUBLIC_URL }) =>
    SMTP_URL && !PUBLIC_URL.startsWith("https://")
      ? [
          "PUBLIC_URL must be an https:// URL when NODE_ENV=production and SMTP_URL is set, because e-mails link to it",
        ]
      : [],
};

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof settingDefinitions> {}
}

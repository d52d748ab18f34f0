/** Tests the validation of server URLs and keys in the settings, and the explanations of TLS errors. */
import { generateKeyPairSync, type KeyObject } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { generateVAPIDKeys } from "web-push";
import { withHeartbeat } from "#backbone/operations";
import {
  AMQP_TLS,
  buildTlsHint,
  explainTlsError,
  loadAmqpTlsFiles,
  MONGO_TLS,
  parseAmqpUrls,
} from "#backbone/support";
import type { SettingsError } from "#shared/settings/env";
import { toConnectOptions } from "../../../mixins/base/amqp/url.ts";
import { createMongoClient } from "../../../mixins/base/mongo/client.ts";
import { readEnv } from "../../../services/settings.ts";

/** Returns the errors that these settings cause at startup. */
function findSettingErrors(settings: Record<string, string>): readonly string[] {
  try {
    readEnv(settings);
    return [];
  } catch (error) {
    return (error as SettingsError).faults;
  }
}

describe("AMQP URLs", () => {
  it.each([
    ["amqp://a/v", ["amqp://a/v"]],
    [
      "amqp://u:p@a,b:5673,[::1]:5674/v?x=1",
      ["amqp://u:p@a/v?x=1", "amqp://u:p@b:5673/v?x=1", "amqp://u:p@[::1]:5674/v?x=1"],
    ],
    ["amqp://u:p@a, b/v", ["amqp://u:p@a/v", "amqp://u:p@b/v"]],
    ["amqp://u:p@a/v,amqps://q:r@b/w", ["amqp://u:p@a/v", "amqps://q:r@b/w"]],
    ["amqp://u:p@a/v; amqp://u:p@b/v", ["amqp://u:p@a/v", "amqp://u:p@b/v"]],
    ["amqp://u:p,q@a,b/v", ["amqp://u:p,q@a/v", "amqp://u:p,q@b/v"]],
  ])("splits %s into one URL per host, in order", (text, urls) =>
    expect(parseAmqpUrls(text)).toEqual(urls),
  );

  it("converts a URL to amqplib's connect options, with defaults for credentials and heartbeat", () => {
    expect(toConnectOptions("amqps://u%40x:p%2Fq@[::1]:5673/a%2Fb")).toEqual({
      protocol: "amqps",
      hostname: "::1",
      port: 5673,
      username: "u@x",
      password: "p/q",
      vhost: "a%2Fb",
      heartbeat: 4,
    });
    expect(toConnectOptions("amqp://a?heartbeat=9")).toMatchObject({
      username: "guest",
      password: "guest",
      vhost: "",
      heartbeat: 9,
    });
    expect(withHeartbeat("amqp://a/v")).toBe("amqp://a/v?heartbeat=4");
  });
});

describe("validation of addresses", () => {
  it.each([
    ["AMQP_URL", "   ", /AMQP_URL must be a URL, or not set: it contains only spaces/],
    ["TRANSPORTER_URL", "\t", /TRANSPORTER_URL must be a URL, or not set/],
    [
      "AMQP_URL",
      "http://a",
      /AMQP_URL must be a URL that begins with amqp:\/\/ or amqps:\/\//,
    ],
    [
      "AMQP_URL",
      "amqp://",
      /AMQP_URL must be amqp\[s\]:\/\/user:password@host:port\/vhost/,
    ],
    ["AMQP_URL", "amqp://a,,b/v", /AMQP_URL must be amqp/],
    ["AMQP_URL", "amqp://a:port/v", /AMQP_URL must be amqp/],
    [
      "AMQP_URL",
      "amqps://a/v?cacertfile=/nowhere.pem",
      /AMQP_URL must be a URL whose cacertfile is a readable file \(ENOENT\)/,
    ],
    ["MONGO_URL", " ", /MONGO_URL must be a URL, or not set/],
    ["MONGO_URL", "http://a", /MONGO_URL must be a MongoDB connection string/],
    ["MONGO_URL", "mongodb://u:p@b@a", /MONGO_URL must be a MongoDB connection string/],
    [
      "MONGO_URL",
      "mongodb://a/?tls=true&tlsCAFile=/nowhere.pem",
      /MONGO_URL must be a URL whose tlsCAFile is a readable file \(ENOENT\)/,
    ],
    [
      "METRICS_HOST",
      "10.0.0.256",
      /METRICS_HOST must be an address \(127.0.0.1, 0.0.0.0, ::1\) or a host name/,
    ],
    ["METRICS_HOST", "http://a", /METRICS_HOST must be an address/],
    ["HOST", "a b", /HOST must be an address/],
    ["AMQP_URL", "amqp://u:100%@a/v", /encode special characters/],
    ["SMTP_URL", "smtp://u:p#1@a:587", /encode special characters/],
    ["APP_URL", "https://my app", /APP_URL must be a URL/],
    ["PUBLIC_URL", "https://a:99999", /PUBLIC_URL must be a URL/],
    ["CORS_ORIGINS", "https://a,app.example.com", /CORS_ORIGINS must be origins/],
    ["CORS_ORIGINS", "*", /CORS_ORIGINS must be origins/],
    ["PUSH_HOSTS", "https://fcm.googleapis.com", /PUSH_HOSTS must be host names/],
  ])(
    "rejects %s=%j with the setting's name and the reason",
    (name, value, expectedMessage) => {
      expect(findSettingErrors({ [name]: value })).toEqual([
        expect.stringMatching(expectedMessage),
      ]);
    },
  );

  it("normalises pasted origins and host names", () => {
    const { CORS_ORIGINS, PUSH_HOSTS } = readEnv({
      CORS_ORIGINS: "https://App.example.com:443/, capacitor://localhost",
      PUSH_HOSTS: "FCM.googleapis.com,*.push.apple.com",
    });
    expect(CORS_ORIGINS).toEqual(["https://app.example.com", "capacitor://localhost"]);
    expect(PUSH_HOSTS).toEqual(["fcm.googleapis.com", "*.push.apple.com"]);
  });

  it("MONGO_URL can't override the read preference or the write concern", () => {
    const url = "mongodb://a/?replicaSet=rs0&readPreference=secondary&w=1";
    const { readPreference, writeConcern } = createMongoClient(url, "test").options;
    expect([readPreference.mode, writeConcern.w]).toEqual(["primary", "majority"]);
  });

  it("accepts empty optional addresses and valid hosts, but production requires AMQP_URL", () => {
    expect(findSettingErrors({ AMQP_URL: "", MONGO_URL: "", METRICS_HOST: "" })).toEqual(
      [],
    );
    expect(
      findSettingErrors({
        METRICS_HOST: "::",
        HOST: "localhost",
        MONGO_URL: "mongodb://a,b:27018,c/?replicaSet=rs0",
      }),
    ).toEqual([]);
    expect(
      findSettingErrors({
        NODE_ENV: "production",
        AMQP_URL: " ",
        MONGO_URL: "mongodb://a",
        ADMIN_PASSWORD: "correct horse",
      }),
    ).toContain("AMQP_URL must be set when NODE_ENV=production");
  });

  it("an error message never contains the URL's password", () => {
    expect(
      findSettingErrors({
        AMQP_URL: "amqp://u:canary@a:b/v",
        MONGO_URL: "mongodb://u:can@ary@a",
      }).join(),
    ).not.toContain("can");
  });
});

describe("validation of keys", () => {
  const pem = (key: KeyObject) =>
    Buffer.from(key.export({ format: "pem", type: "pkcs8" })).toString("base64");
  const createVapidPair = (): Record<string, string> => {
    const { publicKey, privateKey } = generateVAPIDKeys();
    return { VAPID_PUBLIC_KEY: publicKey, VAPID_PRIVATE_KEY: privateKey };
  };
  it("rejects an invalid JWT key, VAPID pair or Stripe webhook secret at startup", () => {
    const { privateKey: rsa } = generateKeyPairSync("rsa", { modulusLength: 2_048 });
    const { privateKey } = generateKeyPairSync("ed25519");
    const expectedMessage = [expect.stringMatching(/JWT_PRIVATE_KEY must be an Ed25519/)];
    expect(findSettingErrors({ JWT_PRIVATE_KEY: pem(privateKey) })).toEqual([]);
    expect(findSettingErrors({ JWT_PRIVATE_KEY: pem(rsa) })).toEqual(expectedMessage);
    expect(findSettingErrors({ JWT_PRIVATE_KEY: "secret" })).toEqual(expectedMessage);
    const { VAPID_PUBLIC_KEY = "" } = createVapidPair();
    const vapid = createVapidPair();
    expect(findSettingErrors(vapid)).toEqual([]);
    expect(findSettingErrors({ ...vapid, VAPID_PUBLIC_KEY })).toEqual([
      "VAPID_PUBLIC_KEY must be the public part of VAPID_PRIVATE_KEY",
    ]);
    const stripe = { STRIPE_SECRET_KEY: "sk_1", STRIPE_WEBHOOK_SECRETS: "we_1" };
    expect(findSettingErrors(stripe)).toEqual([expect.stringMatching(/whsec_/)]);
  });
});

describe("TLS files", () => {
  it("loads the CA file named by the URL's cacertfile parameter", () => {
    const file = join(mkdtempSync(join(tmpdir(), "tls-")), "ca.pem");
    writeFileSync(file, "PEM");
    expect(loadAmqpTlsFiles(`amqps://a/v?cacertfile=${file}`)).toEqual({
      ca: [Buffer.from("PEM")],
    });
    expect(loadAmqpTlsFiles("amqps://a/v")).toEqual({});
  });
});

describe("TLS errors", () => {
  const errorWithCode = (code: string) => Object.assign(new Error("x"), { code });

  it.each([
    [
      "DEPTH_ZERO_SELF_SIGNED_CERT",
      /unknown authority \(DEPTH_ZERO_SELF_SIGNED_CERT\)/,
      /cacertfile/,
    ],
    ["CERT_HAS_EXPIRED", /is expired/, /renew it/],
    [
      "ERR_TLS_CERT_ALTNAME_INVALID",
      /does not contain the host name/,
      /use a host name from the certificate in AMQP_URL/,
    ],
    ["ERR_SSL_WRONG_VERSION_NUMBER", /does not use TLS on this port/, /5671/],
    [
      "ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED",
      /may require a client certificate/,
      /certfile/,
    ],
  ])("explains %s with a reason and a remedy", (code, reason, remedy) => {
    const explanation = explainTlsError(errorWithCode(code), "AMQP_URL", AMQP_TLS);
    expect(explanation).toEqual({
      reason: expect.stringMatching(reason),
      remedy: expect.stringMatching(remedy),
    });
  });

  it("finds a TLS error inside MongoDB's server selection error", () => {
    const servers = new Map([
      [
        "a:27017",
        { error: new Error("y", { cause: errorWithCode("CERT_HAS_EXPIRED") }) },
      ],
    ]);
    const error = Object.assign(new Error("no server"), { reason: { servers } });
    expect(explainTlsError(error, "MONGO_URL", MONGO_TLS)?.reason).toContain(
      "CERT_HAS_EXPIRED",
    );
  });

  it("suggests a TLS setting if the server closes the connection without an error", () => {
    const hint = (url: string) =>
      buildTlsHint("connection 1 to a closed", url, MONGO_TLS);
    expect(hint("mongodb://a/")).toMatch(/requires TLS: tls=true$/);
    expect(hint("mongodb://a/?tls=true")).toMatch(
      /client certificate: tlsCertificateKeyFile=/,
    );
    expect(buildTlsHint("connect ECONNREFUSED", "amqp://a", AMQP_TLS)).toBe("");
  });

  it("does not report a TLS error when the server is only unreachable", () => {
    expect(
      explainTlsError(errorWithCode("ECONNREFUSED"), "AMQP_URL", AMQP_TLS),
    ).toBeUndefined();
    expect(explainTlsError(undefined, "AMQP_URL", AMQP_TLS)).toBeUndefined();
  });
});

/** Tests how a domain's own settings are read and validated together with the shared settings. */
import { describe, expect, it } from "@jest/globals";
import {
  type DomainSettings,
  mergeSettings,
  readSettings,
  type SettingsError,
  type Source,
} from "#shared/settings/env";
import { integer, text } from "#shared/settings/setting-readers";
import { readEnv } from "../../../services/settings.ts";

function collectProblems(read: () => unknown): readonly string[] {
  try {
    read();
    return [];
  } catch (error) {
    return (error as SettingsError).faults;
  }
}

describe("settings of a new domain", () => {
  const settings: DomainSettings = {
    table: { LOCKERS: { read: integer(12, 1, 99) }, CARRIER: { read: text("") } },
  };
  const parcels = { service: "parcels", settings };

  it("reads the domain's settings and defaults together with the shared ones", () => {
    expect(readSettings([parcels], { CARRIER: " DHL " })).toMatchObject({
      LOCKERS: 12,
      CARRIER: "DHL",
      PORT: 3000,
    });
  });

  it("reports invalid domain settings and shared settings in one error", () => {
    expect(
      collectProblems(() => readSettings([parcels], { LOCKERS: "0", NODES: "x" })),
    ).toEqual([
      "NODES must be a whole number from 1 to 32",
      "LOCKERS must be a whole number from 1 to 99",
    ]);
  });

  it("rejects a setting whose name already exists", () => {
    expect(() => mergeSettings([parcels, { service: "mail", settings }])).toThrow(
      "mail declares the setting LOCKERS, which exists already.",
    );
    const table = { PORT: { read: text("") } };
    expect(() => mergeSettings([{ service: "mail", settings: { table } }])).toThrow(
      "mail declares the setting PORT, which exists already.",
    );
  });
});

describe("validation of the product's settings", () => {
  const production = {
    NODE_ENV: "production",
    MONGO_URL: "mongodb://127.0.0.1/?replicaSet=rs0",
    AMQP_URL: "amqp://app:secret@127.0.0.1",
    ADMIN_PASSWORD: "correct horse battery",
  };
  const sandbox = {
    SANDBOX_PAYMENTS_URL: "http://127.0.0.1:3060",
    SANDBOX_PAYMENTS_SECRET: "secret",
  };
  const smtp = { SMTP_URL: "smtp://127.0.0.1" };

  it.each<[Source, string[]]>([
    [{ AI_MODEL: "small" }, ["AI_BASE_URL must be set too"]],
    [{ STRIPE_SECRET_KEY: "sk_test_1" }, ["STRIPE_WEBHOOK_SECRETS must be set too"]],
    [{ TWILIO_AUTH_TOKEN: "t" }, ["TWILIO_ACCOUNT_SID, TWILIO_FROM must be set too"]],
    [
      { TWILIO_FROM: "Elm Court 1" },
      ["TWILIO_ACCOUNT_SID, TWILIO_AUTH_TOKEN must be set too"],
    ],
    [{ ...sandbox, ...smtp }, []],
    [production, []],
    [{ PUBLIC_URL: "https://example.com/" }, []],
    [{ PUBLIC_URL: "https://example.com/api", APP_URL: "https://example.com" }, []],
    [
      { PUBLIC_URL: "https://example.com/residents" },
      [
        "PUBLIC_URL must have no path, because the portal needs a host name of its own, such as https://residents.example.com (with another app, set APP_URL)",
      ],
    ],
    [{ ...production, ADMIN_PASSWORD: "" }, []],
    [
      { ...production, ADMIN_PASSWORD: "short" },
      ["ADMIN_PASSWORD must be 12 to 128 characters"],
    ],
    [
      { ...production, ...sandbox },
      [
        "SANDBOX_PAYMENTS_URL must not be set when NODE_ENV=production, because it moves no real money",
      ],
    ],
    [
      { ...production, ...smtp },
      [
        "PUBLIC_URL must be an https:// URL when NODE_ENV=production and SMTP_URL is set, because e-mails link to it",
      ],
    ],
  ])("the environment %j gives the errors %j", (source, expectedProblems) => {
    expect(collectProblems(() => readEnv(source))).toEqual(expectedProblems);
  });
});

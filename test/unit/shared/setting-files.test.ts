/** Tests reading settings from files and .env, and the TLS requirement in production. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { SettingsError } from "#shared/settings/env";
import { readEnvFile } from "../../../cli/installation/env-file.ts";
import { readEnv } from "../../../services/settings.ts";

const folder = mkdtempSync(join(tmpdir(), "residents-settings-"));
afterAll(() => rmSync(folder, { recursive: true }));

function writeSettingFile(name: string, content: string): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

/** Returns the errors that these settings cause at startup. */
function findSettingErrors(settings: Record<string, string>): readonly string[] {
  try {
    readEnv(settings);
    return [];
  } catch (error) {
    if (error instanceof SettingsError) return error.faults;
    throw error;
  }
}

describe("settings read from a file (<NAME>_FILE)", () => {
  it("reads the value from the file, without the trailing newline", () => {
    const password = writeSettingFile("password", "correct horse battery\n");
    const days = writeSettingFile("days", "3");
    expect(
      readEnv({ ADMIN_PASSWORD_FILE: password, OUTBOX_RETENTION_DAYS_FILE: days }),
    ).toMatchObject({
      ADMIN_PASSWORD: "correct horse battery",
      OUTBOX_RETENTION_DAYS: 3,
    });
  });

  it("a value from a file counts as set when required settings and TRANSPORTER_URL are checked", () => {
    const env = readEnv({
      NODE_ENV: "production",
      ADMIN_PASSWORD_FILE: writeSettingFile("admin", "correct horse battery"),
      MONGO_URL_FILE: writeSettingFile("mongo", "mongodb://127.0.0.1/?replicaSet=rs0"),
      AMQP_URL_FILE: writeSettingFile("amqp", "amqp://u:p@127.0.0.1/events"),
      TRANSPORTER_URL_FILE: writeSettingFile(
        "transporter",
        "amqp://u:p@127.0.0.1/transporter",
      ),
    });
    expect([env.AMQP_URL, env.TRANSPORTER_URL]).toEqual([
      "amqp://u:p@127.0.0.1/events",
      "amqp://u:p@127.0.0.1/transporter",
    ]);
  });

  it("an empty file leaves the setting unset", () => {
    expect(readEnv({ SMTP_URL_FILE: writeSettingFile("smtp", "\n") }).SMTP_URL).toBe("");
  });

  it("validates the file's value without showing it in the error", () => {
    const [fault, ...otherErrors] = findSettingErrors({
      ADMIN_PASSWORD_FILE: writeSettingFile("bad", "canary"),
    });
    expect(fault).toBe("ADMIN_PASSWORD must be 12 to 128 characters");
    expect(otherErrors).toEqual([]);
  });

  it.each([
    [
      "given both ways",
      { ADMIN_PASSWORD: "correct horse", ADMIN_PASSWORD_FILE: "/run/x" },
      "ADMIN_PASSWORD and ADMIN_PASSWORD_FILE must not both be set",
    ],
    [
      "whose file is missing",
      { NODE_ENV: "production", ADMIN_PASSWORD_FILE: "/nowhere/password" },
      "ADMIN_PASSWORD_FILE must be a readable file: /nowhere/password (ENOENT)",
    ],
    [
      "whose file is a folder",
      { ADMIN_PASSWORD_FILE: "/tmp" },
      "ADMIN_PASSWORD_FILE must be a readable file: /tmp (EISDIR)",
    ],
    [
      "whose value stands where the path belongs",
      { ADMIN_PASSWORD_FILE: "canary horse battery" },
      "ADMIN_PASSWORD_FILE must be an absolute path, such as /run/secrets/ADMIN_PASSWORD",
    ],
  ])(
    "a setting %s fails at startup with its name and the reason",
    (_, settings, expectedMessage) => {
      expect(findSettingErrors(settings)).toEqual([expectedMessage]);
    },
  );
});

describe("the .env file", () => {
  const knownSettings = ["ADMIN_PASSWORD", "MONGO_URL", "PORT"];
  const read = (content: string | Buffer) => {
    const path = join(folder, ".env");
    writeFileSync(path, content);
    return readEnvFile(path, knownSettings);
  };
  it("reads a file with a byte order mark, CRLF, quotes and comments", () => {
    const text = `\ufeffPORT=3001 # not 3000\r\nMONGO_URL=\r\nADMIN_PASSWORD= "correct#horse"\r\nTZ=UTC\r\n`;
    expect(read(text)).toEqual({
      PORT: "3001",
      MONGO_URL: "",
      ADMIN_PASSWORD: "correct#horse",
      TZ: "UTC",
    });
  });

  it.each([
    [Buffer.from("\ufeffPORT=3001", "utf16le"), ".env must be saved in UTF-8"],
    ["PORT=1\nADMIN_PASSWORD=correct horse#battery", "ADMIN_PASSWORD must be in quotes"],
    ["MONGO_URI=mongodb://a", "MONGO_URI in .env must be spelt MONGO_URL"],
    ["ADMIN_PASWORD_FILE=/run/x", "must be spelt ADMIN_PASSWORD_FILE"],
  ])(
    "rejects a likely mistake instead of ignoring it: %j",
    (content, expectedMessage) => {
      expect(() => read(content)).toThrow(expectedMessage);
    },
  );
});

describe("TLS requirement in production", () => {
  const localSettings = {
    NODE_ENV: "production",
    ADMIN_PASSWORD: "correct horse battery",
    MONGO_URL: "mongodb://localhost,127.0.0.2,[::1]:27018/?replicaSet=rs0",
    AMQP_URL: "amqp://u:p@localhost,127.0.0.1:5673,[::1]:5674/events",
  };

  it("accepts plain connections to localhost, and TLS connections to other hosts", () => {
    expect(findSettingErrors(localSettings)).toEqual([]);
    expect(
      findSettingErrors({
        ...localSettings,
        MONGO_URL: "mongodb://u:p@mongo/?tls=true",
        AMQP_URL: "amqps://u:p@rabbit/events",
      }),
    ).toEqual([]);
    expect(
      findSettingErrors({
        ...localSettings,
        MONGO_URL: "mongodb+srv://u:p@db.example.com",
      }),
    ).toEqual([]);
  });

  it.each([
    ["MONGO_URL", "mongodb://localhost,mongo-1/?replicaSet=rs0", "tls=true"],
    ["MONGO_URL", "mongodb+srv://u:p@db.example.com/?tls=false", "tls=true"],
    ["AMQP_URL", "amqp://u:p@localhost,rabbit/events", "amqps://"],
    ["TRANSPORTER_URL", "amqps://u:p@a/t,amqp://u:p@10.0.0.7/t", "amqps://"],
  ])(
    "rejects %s=%s and suggests a fix, unless unencrypted connections are allowed",
    (name, url, remedy) => {
      const settings = { ...localSettings, [name]: url };
      expect(findSettingErrors(settings)).toEqual([
        `${name} must use TLS (${remedy}) when NODE_ENV=production and the server is another machine. Set ALLOW_PLAIN_CONNECTIONS=true only in a private network`,
      ]);
      expect(findSettingErrors({ ...settings, ALLOW_PLAIN_CONNECTIONS: "true" })).toEqual(
        [],
      );
      expect(findSettingErrors({ ...settings, NODE_ENV: "development" })).toEqual([]);
    },
  );
});

describe("URL passwords given separately (<NAME>_URL_PASSWORD)", () => {
  it.each([
    ["amqp://ann@a,b:5673/events", "amqp://ann:%20%2F%40%2541%23%24%26@a,b:5673/events"],
    ["amqp://ann:own@a/events", "amqp://ann:own@a/events"],
    ["amqp://a/events", "amqp://a/events"],
  ])(
    "inserts the encoded password only if the URL has a user but no password: %s becomes %s",
    (AMQP_URL, expected) => {
      expect(readEnv({ AMQP_URL, AMQP_URL_PASSWORD: " /@%41#$&" }).AMQP_URL).toBe(
        expected,
      );
    },
  );

  it("adds the password to every URL in a list", () => {
    const env = readEnv({
      AMQP_URL: "amqp://ann@a, amqp://ann@b",
      AMQP_URL_PASSWORD: "x",
    });
    expect(env.AMQP_URL).toBe("amqp://ann:x@a, amqp://ann:x@b");
  });

  it("reads the password from a file", () => {
    const SMTP_URL_PASSWORD_FILE = writeSettingFile("smtp", "a/b\n");
    const env = readEnv({
      SMTP_URL: "smtp://ann@example.com@host",
      SMTP_URL_PASSWORD_FILE,
    });
    expect(new URL(env.SMTP_URL)).toMatchObject({
      username: "ann%40example.com",
      password: "a%2Fb",
      host: "host",
    });
  });
});

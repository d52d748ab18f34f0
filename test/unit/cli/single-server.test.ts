/** Tests the tools for a single-server installation: init, doctor, log rotation and demo logins. */
import {
  closeSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { describe, expect, it, jest } from "@jest/globals";
import { DAY_MS, earlier, HOUR_MS } from "#backbone/basics";
import { ROOT } from "#harness/root";
import { formatJsonLine, formatReadableLine } from "#shared/node/log";
import { VERSION } from "#shared/node/version";
import { checkBackup, checkDisk } from "../../../cli/doctor/storage.ts";
import {
  assertInstalledRelease,
  checkNode,
  checkVersions,
} from "../../../cli/doctor/versions.ts";
import { getAnswer, parseOptions } from "../../../cli/init/questions.ts";
import { createSettings, renderSettings } from "../../../cli/init/settings.ts";
import { serviceCommand } from "../../../cli/installation/command-line.ts";
import {
  checkUserAndFolder,
  SERVICE_UNIT,
} from "../../../cli/installation/installation.ts";
import { readCommandSettings } from "../../../cli/installation/load-settings.ts";
import { BUNDLED_NODE } from "../../../cli/servers/versions.ts";
import { appendLog, isWarning, rotateLog } from "../../../cli/system/logs.ts";
import { Advice } from "../../../cli/terminal/report.ts";
import { describeFailure } from "../../../cli/terminal/say.ts";
import { listDemoLogins } from "../../../services/gateway/pages/demo-logins.ts";
import { readEnv } from "../../../services/settings.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

function captureOutput(): () => string {
  const log = jest.spyOn(console, "log").mockImplementation(() => {});
  defer(() => log.mockRestore());
  return () => log.mock.calls.join("\n");
}

describe("the command `init`", () => {
  const requiredArgs = [
    "--url=https://München.example/",
    "--admin=ann@example.com",
    "--smtp=none",
    "--port=3000",
  ];
  const create = async (...extraArgs: string[]) =>
    createSettings(parseOptions([...requiredArgs, ...extraArgs]), undefined);

  it("writes valid settings for production, with new secrets", async () => {
    const from = `"O'Hara #1" <office@example.com>`;
    const settings = await create("--smtp=smtp://mail.example.com", `--from=${from}`);
    expect(readCommandSettings(parseEnv(renderSettings(settings)))).toMatchObject({
      NODE_ENV: "production",
      PUBLIC_URL: "https://xn--mnchen-3ya.example",
      SMTP_FROM: from,
    });
    expect((await create()).SECRETS_KEY).not.toBe(settings.SECRETS_KEY);
  });

  it.each([
    ["--url=http://example.com", "must be https://"],
    ["--url=https://a;b.example", "must be https://"],
    ["--url=https://example.com/house", "must have no path"],
    ["--admin=ann", "must be an e-mail address"],
    ["--smtp=mail.example.com", "begins with smtp://"],
    ["--smtp=smtp://mail.example.com", "--from is missing"],
    ["--port=443", "behind the proxy"],
    ["--keep=0", "1 to 30"],
    ["--key=a.key", "belong together"],
  ])("rejects %s", (option, expectedMessage) =>
    expect(create(option)).rejects.toThrow(expectedMessage),
  );

  it("rejects a certificate file that does not exist", () =>
    expect(create("--certificate=a.pem", "--key=a.key")).rejects.toThrow(
      "There is no file a.pem",
    ));

  it("asks again after an invalid answer", async () => {
    const output = captureOutput();
    const answers = ["", "ann", "ann@example.com"];
    expect(
      await getAnswer("admin", parseOptions([]), async () => String(answers.shift())),
    ).toBe("ann@example.com");
    expect(output()).toMatch(/is needed.+must be an e-mail address/s);
  });
});

describe("checks and hints shared by all commands", () => {
  function prepareInstallation(uid: number, files = [".env", SERVICE_UNIT]): string {
    const getuid = jest
      .spyOn(process as { getuid(): number }, "getuid")
      .mockReturnValue(uid);
    defer(() => getuid.mockRestore());
    const home = newFolder(defer);
    mkdirSync(join(home, "etc/systemd"), { recursive: true });
    for (const name of files) writeFileSync(join(home, name), "");
    return home;
  }

  it("refuses to run as root only in an installation set up by `init`", () => {
    expect(() => checkUserAndFolder(prepareInstallation(0))).toThrow(
      "sudo -iu residents",
    );
    expect(() => checkUserAndFolder(prepareInstallation(0, [".env"]))).not.toThrow();
  });

  it("refuses to run in a subfolder of the installation, unless it has its own .env", () => {
    const home = prepareInstallation(1_000);
    const subfolder = join(home, "etc/systemd");
    expect(() => checkUserAndFolder(home)).not.toThrow();
    expect(() => checkUserAndFolder(subfolder)).toThrow(`run this in ${home}.`);
    writeFileSync(join(subfolder, ".env"), "");
    expect(() => checkUserAndFolder(subfolder)).not.toThrow();
  });

  it("suggests systemctl only in an installation set up by `init`", () => {
    expect(serviceCommand("stop", prepareInstallation(1_000))).toBe(
      "sudo systemctl stop residents",
    );
    expect(serviceCommand("start", prepareInstallation(1_000, [".env"]))).toBe(
      "npm start",
    );
  });

  it("suggests installing the systemd units if the server lacks them", () => {
    const home = prepareInstallation(1_000);
    expect(serviceCommand("start", home, newFolder(defer))).toMatch(
      /^sudo cp .+ enable --now residents residents-backup.timer$/,
    );
    expect(serviceCommand("start", home, join(home, "etc/systemd"))).toBe(
      "sudo systemctl start residents",
    );
  });

  it("suggests chown for a permission error", () => {
    const error = Object.assign(new Error("denied"), { code: "EACCES", path: "/a/.env" });
    expect(describeFailure(error)).toMatch(/no access to \/a\/.env; remedy: .+chown/);
  });
});

describe("the command `doctor`", () => {
  it("warns about a nearly full disk, and fails if almost no space is left", () => {
    const check = (bavail: number) => () =>
      checkDisk("/data", { bavail, blocks: 1_000, bsize: 1e8 });
    expect(check(100)()).toBe("10.0 GB (10 %) are free in /data");
    expect(check(99)).toThrow(Advice);
    expect(check(9)).toThrow(/Only 0.9 GB.+remedy/);
    expect(check(9)).not.toThrow(Advice);
  });

  it("a missing backup is only a warning until a new installation's first night has passed", () => {
    const now = new Date();
    const check = (hours: number) => () =>
      checkBackup({ _id: "latest", at: earlier(now, hours * HOUR_MS), place: null }, now);
    expect(check(25)).toThrow(Advice);
    expect(check(27)).toThrow("No backup");
    expect(check(27)).not.toThrow(Advice);
  });

  it("reports a failed backup even if the last successful backup is recent", () => {
    const at = new Date();
    const failure = { at, reason: "No room" };
    expect(() => checkBackup({ _id: "latest", at, place: null, failure }, at)).toThrow(
      "has failed (No room)",
    );
  });

  it("reports a server version for which a newer patch release is known", () => {
    const check =
      (version: string, updates = []) =>
      () =>
        checkVersions(new Map([["MongoDB", version]]), updates);
    expect(check("8.0.9")).toThrow(/MongoDB 8.0.9 is behind 8.0.\d+; remedy: update it/);
    expect(check("8.0.9", [{ finding: "Old" }])).toThrow("Old; remedy: restart");
    expect(() => checkVersions(new Map([["RabbitMQ", "4.2.5"]]), [])).toThrow(Advice);
    for (const version of ["8.0.100", "8.3.1"]) expect(check(version)).not.toThrow();
  });

  it("fails if the running release is not the installed one", () => {
    const check = (runFile) => () => assertInstalledRelease(runFile);
    expect(check({ version: VERSION })).not.toThrow();
    for (const runFile of [{}, { version: "99.0.0" }]) {
      expect(check(runFile)).toThrow(/another release is still running; remedy: stop/);
      expect(check(runFile)).not.toThrow(Advice);
    }
  });

  it("knows the release date of the Node.js that package.json pins", () => {
    const { dependencies } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
    expect(BUNDLED_NODE.version).toBe(dependencies.node);
  });

  it("warns about a Node.js that is more than 90 days old, or older than the bundled one", () => {
    const onDay = (day: number) =>
      new Date(Date.parse(BUNDLED_NODE.releasedOn) + day * DAY_MS);
    const check = (day: number, version: string) => () =>
      checkNode(onDay(day), version, onDay(50));
    expect(check(90, BUNDLED_NODE.version)()).toBe(`version ${BUNDLED_NODE.version}`);
    expect(check(91, BUNDLED_NODE.version)).toThrow(Advice);
    expect(check(91, BUNDLED_NODE.version)).toThrow(/91 days old.+remedy: install/);
    expect(check(0, "24.0.0")).toThrow(`is behind ${BUNDLED_NODE.version}`);
    // The age of a later version is counted from the time of its file.
    expect(check(140, "99.0.0")).not.toThrow();
    expect(check(141, "99.0.0")).toThrow("91 days old");
  });
});

describe("log files", () => {
  it.each([formatJsonLine, formatReadableLine])(
    "recognises warnings and errors in the format of %p",
    (format) => {
      const warningLevels = ["debug", "info", "warn", "error", "fatal"].filter((level) =>
        format(level, ["text"], { nodeID: "a", ns: "app", mod: "iam" }).some(isWarning),
      );
      expect(warningLevels).toEqual(["warn", "error", "fatal"]);
    },
  );

  it("rotates a log that a writer keeps open, and keeps five copies", async () => {
    const folder = newFolder(defer);
    const file = join(folder, "a.log");
    const handle = openSync(file, "a");
    defer(() => closeSync(handle));
    for (const letter of "abcdefghijklmno") {
      writeSync(handle, letter);
      await rotateLog(file, 2);
    }
    const contents = readdirSync(folder)
      .sort()
      .map((name) => readFileSync(join(folder, name), "utf8"));
    expect(contents).toEqual(["o", "mn", "kl", "ij", "gh", "ef"]);
  });

  it("deletes log lines within four weeks, however little is logged", async () => {
    const folder = newFolder(defer);
    const file = join(folder, "a.log");
    appendLog(file, "Olga");
    const readAfter = async (days: number) => {
      await rotateLog(file, 100, Date.now() + days * DAY_MS);
      return readdirSync(folder).map((name) => readFileSync(join(folder, name), "utf8"));
    };
    expect(await readAfter(6)).toEqual(["Olga"]);
    expect(await readAfter(8)).toEqual(["", "Olga"]);
    expect(await readAfter(20)).toEqual(["", "Olga"]);
    expect(await readAfter(22)).toEqual([""]);
  });

  it("warns if the log can't be written, and resumes once it can", () => {
    const output = captureOutput();
    const folder = join(newFolder(defer), "logs");
    const file = join(folder, "a.log");
    appendLog(file, "lost");
    mkdirSync(folder);
    appendLog(file, "kept");
    expect(output()).toContain("log lines are lost");
    expect(readFileSync(file, "utf8")).toBe("kept");
  });
});

describe("demo logins", () => {
  const listOfferedLogins = ({
    settings = {},
    headers = {},
    remoteAddress = "127.0.0.1",
  }) =>
    listDemoLogins(
      readEnv({ DEMO_LOGINS: "manager:mara@example.com:secret", ...settings }),
      {
        headers: { host: "localhost:3000", connection: "keep-alive", ...headers },
        socket: { remoteAddress },
      },
    );

  it("offers demo logins to a browser on the same machine", () =>
    expect(listOfferedLogins({})).toHaveLength(1));

  it.each([
    { settings: { PUBLIC_URL: "https://example.com" } },
    { settings: { TRUST_PROXY: "true" } },
    { remoteAddress: "192.0.2.7" },
    { headers: { host: "example.com" } },
    { headers: { "x-forwarded-for": "127.0.0.1" } },
    { headers: { connection: "close" } },
  ])("offers no demo logins with %j", (request) =>
    expect(listOfferedLogins(request)).toEqual([]),
  );
});

/** Tests the advice that a user gets when mongod dies at its start. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { createCrashError } from "../../../cli/servers/mongod.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const line = (s: string, id: number, msg: string, error?: string | number): string =>
  `${JSON.stringify({ s, id, msg, attr: error && { error } })}\n`;

// The ids and texts are mongod's own. It logs the line 22347 whatever has kept its storage engine from starting.
const storageError = (errno: number): string =>
  line("E", 22435, "WiredTiger error message", errno) +
  line(
    "W",
    22347,
    "Failed to start up WiredTiger under any compatibility version. This may be due to an unsupported upgrade or downgrade.",
  );
const NEWER_DATA = line(
  "F",
  20573,
  "Wrong mongod version",
  "UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document",
);
const FULL_DISK = storageError(28);
const BUSY_PORT = line("E", 20568, "Error setting up listener", "Address already in use");
const NEWER_KERNEL = line(
  "F",
  12257600,
  "MongoDB cannot start: Linux kernel versions 6.19 and newer has a known incompatibility with this version of MongoDB.",
);

function explain(cause: string, earlierStart = ""): string {
  const log = join(newFolder(defer), "mongod.log");
  const start = line("I", 20459, "Setting featureCompatibilityVersion");
  const shutdown = line("I", 23138, "Shutting down").repeat(100);
  writeFileSync(log, earlierStart + start + cause + shutdown);
  return createCrashError(log, earlierStart.length).message;
}

it.each([
  ["written by another version; remedy: set MONGODB_VERSION", NEWER_DATA],
  [
    "written by another version",
    `${storageError(-31802)}{"s":"F","id":28595,"attr":{"reason":"95: Operation not supported"}}\n`,
  ],
  ["the disk is full", FULL_DISK],
  [
    "no permission for one of its files; remedy: make this user the owner",
    storageError(13),
  ],
  ["died at its start (MongoDB cannot start: Linux kernel", NEWER_KERNEL],
  ["died at its start (Address already in use)", BUSY_PORT],
])("says %j, although a hundred lines follow the cause", (advice, cause) =>
  expect(explain(cause)).toContain(advice),
);

it("ignores why an earlier start has failed", () =>
  expect(explain(BUSY_PORT, FULL_DISK + NEWER_DATA)).toContain("Address already in use"));

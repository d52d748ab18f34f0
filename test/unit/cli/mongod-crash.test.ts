/** Tests the advice that a user gets when mongod dies at its start. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { createCrashError } from "../../../cli/servers/mongod.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const line = (s: string, msg: string, error?: string): string =>
  `${JSON.stringify({ s, c: "CONTROL", msg, attr: error && { error } })}\n`;

const NEWER_DATA = line(
  "F",
  "Wrong mongod version",
  "UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document",
);
const FULL_DISK = line("E", "WiredTiger error message", "No space left on device");
const BUSY_PORT = line("E", "Error setting up listener", "Address already in use");

function explain(cause: string, earlierStart = ""): string {
  const log = join(newFolder(defer), "mongod.log");
  const start = line("I", "Setting featureCompatibilityVersion");
  const shutdown = line("I", "Shutting down").repeat(100);
  writeFileSync(log, earlierStart + start + cause + shutdown);
  return createCrashError(log, earlierStart.length).message;
}

it.each([
  ["written by another version; remedy: set MONGODB_VERSION", NEWER_DATA],
  ["the disk is full", FULL_DISK],
  ["died at its start (Address already in use)", BUSY_PORT],
])("says %j, although a hundred lines follow the cause", (advice, cause) =>
  expect(explain(cause)).toContain(advice),
);

it("ignores why an earlier start has failed", () =>
  expect(explain(BUSY_PORT, FULL_DISK + NEWER_DATA)).toContain("Address already in use"));

/** Tests when the daily backup is due. */
import { expect, it } from "@jest/globals";
import { toBackupName } from "../../../cli/backup/choose.ts";
import { isBackupDue } from "../../../cli/backup/schedule.ts";

it.each([
  ["02-28T04:15", "03-01T04:14", false],
  ["02-28T04:15", "03-01T04:15", true],
  ["03-01T04:15", "03-01T23:59", false],
  ["02-27T04:15", "03-01T01:00", true],
])("with the last backup at %s, a new backup is due at %s: %s", (last, now, expected) => {
  const names = [toBackupName(new Date(`2030-${last}`).toISOString())];
  expect(isBackupDue(names, new Date(`2030-${now}`))).toBe(expected);
});

it("a backup is due if only an unfinished backup exists", () => {
  expect(isBackupDue(["unfinished-backup-7"], new Date())).toBe(true);
});

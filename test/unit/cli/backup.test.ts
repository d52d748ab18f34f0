/** Tests choosing and reading backups, the advice after a restore, and freeing disk space for a backup. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { findLatestBackupName, toBackupName } from "../../../cli/backup/choose.ts";
import { readBatches } from "../../../cli/backup/load-collection.ts";
import { buildNextSteps } from "../../../cli/backup/next-steps.ts";
import { ensureFreeSpace } from "../../../cli/backup/prune.ts";
import { isLater } from "../../../cli/servers/versions.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

describe("backups", () => {
  it("picks the latest finished backup at or before a given time", () => {
    const names = ["2026-12-18T20-15-03Z", "unfinished-a-1", "2026-12-17T20-15-03Z"];
    const [latest, earlier] = [names[0], names[2]];
    expect(toBackupName("2026-12-18T20:15:03.000Z")).toBe(latest);
    expect(findLatestBackupName(names, undefined)).toBe(latest);
    expect(findLatestBackupName(names, new Date("2026-12-18T20:15:03Z"))).toBe(latest);
    expect(findLatestBackupName(names, new Date("2026-12-18T20:15:02Z"))).toBe(earlier);
    expect(findLatestBackupName(names, new Date("2026-12-17"))).toBeUndefined();
  });

  it("compares version numbers numerically", () => {
    expect(isLater("0.10.0", "0.9.9")).toBe(true);
    expect(isLater("0.9.9", "0.10.0")).toBe(false);
    expect(isLater("1.0.0", "1.0.0")).toBe(false);
    expect(isLater("1.0.0+build.7", "1.0.0")).toBe(false);
    expect(isLater("27.3.4.10", "27.3.4")).toBe(true);
  });

  it("reads whole BSON documents at any chunk size, and rejects a truncated file", async () => {
    const document = (size: number): Buffer => {
      const bytes = Buffer.alloc(size, 7);
      bytes.writeInt32LE(size);
      return bytes;
    };
    const documents = [5, 400, 6, 1_000, 5].map(document);
    const bytes = Buffer.concat(documents);
    async function* splitIntoChunks(step: number) {
      for (let offset = 0; offset < bytes.length; offset += step)
        yield bytes.subarray(offset, offset + step);
    }
    for (const step of [1, 3, 7, 500, 5_000]) {
      const found = (
        await Array.fromAsync(readBatches(splitIntoChunks(step), 100))
      ).flat();
      expect(found).toEqual(documents);
    }
    const truncatedRead = Array.fromAsync(readBatches([bytes.subarray(0, -1)] as never));
    await expect(truncatedRead).rejects.toThrow("incomplete document (4 bytes)");
  });
});

describe("instructions after a restore", () => {
  const backupTime = new Date("2026-12-01T12:00:00Z");
  const stepsAfter = (days: number, services?: string[]): string =>
    buildNextSteps({
      at: backupTime,
      now: new Date(backupTime.getTime() + days * 24 * 3_600_000),
      services,
      outboxDays: 7,
      inboxDays: 30,
    }).join("\n");

  it("tells the operator to republish events from one hour before the backup", () => {
    expect(stepsAfter(1)).toContain("outbox republish --from 2026-12-01T11:00:00.000Z");
    expect(stepsAfter(1)).not.toContain("The outboxes cover");
    expect(stepsAfter(1, ["search"])).toMatch(
      /What search wrote .*Start the nodes with search/s,
    );
  });

  it("for an old backup, warns that the outboxes no longer cover it, and limits republishing to the inbox retention period", () => {
    expect(stepsAfter(10)).toContain("The outboxes cover 7 days");
    expect(stepsAfter(40)).toContain("outbox republish --from 2026-12-11T13:00:00.000Z");
  });
});

describe("free space for a backup (disk of 4,000 bytes, of which 1,000 must stay free)", () => {
  const defer = deferPerTest();

  /**
   * Creates backups of 100 bytes for the days 1 to 4, and calls `ensureFreeSpace`. Returns the days of the remaining
   * backups, such as "234", followed by the error message if it throws.
   */
  function checkSpace({ free, written, mayDelete = true }) {
    const backupFolder = newFolder(defer);
    const names = [1, 2, 3, 4].map((day) => `2026-12-0${day}T04-15-00Z`);
    for (const name of [...names, "unfinished"]) {
      mkdirSync(join(backupFolder, name, "iam"), { recursive: true });
      const bytes = Buffer.alloc(name === "unfinished" ? written : 100);
      writeFileSync(join(backupFolder, name, "iam/users.1.bson.gz"), bytes);
    }
    const days = () =>
      readdirSync(backupFolder)
        .flatMap((name) => /0(\d)T/.exec(name)?.[1] ?? [])
        .join("");
    try {
      ensureFreeSpace(backupFolder, join(backupFolder, "unfinished"), mayDelete, () => ({
        bavail: free,
        blocks: 4_000,
        bsize: 1,
      }));
      return days();
    } catch (error) {
      return `${days()}: ${error.message.split(" in ")[0]}`;
    }
  }

  it.each([
    [{ free: 1_000, written: 50 }, "1234"],
    [{ free: 990, written: 50 }, "234"],
    [{ free: 750, written: 50 }, "4"],
    [{ free: 750, written: 0 }, "1234: Not enough space for the backup"],
    [{ free: 600, written: 500 }, "1234: Not enough space for the backup"],
    [
      { free: 990, written: 50, mayDelete: false },
      "1234: Not enough space for the backup",
    ],
  ])('with %o, the remaining backups and the error are "%s"', (disk, expected) =>
    expect(checkSpace(disk)).toBe(expected),
  );
});

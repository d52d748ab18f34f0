import { describe, expect, it } from "@jest/globals";
import { latestBefore, nameOf } from "../../cli/backup/choose.ts";
import { batchesOf } from "../../cli/backup/load-collection.ts";
import { nextSteps } from "../../cli/backup/next-steps.ts";
import { isLater } from "../../cli/backup/versions.ts";

describe("backups", () => {
  it("are chosen by their moment", () => {
    const names = ["2026-12-18T20-15-03Z", "unfinished-a-1", "2026-12-17T20-15-03Z"];
    const [latest, earlier] = [names[0], names[2]];
    expect(nameOf("2026-12-18T20:15:03.000Z")).toBe(latest);
    expect(latestBefore(names, undefined)).toBe(latest);
    expect(latestBefore(names, new Date("2026-12-18T20:15:03Z"))).toBe(latest);
    expect(latestBefore(names, new Date("2026-12-18T20:15:02Z"))).toBe(earlier);
    expect(latestBefore(names, new Date("2026-12-17"))).toBeUndefined();
  });

  it("know which version is later", () => {
    expect(isLater("0.10.0", "0.9.9")).toBe(true);
    expect(isLater("0.9.9", "0.10.0")).toBe(false);
    expect(isLater("1.0.0", "1.0.0")).toBe(false);
  });

  it("are read document by document, wherever their bytes are cut", async () => {
    const document = (size: number): Buffer => {
      const bytes = Buffer.alloc(size, 7);
      bytes.writeInt32LE(size);
      return bytes;
    };
    const all = [5, 400, 6, 1_000, 5].map(document);
    const bytes = Buffer.concat(all);
    async function* cutAt(step: number) {
      for (let at = 0; at < bytes.length; at += step) yield bytes.subarray(at, at + step);
    }
    for (const step of [1, 3, 7, 500, 5_000]) {
      const found = (await Array.fromAsync(batchesOf(cutAt(step), 100))).flat();
      expect(found).toEqual(all);
    }
    const cut = Array.fromAsync(batchesOf([bytes.subarray(0, -1)] as never));
    await expect(cut).rejects.toThrow("incomplete document (4 bytes)");
  });
});

describe("after a restore", () => {
  const at = new Date("2026-12-01T12:00:00Z");
  const stepsAfter = (days: number, services?: string[]): string =>
    nextSteps({
      at,
      now: new Date(at.getTime() + days * 24 * 3_600_000),
      services,
      outboxDays: 7,
      inboxDays: 30,
    }).join("\n");

  it("events are sent again from an hour before the backup", () => {
    expect(stepsAfter(1)).toContain("outbox republish --from 2026-12-01T11:00:00.000Z");
    expect(stepsAfter(1)).not.toContain("The outboxes cover");
    expect(stepsAfter(1, ["search"])).toMatch(
      /What search wrote .*Start the nodes with search/s,
    );
  });

  it("no further back than the outboxes and inboxes do", () => {
    expect(stepsAfter(10)).toContain("The outboxes cover 7 days");
    expect(stepsAfter(40)).toContain("outbox republish --from 2026-12-11T13:00:00.000Z");
  });
});

/** Tests how a start claims a data directory that another process may be using. */
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { claimDataDir, findRunning } from "../../../cli/installation/run-file.ts";
import { isAlive } from "../../../cli/system/processes.ts";
import { spawnIdleProcess } from "../../support/fixtures/idle-process.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { itOnLinux } from "../../support/linux.ts";

const afterTest = deferPerTest();

function newDir(): string {
  const dir = mkdtempSync(join(tmpdir(), "residents-second-"));
  afterTest(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

describe("locking the data directory", () => {
  it("fails while another supervisor is still starting", async () => {
    const dir = newDir();
    writeFileSync(
      join(dir, "supervisor.pid"),
      String(await spawnIdleProcess(afterTest, "cli/commands/start.ts")),
    );
    await expect(claimDataDir(dir)).rejects.toThrow(
      /It is already running: pid \d+, still starting; remedy/,
    );
  });

  itOnLinux("fails while a command that may start MongoDB uses the data", async () => {
    for (const command of ["admin", "backup", "restore", "team"]) {
      const dir = newDir();
      const pid = await spawnIdleProcess(afterTest, `cli/commands/${command}.ts`);
      writeFileSync(join(dir, "supervisor.pid"), String(pid));
      await expect(claimDataDir(dir)).rejects.toThrow(
        `The command ${command} is working on the data`,
      );
    }
  });

  itOnLinux(
    "succeeds if the recorded pid now belongs to another program or to this process",
    async () => {
      const dir = newDir();
      const pids = {
        supervisor: await spawnIdleProcess(afterTest, "something else"),
        mongod: null,
        rabbitmq: null,
        nodes: [],
      };
      writeFileSync(
        join(dir, "run.json"),
        JSON.stringify({ url: "http://127.0.0.1:3000", pids }),
      );
      writeFileSync(join(dir, "supervisor.pid"), String(process.pid));
      await claimDataDir(dir);
      expect(existsSync(join(dir, "run.json"))).toBe(false);
    },
  );

  itOnLinux(
    "succeeds if the recorded pid now belongs to a thread, or to a supervisor from another boot",
    async () => {
      const pid = await spawnIdleProcess(afterTest, "cli/commands/start.ts");
      const thread = readdirSync(`/proc/${pid}/task`).find((id) => id !== String(pid));
      for (const files of [{ pid: thread }, { pid, id: `${pid}-00000000-1` }]) {
        const dir = newDir();
        for (const [kind, text] of Object.entries(files))
          writeFileSync(join(dir, `supervisor.${kind}`), String(text));
        const pids = { supervisor: Number(files.pid) };
        writeFileSync(join(dir, "run.json"), JSON.stringify({ pids }));
        symlinkSync(`${pid}-00000000-1`, join(dir, "supervisor.lock"));
        expect(findRunning(dir)).toBeUndefined();
        await claimDataDir(dir);
        expect(readFileSync(join(dir, "supervisor.pid"), "utf8")).toBe(
          String(process.pid),
        );
      }
    },
  );

  itOnLinux(
    "with the option stopsBackup, stops a running backup to get the lock, but never stops a restore",
    async () => {
      const dir = newDir();
      const restore = await spawnIdleProcess(afterTest, "cli/commands/restore.ts");
      writeFileSync(join(dir, "supervisor.pid"), String(restore));
      await expect(claimDataDir(dir, { stopsBackup: true })).rejects.toThrow(
        "The command restore is working on the data",
      );
      const backup = await spawnIdleProcess(afterTest, "cli/commands/backup.js");
      writeFileSync(join(dir, "supervisor.pid"), String(backup));
      await expect(claimDataDir(dir)).rejects.toThrow("The command backup");
      await claimDataDir(dir, { stopsBackup: true });
      expect([restore, backup].map(isAlive)).toEqual([true, false]);
    },
  );
});

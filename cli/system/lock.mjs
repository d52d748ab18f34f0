/**
 * A file lock between processes. It is plain JavaScript, because the setup script uses it before any dependency is
 * installed.
 */
import { mkdirSync, readFileSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

const LOCK_TIMEOUT_MINUTES = 15;
const heldLocks = new Set();

/**
 * Returns a string that identifies a process by its pid, the machine's boot id and the process's start time. The pid
 * alone is not enough, because pids are reused, especially after a reboot. Without /proc, only the pid is returned.
 */
export function identifyProcess(pid) {
  try {
    const bootId = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").slice(0, 8);
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    return `${pid}-${bootId}-${stat.slice(stat.lastIndexOf(") ") + 2).split(" ")[19]}`;
  } catch {
    return String(pid);
  }
}

/**
 * Runs `work` while holding the lock `file`. The lock is a symlink whose target identifies the holding process, because
 * a symlink is created together with its content in one atomic step.
 */
export async function withLock(file, work, onWait = () => {}) {
  mkdirSync(dirname(file), { recursive: true });
  const deadline = performance.now() + LOCK_TIMEOUT_MINUTES * 60_000;
  let hasCalledOnWait = false;
  while (!tryAcquire(file)) {
    const holder = readHolder(file);
    if (holder === undefined) continue;
    const pid = Number.parseInt(holder, 10);
    if (!isHolding(pid, holder, file)) {
      // The lock's holder has died, so its lock is removed. Several waiting processes may notice that at once, so the
      // removal is guarded by a second lock. Otherwise a slower process could remove the new lock that a faster process
      // has just acquired.
      await withLock(`${file}.${holder}`, () => {
        if (readHolder(file) === holder && !heldLocks.has(file)) rmSync(file);
      });
      continue;
    }
    if (performance.now() > deadline)
      throw new Error(
        `Process ${pid} has held ${file} for ${LOCK_TIMEOUT_MINUTES} minutes; remedy: stop it, or delete that file.`,
      );
    if (!hasCalledOnWait) onWait(String(pid));
    hasCalledOnWait = true;
    await delay(100);
  }
  try {
    return await work();
  } finally {
    heldLocks.delete(file);
    rmSync(file, { force: true });
  }
}

function tryAcquire(file) {
  try {
    symlinkSync(identifyProcess(process.pid), file);
    heldLocks.add(file);
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  }
}

function readHolder(file) {
  try {
    return readlinkSync(file);
  } catch (error) {
    if (error.code === "ENOENT") return undefined;
    throw error;
  }
}

function isHolding(pid, holder, file) {
  // A lock with our own pid may be left from a previous process, because in a container every start may get the same
  // pid. So `heldLocks`, which is in memory, decides whether this process really holds the lock.
  if (pid === process.pid) return heldLocks.has(file);
  const identity = identifyProcess(pid);
  if (identity !== holder && ![identity, holder].includes(String(pid))) return false;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}

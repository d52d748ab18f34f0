/** A lock between processes. Plain JavaScript, because `setup.mjs` needs it before anything is installed. */
import { mkdirSync, readFileSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

const PATIENCE_MINUTES = 15;
const held = new Set();

/**
 * A pid is given out again, above all after a boot. This adds the boot and the time at which the process began, where
 * /proc tells them.
 */
export function identifyProcess(pid) {
  try {
    const boot = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").slice(0, 8);
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    return `${pid}-${boot}-${stat.slice(stat.lastIndexOf(") ") + 2).split(" ")[19]}`;
  } catch {
    return String(pid);
  }
}

/** The lock is a link to the holder's identity, because a link gets its name and its content in one step. */
export async function withLock(file, work, onWait = () => {}) {
  mkdirSync(dirname(file), { recursive: true });
  const deadline = performance.now() + PATIENCE_MINUTES * 60_000;
  let told = false;
  while (!take(file)) {
    const holder = holderOf(file);
    if (holder === undefined) continue;
    const pid = Number.parseInt(holder, 10);
    if (!isHolding(pid, holder, file)) {
      // Under a lock of its own: a second waiter would otherwise remove the lock that the first has just taken.
      await withLock(`${file}.${holder}`, () => {
        if (holderOf(file) === holder && !held.has(file)) rmSync(file);
      });
      continue;
    }
    if (performance.now() > deadline)
      throw new Error(
        `Process ${pid} has held ${file} for ${PATIENCE_MINUTES} minutes; remedy: stop it, or delete that file.`,
      );
    if (!told) onWait(String(pid));
    told = true;
    await delay(100);
  }
  try {
    return await work();
  } finally {
    held.delete(file);
    rmSync(file, { force: true });
  }
}

function take(file) {
  try {
    symlinkSync(identifyProcess(process.pid), file);
    held.add(file);
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  }
}

function holderOf(file) {
  try {
    return readlinkSync(file);
  } catch (error) {
    if (error.code === "ENOENT") return undefined;
    throw error;
  }
}

function isHolding(pid, holder, file) {
  // In a container, every start may get the same pid.
  if (pid === process.pid) return held.has(file);
  const identity = identifyProcess(pid);
  if (identity !== holder && ![identity, holder].includes(String(pid))) return false;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}

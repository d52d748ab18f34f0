/** A lock between processes. Plain JavaScript, because `setup.mjs` needs it before anything is installed. */
import { mkdirSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

const PATIENCE_MINUTES = 15;
const held = new Set();

/** The lock is a link to the holder's pid, because a link gets its name and its content in one step. */
export async function withLock(file, work, onWait = () => {}) {
  mkdirSync(dirname(file), { recursive: true });
  const deadline = performance.now() + PATIENCE_MINUTES * 60_000;
  let told = false;
  while (!take(file)) {
    const holder = holderOf(file);
    if (holder === undefined) continue;
    if (!isHolding(holder, file)) {
      // Under a lock of its own: a second waiter would otherwise remove the lock that the first has just taken.
      await withLock(`${file}.${holder}`, () => {
        if (holderOf(file) === holder && !held.has(file)) rmSync(file);
      });
      continue;
    }
    if (performance.now() > deadline)
      throw new Error(
        `Process ${holder} has held ${file} for ${PATIENCE_MINUTES} minutes; remedy: stop it, or delete that file.`,
      );
    if (!told) onWait(holder);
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
    symlinkSync(String(process.pid), file);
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

function isHolding(holder, file) {
  // In a container, every start may get the same pid.
  if (Number(holder) === process.pid) return held.has(file);
  try {
    return process.kill(Number(holder), 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}

/** The log files of a start. Trouble with them, such as a full disk, costs lines and never a process. */
import { appendFileSync, existsSync, statSync } from "node:fs";
import { copyFile, rename, rm, stat, truncate } from "node:fs/promises";
import { DAY_MS, partOf } from "#backbone/basics";
import { warnOnce } from "../terminal/say.ts";

const MAX_BYTES = 20 * 2 ** 20;
const KEPT_FILES = 5;
/** An error may quote somebody's data, so no line is kept for longer than these two together. */
const ROTATE_MS = 7 * DAY_MS;
const KEEP_MS = 21 * DAY_MS;
const CHECK_MS = 10_000;

/** In either format of the nodes. moleculer-runner reports code that it can't load without a level. */
export const isWarning = (line: string): boolean =>
  line.startsWith("{")
    ? /"level":"(warn|error|fatal)"/.test(line)
    : /\b(WARN|ERROR|FATAL)\b|\[Runner\]/.test(line);

/** Opens the file each time, so that logging continues after an operator has deleted it to make room. */
export function appendLog(file: string, text: string): void {
  try {
    appendFileSync(file, text, { mode: 0o600 });
  } catch (error) {
    warnOfLoss(file, error);
  }
}

/** Copies and truncates, because the servers keep their files open. `file.1` is the latest copy. */
export async function rotateLog(
  file: string,
  maxBytes = MAX_BYTES,
  now = Date.now(),
): Promise<void> {
  const copiedAt = (age: number): number | undefined =>
    statSync(`${file}.${age}`, { throwIfNoEntry: false })?.mtimeMs;
  for (let age = 1; age <= KEPT_FILES; age++)
    if (now - (copiedAt(age) ?? now) > KEEP_MS) await rm(`${file}.${age}`);
  if (!existsSync(file)) return;
  const { size, birthtimeMs } = await stat(file);
  const isOld = now - Math.max(birthtimeMs, copiedAt(1) ?? 0) > ROTATE_MS;
  if (size === 0 || (size < maxBytes && !isOld)) return;
  for (let age = KEPT_FILES - 1; age > 0; age--)
    if (existsSync(`${file}.${age}`))
      await rename(`${file}.${age}`, `${file}.${age + 1}`);
  await copyFile(file, `${file}.1`).finally(() => truncate(file));
}

export function keepRotating(files: readonly string[]): void {
  const timer = setTimeout(async () => {
    for (const file of files)
      await rotateLog(file).catch((error: unknown) => warnOfLoss(file, error));
    timer.refresh();
  }, CHECK_MS).unref();
}

const warnOfLoss = (file: string, error: unknown): void =>
  warnOnce(
    `${file} can't be written (${partOf(error, "code")}), so log lines are lost; check its disk`,
  );

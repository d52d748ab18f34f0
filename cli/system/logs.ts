/**
 * Writes and rotates the log files of the servers and nodes. An error such as a full disk only loses log lines, and
 * never stops a process.
 */
import { appendFileSync, existsSync, statSync } from "node:fs";
import { copyFile, rename, rm, stat, truncate } from "node:fs/promises";
import { DAY_MS, getField } from "#backbone/basics";
import { warnOnce } from "../terminal/say.ts";

const MAX_BYTES = 20 * 2 ** 20;
const MAX_ROTATED_FILES = 5;
/**
 * A log is rotated after 7 days and its copy is deleted 21 days later. So no line is kept for more than 28 days, which
 * matters because error messages may contain personal data.
 */
const ROTATE_AFTER_MS = 7 * DAY_MS;
const DELETE_AFTER_MS = 21 * DAY_MS;
const CHECK_INTERVAL_MS = 10_000;

/**
 * Returns whether a node's log line, in JSON or in plain text, is a warning or an error. Lines with `[Runner]` count
 * too, because moleculer-runner prints its load errors without a level.
 */
export const isWarning = (line: string): boolean =>
  line.startsWith("{")
    ? /"level":"(warn|error|fatal)"/.test(line)
    : /\b(WARN|ERROR|FATAL)\b|\[Runner\]/.test(line);

/**
 * Appends text to a log file. The file is opened for each call, so that logging continues after an operator has deleted
 * it to free disk space.
 */
export function appendLog(file: string, text: string): void {
  try {
    appendFileSync(file, text, { mode: 0o600 });
  } catch (error) {
    warnOfLostLines(file, error);
  }
}

/**
 * Rotates a log file that is too large or too old, and deletes expired copies. `file.1` is the newest copy. The file is
 * copied and truncated instead of renamed, because the servers keep it open.
 */
export async function rotateLog(
  file: string,
  maxBytes = MAX_BYTES,
  now = Date.now(),
): Promise<void> {
  const getCopyTime = (copyNumber: number): number | undefined =>
    statSync(`${file}.${copyNumber}`, { throwIfNoEntry: false })?.mtimeMs;
  for (let copyNumber = 1; copyNumber <= MAX_ROTATED_FILES; copyNumber++)
    if (now - (getCopyTime(copyNumber) ?? now) > DELETE_AFTER_MS)
      await rm(`${file}.${copyNumber}`);
  if (!existsSync(file)) return;
  const { size, birthtimeMs } = await stat(file);
  const isOld = now - Math.max(birthtimeMs, getCopyTime(1) ?? 0) > ROTATE_AFTER_MS;
  if (size === 0 || (size < maxBytes && !isOld)) return;
  for (let copyNumber = MAX_ROTATED_FILES - 1; copyNumber > 0; copyNumber--)
    if (existsSync(`${file}.${copyNumber}`))
      await rename(`${file}.${copyNumber}`, `${file}.${copyNumber + 1}`);
  await copyFile(file, `${file}.1`).finally(() => truncate(file));
}

export function startLogRotation(files: readonly string[]): void {
  const timer = setTimeout(async () => {
    for (const file of files)
      await rotateLog(file).catch((error: unknown) => warnOfLostLines(file, error));
    timer.refresh();
  }, CHECK_INTERVAL_MS).unref();
}

const warnOfLostLines = (file: string, error: unknown): void =>
  warnOnce(
    `${file} can't be written (${getField(error, "code")}), so log lines are lost; check its disk`,
  );

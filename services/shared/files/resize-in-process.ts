/**
 * Resizes avatars, logos and pictures of rooms, which may have any format that libvips reads. A small SVG can take
 * minutes to draw, so each picture is converted in a process that can be killed. These pictures have their own queue,
 * and so can't delay attachments.
 */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { getField, UnavailableError } from "#backbone/basics";
import { createBoundedQueue } from "#shared/workers/queue";
import { PictureUnreadableError } from "./errors.ts";
import { type Box, MAX_CONVERSION_SECONDS, MAX_PIXELS } from "./pictures.ts";
import type { ResizeTask } from "./resize-process.ts";

export const MAX_SVG_SECONDS = 3;
const PROGRAM = fileURLToPath(new URL("./resize-process.ts", import.meta.url));
const queue = createBoundedQueue(1);

/**
 * Scales a picture down to fit a box. A smaller picture is not enlarged.
 * @param fit `inside` keeps the whole picture, and `cover` fills the box and crops the rest
 * @throws PictureUnreadableError, UnavailableError
 */
export function resizeInProcess(
  content: Buffer,
  box: Box,
  format: ResizeTask["format"],
  fit: "inside" | "cover" = "inside",
): Promise<Buffer> {
  const task: ResizeTask = {
    resize: { ...box, fit, withoutEnlargement: true },
    format,
    maxPixels: MAX_PIXELS,
    maxDrawingMs: MAX_SVG_SECONDS * 1_000,
  };
  return queue(async () => {
    const run = promisify(execFile)(process.execPath, [PROGRAM, JSON.stringify(task)], {
      encoding: "buffer",
      maxBuffer: Number.POSITIVE_INFINITY,
      timeout: MAX_CONVERSION_SECONDS * 1_000,
      killSignal: "SIGKILL",
    });
    // A failed write is ignored, because it means that the process has ended, which `run` reports.
    run.child.stdin?.on("error", () => {}).end(content);
    try {
      return (await run).stdout;
    } catch (error) {
      if (getField(error, "syscall"))
        throw new UnavailableError(
          `The process for pictures can't start: ${getField(error, "code")}.`,
        );
      throw new PictureUnreadableError(MAX_PIXELS);
    }
  });
}

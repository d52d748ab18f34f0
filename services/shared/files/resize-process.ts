/**
 * The program that `resizeInProcess` runs. It reads a picture from its standard input, and writes the resized picture to
 * its standard output. Its argument is a JSON `ResizeTask`.
 */
import { buffer } from "node:stream/consumers";
import sharp, { type ResizeOptions } from "sharp";

export interface ResizeTask {
  resize: ResizeOptions;
  format: "png" | "webp";
  maxPixels: number;
  maxDrawingMs: number;
}

const { resize, format, maxPixels, maxDrawingMs }: ResizeTask = JSON.parse(
  process.argv[2] ?? "",
);
sharp.concurrency(1);
const picture = sharp(await buffer(process.stdin), {
  limitInputPixels: maxPixels,
  failOn: "error",
});
// libvips can't interrupt the parsing or drawing of an SVG, and `process.exit` would wait for it. The limit counts
// processor time, so that a busy machine does not reject an ordinary SVG.
const usageAtStart = process.cpuUsage();
const drawingLimit = setInterval(() => {
  const { user, system } = process.cpuUsage(usageAtStart);
  if ((user + system) / 1_000 > maxDrawingMs) process.kill(process.pid, "SIGKILL");
}, 100).unref();
if ((await picture.metadata()).format !== "svg") clearInterval(drawingLimit);
process.stdout.write(
  await picture.autoOrient().resize(resize).toFormat(format).toBuffer(),
);

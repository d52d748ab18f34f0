/** Tests the conversion of avatars and logos, which may be SVG files. */
import { expect, it } from "@jest/globals";
import sharp from "sharp";
import { PNG } from "#harness/product";
import { resizePicture } from "#shared/files/pictures";
import { resizeInProcess } from "#shared/files/resize-in-process";

const BOX = { width: 256, height: 256 };
const toSvg = (content) =>
  Buffer.from(
    `<svg xmlns="http://www.w3.org/2000/svg" width="512" height="512">${content}</svg>`,
  );

it("draws an ordinary SVG", async () => {
  const svg = toSvg('<rect width="512" height="512" fill="#f00"/>');
  const { data, info } = await sharp(await resizeInProcess(svg, BOX, "png"))
    .raw()
    .toBuffer({ resolveWithObject: true });
  expect([info.width, ...data.subarray(0, 3)]).toEqual([256, 255, 0, 0]);
});

it("rejects a file that is no picture", async () => {
  await expect(
    resizeInProcess(Buffer.alloc(1_000_000), BOX, "webp"),
  ).rejects.toMatchObject({ code: "PICTURE_UNREADABLE" });
});

it("stops drawing an SVG that takes too long, and converts attachments meanwhile", async () => {
  const noise = '<feTurbulence baseFrequency="0.9" numOctaves="9"/>'.repeat(50);
  const shapes = '<rect width="512" height="512" filter="url(#noise)"/>'.repeat(200);
  const svg = toSvg(`<filter id="noise">${noise}</filter>${shapes}`);
  const slowDrawing = resizeInProcess(svg, BOX, "webp").catch(({ code }) => code);
  const attachment = resizePicture(PNG, BOX, "webp").then(() => "attachment");
  expect(await Promise.race([slowDrawing, attachment])).toBe("attachment");
  expect(await slowDrawing).toBe("PICTURE_UNREADABLE");
});

/**
 * Strips a JPEG, PNG, WebP or GIF file down to its coded picture, colours, orientation and animation. Each function
 * yields the parts to keep. Whatever follows the end of the picture is dropped, and a truncated picture stays truncated.
 */
import { crc32 } from "node:zlib";

/** Builds an Exif block whose only entry is the orientation. */
function buildExif(orientation: number): Buffer {
  const exif = Buffer.from("4d4d002a00000008000101120003000000010000000000000000", "hex");
  exif.writeUInt16BE(orientation, 18);
  return exif;
}
const UPRIGHT = 1;

const toBytes = (text: string): Buffer => Buffer.from(text, "latin1");
const readText = (bytes: Buffer, start: number, length: number): string =>
  bytes.toString("latin1", start, start + length);

const [START_OF_IMAGE, END_OF_IMAGE, START_OF_SCAN] = [0xd8, 0xd9, 0xda];
const [APP0, APP1, APP2, APP14] = [0xe0, 0xe1, 0xe2, 0xee];

export function* stripJpeg(content: Buffer, orientation: number): Generator<Buffer> {
  yield content.subarray(0, 2);
  for (let start = findMarker(content, 2); start + 4 <= content.length;) {
    const marker = content.readUInt8(start + 1);
    if (marker === END_OF_IMAGE || marker === START_OF_IMAGE) break;
    const end = start + 2 + content.readUInt16BE(start + 2);
    if (end > content.length) break;
    const next = findMarker(content, end);
    // The markers from 0xc0 to 0xdf have the coded picture, whose data follow the header of each scan.
    if (marker < APP0)
      yield content.subarray(start, marker === START_OF_SCAN ? next : end);
    else yield* stripJpegExtension(marker, content.subarray(start + 4, end), orientation);
    if (marker === START_OF_SCAN && next === content.length) return;
    start = next;
  }
  yield Buffer.of(0xff, END_OF_IMAGE);
}

function* stripJpegExtension(
  marker: number,
  body: Buffer,
  orientation: number,
): Generator<Buffer> {
  const is = (expectedMarker: number, name: string): boolean =>
    marker === expectedMarker && readText(body, 0, name.length) === name;
  const buildSegment = (...parts: Buffer[]): Buffer => {
    const segment = Buffer.concat([Buffer.of(0xff, marker, 0, 0), ...parts]);
    segment.writeUInt16BE(segment.length - 2, 2);
    return segment;
  };
  // The two zeros say that no thumbnail follows.
  if (is(APP0, "JFIF\0")) yield buildSegment(body.subarray(0, 12), Buffer.of(0, 0));
  if (is(APP1, "Exif\0") && orientation !== UPRIGHT)
    yield buildSegment(toBytes("Exif\0\0"), buildExif(orientation));
  if (is(APP2, "ICC_PROFILE\0")) yield buildSegment(body);
  if (is(APP14, "Adobe")) yield buildSegment(body.subarray(0, 12));
}

/** Returns the position of the next marker, or the end. It skips the restart markers within the coded data. */
function findMarker(content: Buffer, start: number): number {
  for (
    let at = content.indexOf(0xff, start);
    at >= 0;
    at = content.indexOf(0xff, at + 1)
  ) {
    const marker = content[at + 1] ?? 0;
    if (marker >= 0xc0 && marker < 0xff && (marker < 0xd0 || marker > 0xd7)) return at;
  }
  return content.length;
}

const NEEDED_PNG_CHUNKS =
  "IHDR PLTE IDAT IEND tRNS bKGD sBIT pHYs gAMA cHRM sRGB iCCP cICP mDCV cLLI acTL fcTL fdAT".split(
    " ",
  );

export function* stripPng(content: Buffer, orientation: number): Generator<Buffer> {
  yield content.subarray(0, 8);
  for (let start = 8, type = ""; type !== "IEND" && start + 8 <= content.length;) {
    type = readText(content, start + 4, 4);
    const end = start + 12 + content.readUInt32BE(start);
    if (NEEDED_PNG_CHUNKS.includes(type)) yield content.subarray(start, end);
    if (type === "IHDR" && orientation !== UPRIGHT) {
      const chunk = Buffer.concat([
        toBytes("sizeeXIf"),
        buildExif(orientation),
        Buffer.alloc(4),
      ]);
      chunk.writeUInt32BE(chunk.length - 12);
      chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
      yield chunk;
    }
    start = end;
  }
}

const WEBP_FRAME_CHUNKS = ["ALPH", "VP8 ", "VP8L"];
const WEBP_CHUNKS = [...WEBP_FRAME_CHUNKS, "VP8X", "ICCP", "ANIM", "ANMF"];
const [HAS_EXIF, HAS_XMP] = [0x08, 0x04];

export function* stripWebp(content: Buffer, orientation: number): Generator<Buffer> {
  const chunks = keepWebpChunks(
    content.subarray(12, 8 + content.readUInt32LE(4)),
    WEBP_CHUNKS,
  );
  const exif =
    orientation === UPRIGHT ? [] : [buildWebpChunk("EXIF", buildExif(orientation))];
  if (readText(chunks, 0, 4) === "VP8X") {
    const flags = chunks.readUInt8(8) & ~(HAS_EXIF | HAS_XMP);
    chunks.writeUInt8(exif.length > 0 ? flags | HAS_EXIF : flags, 8);
  }
  yield buildWebpChunk("RIFF", Buffer.concat([toBytes("WEBP"), chunks, ...exif]));
}

function keepWebpChunks(bytes: Buffer, types: readonly string[]): Buffer {
  const chunks: Buffer[] = [];
  for (let start = 0; start + 8 <= bytes.length;) {
    const [type, size] = [readText(bytes, start, 4), bytes.readUInt32LE(start + 4)];
    const body = bytes.subarray(start + 8, start + 8 + size);
    start += 8 + size + (size % 2);
    if (!types.includes(type)) continue;
    // A frame of an animation has a header of 16 bytes, and then chunks of its own.
    const parts =
      type === "ANMF"
        ? [body.subarray(0, 16), keepWebpChunks(body.subarray(16), WEBP_FRAME_CHUNKS)]
        : [body];
    chunks.push(buildWebpChunk(type, Buffer.concat(parts)));
  }
  return Buffer.concat(chunks);
}

function buildWebpChunk(type: string, body: Buffer): Buffer {
  const chunk = Buffer.concat([
    toBytes(`${type}size`),
    body,
    Buffer.alloc(body.length % 2),
  ]);
  chunk.writeUInt32LE(body.length, 4);
  return chunk;
}

const [GIF_FRAME, GIF_EXTENSION, GIF_END, GIF_FRAME_CONTROL] = [0x2c, 0x21, 0x3b, 0xf9];
/** The extensions that have the number of repetitions and the colour profile. */
const NEEDED_GIF_APPLICATIONS = ["NETSCAPE2.0", "ANIMEXTS1.0", "ICCRGBG1012"];

export function* stripGif(content: Buffer): Generator<Buffer> {
  const measurePalette = (flags = 0): number => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let start = 13 + measurePalette(content[10]);
  yield content.subarray(0, start);
  while (content[start] === GIF_FRAME || content[start] === GIF_EXTENSION) {
    const isFrame = content[start] === GIF_FRAME;
    let end = start + (isFrame ? 11 + measurePalette(content[start + 9]) : 2);
    // The data are a series of blocks, which each begin with their size. An empty block ends the series.
    for (let size = 1; size > 0; end += size + 1) size = content[end] ?? 0;
    const isNeeded =
      isFrame ||
      content[start + 1] === GIF_FRAME_CONTROL ||
      NEEDED_GIF_APPLICATIONS.includes(readText(content, start + 3, 11));
    if (isNeeded) yield content.subarray(start, end);
    start = end;
  }
  if (start < content.length) yield Buffer.of(GIF_END);
}

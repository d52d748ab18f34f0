/**
 * Reads and builds boxes, the parts of which MP4, QuickTime, HEIF and AVIF files consist (ISO/IEC 14496-12). A box has a
 * size, a type of four characters and a body, which may consist of further boxes.
 */

export interface Box {
  type: string;
  /** The box's offset in the bytes from which it was read. */
  start: number;
  /** The whole box, including its header. */
  bytes: Buffer;
  body: Buffer;
}

export type ByteRange = [start: number, end: number];

/** Describes what a file needs for its tracks or for its picture. */
export interface Selection {
  /** The parts of the file that hold the coded pictures and sound. */
  ranges: ByteRange[];
  /** For a type of box, a function that returns the box's new body, or undefined to drop the box. */
  edits: Record<string, (box: Box) => Buffer | undefined>;
}

export const HEADER_BYTES = 8;
/** Real files have a few thousand boxes at most. The limit keeps a file of empty boxes from using up the memory. */
const MAX_BOXES = 100_000;

/** Returns a function that reads the next big-endian integer, which may have 0 to 8 bytes. */
export function createReader(bytes: Buffer, start = 0) {
  const read = (length: number): number => {
    let value = 0;
    for (let count = 0; count < length; count++)
      value = value * 256 + bytes.readUInt8(read.position++);
    return value;
  };
  read.position = start;
  return read;
}

/** Splits bytes into boxes. The last box may be truncated, and bytes that form no box are ignored. */
export function readBoxes(bytes: Buffer): Box[] {
  const boxes: Box[] = [];
  for (let start = 0; start + HEADER_BYTES <= bytes.length;) {
    const read = createReader(bytes, start + HEADER_BYTES);
    // The size 1 means that a size of 64 bits follows, and 0 means that the box reaches to the end.
    const shortSize = bytes.readUInt32BE(start);
    const end = start + (shortSize === 1 ? read(8) : shortSize || bytes.length - start);
    if (end < read.position) break;
    const type = bytes.toString("latin1", start + 4, start + HEADER_BYTES);
    const body = bytes.subarray(read.position, end);
    boxes.push({ type, start, bytes: bytes.subarray(start, end), body });
    if (boxes.length > MAX_BOXES) throw new Error("The file has too many boxes.");
    start = end;
  }
  return boxes;
}

/** Returns the bytes before a box's children. Only `meta` and `iref` have any, for their version and flags. */
export const getPrefix = ({ type, body }: Box): Buffer =>
  body.subarray(0, type === "meta" || type === "iref" ? 4 : 0);

export const readChildren = (box: Box): Box[] =>
  readBoxes(box.body.subarray(getPrefix(box).length));

export const listChildren = (box: Box | undefined, type: string): Box[] =>
  box ? readChildren(box).filter((child) => child.type === type) : [];

export const findChild = (box: Box, type: string): Box | undefined =>
  listChildren(box, type)[0];

/** Returns the box at a path such as `"mdia", "hdlr"`, and throws if it is missing. */
export const getChild = (box: Box, ...path: string[]): Box =>
  path.reduce((parent, type) => {
    const child = findChild(parent, type);
    if (!child) throw new Error(`The box ${type} is missing.`);
    return child;
  }, box);

export function buildBox(type: string, ...parts: Buffer[]): Buffer {
  const box = Buffer.concat([Buffer.from(`size${type}`, "latin1"), ...parts]);
  box.writeUInt32BE(box.length);
  return box;
}

/** Returns a copy of the bytes with zeros from `start` to `end`. */
export const blank = (bytes: Buffer, start: number, end?: number): Buffer =>
  Buffer.from(bytes).fill(0, start, end);

/** Returns a copy of the bytes in which everything outside the ranges is zero. */
export function keepRanges(bytes: Buffer, ranges: readonly ByteRange[]): Buffer {
  const copy = Buffer.alloc(bytes.length);
  let copiedUntil = 0;
  for (const [start, end] of ranges.toSorted(([a], [b]) => a - b)) {
    const from = Math.min(Math.max(start, copiedUntil), bytes.length);
    copiedUntil = Math.max(from, end);
    bytes.copy(copy, from, from, Math.min(copiedUntil, bytes.length));
  }
  return copy;
}

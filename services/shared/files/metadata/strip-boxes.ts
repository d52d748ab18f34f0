/**
 * Strips an MP4, QuickTime, HEIF or AVIF file down to what is needed to show it. Tables refer to the coded data by their
 * offset in the file, so each outermost box stays at its position, and the gaps become empty `free` boxes.
 */
import { isDeepStrictEqual } from "node:util";
import {
  type Box,
  blank,
  buildBox,
  getPrefix,
  HEADER_BYTES,
  keepRanges,
  readBoxes,
  readChildren,
  type Selection,
} from "./boxes.ts";
import { selectItems } from "./items.ts";
import { selectTracks } from "./tracks.ts";

/** The boxes that are kept in each container. A box that has no entry of its own is kept with its whole body. */
const NEEDED_BOXES: Readonly<Record<string, string>> = {
  moov: "mvhd trak mvex",
  mvex: "mehd trex",
  trak: "tkhd tapt edts tref mdia",
  edts: "elst",
  tref: "auxl prem vdep fall",
  mdia: "mdhd elng hdlr minf",
  minf: "vmhd smhd nmhd hdlr dinf stbl",
  stbl: "stsd stts ctts cslg stss stps sdtp stsc stsz stco co64 sgpd sbgp subs",
  moof: "mfhd traf",
  traf: "tfhd tfdt trun sdtp sgpd sbgp subs",
  meta: "hdlr dinf pitm iinf iloc iref iprp idat grpl",
  iprp: "ipco ipma",
};
const OUTERMOST_IN_VIDEO = "ftyp moov mdat styp sidx moof mfra";
const OUTERMOST_IN_PICTURE = "ftyp meta moov mdat";
/** In a picture, tracks hold an animation and its transparency. */
const PICTURE_TRACKS = ["pict", "auxv"];
/** Other tracks are dropped, even subtitles, because drones and dashboard cameras write their position into them. */
const VIDEO_TRACKS = ["vide", "soun"];

export function stripVideo(content: Buffer): Buffer {
  const file = readBoxes(content);
  const tracks = selectTracks(file, VIDEO_TRACKS);
  const output = strip(content, file, OUTERMOST_IN_VIDEO, [tracks]);
  const { ranges } = selectTracks(readBoxes(output), VIDEO_TRACKS);
  if (ranges.length === 0 || !isDeepStrictEqual(ranges, tracks.ranges))
    throw new Error("The stripped video would not have the same samples.");
  return output;
}

export function stripHeif(content: Buffer): Buffer {
  // A second `ftyp` begins another file, such as the video of a motion photo.
  const boxes = readBoxes(content);
  const end = boxes.findIndex(({ type }, index) => type === "ftyp" && index > 0);
  const file = end < 0 ? boxes : boxes.slice(0, end);
  const meta = file.find(({ type }) => type === "meta");
  if (!meta) throw new Error("The file has no picture.");
  return strip(content, file, OUTERMOST_IN_PICTURE, [
    selectTracks(file, PICTURE_TRACKS),
    selectItems(meta),
  ]);
}

function strip(
  content: Buffer,
  file: Box[],
  neededTypes: string,
  selections: Selection[],
): Buffer {
  const ranges = selections.flatMap((selection) => selection.ranges);
  const edits: Selection["edits"] = Object.assign(
    // A handler's name often names the camera.
    { hdlr: ({ body }: Box) => blank(body, 24) },
    ...selections.map((selection) => selection.edits),
  );
  const mediaEnd = ranges.reduce((last, [, end]) => Math.max(last, end), 0);
  const media = keepRanges(content, ranges);
  const output = Buffer.alloc(content.length);
  let length = 0;
  for (const box of file.filter(isAmong(neededTypes))) {
    const [kept] =
      box.type === "mdat" ? copyMediaBox(box, media, mediaEnd) : rebuild(box, edits);
    if (!kept) continue;
    if (box.start > length)
      output.write("free", output.writeUInt32BE(box.start - length, length));
    length = box.start + kept.copy(output, box.start);
    // A gap that is too small for a `free` box stays inside the box before it.
    const gap = box.bytes.length - kept.length;
    if (gap > 0 && gap < HEADER_BYTES) {
      output.writeUInt32BE(box.bytes.length, box.start);
      length += gap;
    }
  }
  if (!keepRanges(output, ranges).equals(media))
    throw new Error("The file has coded data outside of its media boxes.");
  return output.subarray(0, length);
}

const isAmong =
  (types: string) =>
  ({ type }: Box): boolean =>
    types.split(" ").includes(type);

/** Returns the box with only the selected coded data, or nothing if all those data lie before it. */
function copyMediaBox(
  { start, bytes, body }: Box,
  media: Buffer,
  mediaEnd: number,
): Buffer[] {
  if (start >= mediaEnd) return [];
  const headerBytes = bytes.length - body.length;
  const keptBody = media.subarray(start + headerBytes, start + bytes.length);
  return [Buffer.concat([bytes.subarray(0, headerBytes), keptBody])];
}

/** Returns the box with only its needed children, or nothing if no child is needed or an edit drops the box. */
function rebuild(box: Box, edits: Selection["edits"]): Buffer[] {
  const edit = edits[box.type];
  const body = edit ? edit(box) : box.body;
  const neededTypes = NEEDED_BOXES[box.type];
  if (!body) return [];
  if (!neededTypes) return [buildBox(box.type, body)];
  const children = readChildren(box)
    .filter(isAmong(neededTypes))
    .flatMap((child) => rebuild(child, edits));
  return children.length > 0
    ? [buildBox(box.type, getPrefix(box), Buffer.concat(children))]
    : [];
}

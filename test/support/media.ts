/** Builds MP4 files that have `SECRET` wherever cameras and editors leave data. Texts stand for the coded samples. */
export const [SECRET, FRAMES, SOUND] = ["12.34N45.67E", "the two frames", "a loud sound"];

type Part = Buffer | string;
const join = (parts: Part[]): Buffer =>
  Buffer.concat(
    parts.map((part) => (typeof part === "string" ? Buffer.from(part, "latin1") : part)),
  );

export function int(...values: number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  for (const [index, value] of values.entries()) bytes.writeUInt32BE(value, 4 * index);
  return bytes;
}
export const box = (type: string, ...parts: Part[]): Buffer =>
  join([int(join(parts).length + 8), type, ...parts]);

const FILE_TYPE = box("ftyp", "isom", int(0), "isom");
const HIDDEN = [
  box("udta", box("loci", SECRET), box("\xa9xyz", SECRET)),
  box("meta", SECRET),
  box("uuid", SECRET),
];
const MEDIA = box("mdat", FRAMES, SECRET, SOUND, SECRET);
/** Where the picture, the track of positions and the sound begin in `MEDIA`. No track refers to its last bytes. */
const [FRAMES_AT, POSITIONS_AT, SOUND_AT] = [FRAMES, SECRET, SOUND].map((part) =>
  MEDIA.indexOf(part),
) as [number, number, number];

/** Builds a track of one chunk with two samples, or of none. `sizes` is the body of its table of sample sizes. */
function buildTrack(
  id: number,
  handler: string,
  offsets: number[],
  sizes: Buffer,
  description = box("code", "colours"),
) {
  const table = box(
    "stbl",
    box("stsd", int(0, 1), description),
    box("stsc", int(0, 1, 1, 2, 1)),
    box("stsz", int(0), sizes),
    box("stco", int(0, offsets.length, ...offsets)),
    ...HIDDEN,
  );
  return box(
    "trak",
    box("tkhd", int(0), "whenwhen", int(id), "rotation"),
    box("edts", box("elst", "edits")),
    box(
      "mdia",
      box("hdlr", int(0, 0), handler, int(0, 0, 0), SECRET),
      box("minf", table),
    ),
    ...HIDDEN,
  );
}

/** @param options.oldSound the codec of a QuickTime sound whose table doesn't have the size of its samples */
export function buildVideo({ hasTablesFirst = false, oldSound = "" } = {}): Buffer {
  // A sample has six bytes: two channels of 24 bits, or six channels of A-law, which is described as 16 bits.
  const channelsAndBits = oldSound === "alaw" ? 0x6_0010 : 0x2_0018;
  const [soundSize, soundDescription] = oldSound
    ? [1, box(oldSound, int(0, 1, 0, 0, channelsAndBits, 0, 0))]
    : [6, box("code")];
  const buildMovie = (start: number) =>
    box(
      "moov",
      box("mvhd", int(0), "whenwhen"),
      buildTrack(1, "vide", [start + FRAMES_AT], int(0, 2, 8, 6)),
      buildTrack(2, "meta", [start + POSITIONS_AT], int(6, 2)),
      buildTrack(3, "soun", [start + SOUND_AT], int(soundSize, 2), soundDescription),
      ...HIDDEN,
    );
  const head = join([FILE_TYPE, ...HIDDEN]);
  return hasTablesFirst
    ? join([head, buildMovie(head.length + buildMovie(0).length), MEDIA, ...HIDDEN])
    : join([head, MEDIA, buildMovie(head.length), ...HIDDEN]);
}

export function buildFragmentedVideo(): Buffer {
  const tracks = ["vide", "meta", "soun"].map((handler, index) =>
    buildTrack(index + 1, handler, [], int(0, 0)),
  );
  const movie = box("moov", ...tracks, box("mvex", box("trex", int(0, 3, 1, 0, 6, 0))));
  // The sizes of the samples are given in the run, in the fragment's header, and in `trex`.
  const buildFragment = (start: number) =>
    box(
      "moof",
      box(
        "traf",
        box("tfhd", int(0x2_0000, 1)),
        box("trun", int(0x301, 2, start + FRAMES_AT, 1, 8, 1, 6)),
      ),
      box(
        "traf",
        box("tfhd", int(0x2_0010, 2, 6)),
        box("trun", int(1, 2, start + POSITIONS_AT)),
      ),
      box(
        "traf",
        box("tfhd", int(0x2_0000, 3)),
        box("trun", int(1, 2, start + SOUND_AT)),
      ),
    );
  return join([FILE_TYPE, movie, buildFragment(buildFragment(0).length), MEDIA]);
}

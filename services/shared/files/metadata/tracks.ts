/** Selects the tracks that are played, and finds their samples in the file. */
import {
  type Box,
  type ByteRange,
  blank,
  createReader,
  findChild,
  getChild,
  listChildren,
  type Selection,
} from "./boxes.ts";

/**
 * @param file the outermost boxes
 * @param handlers the kinds of track to keep, such as `vide` and `soun`
 */
export function selectTracks(file: Box[], handlers: readonly string[]): Selection {
  const movie = file.find(({ type }) => type === "moov");
  const isPlayed = (track: Box): boolean => handlers.includes(readHandler(track));
  const tracks = listChildren(movie, "trak").filter(isPlayed);
  const ids = new Set(tracks.map(readTrackId));
  const belongsToTrack = ({ body }: Box): boolean => ids.has(body.readUInt32BE(4));
  const defaultSizes = new Map(
    listChildren(movie && findChild(movie, "mvex"), "trex").map(({ body }) => [
      body.readUInt32BE(4),
      body.readUInt32BE(16),
    ]),
  );
  const runs = file
    .filter(({ type }) => type === "moof")
    .flatMap((fragment) => [...listRuns(fragment, defaultSizes)])
    .filter(({ trackId }) => ids.has(trackId));
  return {
    ranges: [
      ...tracks.flatMap((track) => [...listChunks(track)]),
      ...runs.map(({ range }) => range),
    ],
    edits: {
      moov: (box) => (box === movie && tracks.length > 0 ? box.body : undefined),
      trak: (box) => (isPlayed(box) ? box.body : undefined),
      trex: (box) => (belongsToTrack(box) ? box.body : undefined),
      traf: (box) => (belongsToTrack(getChild(box, "tfhd")) ? box.body : undefined),
      mvhd: blankTimes,
      tkhd: blankTimes,
      mdhd: blankTimes,
    },
  };
}

const readHandler = (track: Box): string =>
  getChild(track, "mdia", "hdlr").body.toString("latin1", 8, 12);

/** A header begins with its version and flags, and then has the times of creation and modification. */
const findEndOfTimes = ({ body }: Box): number => (body[0] === 1 ? 20 : 12);
const blankTimes = (header: Box): Buffer => blank(header.body, 4, findEndOfTimes(header));

function readTrackId(track: Box): number {
  const header = getChild(track, "tkhd");
  return header.body.readUInt32BE(findEndOfTimes(header));
}

/** Lists a track's chunks. A chunk is a series of samples that follow each other in the file. */
function* listChunks(track: Box): Generator<ByteRange> {
  const table = getChild(track, "mdia", "minf", "stbl");
  const offsets = findChild(table, "stco") ?? getChild(table, "co64");
  const readOffset = createReader(offsets.body, 4);
  const readSize = createReader(getChild(table, "stsz").body, 4);
  const readEntry = createReader(getChild(table, "stsc").body, 4);
  const declaredSize = readSize(4);
  const isOldSound = declaredSize === 1 && readHandler(track) === "soun";
  const fixedSize = isOldSound ? readOldSoundSize(table) : declaredSize;
  let samplesLeft = readSize(4);
  // An entry gives the number of samples for one chunk and for all later chunks.
  const samplesFromChunk = new Map<number, number>();
  for (let entriesLeft = readEntry(4); entriesLeft > 0; entriesLeft--) {
    samplesFromChunk.set(readEntry(4), readEntry(4));
    readEntry(4);
  }
  const chunkCount = readOffset(4);
  for (let chunk = 1, samples = 0; chunk <= chunkCount; chunk++) {
    samples = Math.min(samplesLeft, samplesFromChunk.get(chunk) ?? samples);
    samplesLeft -= samples;
    const start = readOffset(offsets.type === "stco" ? 4 : 8);
    let length = Math.ceil(samples * fixedSize);
    if (fixedSize === 0)
      for (let count = 0; count < samples; count++) length += readSize(4);
    yield [start, start + length];
  }
}

/** The bits that a sample of these codecs takes in the file. Their description has the 16 bits of the decoded sound. */
const CODED_BITS: Readonly<Record<string, number>> = { alaw: 8, ulaw: 8, ima4: 4.25 };

/** QuickTime declares a size of 1 for simple kinds of sound. The real size follows from the description of the sound. */
function readOldSoundSize(table: Box): number {
  const { body } = getChild(table, "stsd");
  if (body.readUInt16BE(24) === 1) {
    const [samplesPerPacket, bytesPerFrame] = [
      body.readUInt32BE(44),
      body.readUInt32BE(52),
    ];
    return bytesPerFrame / (samplesPerPacket || 1);
  }
  const channels = body.readUInt16BE(32);
  const bits = CODED_BITS[body.toString("latin1", 12, 16)] ?? body.readUInt16BE(34);
  return (channels * bits) / 8;
}

/** Reads the optional fields that a box's flags announce. A missing field is undefined. */
function createFieldReader({ body }: Box) {
  const read = createReader(body);
  const flags = read(4);
  const readIf = (flag: number, length = 4) => (flags & flag ? read(length) : undefined);
  return { flags, read, readIf };
}

/** Lists the runs of samples in a fragment. Browsers and screen recorders write a video as a series of fragments. */
function* listRuns(
  fragment: Box,
  defaultSizes: ReadonlyMap<number, number>,
): Generator<{ trackId: number; range: ByteRange }> {
  let end = fragment.start;
  for (const trackFragment of listChildren(fragment, "traf")) {
    const { flags, read, readIf } = createFieldReader(getChild(trackFragment, "tfhd"));
    const trackId = read(4);
    const base = readIf(0x1, 8) ?? (flags & 0x20000 ? fragment.start : end);
    const [, , size = defaultSizes.get(trackId) ?? 0] = [0x2, 0x8, 0x10].map((flag) =>
      readIf(flag),
    );
    end = base;
    for (const run of listChildren(trackFragment, "trun")) {
      const { offset, length } = readRun(run, size);
      const start = offset === undefined ? end : base + offset;
      end = start + length;
      yield { trackId, range: [start, end] };
    }
  }
}

function readRun(run: Box, defaultSize: number) {
  const { flags, read, readIf } = createFieldReader(run);
  const sampleCount = read(4);
  const unsignedOffset = readIf(0x1);
  const offset = unsignedOffset === undefined ? undefined : unsignedOffset | 0;
  readIf(0x4);
  if (!(flags & 0x200)) return { offset, length: sampleCount * defaultSize };
  let length = 0;
  for (let count = 0; count < sampleCount; count++) {
    const [, size = 0] = [0x100, 0x200, 0x400, 0x800].map((flag) => readIf(flag));
    length += size;
  }
  return { offset, length };
}

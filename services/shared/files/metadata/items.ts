/**
 * Selects the items that the picture in a HEIF or AVIF file needs (ISO/IEC 23008-12). An item is a picture, a tile of a
 * picture, or a block of data such as Exif. Thumbnails, depth maps and further pictures are items too, and are dropped.
 */
import {
  type Box,
  type ByteRange,
  blank,
  buildBox,
  createReader,
  getChild,
  getPrefix,
  keepRanges,
  listChildren,
  readBoxes,
  readChildren,
  type Selection,
} from "./boxes.ts";

/** The properties for decoding, size, rotation and colours. Another property is kept only if it is marked as essential. */
const NEEDED_PROPERTIES =
  "hvcC av1C avcC vvcC jpgC a1op a1lx lsel ispe pixi pasp clap irot imir rloc auxC colr clli mdcv cclv amve".split(
    " ",
  );
const ALPHA_PLANE = /^urn:mpeg:(hevc:2015:auxid:1|mpegB:cicp:systems:auxiliary:alpha)\0/;

/** An entry of a table that has one entry for each item. */
interface Entry {
  id: number;
  bytes: Buffer;
}
interface Table<E extends Entry> {
  entries: E[];
  /** Returns the table's body with only the entries of these items. */
  keep(ids: ReadonlySet<number>): Buffer;
}

export function selectItems(meta: Box): Selection {
  const infos = readInfos(getChild(meta, "iinf"));
  const locations = readLocations(getChild(meta, "iloc"));
  const properties = readChildren(getChild(meta, "iprp", "ipco"));
  const associations = listChildren(getChild(meta, "iprp"), "ipma").flatMap(
    (box) => readAssociations(box).entries,
  );
  const findIds = (entries: Entry[]) => new Set(entries.map(({ id }) => id));
  const isAlpha = ({ index }: { index: number }): boolean =>
    ALPHA_PLANE.test(properties[index]?.body.toString("latin1", 4, 80) ?? "");
  const ids = findNeededIds(meta, {
    auxl: findIds(associations.filter(({ links }) => links.some(isAlpha))),
    dimg: findIds(infos.entries.filter(({ type }) => type === "tmap")),
  });
  if (!ids.isSubsetOf(findIds(infos.entries))) throw new Error("An item is missing.");
  const keptProperties = new Set(
    associations
      .flatMap(({ id, links }) => (ids.has(id) ? links : []))
      .filter(
        ({ index, isEssential }) =>
          isEssential || NEEDED_PROPERTIES.includes(properties[index]?.type ?? ""),
      )
      .map(({ index }) => index),
  );
  // An `iden` item only crops or rotates another item, and has no data.
  const dataless = findIds(infos.entries.filter(({ type }) => type === "iden"));
  const kept = locations.entries.filter(({ id }) => ids.has(id) && !dataless.has(id));
  if (
    kept.some(
      ({ method, ranges }) => method > 1 || ranges.some(([start, end]) => start === end),
    )
  )
    throw new Error("The location of an item is not supported.");
  const findRanges = (method: number): ByteRange[] =>
    kept.flatMap((entry) => (entry.method === method ? entry.ranges : []));
  return {
    ranges: findRanges(0),
    edits: {
      meta: (box) => (box === meta ? box.body : undefined),
      iinf: (box) => readInfos(box).keep(ids),
      iloc: (box) => readLocations(box).keep(ids),
      ipma: (box) => readAssociations(box).keep(ids),
      idat: ({ body }) => keepRanges(body, findRanges(1)),
      iref: (box) => keepReferences(box, ids),
      grpl: (box) => keepAlternatives(box, ids),
      // A property is referred to by its position, so an unneeded one leaves an empty box behind.
      ipco: () =>
        Buffer.concat(
          properties.map(({ bytes }, index) =>
            keptProperties.has(index) ? bytes : buildBox("free"),
          ),
        ),
    },
  };
}

/**
 * Returns the main picture, the items from which it is composed, and its additions.
 * @param additions by the type of their reference to a picture: planes for transparency, and versions for HDR screens
 */
function findNeededIds(
  meta: Box,
  additions: Record<string, ReadonlySet<number>>,
): Set<number> {
  const primary = getChild(meta, "pitm");
  const ids = new Set([primary.body.readUIntBE(4, measureId(primary))]);
  const needs = Map.groupBy(
    listChildren(meta, "iref")
      .flatMap(readReferences)
      .flatMap(({ type, from, targets }) =>
        targets.flatMap((target) => [
          ...(type === "dimg" ? [{ id: from, neededId: target }] : []),
          ...(additions[type]?.has(from) ? [{ id: target, neededId: from }] : []),
        ]),
      ),
    ({ id }) => id,
  );
  // The loop also visits the ids that it adds.
  for (const id of ids) for (const { neededId } of needs.get(id) ?? []) ids.add(neededId);
  return ids;
}

/** Returns the size of the item ids in a box, which depends on its version. */
const measureId = ({ body }: Box): number => (body[0] === 0 ? 2 : 4);

const readReferences = (list: Box) =>
  readChildren(list).map(({ type, body }) => {
    const read = createReader(body);
    const readId = (): number => read(measureId(list));
    return { type, from: readId(), targets: Array.from({ length: read(2) }, readId) };
  });

function keepReferences(list: Box, ids: ReadonlySet<number>): Buffer | undefined {
  const encode = (value: number, length = measureId(list)): Buffer => {
    const bytes = Buffer.alloc(length);
    bytes.writeUIntBE(value, 0, length);
    return bytes;
  };
  const references = readReferences(list).flatMap(({ type, from, targets }) => {
    const kept = targets.filter((id) => ids.has(id)).map((id) => encode(id));
    if (!ids.has(from) || kept.length === 0) return [];
    return [buildBox(type, encode(from), encode(kept.length, 2), ...kept)];
  });
  return references.length > 0
    ? Buffer.concat([getPrefix(list), ...references])
    : undefined;
}

/** Keeps the groups that offer a choice between kept items, such as the picture and its version for HDR screens. */
function keepAlternatives(list: Box, ids: ReadonlySet<number>): Buffer | undefined {
  const groups = listChildren(list, "altr").filter(({ body }) => {
    const read = createReader(body, 8);
    return Array.from({ length: read(4) }, () => read(4)).every((id) => ids.has(id));
  });
  return groups.length > 0 ? Buffer.concat(groups.map(({ bytes }) => bytes)) : undefined;
}

/** @param start the position of the number of entries, which the entries follow */
function readTable<E extends object>(
  { body }: Box,
  start: number,
  countBytes: number,
  readEntry: (
    read: ReturnType<typeof createReader>,
  ) => E & { id: number; bytes?: Buffer },
): Table<E & Entry> {
  const read = createReader(body, start);
  const entries = Array.from({ length: read(countBytes) }, () => {
    const entryStart = read.position;
    const entry = readEntry(read);
    return { ...entry, bytes: entry.bytes ?? body.subarray(entryStart, read.position) };
  });
  const keep = (ids: ReadonlySet<number>): Buffer => {
    const kept = entries.filter(({ id }) => ids.has(id)).map(({ bytes }) => bytes);
    const head = Buffer.from(body.subarray(0, start + countBytes));
    head.writeUIntBE(kept.length, start, countBytes);
    return Buffer.concat([head, ...kept]);
  };
  return { entries, keep };
}

/** Reads the type of each item, and blanks its name. */
function readInfos(box: Box) {
  const countBytes = box.body[0] === 0 ? 2 : 4;
  const infos = readBoxes(box.body.subarray(4 + countBytes)).values();
  return readTable(box, 4, countBytes, () => {
    const { body } = infos.next().value as Box;
    const idBytes = body[0] === 2 ? 2 : 4;
    const nameStart = 10 + idBytes;
    return {
      id: body.readUIntBE(4, idBytes),
      type: body.toString("latin1", nameStart - 4, nameStart),
      bytes: buildBox("infe", blank(body, nameStart)),
    };
  });
}

/** Reads where the data of each item are. The method 0 means in the file, and 1 means in the box `idat`. */
function readLocations(box: Box) {
  const version = box.body.readUInt8(0);
  const sizes = box.body.readUInt16BE(4);
  const readSize = (shift: number): number => (sizes >> shift) & 0xf;
  const idBytes = version < 2 ? 2 : 4;
  return readTable(box, 6, idBytes, (read) => {
    const id = read(idBytes);
    const method = version > 0 ? read(2) & 0xf : 0;
    const [, base] = [read(2), read(readSize(4))];
    const ranges = Array.from({ length: read(2) }, (): ByteRange => {
      if (version > 0) read(readSize(0));
      const start = base + read(readSize(12));
      return [start, start + read(readSize(8))];
    });
    return { id, method, ranges };
  });
}

/** Reads which properties each item has. */
function readAssociations(box: Box) {
  const linkBytes = box.body.readUInt32BE(0) & 1 ? 2 : 1;
  const essentialBit = 1 << (8 * linkBytes - 1);
  return readTable(box, 4, 4, (read) => ({
    id: read(measureId(box)),
    links: Array.from({ length: read(1) }, () => {
      const link = read(linkBytes);
      return { index: (link & ~essentialBit) - 1, isEssential: link >= essentialBit };
    }),
  }));
}

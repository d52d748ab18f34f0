/**
 * Serializes the description of a release's public interfaces as JSON, with one interface on each line. Many schemas
 * occur repeatedly, so such a schema is stored only once and is referred to by its number, as in `{"$":7}`.
 */
import { mapValues, type Surface } from "./surface.ts";

/**
 * An object is replaced by a reference only if its JSON has at least this many characters. For a shorter object, a
 * reference would save too little.
 */
const MIN_SHARED_LENGTH = 30;

/**
 * Returns a deep copy of a value, in which each object has been passed through `transform`. Inner objects are
 * transformed first.
 */
function mapObjects(value: unknown, transform: (part: object) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapObjects(item, transform));
  if (typeof value !== "object" || value === null) return value;
  const fields = value as Record<string, unknown>;
  return transform(mapValues(fields, (field) => mapObjects(field, transform)));
}

export function packSurface(surface: Surface): string {
  // First, every large object is replaced by a reference, so that its uses can be counted. Objects that are used only
  // once are inlined again below.
  const idsByText = new Map<string, number>();
  const entriesWithIds = mapValues(surface, (entry) =>
    mapObjects(entry, (part) => {
      const text = JSON.stringify(part);
      if (text.length < MIN_SHARED_LENGTH) return part;
      return { $: idsByText.getOrInsert(text, idsByText.size) };
    }),
  );
  const texts = [...idsByText.keys()];
  const uses = Map.groupBy(
    [...texts, JSON.stringify(entriesWithIds)].join().matchAll(REFERENCE),
    ([, id]) => Number(id),
  );
  const isShared = (id: number): boolean => (uses.get(id)?.length ?? 0) > 1;
  const inlineUnshared = (text = ""): string =>
    text.replace(REFERENCE, (reference, id) =>
      isShared(Number(id)) ? reference : inlineUnshared(texts[id]),
    );
  const entryLines = Object.entries(entriesWithIds).map(
    ([name, entry]) => `${JSON.stringify(name)}:${inlineUnshared(JSON.stringify(entry))}`,
  );
  const sharedLines = texts.flatMap((text, id) =>
    isShared(id) ? `"${id}":${inlineUnshared(text)}` : [],
  );
  return `{"offers":{\n${entryLines.join(",\n")}\n},"shared":{\n${sharedLines.join(",\n")}\n}}\n`;
}

const REFERENCE = /\{"\$":(\d+)\}/g;

export function unpackSurface(text: string): Surface {
  const { offers, shared } = JSON.parse(text);
  const resolveReference = (part: object): unknown =>
    "$" in part ? mapObjects(shared[Number(part.$)], resolveReference) : part;
  return mapObjects(offers, resolveReference) as Surface;
}

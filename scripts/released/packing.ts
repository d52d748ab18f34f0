/** A surface as JSON with one offer a line. Schemas repeat often, so repeated ones are stored once, as `{"$":7}`. */
import { mapValues, type Surface } from "./offer.ts";

/** In characters. A reference to a shorter object saves too little. */
const SHORTEST_SHARED = 30;

/** Rebuilds a value from the inside, passing each of its objects through `change`. */
function rebuilt(value: unknown, change: (part: object) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => rebuilt(item, change));
  if (typeof value !== "object" || value === null) return value;
  const fields = value as Record<string, unknown>;
  return change(mapValues(fields, (field) => rebuilt(field, change)));
}

export function packed(surface: Surface): string {
  // Every object gets a number first, which shows how many different places use it.
  const numbers = new Map<string, number>();
  const numbered = mapValues(surface, (offer) =>
    rebuilt(offer, (part) => {
      const text = JSON.stringify(part);
      if (text.length < SHORTEST_SHARED) return part;
      if (!numbers.has(text)) numbers.set(text, numbers.size);
      return { $: numbers.get(text) };
    }),
  );
  const texts = [...numbers.keys()];
  const uses = Map.groupBy(
    [...texts, JSON.stringify(numbered)].join().matchAll(REFERENCE),
    ([, number]) => Number(number),
  );
  const isShared = (number: number): boolean => (uses.get(number)?.length ?? 0) > 1;
  const inlined = (text = ""): string =>
    text.replace(REFERENCE, (reference, number) =>
      isShared(Number(number)) ? reference : inlined(texts[number]),
    );
  const offers = Object.entries(numbered).map(
    ([name, offer]) => `${JSON.stringify(name)}:${inlined(JSON.stringify(offer))}`,
  );
  const shared = texts.flatMap((text, number) =>
    isShared(number) ? `"${number}":${inlined(text)}` : [],
  );
  return `{"offers":{\n${offers.join(",\n")}\n},"shared":{\n${shared.join(",\n")}\n}}\n`;
}

const REFERENCE = /\{"\$":(\d+)\}/g;

export function unpacked(text: string): Surface {
  const { offers, shared } = JSON.parse(text);
  const follow = (part: object): unknown =>
    "$" in part ? rebuilt(shared[Number(part.$)], follow) : part;
  return rebuilt(offers, follow) as Surface;
}

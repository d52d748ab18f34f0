/**
 * The metrics under the names of Moleculer's Prometheus reporter. That reporter keeps timers for every series; these
 * are computed when the page is read, so an idle node does nothing for them.
 */
import type { Registry } from "prom-client";

export type Labels = Readonly<Record<string, string | number>>;
export interface Sample {
  value: number;
  labels?: Labels;
  /** Appended to the family's name, such as `_bucket`. */
  suffix?: string;
}
export interface Family {
  name: string;
  help: string;
  /** All suffixes that its samples can have. */
  suffixes?: readonly string[];
  read(): Sample[] | Promise<Sample[]>;
}

export const gauge = (name: string, help: string, read: () => number): Family => ({
  name,
  help,
  read: () => [{ value: read() }],
});

/** A text, as the label `value` of the number 1. */
export const info = (
  name: string,
  help: string,
  read: () => string | number,
): Family => ({
  name,
  help,
  read: () => [{ value: 1, labels: { value: read() } }],
});

/** Reads that follow each other faster get the previous rate. */
const RATE_MS = 5_000;

/**
 * Adds `_rate`: the increase per minute since the previous read.
 * @param of the suffix of the samples that count
 */
export function withRate(
  family: Family,
  of?: string,
  now = () => performance.now(),
): Family {
  let since = now();
  let known = new Map<string, { value: number; rate: number }>();
  const keyOf = ({ labels }: Sample): string => JSON.stringify(labels ?? {});
  const read = async (): Promise<Sample[]> => {
    const samples = await family.read();
    const counts = samples.filter(({ suffix }) => suffix === of);
    const elapsed = now() - since;
    if (elapsed >= RATE_MS) {
      since += elapsed;
      known = new Map(
        counts.map((count) => {
          const increase = count.value - (known.get(keyOf(count))?.value ?? 0);
          return [
            keyOf(count),
            { value: count.value, rate: (increase * 60_000) / elapsed },
          ];
        }),
      );
    }
    const rates = counts.map((count) => ({
      ...count,
      suffix: "_rate",
      value: known.get(keyOf(count))?.rate ?? 0,
    }));
    return [...samples, ...rates];
  };
  return { ...family, suffixes: [...(family.suffixes ?? []), "_rate"], read };
}

/**
 * Adds the family as untyped metrics, one per suffix, because the names contradict Prometheus' rules for types: gauges
 * end in `_total`, and histograms have quantiles.
 */
export function addFamily(registry: Registry, family: Family, common: Labels): void {
  // The registry asks all metrics of a page at once, so they share one reading.
  let reading: Promise<Sample[]> | undefined;
  const read = (): Promise<Sample[]> =>
    (reading ??= Promise.resolve(family.read()).finally(() => {
      reading = undefined;
    }));
  for (const suffix of [undefined, ...(family.suffixes ?? [])]) {
    const name = family.name + (suffix ?? "");
    const get = async () => ({
      name,
      help: family.help,
      type: "untyped",
      values: (await read())
        .filter((sample) => sample.suffix === suffix)
        .map(({ value, labels }) => ({ labels: { ...common, ...labels }, value })),
    });
    // prom-client has no class for untyped metrics, and needs only these members.
    registry.registerMetric({ name, get, reset: () => {} } as never);
  }
}

/** What operators rely on: settings, metrics and the commands of the REPL. */
import type { Registry } from "prom-client";
import type { Ask, ReplCommand } from "#backbone/repl";
import type { Setting } from "#shared/settings/settings";
import type { Schema } from "./compatibility.ts";
import { type Offer, objectOf, type Surface } from "./offer.ts";

function tried({ read }: Setting, given?: string): { value: unknown; refusal?: string } {
  const said: { refusal?: string } = {};
  const refuse = (refusal: string): void => void Object.assign(said, { refusal });
  return { value: read({ given, isBlank: false, refuse }), ...said };
}

/** The last whole number that a setting accepts on the way from `good` to `bad`. */
function limitOf(accepts: (given: string) => boolean, good: number, bad: number): number {
  if (Math.abs(bad - good) <= 1) return good;
  const middle = Math.round((good + bad) / 2);
  return accepts(String(middle))
    ? limitOf(accepts, middle, bad)
    : limitOf(accepts, good, middle);
}

/** Readers are functions, so their range and their choices are found by trying. */
function acceptedBy(setting: Setting): Schema {
  const accepts = (given: string): boolean => !tried(setting, given).refusal;
  const { value } = tried(setting);
  if (typeof value === "number")
    return {
      minimum: limitOf(accepts, Math.round(value), -(2 ** 50)),
      maximum: limitOf(accepts, Math.round(value), 2 ** 50),
    };
  const { refusal = "" } = tried(setting, "?");
  const listsChoices = /^(one of|one or more of|true or false)/.test(refusal);
  return listsChoices ? { enum: refusal.split(/[ ,]+/).filter(accepts) } : {};
}

export const settingSurface = (settings: Readonly<Record<string, Setting>>): Surface =>
  Object.fromEntries(
    Object.entries(settings).map(([name, setting]) => [
      `setting ${name}`,
      {
        takes: acceptedBy(setting),
        // It is made of the host name and the process id.
        ...(name !== "NODE_ID" && { fixed: { default: tried(setting).value } }),
      },
    ]),
  );

/** `prom-client` reads them from /proc. */
const LINUX_ONLY = /^process_(open_fds|max_fds|virtual_memory_bytes|heap_bytes)$/;

interface Registered {
  name: string;
  type: string;
  labelNames: string[];
  upperBounds?: number[];
}

export async function metricSurface(registry: Registry): Promise<Surface> {
  const metrics = registry.getMetricsAsArray() as object[] as Registered[];
  // This metric has no labels of its own, so it shows those that the registry adds to all.
  const line = await registry.getSingleMetricAsString("process_start_time_seconds");
  const common = [...line.matchAll(/(\w+)="/g)].map(([, label = ""]) => label);
  return Object.fromEntries(
    metrics
      .filter(({ name }) => !LINUX_ONLY.test(name))
      .map(({ name, type, labelNames, upperBounds }) => [
        `metric ${name}`,
        {
          fixed: { type },
          has: {
            labels: [...common, ...labelNames],
            ...(upperBounds && { buckets: upperBounds.map(String) }),
          },
        },
      ]),
  );
}

/** Completion offers verbs and ids. A cluster without data leaves the verbs. */
const emptyCluster: Ask = async () => ({ items: [] }) as never;

async function replOffer({ command, options, completable }: ReplCommand): Promise<Offer> {
  const positions = command.split(" ").slice(1);
  const nameOf = (index: number): string => `argument ${index + 1}`;
  const parts = [
    ...positions.map((_, index) => [nameOf(index), {}]),
    ...options.map(({ option }) => {
      const [name, value] = option.split(" ");
      return [name, { type: value ? "string" : "boolean" }];
    }),
  ];
  const required = positions.flatMap((one, index) =>
    one.startsWith("<") ? nameOf(index) : [],
  );
  const verbs = /verb/.test(command) ? await completable.words?.([], emptyCluster) : [];
  return {
    takes: objectOf(Object.fromEntries(parts), required),
    has: { verbs: verbs ?? [] },
  };
}

export async function replSurface(commands: readonly ReplCommand[]): Promise<Surface> {
  const offers = commands.map(async (command) => [
    `repl ${command.completable.name}`,
    await replOffer(command),
  ]);
  return Object.fromEntries(await Promise.all(offers));
}

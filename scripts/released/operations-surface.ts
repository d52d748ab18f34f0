/**
 * Describes the interfaces that operators rely on, for the comparison with earlier releases: settings, metrics and the
 * commands of the REPL.
 */
import type { Registry } from "prom-client";
import type { Ask, ReplCommand } from "#backbone/repl";
import type { Setting } from "#shared/settings/settings";
import type { Schema } from "./compatibility.ts";
import { objectSchema, type Surface, type SurfaceEntry } from "./surface.ts";

function tryParse(
  { read }: Setting,
  text?: string,
): { value: unknown; refusal?: string } {
  const outcome: { refusal?: string } = {};
  const refuse = (refusal: string): void => void Object.assign(outcome, { refusal });
  return { value: read({ given: text, isBlank: false, refuse }), ...outcome };
}

/**
 * Finds the limit of a numeric setting by binary search. Returns the last integer that the setting accepts on the way
 * from `accepted` to `rejected`.
 */
function findLimit(
  accepts: (text: string) => boolean,
  accepted: number,
  rejected: number,
): number {
  if (Math.abs(rejected - accepted) <= 1) return accepted;
  const middle = Math.round((accepted + rejected) / 2);
  return accepts(String(middle))
    ? findLimit(accepts, middle, rejected)
    : findLimit(accepts, accepted, middle);
}

/**
 * Returns a schema of the values that a setting accepts. A setting is parsed by a function and has no schema, so its
 * range or its choices are found by trying values.
 */
function probeAcceptedValues(setting: Setting): Schema {
  const accepts = (text: string): boolean => !tryParse(setting, text).refusal;
  const { value } = tryParse(setting);
  if (typeof value === "number")
    return {
      minimum: findLimit(accepts, Math.round(value), -(2 ** 50)),
      maximum: findLimit(accepts, Math.round(value), 2 ** 50),
    };
  const { refusal = "" } = tryParse(setting, "?");
  const listsChoices = /^(one of|one or more of|true or false)/.test(refusal);
  return listsChoices ? { enum: refusal.split(/[ ,]+/).filter(accepts) } : {};
}

export const buildSettingSurface = (
  settings: Readonly<Record<string, Setting>>,
): Surface =>
  Object.fromEntries(
    Object.entries(settings).map(([name, setting]) => [
      `setting ${name}`,
      {
        takes: probeAcceptedValues(setting),
        // The default of `NODE_ID` is not recorded, because it depends on the host name and the process id.
        ...(name !== "NODE_ID" && { fixed: { default: tryParse(setting).value } }),
      },
    ]),
  );

/**
 * The metrics that exist only on Linux, where `prom-client` reads them from /proc. They are left out, so that the
 * result is the same on every system.
 */
const LINUX_ONLY = /^process_(open_fds|max_fds|virtual_memory_bytes|heap_bytes)$/;

interface RegisteredMetric {
  name: string;
  type: string;
  labelNames: string[];
  upperBounds?: number[];
}

export async function buildMetricSurface(registry: Registry): Promise<Surface> {
  const metrics = registry.getMetricsAsArray() as object[] as RegisteredMetric[];
  // Finds the labels that the registry adds to every metric, by reading a metric that has no labels of its own.
  const line = await registry.getSingleMetricAsString("process_start_time_seconds");
  const commonLabels = [...line.matchAll(/(\w+)="/g)].map(([, label = ""]) => label);
  return Object.fromEntries(
    metrics
      .filter(({ name }) => !LINUX_ONLY.test(name))
      .map(({ name, type, labelNames, upperBounds }) => [
        `metric ${name}`,
        {
          fixed: { type },
          has: {
            labels: [...commonLabels, ...labelNames],
            ...(upperBounds && { buckets: upperBounds.map(String) }),
          },
        },
      ]),
  );
}

/**
 * A fake cluster that returns an empty list for every call. A command's tab completion offers subcommands and ids, so
 * with this fake it returns only the subcommands.
 */
const askEmptyCluster: Ask = async () => ({ items: [] }) as never;

async function describeReplCommand({
  command,
  options,
  completable,
}: ReplCommand): Promise<SurfaceEntry> {
  const positions = command.split(" ").slice(1);
  const formatArgumentName = (index: number): string => `argument ${index + 1}`;
  const parts = [
    ...positions.map((_, index) => [formatArgumentName(index), {}]),
    ...options.map(({ option }) => {
      const [name, value] = option.split(" ");
      return [name, { type: value ? "string" : "boolean" }];
    }),
  ];
  const required = positions.flatMap((placeholder, index) =>
    placeholder.startsWith("<") ? formatArgumentName(index) : [],
  );
  const verbs = /verb/.test(command)
    ? await completable.words?.([], askEmptyCluster)
    : [];
  return {
    takes: objectSchema(Object.fromEntries(parts), required),
    has: { verbs: verbs ?? [] },
  };
}

export async function buildReplSurface(
  commands: readonly ReplCommand[],
): Promise<Surface> {
  const entries = commands.map(async (command) => [
    `repl ${command.completable.name}`,
    await describeReplCommand(command),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}

/**
 * Formats benchmark results as text for the terminal, and as Markdown for docs/contributors/performance.md. The
 * functions have no side effects.
 */
import { findReleaseName } from "#harness/releases";
import { formatNumber } from "./number.ts";
import type { BenchResult, Verdict } from "./summary.ts";

/** Describes one run of `npm run bench`: when it ran, at which commit, on which machine, and with which options. */
export interface Run {
  at: string;
  commit: string;
  machine: Record<string, string | number>;
  /** The command line that started the run, such as `npm run bench -- --save`. */
  asked: string;
  rounds: number;
  /** Warnings that are printed with each result, for example that the machine was busy or that the run was interrupted. */
  remarks: string[];
}
export interface Report extends Run {
  results: BenchResult[];
}
/** The result of one benchmark as it is saved, together with the run that measured it. */
export interface SavedResult extends BenchResult {
  run: Run;
}

/**
 * Merges a new report into the saved results. A benchmark that the report includes gets its new result, and the others
 * keep their saved results.
 * @param ids the ids of all benchmarks, in the order in which the results are returned
 */
export function mergeResults(
  savedResults: readonly SavedResult[],
  { results, ...run }: Report,
  ids: readonly string[],
): SavedResult[] {
  const allResults = [...results.map((result) => ({ ...result, run })), ...savedResults];
  return ids.flatMap((id) => allResults.find((result) => result.id === id) ?? []);
}

/** Returns the path of a benchmark's chart, relative to docs/contributors/. */
export const getPlotPath = ({ id }: Pick<BenchResult, "id">): string =>
  `performance/${id.toLowerCase()}.svg`;

const formatBound = ({ atLeast, atMost }: Verdict): string =>
  atLeast !== undefined ? `≥ ${atLeast}` : `≤ ${atMost}`;

const formatRange = ({ values }: Verdict): string =>
  `${formatNumber(Math.min(...values))} to ${formatNumber(Math.max(...values))}`;

/** A detail metric, such as the count of one MongoDB command, is printed only if it has at least this value. */
const MIN_DETAIL_VALUE = 0.05;

export function formatAsText(result: BenchResult): string {
  const { id, title, units, medians, verdicts, notes } = result;
  const width = Math.max(...Object.keys(medians).map(({ length }) => length));
  const lines = [`${id}: ${title}`];
  for (const [variant, metrics] of Object.entries(medians)) {
    const entries = Object.entries(metrics);
    const formatMetric = ([metric, value]: [string, number]): string =>
      `${metric} ${formatNumber(value)} ${units[metric] ?? ""}`.trim();
    const mainMetrics = entries.filter(([metric]) => metric in units);
    const details = entries
      .filter(([metric, value]) => !(metric in units) && value >= MIN_DETAIL_VALUE)
      .sort(([, a], [, b]) => b - a);
    lines.push(
      `  ${variant.padEnd(width)}  ${mainMetrics.map(formatMetric).join(" · ")}`,
    );
    if (details.length > 0)
      lines.push(
        `  ${" ".repeat(width)}  of which ${details.map(formatMetric).join(" · ")}`,
      );
  }
  for (const verdict of verdicts) {
    const [sign, state] = verdict.reached ? ["✓", "reached"] : ["✗", "missed"];
    lines.push(
      `  ${sign} ${verdict.goal}: ${formatNumber(verdict.median)} (goal ${formatBound(verdict)}, ${state}; rounds ${formatRange(verdict)})`,
    );
  }
  for (const note of notes) lines.push(`  ! ${note}`);
  return lines.join("\n");
}

const formatTable = (head: string[], rows: string[][]): string =>
  [head, head.map(() => "---"), ...rows]
    .map((cells) => `| ${cells.join(" | ")} |`)
    .join("\n");

const HOW_TO_READ_SECTION = `## How to read the tables

Each benchmark compares a few variants, such as this library and an alternative. It measures all of them in each of several *rounds*. A table shows the median of
the rounds. In a plot, the bar is that median, and each mark is one round.

Below a table, ratios compare two variants. A ratio is calculated for each round, and the median of these ratios is printed in bold. It can therefore differ a little from
what you get by dividing the figures in the table. If the range of the rounds includes 1, neither variant was better in every round.

| Column | Meaning |
| --- | --- |
| rate | how many events, orders or tickets were completed in a second |
| p50, p99 | the time within which 50 % or 99 % of the orders or events were completed |
| node | the processor time of the Node.js process |
| mongod, RabbitMQ | the processor time of that server |
| all | the processor time of these three together |
| commands | the number of commands that were sent to MongoDB |
| answered | how many requests for a new ticket got their response in a second |

The library's benchmarks use a small shop, in which placing an order publishes an event, and a consumer then stores a shipment. The same shop is also built in other ways:

| Alternative | How it works |
| --- | --- |
| polling outbox | Hand-written code queries the outbox repeatedly for new events. |
| hand-written change stream | Hand-written code publishes from MongoDB's change stream, and does not save its position. |
| Debezium Server | A ready-made Java program publishes the outbox. |
| @moleculer/channels | A Moleculer package sends events directly to RabbitMQ, without an outbox or an inbox. |

The first three have a hand-written consumer with an inbox, which handles events in batches. Every variant applies each event exactly once, unless its label says
otherwise. The [glossary](glossary.md#publishing-events) explains these terms.`;

const METHOD_SECTION = `## Method

\`\`\`sh
npm run bench                                # all benchmarks of this page, in up to three rounds
npm run bench -- --save                      # up to five rounds, and writes this page
npm run bench -- ticket --against HEAD~1     # one benchmark, compared with another commit or an installed folder
npm run bench -- --quick                     # one short round
\`\`\`

The servers, the code and the program that creates the load all share one machine. So compare figures only within one table. The variants of a benchmark take turns,
so that a slow moment of the machine affects them alike.

In the benchmarks of the whole product, one node runs all services with the default settings, and has a MongoDB and a RabbitMQ to itself. The processor time of these three
processes includes what they use when idle. E-mails are stored instead of sent, and nothing reads the metrics.

A ticket is measured with all its *effects*: its notifications and e-mails, its entry in the search index, its triage, and its entries in the event log and in the stream of changes for apps.

\`test/proof/bench/results.json\` has each run's command and commit, which may be a release candidate. It also has the figures of every round, and the commands to MongoDB for each collection.

[Scaling](../operators/scaling.md) and [tracing](../operators/tracing.md) describe further benchmarks, which run only if you name them.`;

const COMMIT_ID = /\b[0-9a-f]{7,40}\b/;

/**
 * Returns the result with release numbers in its labels, in place of "this commit", "the other commit" and commit ids.
 * For example, "relative to the other commit" becomes "relative to 1.5.0".
 */
export function labelWithReleases(result: SavedResult): SavedResult {
  const { run, medians, rounds, verdicts } = result;
  const [otherCommit] = COMMIT_ID.exec(Object.keys(medians).join(" ")) ?? [];
  // If both commits belong to the same release, the other commit keeps its id as its label, so that the two labels
  // differ.
  const isSameRelease =
    otherCommit !== undefined &&
    findReleaseName(otherCommit) === findReleaseName(run.commit);
  const otherName =
    otherCommit && !isSameRelease ? findReleaseName(otherCommit) : otherCommit;
  const ownName =
    otherCommit === run.commit ? "this commit" : findReleaseName(run.commit);
  const rename = (label: string): string =>
    (otherName
      ? label.replace(COMMIT_ID, otherName).replace("the other commit", otherName)
      : label
    ).replace("this commit", ownName);
  const renameKeys = <T>(byVariant: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(byVariant).map(([key, value]) => [rename(key), value]),
    );
  return {
    ...result,
    medians: renameKeys(medians),
    rounds: rounds.map(renameKeys),
    verdicts: verdicts.map((verdict) => ({ ...verdict, goal: rename(verdict.goal) })),
  };
}

/** Returns the result without the variants and ratios that `--against` has added for another commit. */
export function withoutOtherCommit(result: SavedResult): SavedResult {
  const { medians, rounds, verdicts } = result;
  const omitOther = <T>(byVariant: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(byVariant).filter(([key]) => !COMMIT_ID.test(key)));
  return {
    ...result,
    medians: omitOther(medians),
    rounds: rounds.map(omitOther),
    verdicts: verdicts.filter(({ goal }) => !goal.includes("the other commit")),
  };
}

/** A result gets a chart only if it has variants to compare. */
export const hasPlot = ({ medians }: BenchResult): boolean =>
  Object.keys(medians).length > 1;

export function formatAsMarkdown(results: readonly SavedResult[]): string {
  const [usualResults = []] = [
    ...Map.groupBy(results, ({ run }) => describeOrigin(run)).values(),
  ].sort((a, b) => b.length - a.length);
  const usualOrigin = usualResults[0] ? describeOrigin(usualResults[0].run) : "";
  const parts = [
    "<!-- Generated by `npm run bench` from test/proof/bench/results.json. Do not edit. -->",
    "# Performance",
    ...summarize(results, usualOrigin),
    HOW_TO_READ_SECTION,
    ...results.flatMap((result) => formatSection(labelWithReleases(result), usualOrigin)),
    METHOD_SECTION,
  ];
  return `${parts.join("\n\n")}\n`;
}

const describeCode = ({ commit }: Run): string =>
  findReleaseName(commit) === commit
    ? `commit ${commit}`
    : `release ${findReleaseName(commit)}`;

const describeOrigin = (run: Run): string =>
  `${describeCode(run)}, with ${run.machine.cpu}`;

/** Matches the warning of `warnIfBusy`, which the page gives once instead of in every section. */
const BUSY_REMARK = /^The machine was busy .*load ([\d.]+) per core/;

function summarize(results: readonly SavedResult[], usualOrigin: string): string[] {
  const listValues = (fact: string): string =>
    [...new Set(results.map(({ run }) => run.machine[fact]))].join(" or ");
  const rows = results.flatMap(({ id, headline, units, medians }) => {
    const [[metric, unit] = ["", ""]] = Object.entries(units);
    const value = Object.values(medians)[0]?.[metric] ?? Number.NaN;
    return headline
      ? [[headline, `${formatNumber(value)} ${unit}`, `[${id}](#${id})`]]
      : [];
  });
  const loads = results
    .flatMap(({ run }) => run.remarks)
    .flatMap((remark) => BUSY_REMARK.exec(remark)?.[1] ?? [])
    .map(Number);
  return [
    ...(rows.length > 0 ? [formatTable(["What", "Result", "Details"], rows)] : []),
    `Unless a section says otherwise, its figures were measured on ${usualOrigin}. One machine with ${listValues("memory")} of memory ran the code, the load, ` +
      `MongoDB ${listValues("mongodb")} and RabbitMQ ${listValues("rabbitmq")}. The [method](#method) is at the end.`,
    ...(loads.length > 0
      ? [
          `The machine was busy when ${loads.length} of the ${results.length} benchmarks began, with a load of up to ${Math.max(...loads).toFixed(1)} per core.`,
        ]
      : []),
  ];
}

function formatSection(result: SavedResult, usualOrigin: string): string[] {
  const { id, title, units, medians, verdicts, notes, limit, run } = result;
  const origin = describeOrigin(run);
  const variants = Object.entries(medians);
  const metrics = Object.keys(units).filter((metric) =>
    variants.some(([, figures]) => metric in figures),
  );
  const head = metrics.map((name) => (units[name] ? `${name} (${units[name]})` : name));
  const rows = variants.map(([variant, figures]) => [
    variant,
    ...metrics.map((metric) => formatNumber(figures[metric] ?? Number.NaN)),
  ]);
  const findings = verdicts.map((verdict) => {
    const rounds = verdict.values.length > 1 ? ` (rounds: ${formatRange(verdict)})` : "";
    return `- ${verdict.goal}: **${formatNumber(verdict.median)}**${rounds}`;
  });
  const remarks = [...findings, ...notes.map((note) => `- ${note}`)];
  return [
    `## ${id}`,
    [
      `${title}.`,
      ...(origin === usualOrigin ? [] : [`Measured on ${origin}.`]),
      ...run.remarks.filter((remark) => !BUSY_REMARK.test(remark)),
    ].join(" "),
    ...(hasPlot(result) ? [`![${id}](${getPlotPath(result)})`] : []),
    formatTable(["", ...head], rows),
    ...(remarks.length > 0 ? [remarks.join("\n")] : []),
    ...(limit ? [`**What limits it.** ${limit}`] : []),
  ];
}

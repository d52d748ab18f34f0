/** Results as text for the terminal and as Markdown for docs/contributors/performance.md. Pure. */
import { number } from "./number.ts";
import type { BenchResult, Verdict } from "./summary.ts";

/** A run records the time, code, machine and options of a measurement. */
export interface Run {
  at: string;
  commit: string;
  machine: Record<string, string | number>;
  /** The command line. */
  asked: string;
  rounds: number;
  /** Remarks appear with the figures, and warn of a busy machine or a shortened run. */
  remarks: string[];
}
export interface Report extends Run {
  results: BenchResult[];
}
/** A benchmark, with the run that measured it. */
export interface Kept extends BenchResult {
  run: Run;
}

/**
 * Replaces the kept results of the benchmarks that this run measured, and leaves the others.
 * @param ids all benchmarks, in the order of the page
 */
export function renewed(
  kept: readonly Kept[],
  { results, ...run }: Report,
  ids: readonly string[],
): Kept[] {
  const all = [...results.map((result) => ({ ...result, run })), ...kept];
  return ids.flatMap((id) => all.find((one) => one.id === id) ?? []);
}

/** The path is relative to docs/contributors/. */
export const plotName = ({ id }: Pick<BenchResult, "id">): string =>
  `performance/${id.toLowerCase()}.svg`;

const bound = ({ atLeast, atMost }: Verdict): string =>
  atLeast !== undefined ? `≥ ${atLeast}` : `≤ ${atMost}`;

const range = ({ values }: Verdict): string =>
  `${number(Math.min(...values))} to ${number(Math.max(...values))}`;

/** Smaller parts of a breakdown are not printed. */
const LEAST_PART = 0.05;

export function asText(result: BenchResult): string {
  const { id, title, units, medians, verdicts, notes } = result;
  const width = Math.max(...Object.keys(medians).map(({ length }) => length));
  const lines = [`${id}: ${title}`];
  for (const [variant, metrics] of Object.entries(medians)) {
    const all = Object.entries(metrics);
    const shown = ([metric, value]: [string, number]): string =>
      `${metric} ${number(value)} ${units[metric] ?? ""}`.trim();
    const main = all.filter(([metric]) => metric in units);
    const parts = all
      .filter(([metric, value]) => !(metric in units) && value >= LEAST_PART)
      .sort(([, a], [, b]) => b - a);
    lines.push(`  ${variant.padEnd(width)}  ${main.map(shown).join(" · ")}`);
    if (parts.length > 0)
      lines.push(`  ${" ".repeat(width)}  of which ${parts.map(shown).join(" · ")}`);
  }
  for (const verdict of verdicts) {
    const [sign, state] = verdict.reached ? ["✓", "reached"] : ["✗", "missed"];
    lines.push(
      `  ${sign} ${verdict.goal}: ${number(verdict.median)} (goal ${bound(verdict)}, ${state}; rounds ${range(verdict)})`,
    );
  }
  for (const note of notes) lines.push(`  ! ${note}`);
  return lines.join("\n");
}

const table = (head: string[], rows: string[][]): string =>
  [head, head.map(() => "---"), ...rows]
    .map((cells) => `| ${cells.join(" | ")} |`)
    .join("\n");

const RATIOS = `Each figure in a table is the median of its rounds. A ratio is formed within each round, and the median of these ratios is shown in bold.
It can therefore differ from the quotient of the table's figures, which may come from different rounds.`;

const METHOD = `## Method

Everything runs on one machine, the load too, so compare figures only within one table. The variants of a benchmark take
turns. \`proof/bench/results.json\` has every round, and the commands
to MongoDB by collection.

The product runs as one node with every service and the default settings, on a MongoDB and a RabbitMQ of its own. Processor time is that
of these three processes, including what they use when idle. A ticket's effects are its notifications, e-mails, search entry, triage,
event log and stream entries. E-mails are stored instead of sent, and nobody reads the metrics page.

\`\`\`sh
npm run bench                                # this page, in up to three rounds; --save allows five
npm run bench -- ticket --against HEAD~1     # one benchmark, beside another commit or an installed folder
npm run bench -- --quick                     # one short round
\`\`\`

[Scaling](../operators/scaling.md) and [tracing](../operators/tracing.md) name further benchmarks, which run only on request.`;

export function asMarkdown(results: readonly Kept[]): string {
  const runs = [...Map.groupBy(results, ({ run }) => `${run.at} ${run.commit}`).values()];
  const parts = [
    "# Performance",
    ...runs.flatMap((some) => origin(some, runs.length > 1)),
    RATIOS,
    ...results.flatMap(section),
    METHOD,
  ];
  return `${parts.join("\n\n")}\n`;
}

/** @param results of one run */
function origin(results: readonly Kept[], isOneOfSeveral: boolean): string[] {
  const { at, commit, machine, asked, remarks } = (results[0] as Kept).run;
  const where = Object.entries(machine).map(([name, value]) => `${name} ${value}`);
  const which = isOneOfSeveral ? ` (${results.map(({ id }) => id).join(", ")})` : "";
  return [
    `Generated by \`${asked}\` on ${at.slice(0, 10)}, at commit ${commit}${which}: ${where.join(" · ")}.`,
    ...remarks.map((remark) => `> ${remark}`),
  ];
}

function section(result: Kept): string[] {
  const { id, title, units, medians, verdicts, notes, limit } = result;
  const variants = Object.entries(medians);
  const metrics = Object.keys(units).filter((metric) =>
    variants.some(([, figures]) => metric in figures),
  );
  const head = metrics.map((name) => (units[name] ? `${name}, ${units[name]}` : name));
  const rows = variants.map(([variant, figures]) => [
    variant,
    ...metrics.map((metric) => number(figures[metric] ?? Number.NaN)),
  ]);
  const findings = verdicts.map((verdict) => {
    const rounds = verdict.values.length > 1 ? ` (rounds: ${range(verdict)})` : "";
    return `- ${verdict.goal}: **${number(verdict.median)}**${rounds}`;
  });
  const remarks = [...findings, ...notes.map((note) => `- ${note}`)];
  return [
    `## ${id}`,
    `${title}.`,
    `![${id}](${plotName(result)})`,
    table(["", ...head], rows),
    ...(remarks.length > 0 ? [remarks.join("\n")] : []),
    ...(limit ? [`**What limits it.** ${limit}`] : []),
  ];
}

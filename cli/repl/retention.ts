/**
 * The REPL command `retention`. It shows which data are deleted automatically, and can preview the effect of another
 * retention period.
 */

import {
  formatTable,
  formatTime,
  formatUnavailable,
  integerOption,
  stringOption,
} from "#backbone/repl";
import type { RetentionReport } from "#shared/operations/retention";
import { replCommand } from "./command.ts";

/**
 * The totals for one type of data, such as published events. Most types exist in every service's database, and the
 * table shows them in one row.
 */
interface RetentionSummary extends Omit<RetentionReport, "service" | "collection"> {
  services: number;
}

function summarizeAcrossServices(items: readonly RetentionReport[]): RetentionSummary[] {
  const groups = Map.groupBy(items, ({ what, keptDays }) => `${what}/${keptDays}`);
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    const oldestDates = group.flatMap(({ oldestAt }) => oldestAt ?? []).sort();
    const sum = (field: "documents" | "goes"): number =>
      group.reduce((total, item) => total + item[field], 0);
    return first
      ? {
          ...first,
          services: group.length,
          documents: sum("documents"),
          goes: sum("goes"),
          oldestAt: oldestDates[0] ?? null,
        }
      : [];
  });
}

export const retention = replCommand({
  command: "retention",
  description:
    "Data that are deleted automatically, with their setting, and the amount that expires within a day. With --days " +
    "it previews another retention period, without changing anything.",
  example: "retention --setting OUTBOX_RETENTION_DAYS --days 3",
  options: [
    { option: "--setting <name>", description: "Only data controlled by this setting" },
    { option: "--days <n>", description: "Preview a retention period of n days" },
  ],
  async run(ask, args) {
    const setting = stringOption(args, "setting");
    const days = integerOption(args, "days");
    const data: { items: RetentionReport[]; unavailable: string[] } = await ask(
      "ops.retention",
      {
        ...(setting && { setting }),
        ...(days !== undefined && { days }),
      },
    );
    const text = formatTable(summarizeAcrossServices(data.items), [
      { title: "what", value: (summary) => summary.what },
      {
        title: "days",
        value: (summary) => (summary.keptDays === 0 ? "for ever" : summary.keptDays),
        right: true,
      },
      { title: "by", value: (summary) => summary.setting },
      { title: "documents", value: (summary) => summary.documents, right: true },
      { title: "oldest", value: (summary) => formatTime(summary.oldestAt) },
      {
        title: days === undefined ? "expires in a day" : "would expire",
        value: (summary) => summary.goes,
        right: true,
      },
    ]);
    return { data, text: text + formatUnavailable(data.unavailable) };
  },
});

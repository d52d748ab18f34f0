/** `retention`: what is deleted automatically, with a preview for other settings. */

import { away, integerOption, stringOption, table, when } from "#backbone/repl";
import type { Retained } from "#shared/operations/retention";
import { replCommand } from "./command.ts";

/** One line per kind of data, which usually exists in every service's database. */
interface Kind extends Omit<Retained, "service" | "collection"> {
  services: number;
}

function kindsOf(items: readonly Retained[]): Kind[] {
  const groups = Map.groupBy(items, ({ what, keptDays }) => `${what}/${keptDays}`);
  return [...groups.values()].flatMap((all) => {
    const [first] = all;
    const oldest = all.flatMap(({ oldestAt }) => oldestAt ?? []).sort();
    const sum = (of: "documents" | "goes"): number =>
      all.reduce((total, one) => total + one[of], 0);
    return first
      ? {
          ...first,
          services: all.length,
          documents: sum("documents"),
          goes: sum("goes"),
          oldestAt: oldest[0] ?? null,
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
    const data: { items: Retained[]; unavailable: string[] } = await ask(
      "ops.retention",
      {
        ...(setting && { setting }),
        ...(days !== undefined && { days }),
      },
    );
    const text = table(kindsOf(data.items), [
      { title: "what", value: (kind) => kind.what },
      {
        title: "days",
        value: (kind) => (kind.keptDays === 0 ? "for ever" : kind.keptDays),
        right: true,
      },
      { title: "by", value: (kind) => kind.setting },
      { title: "documents", value: (kind) => kind.documents, right: true },
      { title: "oldest", value: (kind) => when(kind.oldestAt) },
      {
        title: days === undefined ? "expires in a day" : "would expire",
        value: (kind) => kind.goes,
        right: true,
      },
    ]);
    return { data, text: text + away(data.unavailable) };
  },
});

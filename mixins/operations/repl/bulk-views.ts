/** Formats bulk operations. */

import type * as commands from "../bulk/commands.ts";
import { away, cut, facts, more, table, when } from "./table.ts";

type Result<C extends keyof typeof commands> = Awaited<
  ReturnType<(typeof commands)[C]["run"]>
>;
export type Count = Result<"countDeadLetters">;
export type Bulk = Result<"listBulk">["items"][number];
export type BulkDetail = Result<"showBulk">;
export type Verb = Bulk["verb"];

/** What the operation does to the letters. */
const DOES: Record<Verb, string> = {
  replay: "send again",
  discard: "discard",
  restore: "restore",
};
const DONE: Record<Verb, string> = {
  replay: "sent again",
  discard: "discarded",
  restore: "restored",
};

export const letters = (count: number): string =>
  `${count} dead letter${count === 1 ? "" : "s"}`;

/** @param line the command to confirm */
export const shownCount = (
  verb: Verb,
  { count, services, unavailable }: Count,
  line: string,
): string =>
  count === 0
    ? `No dead letter matches.${away(unavailable)}`
    : `This would ${DOES[verb]} ${letters(count)}: ${services.map((one) => `${one.service} ${one.count}`).join(", ")}.` +
      `${away(unavailable)}\nTo do it:\n${line}`;

const shownFilter = ({ filter, named }: Bulk): string =>
  filter
    ? Object.entries(filter)
        .map(([name, value]) => `${name} ${value}`)
        .join(", ")
    : `${letters(named ?? 0)} by id`;

const progress = ({ verb, dryRun, done, refused, left, selected }: Bulk): string =>
  `${done} of ${selected} ${dryRun ? "would be " : ""}${DONE[verb]}, ${refused} refused, ${left} left`;

export function shownBulk(operation: Bulk | BulkDetail): string {
  const { id, verb, status, note, dryRun, reason, stoppedBy, endedAt } = operation;
  const became = "became" in operation ? operation.became : null;
  const waiting = operation.services.flatMap(({ service, away }) =>
    away ? [`${service} since ${when(away.since)}`] : [],
  );
  const head = facts([
    ["id", id],
    [verb, `${shownFilter(operation)}${dryRun ? " (dry run)" : ""}`],
    ...(reason ? [["because", reason] as const] : []),
    ["status", note ? `${status}: ${note}` : status],
    ["so far", progress(operation)],
    ...(became && verb === "replay" ? [["of these", shownBecame(became)] as const] : []),
    ...(waiting.length > 0 ? [["waits for", waiting.join(", ")] as const] : []),
    ["started", `${when(operation.createdAt)} by ${operation.startedBy}`],
    ...(endedAt
      ? [["ended", `${when(endedAt)}${stoppedBy ? ` by ${stoppedBy}` : ""}`] as const]
      : []),
  ]);
  return (
    [head, shownRefusals(operation)].filter(Boolean).join("\n\n") +
    away(operation.unavailable)
  );
}

const shownBecame = ({
  resolved,
  replaying,
  open,
}: NonNullable<BulkDetail["became"]>): string =>
  `${resolved} handled, ${replaying} in progress, ${open} failed again`;

/** Reasons are shown completely, because operators need them. */
const shownRefusals = ({ refusals }: Bulk): string =>
  refusals.length === 0
    ? ""
    : `Refused, for example because\n${facts(refusals.map(({ count, code, examples }) => [`${count}  ${code}`, examples[0]?.message]))}`;

export const shownBulks = ({ items, nextCursor }: Result<"listBulk">): string =>
  table(
    items,
    [
      { title: "id", value: ({ id }) => id, whole: true },
      {
        title: "what",
        value: ({ verb, dryRun }) => (dryRun ? `${verb}, dry run` : verb),
        whole: true,
      },
      { title: "status", value: ({ status }) => status, whole: true },
      {
        title: "done",
        value: ({ done, selected }) => `${done}/${selected}`,
        right: true,
      },
      { title: "refused", value: ({ refused }) => refused, right: true },
      { title: "of", value: shownFilter },
    ],
    "There are no bulk operations.",
  ) + more(nextCursor);

export const shownBulkLetters = ({
  items,
  nextCursor,
}: Result<"listBulkLetters">): string =>
  table(
    items,
    [
      { title: "id", value: ({ id }) => id, whole: true },
      { title: "outcome", value: ({ outcome }) => outcome, whole: true },
      { title: "is now", value: ({ status }) => status, whole: true },
      {
        title: "why",
        value: ({ code, message }) => (code ? cut(`${code}: ${message}`, 200) : ""),
      },
    ],
    "No such letters.",
  ) + more(nextCursor);

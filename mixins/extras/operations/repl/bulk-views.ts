/** Formats bulk operations as text for the REPL. */

import type * as commands from "../bulk/commands.ts";
import {
  formatFields,
  formatNextPageHint,
  formatTable,
  formatTime,
  formatUnavailable,
  truncate,
} from "./table.ts";

type Result<C extends keyof typeof commands> = Awaited<
  ReturnType<(typeof commands)[C]["run"]>
>;
export type Count = Result<"countDeadLetters">;
export type Bulk = Result<"listBulk">["items"][number];
export type BulkDetail = Result<"showBulk">;
export type Verb = Bulk["verb"];

/** The words that say what each kind of bulk operation does to its dead letters. */
const VERB_LABELS: Record<Verb, string> = {
  replay: "send again",
  discard: "discard",
  restore: "restore",
};
const DONE_LABELS: Record<Verb, string> = {
  replay: "sent again",
  discard: "discarded",
  restore: "restored",
};

export const formatDeadLetterCount = (count: number): string =>
  `${count} dead letter${count === 1 ? "" : "s"}`;

/**
 * Formats how many dead letters a bulk operation would change, and how to start it.
 * @param confirmCommand the command that the operator must type to start the operation
 */
export const formatCount = (
  verb: Verb,
  { count, services, unavailable }: Count,
  confirmCommand: string,
): string =>
  count === 0
    ? `No dead letter matches.${formatUnavailable(unavailable)}`
    : `This would ${VERB_LABELS[verb]} ${formatDeadLetterCount(count)}: ${services.map((entry) => `${entry.service} ${entry.count}`).join(", ")}.` +
      `${formatUnavailable(unavailable)}\nTo do it:\n${confirmCommand}`;

const formatFilter = ({ filter, named: idCount }: Bulk): string =>
  filter
    ? Object.entries(filter)
        .map(([name, value]) => `${name} ${value}`)
        .join(", ")
    : `${formatDeadLetterCount(idCount ?? 0)} by id`;

const formatProgress = ({ verb, dryRun, done, refused, left, selected }: Bulk): string =>
  `${done} of ${selected} ${dryRun ? "would be " : ""}${DONE_LABELS[verb]}, ${refused} refused, ${left} left`;

export function formatBulk(operation: Bulk | BulkDetail): string {
  const { id, verb, status, note, dryRun, reason, stoppedBy, endedAt } = operation;
  const statusCounts = "became" in operation ? operation.became : null;
  const unavailableServices = operation.services.flatMap(({ service, away: outage }) =>
    outage ? [`${service} since ${formatTime(outage.since)}`] : [],
  );
  const summary = formatFields([
    ["id", id],
    [verb, `${formatFilter(operation)}${dryRun ? " (dry run)" : ""}`],
    ...(reason ? [["because", reason] as const] : []),
    ["status", note ? `${status}: ${note}` : status],
    ["so far", formatProgress(operation)],
    ...(statusCounts && verb === "replay"
      ? [["of these", formatStatusCounts(statusCounts)] as const]
      : []),
    ...(unavailableServices.length > 0
      ? [["waits for", unavailableServices.join(", ")] as const]
      : []),
    ["started", `${formatTime(operation.createdAt)} by ${operation.startedBy}`],
    ...(endedAt
      ? [
          [
            "ended",
            `${formatTime(endedAt)}${stoppedBy ? ` by ${stoppedBy}` : ""}`,
          ] as const,
        ]
      : []),
  ]);
  return (
    [summary, formatRefusals(operation)].filter(Boolean).join("\n\n") +
    formatUnavailable(operation.unavailable)
  );
}

const formatStatusCounts = ({
  resolved,
  replaying,
  open,
}: NonNullable<BulkDetail["became"]>): string =>
  `${resolved} handled, ${replaying} in progress, ${open} failed again`;

/**
 * Lists each reason for refusals with its count and one example. The example's message is not shortened, because
 * operators need all of it.
 */
const formatRefusals = ({ refusals }: Bulk): string =>
  refusals.length === 0
    ? ""
    : `Refused, for example because\n${formatFields(refusals.map(({ count, code, examples }) => [`${count}  ${code}`, examples[0]?.message]))}`;

export const formatBulkList = ({ items, nextCursor }: Result<"listBulk">): string =>
  formatTable(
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
      { title: "of", value: formatFilter },
    ],
    "There are no bulk operations.",
  ) + formatNextPageHint(nextCursor);

export const formatBulkOutcomes = ({
  items,
  nextCursor,
}: Result<"listBulkLetters">): string =>
  formatTable(
    items,
    [
      { title: "id", value: ({ id }) => id, whole: true },
      { title: "outcome", value: ({ outcome }) => outcome, whole: true },
      { title: "is now", value: ({ status }) => status, whole: true },
      {
        title: "why",
        value: ({ code, message }) => (code ? truncate(`${code}: ${message}`, 200) : ""),
      },
    ],
    "No such letters.",
  ) + formatNextPageHint(nextCursor);

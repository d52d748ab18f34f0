/** Formats dead letters and their audit log as text for the REPL. */
import type { DeadLetterResult } from "../../../dead-letters/action-schemas.ts";
import {
  type Column,
  formatFields,
  formatNextPageHint,
  formatTable,
  formatTime,
  formatUnavailable,
  truncate,
} from "./table.ts";

type UnavailableServices = { unavailable?: string[] };

export const formatList = ({
  items,
  nextCursor,
  unavailable,
}: DeadLetterResult<"list"> & UnavailableServices): string =>
  formatTable(
    items,
    [
      { title: "id", value: (item) => item.id, whole: true },
      { title: "status", value: (item) => item.status, whole: true },
      { title: "event type", value: (item) => item.eventType, whole: true, wraps: true },
      { title: "code", value: (item) => item.code, whole: true },
      { title: "died at", value: (item) => formatTime(item.deadAt) },
    ],
    "No dead letters.",
  ) +
  formatNextPageHint(nextCursor) +
  formatUnavailable(unavailable);

export const formatGroups = ({
  items,
  unavailable,
}: DeadLetterResult<"groups"> & UnavailableServices): string =>
  formatTable(
    items,
    [
      { title: "count", value: (group) => group.count, right: true },
      {
        title: "fingerprint",
        value: (group) => group.fingerprint,
        whole: true,
      },
      {
        title: "last seen",
        value: (group) => formatTime(group.lastSeen),
        wraps: true,
        whole: true,
      },
      { title: "message", value: (group) => group.sample.message },
    ],
    "No open dead letters.",
  ) + formatUnavailable(unavailable);

export function formatDeadLetter(deadLetter: DeadLetterResult<"show">): string {
  const summary = formatFields([
    ["id", deadLetter.id],
    [
      "status",
      deadLetter.reason
        ? `${deadLetter.status} (${deadLetter.reason})`
        : deadLetter.status,
    ],
    ["event", `${deadLetter.eventType} ${deadLetter.eventId ?? "without a readable id"}`],
    ["failed", `${deadLetter.code}: ${deadLetter.message}`],
    ["in the code", deadLetter.place ?? "-"],
    [
      "compensated",
      deadLetter.compensatedAt ? formatTime(deadLetter.compensatedAt) : "no",
    ],
    [
      "attempts",
      `${deadLetter.attempts}, episode ${deadLetter.episode}, first failed ${formatTime(deadLetter.firstFailedAt)}, died ${formatTime(deadLetter.deadAt)}`,
    ],
    [
      "contract",
      deadLetter.contract.ok
        ? "fits"
        : `${deadLetter.contract.code}: ${deadLetter.contract.message}`,
    ],
    [
      "legal",
      deadLetter.legal.join(", ") ||
        (deadLetter.status === "replaying"
          ? "nothing until the result is known"
          : "nothing"),
    ],
    [
      "body",
      `${deadLetter.bytes} bytes${deadLetter.edited ? ", edited" : ""}: ${truncate(deadLetter.body, 600)}`,
    ],
  ]);
  return [
    summary,
    formatErrors(deadLetter.errors),
    formatTable(
      deadLetter.audit,
      auditColumns.filter(({ title }) => title !== "dead letter"),
    ),
  ]
    .filter(Boolean)
    .join("\n\n");
}

const formatErrors = (errors: DeadLetterResult<"show">["errors"]): string =>
  errors.length === 0
    ? ""
    : formatTable(errors, [
        { title: "episode", value: (error) => error.episode, right: true },
        { title: "attempt", value: (error) => error.attempt, right: true },
        { title: "at", value: (error) => formatTime(error.at), whole: true },
        { title: "code", value: (error) => error.code, whole: true, wraps: true },
        { title: "message", value: (error) => error.message },
      ]);

type AuditItem = DeadLetterResult<"audit">["items"][number];
const auditColumns: Column<AuditItem>[] = [
  { title: "at", value: (entry) => formatTime(entry.at), whole: true },
  { title: "step", value: (entry) => entry.step, whole: true },
  { title: "by", value: (entry) => entry.actorId },
  {
    title: "dead letter",
    value: (entry) => entry.deadLetterId,
    whole: true,
    wraps: true,
  },
  { title: "detail", value: (entry) => JSON.stringify(entry.detail) },
];

export const formatAudit = ({
  items,
  nextCursor,
  unavailable,
}: DeadLetterResult<"audit"> & UnavailableServices): string =>
  formatTable(items, auditColumns, "No steps.") +
  formatNextPageHint(nextCursor) +
  formatUnavailable(unavailable);

export const formatDryRun = (run: DeadLetterResult<"dryRun">): string =>
  formatFields([
    [
      "allowed",
      run.allowed ? "yes" : `no, ${run.refusal?.code}: ${run.refusal?.message}`,
    ],
    [
      "contract",
      run.contract.ok ? "fits" : `${run.contract.code}: ${run.contract.message}`,
    ],
    [
      "inbox",
      run.inbox.done
        ? `done ${formatTime(run.inbox.handledAt)}`
        : run.inbox.withinRetention
          ? "not done"
          : "not handled, as far as the inbox shows",
    ],
    ["to", `${run.queue}, episode ${run.episode}`],
    ["event", `${run.eventType} ${run.eventId ?? ""}`],
    ["body", truncate(run.body, 600)],
  ]);

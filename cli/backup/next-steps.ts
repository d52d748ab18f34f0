/** Builds the instructions that the operator is shown after a restore. They follow docs/operators/backup.md. */
import { DAY_MS, earlier, HOUR_MS } from "#backbone/basics";
import { commandLine, serviceCommand } from "../installation/command-line.ts";

export interface RestoreSummary {
  /** The time at which the backup was taken. */
  at: Date;
  now: Date;
  /** The services that were restored, or undefined if all were restored. */
  services: readonly string[] | undefined;
  /**
   * Sentences that say which services or jobs the restore has paused or resumed. The operator must read them before
   * starting the nodes.
   */
  pauses?: readonly string[];
  /** `outboxDays` and `inboxDays` are the settings OUTBOX_RETENTION_DAYS and INBOX_RETENTION_DAYS. */
  outboxDays: number;
  inboxDays: number;
}

/**
 * Pairs of a service and an instruction that is printed if that service was restored. The instructions deal with
 * effects that a restore can't undo, such as invoices that were sent after the backup.
 */
const STEPS_BY_SERVICE = [
  [
    "billing",
    "Take a backup, so that a later restore knows which numbers have been skipped.",
  ],
  [
    "billing",
    "Invoices, credit notes and reminders may have been sent. Issued again, an invoice gets a new number, so tell its payer. Import the bank statements of that time again, and check each transfer that quotes a lost reference.",
  ],
  [
    "billing",
    "Card payments, refunds and payouts may have been made. Compare with the provider's dashboard, and with `billing reconcile` in the REPL, before you repeat any.",
  ],
  [
    "booking",
    "Confirmed bookings are lost, and their times are free again. Tell the residents.",
  ],
  [
    "notifications",
    "E-mails and other messages that were waiting at the backup are sent a second time.",
  ],
  [
    "integrations",
    "Receivers of webhooks know of changes that are lost here. Revoked API keys work again.",
  ],
  [
    "iam",
    "Passwords, roles and sessions are those of the backup, so repeat every revocation. Later invitations and codes do not work.",
  ],
] as const;

export function buildNextSteps(summary: RestoreSummary): string[] {
  const { at, now, services, pauses = [] } = summary;
  const sinceText = `since ${at.toISOString()} (${formatDuration(now.getTime() - at.getTime())} ago)`;
  const lossText = services
    ? `What ${services.join(", ")} wrote ${sinceText} is lost; the other services still have their part of it.`
    : `Everything written ${sinceText} is lost; external systems still have their part of it, see docs/operators/backup.md.`;
  const nodes = services ? `the nodes with ${services.join(", ")}` : "the nodes";
  return [
    lossText,
    ...pauses,
    `Start ${nodes} (${serviceCommand("start")}), and wait until they are ready.`,
    ...buildRepublishSteps(summary),
    ...STEPS_BY_SERVICE.flatMap(([service, step]) =>
      !services || services.includes(service) ? step : [],
    ),
  ];
}

/**
 * Returns the instructions for publishing the outboxes' events again. The printed command starts an hour before the
 * backup, because events from shortly before the backup may not have been handled yet.
 */
function buildRepublishSteps({
  at,
  now,
  services,
  outboxDays,
  inboxDays,
}: RestoreSummary): string[] {
  const from = earlier(at, HOUR_MS);
  const ageMs = now.getTime() - from.getTime();
  const purpose = services
    ? "they receive what the other services have published since"
    : "sends again what RabbitMQ held at that time";
  const earliestAllowed = new Date(now.getTime() - inboxDays * DAY_MS + HOUR_MS);
  const republishFrom = ageMs > inboxDays * DAY_MS ? earliestAllowed : from;
  const retentionNotes =
    ageMs > outboxDays * DAY_MS
      ? [
          `The outboxes cover ${outboxDays} days (OUTBOX_RETENTION_DAYS); earlier events can't be sent again.`,
        ]
      : [];
  return [
    `In ${commandLine("repl")}: outbox republish --from ${republishFrom.toISOString()}   (${purpose}; nothing takes effect twice)`,
    ...retentionNotes,
  ];
}

function formatDuration(ms: number): string {
  const minutes = Math.max(0, Math.round(ms / 60_000));
  if (minutes < 120) return `${minutes} min`;
  return minutes < 48 * 60
    ? `${Math.round(minutes / 60)} h`
    : `${Math.round(minutes / 1_440)} days`;
}

/** The steps after a restore, as described in docs/operators/backup.md. */
import { DAY_MS, earlier, HOUR_MS } from "#backbone/basics";
import { commandLine, serviceCommand } from "../installation/command-line.ts";

export interface Restored {
  /** Time of the backup. */
  at: Date;
  now: Date;
  /** undefined: all of them. */
  services: readonly string[] | undefined;
  /** What has become of the pauses. The operator must know it before the start. */
  pauses?: readonly string[];
  /** OUTBOX_RETENTION_DAYS and INBOX_RETENTION_DAYS. */
  outboxDays: number;
  inboxDays: number;
}

/** What may have left the house since the backup, by the service that has forgotten it. */
const OUTSIDE = [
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

export function nextSteps(restored: Restored): string[] {
  const { at, now, services, pauses = [] } = restored;
  const since = `since ${at.toISOString()} (${spanOf(now.getTime() - at.getTime())} ago)`;
  const gone = services
    ? `What ${services.join(", ")} wrote ${since} is lost; the other services still have their part of it.`
    : `Everything written ${since} is lost; external systems still have their part of it, see docs/operators/backup.md.`;
  const nodes = services ? `the nodes with ${services.join(", ")}` : "the nodes";
  return [
    gone,
    ...pauses,
    `Start ${nodes} (${serviceCommand("start")}), and wait until they are ready.`,
    ...republishing(restored),
    ...OUTSIDE.flatMap(([service, step]) =>
      !services || services.includes(service) ? step : [],
    ),
  ];
}

/** Starts an hour earlier, because events published shortly before the backup may not have been handled. */
function republishing({ at, now, services, outboxDays, inboxDays }: Restored): string[] {
  const from = earlier(at, HOUR_MS);
  const age = now.getTime() - from.getTime();
  const why = services
    ? "they receive what the other services have published since"
    : "sends again what RabbitMQ held at that time";
  const first = new Date(now.getTime() - inboxDays * DAY_MS + HOUR_MS);
  const begin = age > inboxDays * DAY_MS ? first : from;
  const reach =
    age > outboxDays * DAY_MS
      ? [
          `The outboxes cover ${outboxDays} days (OUTBOX_RETENTION_DAYS); earlier events can't be sent again.`,
        ]
      : [];
  return [
    `In ${commandLine("repl")}: outbox republish --from ${begin.toISOString()}   (${why}; nothing takes effect twice)`,
    ...reach,
  ];
}

function spanOf(ms: number): string {
  const minutes = Math.max(0, Math.round(ms / 60_000));
  if (minutes < 120) return `${minutes} min`;
  return minutes < 48 * 60
    ? `${Math.round(minutes / 60)} h`
    : `${Math.round(minutes / 1_440)} days`;
}

import type { JobKind, JobTools, Retry } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import type { JobDoc } from "#backbone/operations";
import { getErrorCode } from "#backbone/support";
import type { Message } from "../channels/channel.ts";
import type { PersonDoc } from "../directory/people.ts";
import {
  AddressDeadError,
  AddressUnknownError,
  QuietHoursError,
  RefusedError,
  ThrottledError,
  UnconfirmedError,
} from "../errors.ts";
import { brandMail } from "../mail/branding.ts";
import { loadBuildingBrand } from "../mail/building-brand.ts";
import { isDebtPaid, loadDetails } from "../mail/details.ts";
import type { NotificationDoc } from "../model.ts";
import { isChannelEnabled, type PreferencesDoc } from "../preferences/preferences.ts";
import { assertNotQuietHours } from "../preferences/quiet-hours.ts";
import { addGreetingAndLinks } from "../templates/mail/compose.ts";
import { getCatalogue, render } from "../templates/render.ts";
import { TEMPLATES, type TemplateVariables } from "../templates/templates.ts";
import { isCritical, TOPICS } from "../topics.ts";
import { findObsolete } from "../withdrawal/obsolete.ts";
import { followJob } from "./follow-job.ts";
import {
  disableAddresses,
  type Ending,
  type Outcome,
  recordOutcomes,
} from "./outcomes.ts";
import { type Sent, sendToAll } from "./send-to-addresses.ts";

export const DELIVER = "deliver";

export interface DeliverData {
  notificationId: string;
  /** First due time. */
  since?: Date;
  /** How often the provider has taken the message and then failed to send it. */
  resent?: number;
  /** For jobs of earlier versions, whose notifications do not contain variables. */
  variables?: object;
}

export type DeliverTools = JobTools<"notifications">;

const BACKOFF_MS = [1_000, 5_000, 30_000, 120_000, 600_000, 3_600_000] as const;
/** Another run has already completed it. */
const NOTHING: Ending = { ids: [], outcome: { status: "dropped" } };
/** An e-mail that may have been delivered is sent again at most this often. Earlier failures of any kind count. */
const MAX_UNCONFIRMED_RESENDS = 2;
/** Older notifications are dropped. */
export const MAX_AGE_MS = DAY_MS;

/** Retries until a day after the due time. Pauses requested by the provider and quiet hours do not count as attempts. */
export function retryAfter(
  failures: number,
  error: unknown,
  since: Date,
  now: Date,
): Retry | null {
  if (error instanceof RefusedError || error instanceof AddressDeadError) return null;
  if (error instanceof UnconfirmedError && failures > MAX_UNCONFIRMED_RESENDS)
    return null;
  if (error instanceof QuietHoursError)
    return { inMs: error.until.getTime() - now.getTime(), free: true };
  const throttled = error instanceof ThrottledError;
  const inMs = throttled
    ? error.retryAfterMs
    : (BACKOFF_MS[failures - 1] ?? BACKOFF_MS[5]);
  if (now.getTime() + inMs - since.getTime() > MAX_AGE_MS) return null;
  return throttled ? { inMs, free: true } : inMs;
}

export const deliver: JobKind<"notifications", DeliverData, Ending> = {
  kind: DELIVER,
  whilePaused:
    "No notification goes out by e-mail, text message or push, not even a password reset or an alarm.",
  async endTogether(ends) {
    for (const { tx, end } of ends) if (end.next) await tx.schedule(end.next);
    await recordOutcomes(ends);
  },
  // An announcement is held back for a moment, in which its author may have undone it.
  async waitsFor({ data, isTimer }, { deps }) {
    const doc = isTimer ? await deps.read.notification(data.notificationId) : null;
    if (doc?.template !== "announcement" || !doc.subject) return undefined;
    const { id } = doc.subject;
    return { eventType: "post.status_changed", where: ({ postId }) => postId === id };
  },
  run: (job, tools) => attempt(tools, job),
  retryAfter: (failures, error, { data, dueAt }, now) =>
    retryAfter(failures, error, data.since ?? dueAt, now),
  giveUp: ({ data: { notificationId } }, error) => ({
    ids: [notificationId],
    outcome: { status: "failed", reason: getErrorCode(error), unlessReached: true },
  }),
};

async function attempt(
  tools: DeliverTools,
  { data, attempts }: JobDoc<DeliverData>,
): Promise<Ending> {
  const { read, clock } = tools.deps;
  const { notificationId, resent = 0 } = data;
  const ids = [notificationId];
  const doc = await read.notification(notificationId);
  if (doc?.status !== "queued" || doc.channel === "in_app") return NOTHING;
  const [person, preferences] = await Promise.all([
    read.person(doc.userId),
    read.preferences(doc.userId),
  ]);
  const unheard = !person || (person.email === "" && !person.deleted);
  if (unheard)
    throw new AddressUnknownError("This person has no address for this channel.");
  if (!(await isWanted(tools, doc, person, preferences, clock())))
    return { ids, outcome: { status: "dropped" } };
  const isAtOnce = isCritical(TEMPLATES[doc.template].topic);
  if (!isAtOnce)
    assertNotQuietHours(preferences?.quietHours ?? null, person.timeZone, clock());
  // undefined: the notification is no longer needed.
  const variables = await (secretsOf(doc, person, tools) ??
    doc.variables ??
    data.variables);
  const message = await messageOf(tools, doc, person, variables);
  if (!message) return { ids, outcome: { status: "dropped" } };
  const since = data.since ?? doc.createdAt;
  const result = await sendToAll(tools, doc, person, {
    ...message,
    repeated: attempts > 1,
    since,
  });
  const { dead, again, receipt } = result;
  if (again !== undefined) {
    if (dead.length > 0) await tools.store.inTransaction(disableAddresses(dead, doc));
    throw again;
  }
  if (receipt === undefined) return { ids, outcome: outcomeOf(result), dead };
  const takenAt = clock();
  const taken = { notificationId, receipt, takenAt, since, resent };
  return { ...NOTHING, next: followJob(taken, takenAt) };
}

/** One reached address is enough. */
function outcomeOf({ sent, dead, refused }: Sent): Outcome {
  if (sent > 0) return { status: "sent" };
  return { status: "failed", reason: refused ?? dead[0]?.reason ?? "NO_ADDRESS" };
}

async function isWanted(
  tools: DeliverTools,
  doc: NotificationDoc,
  person: PersonDoc,
  preferences: PreferencesDoc | null,
  now: Date,
): Promise<boolean> {
  if (
    person.deleted ||
    !isChannelEnabled(
      preferences ?? undefined,
      TEMPLATES[doc.template].topic,
      doc.channel,
    )
  )
    return false;
  return (await findObsolete(tools, person, [doc], now)).size === 0;
}

/** Secrets are requested just before sending, and never stored. */
function secretsOf(
  doc: NotificationDoc,
  { _id: userId, displayName, timeZone }: PersonDoc,
  { call, deps: { links } }: DeliverTools,
) {
  if (doc.template === "verify_email")
    return call("iam.verificationToken", { userId }).then(
      ({ alreadyVerified, token, expiresAt }) =>
        alreadyVerified
          ? undefined
          : ({
              displayName,
              token,
              link: links.verifyEmail(token),
              expiresAt,
              timeZone,
            } satisfies TemplateVariables["verify_email"]),
    );
  if (doc.template === "email_change_old")
    return call("iam.emailChange", { userId, changeId: doc.subject?.id ?? "" }).then(
      ({ change }) =>
        change
          ? ({
              displayName,
              timeZone,
              email: change.email,
              link: change.tokens.old && links.confirmEmail(change.tokens.old),
              expiresAt: change.expiresAt,
            } satisfies TemplateVariables["email_change_old"])
          : undefined,
    );
  if (doc.template === "reset_password")
    return call("iam.resetToken", { userId }).then(
      ({ token, expiresAt }) =>
        ({
          displayName,
          timeZone,
          token,
          expiresAt,
          link: links.resetPassword(token),
        }) satisfies TemplateVariables["reset_password"],
    );
  return undefined;
}

type Draft = Omit<Message, "address" | "repeated" | "since">;

async function messageOf(
  tools: DeliverTools,
  doc: NotificationDoc,
  person: PersonDoc,
  variables: object | undefined,
): Promise<Draft | undefined> {
  if (!variables) return undefined;
  const { topic, greets } = TEMPLATES[doc.template];
  const [found, house] =
    doc.channel === "email"
      ? await Promise.all([
          loadDetails(tools, doc),
          loadBuildingBrand(tools.deps.read, doc.houseId),
        ])
      : [undefined, null];
  if (found && isDebtPaid(doc.template, found.details)) return undefined;
  const { title, body } = render(
    doc.template,
    doc.channel,
    variables as never,
    person.locale,
    person.timeZone,
    found?.details,
  );
  const canEnd = doc.channel === "email" && !isCritical(topic);
  const unsubscribeUrl = canEnd
    ? await tools.deps.unsubscribeUrl(person._id, topic)
    : null;
  const { links, firm } = tools.deps;
  const link = links.subject(doc.subject) ?? (greets ? undefined : links.app);
  const frame = { name: person.displayName, link, unsubscribeUrl };
  const text = found
    ? addGreetingAndLinks(doc.template, body, getCatalogue(person.locale), frame)
    : body;
  const content = { subject: title, text, house };
  return {
    notificationId: doc._id,
    userId: person._id,
    ...(doc.channel === "email"
      ? brandMail({ ...content, locale: person.locale }, await firm(), links.bases)
      : content),
    urgency: TOPICS[topic].urgency,
    unsubscribeUrl,
    data: { template: doc.template, subject: doc.subject ?? null, link: link ?? null },
    namedId: found?.quotedId ?? doc.namedId ?? null,
  };
}

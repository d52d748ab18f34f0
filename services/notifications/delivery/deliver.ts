/** The job that sends one notification by e-mail, SMS or push. */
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
import { TEMPLATES } from "../templates/templates.ts";
import { isCritical, TOPICS } from "../topics.ts";
import { findObsolete } from "../withdrawal/obsolete.ts";
import { fetchAccountVariables, withFormerAddress } from "./account-mails.ts";
import { buildPollJob } from "./follow-job.ts";
import {
  type DeliveryResult,
  disableAddresses,
  type Outcome,
  recordOutcomes,
} from "./outcomes.ts";
import { type SendResult, sendToAll } from "./send-to-addresses.ts";

export const DELIVER_JOB_KIND = "deliver";

export interface DeliverData {
  notificationId: string;
  /** When the message was first due. Retries end one day after this time. */
  since?: Date;
  /** How often the message has been sent again because the provider accepted it, but later reported a failure. */
  resent?: number;
}

export type DeliverTools = JobTools<"notifications">;

const BACKOFF_MS = [1_000, 5_000, 30_000, 120_000, 600_000, 3_600_000] as const;
/**
 * The result of a delivery job that has nothing to record, for example because the notification has already been sent.
 */
const NO_RESULT: DeliveryResult = { ids: [], outcome: { status: "dropped" } };
/**
 * Limits the retries of an e-mail that the mail server has received but not confirmed, because each retry may deliver a
 * duplicate. Such an e-mail is given up once more than this many attempts have failed, for whatever reason.
 */
const MAX_UNCONFIRMED_RESENDS = 2;
/** How long after its due time a notification is still retried. */
export const MAX_AGE_MS = DAY_MS;

/**
 * Returns when to retry a failed message, or null if it has failed permanently. Retries end one day after `firstDueAt`.
 * A wait for the provider's rate limit or the recipient's quiet hours is marked `free`, which means that it does not
 * count as a failed attempt.
 */
export function computeRetry(
  failureCount: number,
  error: unknown,
  firstDueAt: Date,
  now: Date,
): Retry | null {
  if (error instanceof RefusedError || error instanceof AddressDeadError) return null;
  if (error instanceof UnconfirmedError && failureCount > MAX_UNCONFIRMED_RESENDS)
    return null;
  if (error instanceof QuietHoursError)
    return { inMs: error.until.getTime() - now.getTime(), free: true };
  const isThrottled = error instanceof ThrottledError;
  const delayMs = isThrottled
    ? error.retryAfterMs
    : (BACKOFF_MS[failureCount - 1] ?? BACKOFF_MS[5]);
  if (now.getTime() + delayMs - firstDueAt.getTime() > MAX_AGE_MS) return null;
  return isThrottled ? { inMs: delayMs, free: true } : delayMs;
}

export const deliver: JobKind<"notifications", DeliverData, DeliveryResult> = {
  kind: DELIVER_JOB_KIND,
  whilePaused:
    "No notification goes out by e-mail, text message or push, not even a password reset or an alarm.",
  async endTogether(ends) {
    for (const { tx, end } of ends) if (end.next) await tx.schedule(end.next);
    await recordOutcomes(ends);
  },
  // An announcement is sent after a short delay, in which its author can withdraw it. The job waits until any pending
  // `post.status_changed` event about the announcement has been handled, so that a withdrawn announcement is not sent.
  async waitsFor({ data, isTimer }, { deps }) {
    const doc = isTimer ? await deps.read.notification(data.notificationId) : null;
    if (doc?.template !== "announcement" || !doc.subject) return undefined;
    const { id } = doc.subject;
    return { eventType: "post.status_changed", where: ({ postId }) => postId === id };
  },
  run: (job, tools) => attemptDelivery(tools, job),
  retryAfter: (failureCount, error, { data, dueAt }, now) =>
    computeRetry(failureCount, error, data.since ?? dueAt, now),
  giveUp: ({ data: { notificationId } }, error) => ({
    ids: [notificationId],
    outcome: { status: "failed", reason: getErrorCode(error), unlessReached: true },
  }),
};

async function attemptDelivery(
  tools: DeliverTools,
  { data, attempts }: JobDoc<DeliverData>,
): Promise<DeliveryResult> {
  const { read, clock } = tools.deps;
  const { notificationId, resent: resendCount = 0 } = data;
  const ids = [notificationId];
  const doc = await read.notification(notificationId);
  if (doc?.status !== "queued" || doc.channel === "in_app") return NO_RESULT;
  const [person, preferences] = await Promise.all([
    read.person(doc.userId),
    read.preferences(doc.userId),
  ]);
  const isAddressUnknown = !person || (person.email === "" && !person.deleted);
  if (isAddressUnknown)
    throw new AddressUnknownError("This person has no address for this channel.");
  if (!(await shouldSend(tools, doc, person, preferences, clock())))
    return { ids, outcome: { status: "dropped" } };
  const ignoresQuietHours = isCritical(TEMPLATES[doc.template].topic);
  if (!ignoresQuietHours)
    assertNotQuietHours(preferences?.quietHours ?? null, person.timeZone, clock());
  // The variables are undefined if the notification is no longer needed, for example because the address is already
  // verified.
  const variables = await (fetchAccountVariables(doc, person, tools) ?? doc.variables);
  const message = await buildMessage(tools, doc, person, variables);
  if (!message) return { ids, outcome: { status: "dropped" } };
  const firstDueAt = data.since ?? doc.createdAt;
  const result = await sendToAll(tools, doc, withFormerAddress(person, doc), {
    ...message,
    repeated: attempts > 1,
    since: firstDueAt,
  });
  const { invalidAddresses, retryableError, providerMessageId } = result;
  if (retryableError !== undefined) {
    if (invalidAddresses.length > 0)
      await tools.store.inTransaction(disableAddresses(invalidAddresses, doc));
    throw retryableError;
  }
  if (providerMessageId === undefined)
    return { ids, outcome: toOutcome(result), dead: invalidAddresses };
  const acceptedAt = clock();
  const pollData = {
    notificationId,
    receipt: providerMessageId,
    takenAt: acceptedAt,
    since: firstDueAt,
    resent: resendCount,
  };
  return { ...NO_RESULT, next: buildPollJob(pollData, acceptedAt) };
}

/** Returns `sent` if at least one of the recipient's addresses has received the message, and otherwise `failed`. */
function toOutcome({
  reachedCount,
  invalidAddresses,
  rejectionCode,
}: SendResult): Outcome {
  if (reachedCount > 0) return { status: "sent" };
  return {
    status: "failed",
    reason: rejectionCode ?? invalidAddresses[0]?.reason ?? "NO_ADDRESS",
  };
}

async function shouldSend(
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

type MessageDraft = Omit<Message, "address" | "repeated" | "since">;

/**
 * Renders the message in the recipient's language. Returns undefined if it is no longer needed, such as a reminder for
 * an invoice that has been paid.
 */
async function buildMessage(
  tools: DeliverTools,
  doc: NotificationDoc,
  person: PersonDoc,
  variables: object | undefined,
): Promise<MessageDraft | undefined> {
  if (!variables) return undefined;
  const { topic, includesGreeting } = TEMPLATES[doc.template];
  const [mailDetails, brand] =
    doc.channel === "email"
      ? await Promise.all([
          loadDetails(tools, doc),
          loadBuildingBrand(tools.deps.read, doc.houseId),
        ])
      : [undefined, null];
  if (mailDetails && isDebtPaid(doc.template, mailDetails.details)) return undefined;
  const { title, body } = render(
    doc.template,
    doc.channel,
    variables as never,
    person.locale,
    person.timeZone,
    mailDetails?.details,
  );
  const canUnsubscribe = doc.channel === "email" && !isCritical(topic);
  const unsubscribeUrl = canUnsubscribe
    ? await tools.deps.unsubscribeUrl(person._id, topic)
    : null;
  const { links, firm } = tools.deps;
  const link = links.subject(doc.subject) ?? (includesGreeting ? undefined : links.app);
  const frameOptions = { name: person.displayName, link, unsubscribeUrl };
  const text = mailDetails
    ? addGreetingAndLinks(doc.template, body, getCatalogue(person.locale), frameOptions)
    : body;
  const content = { subject: title, text, house: brand };
  return {
    notificationId: doc._id,
    userId: person._id,
    ...(doc.channel === "email"
      ? brandMail({ ...content, locale: person.locale }, await firm(), links.prefixes)
      : content),
    urgency: TOPICS[topic].urgency,
    unsubscribeUrl,
    data: { template: doc.template, subject: doc.subject ?? null, link: link ?? null },
    namedId: mailDetails?.quotedUserIds?.concat(doc.namedId ?? []) ?? doc.namedId ?? null,
  };
}

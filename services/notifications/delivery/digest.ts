/**
 * The job that sends a digest, an e-mail that combines several notifications. These are either a day's low-priority
 * notifications, or the notifications that one action has caused for the same recipient.
 */
import { createHash } from "node:crypto";
import type { JobKind, NewJob, Settle } from "#backbone";
import type { JobDoc } from "#backbone/operations";
import { getErrorCode } from "#backbone/support";
import type { Message } from "../channels/channel.ts";
import { getUsableAddress, type PersonDoc } from "../directory/people.ts";
import { AddressDeadError, ThrottledError } from "../errors.ts";
import { brandMail } from "../mail/branding.ts";
import { loadBuildingBrand } from "../mail/building-brand.ts";
import { loadDetails } from "../mail/details.ts";
import type { NotificationDoc } from "../model.ts";
import { laneName } from "../planning/plan.ts";
import { isChannelEnabled } from "../preferences/preferences.ts";
import { assertNotQuietHours } from "../preferences/quiet-hours.ts";
import { notifications } from "../repository.ts";
import { joinParagraphs } from "../templates/format.ts";
import type { MailDetails } from "../templates/mail/details.ts";
import { getCatalogue, render } from "../templates/render.ts";
import { TEMPLATES } from "../templates/templates.ts";
import { TOPICS, type Topic } from "../topics.ts";
import { findObsolete } from "../withdrawal/obsolete.ts";
import {
  computeRetry,
  DELIVER_JOB_KIND,
  type DeliverData,
  type DeliverTools,
} from "./deliver.ts";
import { recordOutcome } from "./outcomes.ts";
import { SEND_DEADLINE_MS, withSendTimeout } from "./send-to-addresses.ts";

const DIGEST_JOB_KIND = "digest";
/**
 * The maximum number of notifications in one e-mail. The newest ones are kept, and the portal still shows all of them.
 */
const MAX_DIGEST_ENTRIES = 50;
/**
 * A digest with up to this many notifications contains their full texts, and a larger one normally shows a short list.
 * The daily digest of low-priority notifications always shows the list.
 */
const MAX_FULL_TEXTS = 3;

export interface DigestData {
  userId: string;
  digestAt: Date;
}

export const buildDigestJob = (userId: string, digestAt: Date): NewJob<DigestData> => ({
  kind: DIGEST_JOB_KIND,
  key: `${userId}/${digestAt.getTime()}`,
  data: { userId, digestAt },
  dueAt: digestAt,
  lane: laneName("email", "bulk"),
});

export const digest: JobKind<"notifications", DigestData> = {
  kind: DIGEST_JOB_KIND,
  run: async (job, tools) =>
    combineWrites(await attemptDigest(tools, job), rescheduleIfMoreQueued(job.data)),
  retryAfter: (failureCount, error, { data }, now) =>
    computeRetry(failureCount, error, data.digestAt, now),
  giveUp:
    ({ data }, error) =>
    async (tx) => {
      const docs = await notifications(tx).find(buildQueuedFilter(data)).toArray();
      const ids = docs.map(({ _id }) => _id);
      await recordOutcome(ids, { status: "failed", reason: getErrorCode(error) })(tx);
    },
};

const isLowPriority = ({ template }: NotificationDoc): boolean =>
  TOPICS[TEMPLATES[template].topic].urgency === "low";

const buildQueuedFilter = ({ userId, digestAt }: DigestData) => ({
  userId,
  digestAt,
  channel: "email" as const,
  status: "queued" as const,
});

/** Schedules another digest job if more notifications were queued while this digest was being sent. */
const rescheduleIfMoreQueued =
  (data: DigestData): Settle<"notifications"> =>
  async (tx) => {
    const queuedDoc = await notifications(tx).findOne(buildQueuedFilter(data));
    if (queuedDoc) await tx.schedule(buildDigestJob(data.userId, data.digestAt));
  };

/**
 * Derives the digest e-mail's Message-ID from the ids of its notifications. A retry then has the same id, so that mail
 * servers can drop it as a duplicate. If notifications were added before the retry, the id changes and the e-mail is
 * delivered.
 */
const computeDigestId = (ids: readonly string[]): string =>
  `digest-${createHash("sha256").update(ids.join()).digest("base64url").slice(0, 32)}`;

async function attemptDigest(
  tools: DeliverTools,
  { data, attempts }: JobDoc<DigestData>,
): Promise<Settle<"notifications">> {
  const { db } = tools.store;
  const { read, senders, clock } = tools.deps;
  const docs = await notifications(db)
    .find(buildQueuedFilter(data))
    .sort({ _id: 1 })
    .toArray();
  const [person, preferences] = await Promise.all([
    read.person(data.userId),
    read.preferences(data.userId),
  ]);
  if (person)
    assertNotQuietHours(preferences?.quietHours ?? null, person.timeZone, clock());
  const obsoleteDocs = await findObsolete(tools, person, docs, clock());
  const shouldSend = (doc: NotificationDoc): boolean =>
    !doc.blank &&
    !obsoleteDocs.has(doc) &&
    isChannelEnabled(preferences ?? undefined, TEMPLATES[doc.template].topic, "email");
  const sendableDocs = docs.filter(shouldSend);
  const [includedDocs, excludedDocs] = [
    sendableDocs.slice(-MAX_DIGEST_ENTRIES),
    docs.filter((doc) => !sendableDocs.slice(-MAX_DIGEST_ENTRIES).includes(doc)),
  ];
  const to = person && getUsableAddress(person, "email");
  const [firstDoc] = includedDocs;
  const recordDropped = recordOutcome(
    excludedDocs.map((doc) => doc._id),
    { status: "dropped" },
  );
  if (!person || !to || !firstDoc)
    return recordOutcome(
      docs.map((doc) => doc._id),
      { status: "dropped" },
    );
  if (includedDocs.length === 1 && !isLowPriority(firstDoc))
    return combineWrites(recordDropped, sendSeparately(firstDoc, data.digestAt));
  const ids = includedDocs.map((doc) => doc._id);
  const {
    subject,
    text,
    unsubscribeUrl,
    house: brand,
    urgency,
  } = await buildDigestMail(tools, person, includedDocs);
  try {
    const message: Message = {
      notificationId: computeDigestId(ids),
      userId: person._id,
      address: { to },
      ...brandMail(
        { subject, text, locale: person.locale, house: brand },
        await tools.deps.firm(),
        tools.deps.links.prefixes,
      ),
      unsubscribeUrl,
      urgency,
      data: { template: DIGEST_JOB_KIND, subject: null },
      namedId: includedDocs.flatMap(({ namedId, authors = [] }) => [
        ...authors.map(({ userId }) => userId),
        ...(namedId ? [namedId] : []),
      ]),
      repeated: attempts > 1,
      since: data.digestAt,
    };
    await withSendTimeout(SEND_DEADLINE_MS, senders.email.send(message));
  } catch (error) {
    if (error instanceof ThrottledError) await tools.throttle?.(error.retryAfterMs);
    if (!(error instanceof AddressDeadError)) throw error;
    const reason = getErrorCode(error);
    return combineWrites(
      recordDropped,
      recordOutcome(ids, { status: "failed", reason }, [
        { userId: person._id, channel: "email", address: to, reason },
      ]),
    );
  }
  return combineWrites(recordDropped, recordOutcome(ids, { status: "sent" }));
}

const combineWrites =
  (
    firstWrite: Settle<"notifications">,
    secondWrite: Settle<"notifications">,
  ): Settle<"notifications"> =>
  async (tx) => {
    await firstWrite(tx);
    await secondWrite(tx);
  };

/**
 * Takes a notification out of its digest, and schedules an ordinary e-mail for it. It is used when the digest would
 * contain only this notification, unless the notification has low priority.
 */
const sendSeparately =
  ({ _id }: NotificationDoc, firstDueAt: Date): Settle<"notifications"> =>
  async (tx) => {
    await notifications(tx).updateOne({ _id }, { $unset: { digestAt: 1 } });
    const data: DeliverData = { notificationId: _id, since: firstDueAt };
    await tx.schedule({
      kind: DELIVER_JOB_KIND,
      key: _id,
      data,
      lane: laneName("email", "normal"),
    });
  };

/**
 * Removes the quoted text from a ticket's details. A stored digest does not record whom it quotes, so the quote could
 * not be erased when its author deletes their account.
 */
function removeQuote(details: MailDetails): MailDetails {
  if (!details.ticket) return details;
  const { quote: _, ...ticket } = details.ticket;
  return { ...details, ticket };
}

async function buildDigestMail(
  tools: DeliverTools,
  { _id: userId, displayName, locale, timeZone }: PersonDoc,
  docs: readonly NotificationDoc[],
) {
  // A digest with an invoice uses full texts whatever its size, because the short list would lack the bank account and
  // the payment reference.
  const hasInvoice = docs.some(({ subject }) => subject?.type === "invoice");
  const usesFullTexts =
    (docs.length <= MAX_FULL_TEXTS || hasInvoice) && !docs.some(isLowPriority);
  const [houseId, ...otherHouseIds] = new Set(docs.map((doc) => doc.houseId));
  const { unsubscribeUrl: buildUnsubscribeUrl, links } = tools.deps;
  const {
    digest: getDigestTexts,
    unsubscribe,
    mail,
    open: openLinkLabel,
  } = getCatalogue(locale);
  const { title, intro } = getDigestTexts(docs.length);
  const notices = await Promise.all(
    docs.map(async (doc) => {
      const { template, variables, subject } = doc;
      const details = removeQuote((await loadDetails(tools, doc)).details);
      const channel = usesFullTexts ? "email" : "in_app";
      const rendered = render(
        template,
        channel,
        variables as never,
        locale,
        timeZone,
        details,
      );
      const link = links.subject(subject);
      if (usesFullTexts)
        return {
          ...rendered,
          body: joinParagraphs(rendered.body, link && `${openLinkLabel}\n${link}`),
        };
      const { ticket } = details;
      const ticketSummary = [ticket?.title, ticket?.place].filter(Boolean).join(", ");
      const text = [rendered.title, ticketSummary, rendered.body]
        .filter(Boolean)
        .join("\n");
      return {
        ...rendered,
        body: `* ${text.replaceAll("\n", "\n  ")}${link ? `\n${link}` : ""}`,
      };
    }),
  );
  const topic: Topic = TEMPLATES[(docs[0] as NotificationDoc).template].topic;
  const unsubscribeUrl = await buildUnsubscribeUrl(userId, topic);
  const footer = `-- \n${unsubscribe(unsubscribeUrl)}`;
  const bodies = notices.map(({ body }) => body);
  const sections = usesFullTexts ? [bodies.join("\n\n* * *\n\n")] : [intro, ...bodies];
  const titles = [...new Set(notices.map((notice) => notice.title))].slice(
    0,
    MAX_FULL_TEXTS,
  );
  return {
    subject: usesFullTexts ? titles.join(" · ") : title,
    text: [mail.greeting(displayName), ...sections, footer].join("\n\n"),
    unsubscribeUrl,
    house:
      usesFullTexts && otherHouseIds.length === 0
        ? await loadBuildingBrand(tools.deps.read, houseId)
        : null,
    urgency: usesFullTexts ? ("normal" as const) : ("low" as const),
  };
}

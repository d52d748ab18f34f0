/** Creates notifications for an event, one per person and channel, in the event's transaction. */

import type { NewJob, Tx } from "#backbone";
import { getField, newId, typedKeys } from "#backbone/basics";
import { matching, readTogether } from "#backbone/support";
import { DELIVER_JOB_KIND, type DeliverData } from "../delivery/deliver.ts";
import { buildDigestJob } from "../delivery/digest.ts";
import type { PersonDoc } from "../directory/people.ts";
import { publishSent } from "../events.ts";
import {
  buildNotificationKey,
  type NotificationDoc,
  type NotificationSubject,
  type VariableAuthor,
} from "../model.ts";
import { isChannelEnabled, type PreferencesDoc } from "../preferences/preferences.ts";
import type { SubscriptionDoc } from "../preferences/push-subscription.ts";
import { notifications, PEOPLE, PREFERENCES, SUBSCRIPTIONS } from "../repository.ts";
import {
  TEMPLATES,
  type Template,
  type TemplateVariables,
} from "../templates/templates.ts";
import { findAboutHiddenContent } from "../withdrawal/hidden-content.ts";
import type { SubjectType } from "../withdrawal/subject-access.ts";
import { buildAccessCheckJob } from "../withdrawal/withdraw.ts";
import { delayForDigest, getDigestWindowStart } from "./gather.ts";
import {
  type ChannelPlan,
  chooseLane,
  laneName,
  planChannels,
  type Recipient,
} from "./plan.ts";

interface TemplateNotice<T extends Template> {
  template: T;
  variables: TemplateVariables[T];
  /**
   * The object that the notification is about, such as a ticket. A client opens it when the user selects the
   * notification.
   */
  subject?: NotificationSubject & { type: SubjectType };
  /**
   * The id of another user whose name or text is in `variables`. The name and text are erased if that user deletes
   * their account.
   */
  namedId?: string;
  /** Who has written the variable `title`. For a ticket, the default is the `reporterId` of the causing event. */
  titleBy?: string | null;
  /** Who has written the variable `reason`. */
  reasonBy?: string;
  /** The id of the comment that the notification is about. */
  commentId?: string;
  /** The id of the chat message that the notification is about. */
  messageId?: string;
  /**
   * If set, the notification is sent only to recipients who still live or work in this building at the time of sending.
   */
  buildingId?: string;
  /**
   * E-mail, SMS and push wait until this time, because the cause may still be undone, such as a post that its author
   * withdraws. An e-mail in a digest keeps the digest's time.
   */
  notBefore?: Date;
  /**
   * True for a broadcast to a building. Unless it is an emergency, its messages get a lower priority than those to
   * individual people.
   */
  toMany?: boolean;
  /** Events that share this id notify each person only once. The default is the event's own id. */
  batchId?: string;
  /**
   * The time of the causing event. It is set if the e-mails should wait to be combined with others that the same user
   * action causes. Only broadcasts need it, because their notifications are created later, by a job that doesn't have
   * the event.
   */
  gatheredSince?: Date;
}

export type Notice<T extends Template = Template> = T extends Template
  ? TemplateNotice<T>
  : never;

/** The event that caused a notification. If its payload has a `buildingId`, e-mails are sent in that building's name. */
export interface CausingEvent {
  eventId: string;
  payload?: unknown;
}

/** A notification with its recipients. */
export type AddressedNotice = Notice & {
  /**
   * The recipients' user ids. Null and undefined are skipped, and stand for a user who has deleted their account, for
   * example.
   */
  to: readonly (string | null | undefined)[];
  /** A user who is not notified even if listed in `to`, usually the one who caused the event. */
  except?: string | null;
  /**
   * Suppresses this notice's e-mail, because the same user action causes another e-mail that says enough. The value is
   * that other e-mail's template. Recipients who have turned off the other e-mail still get this one, and other
   * channels are not affected.
   */
  coveredBy?: Template | false;
  /** The recipients whose e-mail `coveredBy` suppresses. The default is all recipients. */
  coveredFor?: readonly (string | null)[];
};

const listRecipientIds = ({ to, except }: AddressedNotice): string[] =>
  [...new Set(to)].flatMap((userId) => (userId === except ? [] : (userId ?? [])));

/** The notices that one event causes, with the transaction in which the event is handled. */
export interface EventNotices {
  tx: Tx<"notifications">;
  event: CausingEvent;
  notices: readonly AddressedNotice[];
}

/**
 * Creates the notifications for an event's notices. A unique index allows only one notification per event, person and
 * channel, so the notices must not overlap in these.
 */
export const notify = (
  tx: EventNotices["tx"],
  event: EventNotices["event"],
  ...notices: readonly AddressedNotice[]
): Promise<void> => notifyAll([{ tx, event, notices }]);

/**
 * Creates the notifications of several events that share a transaction, with as few database operations as for one
 * event.
 */
export async function notifyAll(eventNotices: readonly EventNotices[]): Promise<void> {
  const [first] = eventNotices;
  if (!first) return;
  const { tx } = first;
  const allNotices = eventNotices.flatMap(({ notices }) => notices);
  const userIds = allNotices.flatMap(listRecipientIds);
  if (userIds.length === 0) return;
  // Notices about a hidden or removed text are skipped. The text may have been hidden before this event arrived.
  const hiddenNotices = await findAboutHiddenContent(tx, allNotices);
  const getRecipient = await loadRecipients(tx, userIds);
  const newNotifications = eventNotices.flatMap(({ tx: eventTx, event, notices }) =>
    notices
      .filter((notice) => !hiddenNotices.has(notice))
      .flatMap((notice) => buildNotifications(event, notice, getRecipient, tx.now))
      .map(({ doc, job }) => ({ source: eventTx, doc, job })),
  );
  if (newNotifications.length === 0) return;
  for (const { source: eventTx, doc } of newNotifications)
    if (doc.status === "sent") publishSent(eventTx, doc);
  const docs = newNotifications.map(({ doc }) => doc);
  notifications(tx).later.insertMany(docs);
  const jobs = newNotifications.flatMap(({ source: eventTx, job }) =>
    job ? [{ ...job, cause: eventTx.cause }] : [],
  );
  await tx.schedule(...jobs);
}

/** Builds a notice's documents, one per recipient and channel, each with the job that it needs, if any. */
function buildNotifications(
  event: CausingEvent,
  notice: AddressedNotice,
  getRecipient: (userId: string) => Recipient,
  now: Date,
): { doc: NotificationDoc; job: NewJob | undefined }[] {
  const actionTime = notice.gatheredSince ?? getDigestWindowStart(event);
  return listRecipientIds(notice).flatMap((userId) =>
    planChannels(getRecipient(userId), notice.template, now).flatMap((plan) => {
      if (plan.channel === "email" && isCoveredByOtherEmail(notice, getRecipient(userId)))
        return [];
      const delayedPlan = applyNotBefore(
        delayForDigest(plan, actionTime, now),
        notice.notBefore,
      );
      const doc = buildNotificationDoc(userId, delayedPlan, event, notice, now);
      // If the recipient has ever lost a role or other right, a job checks whether they may read what the in-app
      // notification is about. E-mail, SMS and push need no such job, because their delivery job makes the same check.
      const needsAccessCheck =
        plan.channel === "in_app" && getRecipient(userId).person?.hasLostRights;
      const job =
        needsAccessCheck && doc.subject
          ? buildAccessCheckJob({ _id: doc._id }, now)
          : buildSendJob(doc, delayedPlan, notice);
      return { doc, job };
    }),
  );
}

const isCoveredByOtherEmail = (
  { coveredBy, coveredFor }: AddressedNotice,
  { userId, preferences }: Recipient,
): boolean =>
  !!coveredBy &&
  (coveredFor?.includes(userId) ?? true) &&
  isChannelEnabled(preferences, TEMPLATES[coveredBy].topic, "email");

const applyNotBefore = (plan: ChannelPlan, notBefore: Date | undefined): ChannelPlan =>
  notBefore && plan.dueAt < notBefore && !plan.digest
    ? { ...plan, dueAt: notBefore }
    : plan;

function buildSendJob(
  doc: NotificationDoc,
  plan: ChannelPlan,
  notice: Notice,
): NewJob | undefined {
  if (plan.digest) return buildDigestJob(doc.userId, plan.dueAt);
  return plan.channel === "in_app" ? undefined : buildDeliverJob(doc, plan, notice);
}

function buildNotificationDoc(
  userId: string,
  { channel, dueAt, digest }: ChannelPlan,
  { eventId, payload }: CausingEvent,
  notice: Notice,
  now: Date,
): NotificationDoc {
  const { template, variables, subject, namedId, buildingId, commentId, messageId } =
    notice;
  const authors = listAuthors(notice, payload);
  const isInApp = channel === "in_app";
  const houseId =
    buildingId ?? (payload as { buildingId?: unknown } | undefined)?.buildingId;
  return {
    _id: newId(),
    key: buildNotificationKey(notice.batchId ?? eventId, userId, channel),
    userId,
    channel,
    template,
    variables,
    subject: subject ?? null,
    namedId: namedId ?? null,
    ...(authors.length > 0 && { authors }),
    ...(buildingId !== undefined && { buildingId }),
    ...(channel === "email" && typeof houseId === "string" && { houseId }),
    ...(commentId !== undefined && { commentId }),
    ...(messageId !== undefined && { messageId }),
    causeEventId: eventId,
    status: isInApp ? "sent" : "queued",
    ...(digest && { digestAt: dueAt }),
    readAt: null,
    createdAt: now,
    ...(isInApp && { updatedAt: now }),
    settledAt: isInApp ? now : null,
  };
}

function listAuthors(
  { subject, variables, titleBy, reasonBy }: Notice,
  payload: unknown,
): VariableAuthor[] {
  const reporterId = subject?.type === "ticket" && getField(payload, "reporterId");
  const authorIds = { title: titleBy ?? reporterId, reason: reasonBy };
  return typedKeys(authorIds).flatMap((variable) => {
    const userId = authorIds[variable];
    return typeof userId === "string" && getField(variables, variable)
      ? { userId, variable }
      : [];
  });
}

function buildDeliverJob(
  { _id }: NotificationDoc,
  plan: ChannelPlan,
  { template, toMany = false }: Notice,
): NewJob<DeliverData> {
  const { channel, dueAt } = plan;
  if (channel === "in_app") throw new Error("In-app notifications need no delivery.");
  const lane = laneName(channel, chooseLane(template, toMany));
  return {
    kind: DELIVER_JOB_KIND,
    key: _id,
    hasNewKey: true,
    data: { notificationId: _id, since: dueAt },
    dueAt,
    lane,
  };
}

/**
 * Loads the profiles, preferences and push devices of all recipients with one command, and returns a lookup by user id.
 */
async function loadRecipients(
  tx: Tx<"notifications">,
  userIds: readonly string[],
): Promise<(userId: string) => Recipient> {
  const ids = [...new Set(userIds)];
  const byId = { _id: { $in: ids } };
  const { people, preferences, devices } = await readTogether(tx, {
    people: matching<PersonDoc>(PEOPLE, byId),
    preferences: matching<PreferencesDoc>(PREFERENCES, byId),
    devices: matching<SubscriptionDoc>(
      SUBSCRIPTIONS,
      { userId: { $in: ids } },
      { userId: 1 },
    ),
  });
  const [peopleById, preferencesById] = [
    new Map(people.map((person) => [person._id, person])),
    new Map(preferences.map((doc) => [doc._id, doc])),
  ];
  const usersWithDevice = new Set(devices.map(({ userId }) => userId));
  return (userId) => ({
    userId,
    person: peopleById.get(userId),
    preferences: preferencesById.get(userId),
    hasPushDevice: usersWithDevice.has(userId),
  });
}

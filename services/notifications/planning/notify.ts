/** Creates notifications for an event, one per person and channel, in the event's transaction. */

import type { NewJob, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { matching, readTogether } from "#backbone/support";
import { DELIVER, type DeliverData } from "../delivery/deliver.ts";
import { digestJob } from "../delivery/digest.ts";
import type { PersonDoc } from "../directory/people.ts";
import { publishSent } from "../events.ts";
import { type NotificationDoc, notificationKey, type Subject } from "../model.ts";
import { type PreferencesDoc, wants } from "../preferences/preferences.ts";
import type { SubscriptionDoc } from "../preferences/push-subscription.ts";
import { notifications, PEOPLE, PREFERENCES, SUBSCRIPTIONS } from "../repository.ts";
import {
  TEMPLATES,
  type Template,
  type TemplateVariables,
} from "../templates/templates.ts";
import { hiddenOf } from "../withdrawal/hidden-content.ts";
import type { SubjectType } from "../withdrawal/subject-access.ts";
import { checkJob } from "../withdrawal/withdraw.ts";
import { gathered, gatheredSince } from "./gather.ts";
import { laneName, laneOf, type Planned, planFor, type Recipient } from "./plan.ts";

interface NoticeOf<T extends Template> {
  template: T;
  variables: TemplateVariables[T];
  /** The object that a client opens. */
  subject?: Subject & { type: SubjectType };
  /** Another person named in the variables, as `name`. */
  namedId?: string;
  /** The comment it is about. */
  commentId?: string;
  /** The message it is about. */
  messageId?: string;
  /** People who no longer belong to this building when it is sent do not receive it. */
  buildingId?: string;
  /** External messages are not sent before this time, because the cause may be withdrawn. */
  notBefore?: Date;
  /** Sent to everybody in a building, so individual notifications take precedence. */
  toMany?: boolean;
  /** Events with the same id notify each person once. Default: that of the event. */
  batchId?: string;
  /** For a notice that is written after its event has been handled: see `gatheredSince`. */
  gatheredSince?: Date;
}

export type Notice<T extends Template = Template> = T extends Template
  ? NoticeOf<T>
  : never;

/** The event that caused the notification. Its payload contains the building in whose name it is sent. */
export interface Occasion {
  eventId: string;
  payload?: unknown;
}

/** A notification with its recipients. */
export type AddressedNotice = Notice & {
  /** null: the person has left. */
  to: readonly (string | null | undefined)[];
  /** The person who did it, and needs no notification. */
  except?: string | null;
  /**
   * The same action causes this other notification, whose e-mail says it all. Whoever gets that e-mail gets none for this
   * notice. The other channels are not affected.
   */
  coveredBy?: Template | false;
  /** The recipients for whom `coveredBy` holds. Default: all. */
  coveredFor?: readonly (string | null)[];
};

const peopleOf = ({ to, except }: AddressedNotice): string[] =>
  [...new Set(to)].flatMap((userId) => (userId === except ? [] : (userId ?? [])));

/** All notifications of one event, in its transaction. */
export interface Announcement {
  tx: Tx<"notifications">;
  event: Occasion;
  notices: readonly AddressedNotice[];
}

/** Notifies each person once. The same event never creates a second notification for a person and channel. */
export const notify = (
  tx: Announcement["tx"],
  event: Announcement["event"],
  ...notices: readonly AddressedNotice[]
): Promise<void> => notifyAll([{ tx, event, notices }]);

/** For several events in one transaction, with as few operations as for one. */
export async function notifyAll(announcements: readonly Announcement[]): Promise<void> {
  const [first] = announcements;
  if (!first) return;
  const { tx } = first;
  const given = announcements.flatMap(({ notices }) => notices);
  const people = given.flatMap(peopleOf);
  if (people.length === 0) return;
  // Texts that were hidden or removed, possibly before this event arrived.
  const hidden = await hiddenOf(tx, given);
  const recipients = await recipientsOf(tx, people);
  const created = announcements.flatMap(({ tx: source, event, notices }) =>
    notices
      .filter((one) => !hidden.has(one))
      .flatMap((one) => written(event, one, recipients, tx.now))
      .map(({ doc, job }) => ({ source, doc, job })),
  );
  if (created.length === 0) return;
  for (const { source, doc } of created)
    if (doc.status === "sent") publishSent(source, doc);
  const docs = created.map(({ doc }) => doc);
  notifications(tx).later.insertMany(docs);
  const jobs = created.flatMap(({ source, job }) =>
    job ? [{ ...job, cause: source.cause }] : [],
  );
  await tx.schedule(...jobs);
}

/** Creates the notifications, and the jobs for external channels. */
function written(
  event: Occasion,
  notice: AddressedNotice,
  recipients: (userId: string) => Recipient,
  now: Date,
): { doc: NotificationDoc; job: NewJob | undefined }[] {
  const since = notice.gatheredSince ?? gatheredSince(event);
  return peopleOf(notice).flatMap((userId) =>
    planFor(recipients(userId), notice.template, now).flatMap((plan) => {
      if (plan.channel === "email" && isCovered(notice, recipients(userId))) return [];
      const planned = held(gathered(plan, since, now), notice.notBefore);
      const doc = notificationOf(userId, planned, event, notice, now);
      // The other channels are checked when they are sent.
      const isDoubtful =
        plan.channel === "in_app" && recipients(userId).person?.hasLostRights;
      const job =
        isDoubtful && doc.subject
          ? checkJob({ _id: doc._id }, now)
          : jobOf(doc, planned, notice);
      return { doc, job };
    }),
  );
}

const isCovered = (
  { coveredBy, coveredFor }: AddressedNotice,
  { userId, preferences }: Recipient,
): boolean =>
  !!coveredBy &&
  (coveredFor?.includes(userId) ?? true) &&
  wants(preferences, TEMPLATES[coveredBy].topic, "email");

const held = (planned: Planned, notBefore: Date | undefined): Planned =>
  notBefore && planned.dueAt < notBefore && !planned.digest
    ? { ...planned, dueAt: notBefore }
    : planned;

function jobOf(
  doc: NotificationDoc,
  planned: Planned,
  notice: Notice,
): NewJob | undefined {
  if (planned.digest) return digestJob(doc.userId, planned.dueAt);
  return planned.channel === "in_app" ? undefined : deliverJob(doc, planned, notice);
}

function notificationOf(
  userId: string,
  { channel, dueAt, digest }: Planned,
  { eventId, payload }: Occasion,
  notice: Notice,
  now: Date,
): NotificationDoc {
  const { template, variables, subject, namedId, buildingId, commentId, messageId } =
    notice;
  const atOnce = channel === "in_app";
  const houseId =
    buildingId ?? (payload as { buildingId?: unknown } | undefined)?.buildingId;
  return {
    _id: newId(),
    key: notificationKey(notice.batchId ?? eventId, userId, channel),
    userId,
    channel,
    template,
    variables,
    subject: subject ?? null,
    namedId: namedId ?? null,
    ...(buildingId !== undefined && { buildingId }),
    ...(channel === "email" && typeof houseId === "string" && { houseId }),
    ...(commentId !== undefined && { commentId }),
    ...(messageId !== undefined && { messageId }),
    causeEventId: eventId,
    status: atOnce ? "sent" : "queued",
    ...(digest && { digestAt: dueAt }),
    readAt: null,
    createdAt: now,
    ...(atOnce && { updatedAt: now }),
    settledAt: atOnce ? now : null,
  };
}

function deliverJob(
  { _id }: NotificationDoc,
  planned: Planned,
  { template, toMany = false }: Notice,
): NewJob<DeliverData> {
  const { channel, dueAt } = planned;
  if (channel === "in_app") throw new Error("In-app notifications need no delivery.");
  const lane = laneName(channel, laneOf(template, toMany));
  return {
    kind: DELIVER,
    key: _id,
    hasNewKey: true,
    data: { notificationId: _id, since: dueAt },
    dueAt,
    lane,
  };
}

/** Loads the recipients' data with one command, whatever their number. */
async function recipientsOf(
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
  const [known, chosen] = [
    new Map(people.map((one) => [one._id, one])),
    new Map(preferences.map((one) => [one._id, one])),
  ];
  const reachable = new Set(devices.map(({ userId }) => userId));
  return (userId) => ({
    userId,
    person: known.get(userId),
    preferences: chosen.get(userId),
    push: reachable.has(userId),
  });
}

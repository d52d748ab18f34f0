/** The job that sends several notifications in one e-mail: a day's low-priority ones, or those of one action. */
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
import type { MailDetails } from "../templates/mail/details.ts";
import { getCatalogue, render } from "../templates/render.ts";
import { TEMPLATES } from "../templates/templates.ts";
import { joinParagraphs } from "../templates/words.ts";
import { TOPICS, type Topic } from "../topics.ts";
import { findObsolete } from "../withdrawal/obsolete.ts";
import { DELIVER, type DeliverData, type DeliverTools, retryAfter } from "./deliver.ts";
import { recordOutcome } from "./outcomes.ts";
import { SEND_DEADLINE_MS, within } from "./send-to-addresses.ts";

const DIGEST = "digest";
/** Limit per e-mail. The app shows all of them. */
const MAX_NEWS = 50;
/** Up to this many e-mails of one action are joined with their whole texts. More become a list. */
const MAX_WHOLE = 3;

export interface DigestData {
  userId: string;
  digestAt: Date;
}

export const digestJob = (userId: string, digestAt: Date): NewJob<DigestData> => ({
  kind: DIGEST,
  key: `${userId}/${digestAt.getTime()}`,
  data: { userId, digestAt },
  dueAt: digestAt,
  lane: laneName("email", "bulk"),
});

export const digest: JobKind<"notifications", DigestData> = {
  kind: DIGEST,
  run: async (job, tools) => both(await attempt(tools, job), late(job.data)),
  retryAfter: (failures, error, { data }, now) =>
    retryAfter(failures, error, data.digestAt, now),
  giveUp:
    ({ data }, error) =>
    async (tx) => {
      const docs = await notifications(tx).find(waiting(data)).toArray();
      const ids = docs.map(({ _id }) => _id);
      await recordOutcome(ids, { status: "failed", reason: getErrorCode(error) })(tx);
    },
};

const isLow = ({ template }: NotificationDoc): boolean =>
  TOPICS[TEMPLATES[template].topic].urgency === "low";

const waiting = ({ userId, digestAt }: DigestData) => ({
  userId,
  digestAt,
  channel: "email" as const,
  status: "queued" as const,
});

/** Notifications that arrived during sending are included in another digest. */
const late =
  (data: DigestData): Settle<"notifications"> =>
  async (tx) => {
    const left = await notifications(tx).findOne(waiting(data));
    if (left) await tx.schedule(digestJob(data.userId, data.digestAt));
  };

/**
 * The same for a repeated attempt, but different if notifications were added, because mail servers drop duplicate ids.
 */
const idOf = (ids: readonly string[]): string =>
  `digest-${createHash("sha256").update(ids.join()).digest("base64url").slice(0, 32)}`;

async function attempt(
  tools: DeliverTools,
  { data, attempts }: JobDoc<DigestData>,
): Promise<Settle<"notifications">> {
  const { db } = tools.store;
  const { read, senders, clock } = tools.deps;
  const docs = await notifications(db).find(waiting(data)).sort({ _id: 1 }).toArray();
  const [person, preferences] = await Promise.all([
    read.person(data.userId),
    read.preferences(data.userId),
  ]);
  if (person)
    assertNotQuietHours(preferences?.quietHours ?? null, person.timeZone, clock());
  const obsolete = await findObsolete(tools, person, docs, clock());
  const isWanted = (doc: NotificationDoc): boolean =>
    !doc.blank &&
    !obsolete.has(doc) &&
    isChannelEnabled(preferences ?? undefined, TEMPLATES[doc.template].topic, "email");
  const wanted = docs.filter(isWanted);
  const [sent, rest] = [
    wanted.slice(-MAX_NEWS),
    docs.filter((doc) => !wanted.slice(-MAX_NEWS).includes(doc)),
  ];
  const to = person && getUsableAddress(person, "email");
  const [first] = sent;
  const dropped = recordOutcome(
    rest.map((doc) => doc._id),
    { status: "dropped" },
  );
  if (!person || !to || !first)
    return recordOutcome(
      docs.map((doc) => doc._id),
      { status: "dropped" },
    );
  if (sent.length === 1 && !isLow(first))
    return both(dropped, sendAlone(first, data.digestAt));
  const ids = sent.map((doc) => doc._id);
  const { subject, text, unsubscribeUrl, house, urgency } = await digestOf(
    tools,
    person,
    sent,
  );
  try {
    const message: Message = {
      notificationId: idOf(ids),
      userId: person._id,
      address: { to },
      ...brandMail(
        { subject, text, locale: person.locale, house },
        await tools.deps.firm(),
        tools.deps.links.bases,
      ),
      unsubscribeUrl,
      urgency,
      data: { template: DIGEST, subject: null },
      namedId: null,
      repeated: attempts > 1,
      since: data.digestAt,
    };
    await within(SEND_DEADLINE_MS, senders.email.send(message));
  } catch (error) {
    if (error instanceof ThrottledError) await tools.throttle?.(error.retryAfterMs);
    if (!(error instanceof AddressDeadError)) throw error;
    const reason = getErrorCode(error);
    return both(
      dropped,
      recordOutcome(ids, { status: "failed", reason }, [
        { userId: person._id, channel: "email", address: to, reason },
      ]),
    );
  }
  return both(dropped, recordOutcome(ids, { status: "sent" }));
}

const both =
  (one: Settle<"notifications">, two: Settle<"notifications">): Settle<"notifications"> =>
  async (tx) => {
    await one(tx);
    await two(tx);
  };

/** An action on many objects has concerned this reader once, so they get the ordinary e-mail. */
const sendAlone =
  ({ _id }: NotificationDoc, since: Date): Settle<"notifications"> =>
  async (tx) => {
    await notifications(tx).updateOne({ _id }, { $unset: { digestAt: 1 } });
    const data: DeliverData = { notificationId: _id, since };
    await tx.schedule({
      kind: DELIVER,
      key: _id,
      data,
      lane: laneName("email", "normal"),
    });
  };

/** The stored copy of a joined e-mail names no author, so it would outlast the account of whom it quotes. */
function unquoted(details: MailDetails): MailDetails {
  if (!details.ticket) return details;
  const { quote: _, ...ticket } = details.ticket;
  return { ...details, ticket };
}

async function digestOf(
  tools: DeliverTools,
  { _id: userId, displayName, locale, timeZone }: PersonDoc,
  docs: readonly NotificationDoc[],
) {
  // A list would lack the bank account and the reference.
  const hasInvoice = docs.some(({ subject }) => subject?.type === "invoice");
  const isWhole = (docs.length <= MAX_WHOLE || hasInvoice) && !docs.some(isLow);
  const [houseId, ...otherHouses] = new Set(docs.map((doc) => doc.houseId));
  const { unsubscribeUrl: urlOf, links } = tools.deps;
  const { digest: words, unsubscribe, mail, open } = getCatalogue(locale);
  const { title, intro } = words(docs.length);
  const notices = await Promise.all(
    docs.map(async (doc) => {
      const { template, variables, subject } = doc;
      const details = unquoted((await loadDetails(tools, doc)).details);
      const channel = isWhole ? "email" : "in_app";
      const one = render(
        template,
        channel,
        variables as never,
        locale,
        timeZone,
        details,
      );
      const link = links.subject(subject);
      if (isWhole)
        return { ...one, body: joinParagraphs(one.body, link && `${open}\n${link}`) };
      const { ticket } = details;
      const about = [ticket?.title, ticket?.place].filter(Boolean).join(", ");
      const text = [one.title, about, one.body].filter(Boolean).join("\n");
      return {
        ...one,
        body: `* ${text.replaceAll("\n", "\n  ")}${link ? `\n${link}` : ""}`,
      };
    }),
  );
  const topic: Topic = TEMPLATES[(docs[0] as NotificationDoc).template].topic;
  const unsubscribeUrl = await urlOf(userId, topic);
  const footer = `-- \n${unsubscribe(unsubscribeUrl)}`;
  const bodies = notices.map(({ body }) => body);
  const news = isWhole ? [bodies.join("\n\n* * *\n\n")] : [intro, ...bodies];
  const titles = [...new Set(notices.map((one) => one.title))].slice(0, MAX_WHOLE);
  return {
    subject: isWhole ? titles.join(" · ") : title,
    text: [mail.greeting(displayName), ...news, footer].join("\n\n"),
    unsubscribeUrl,
    house:
      isWhole && otherHouses.length === 0
        ? await loadBuildingBrand(tools.deps.read, houseId)
        : null,
    urgency: isWhole ? ("normal" as const) : ("low" as const),
  };
}

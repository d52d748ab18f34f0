import { dangerTexts } from "./danger.ts";
import { en as mail } from "./mail/en.ts";
import { en as market } from "./market/en.ts";
import type { Catalogue } from "./templates.ts";
import { VISIT_TEXTS } from "./visit-texts.ts";
import { lines, word } from "./words.ts";

const STATUS = word({
  open: "open again",
  in_progress: "being worked on",
  deferred: "deferred",
  resolved: "resolved",
  closed: "closed",
  cancelled: "cancelled",
});
const ROLE = word({
  manager: "manager",
  staff: "member of staff",
  provider: "service provider",
});
const FACTOR = word({
  enabled: "From now on a log-in needs a code of your authenticator app.",
  disabled: "A log-in needs your password only.",
  reset:
    "An administrator has turned it off. Log in with your password and set it up anew.",
});
/** Why a plan can't be charged. */
const UNCHARGED = word({
  SHARES_NOT_WHOLE: "The shares of all units do not add up to 100 %.",
  SHARE_MISSING: "A unit has no share.",
  AREA_MISSING: "The area of a unit is not known.",
  PLAN_WITHOUT_UNITS: "The building has no units.",
});
/** Why a webhook is disabled. */
const UNHEARD = word({
  gone: "It has answered that it is gone (410).",
  failing: "One message could not be delivered within a day, and no later one either.",
  owner_not_manager: "You manage one of its buildings no more.",
  key_ended: "It was set up with an API key that is revoked or expired.",
  secret_exposed:
    "Its secret is known to somebody whose access has ended. Create a new secret.",
});
const REASON = word({
  rejected: "Your claim was rejected.",
  ended: "Your residency has ended.",
  revoked: "Your residency was revoked.",
});
const CHANNEL = word({ email: "e-mail address", sms: "phone number", push: "device" });
const SHOWN = word({
  visible: "visible again",
  hidden: "hidden until it is reviewed",
  removed: "removed",
});
const CONTENT = word({ post: "post", comment: "comment", message: "message" });
const SOURCE = word({
  flags: "Residents have flagged it.",
  ai: "The automatic check has flagged it.",
  revision: "It was edited after a decision.",
});
const UNASSIGNED = word({
  by_staff: "It was taken back from who worked on it. Assign it to somebody else.",
  role_ended:
    "Who worked on it is no longer with the building's staff. Assign it to somebody else.",
  account_deleted:
    "Who worked on it has deleted their account. Assign it to somebody else.",
});
const CLOCK = word({ first_response: "The first response", solution: "The solution" });
const BOOKING = word({
  pending_payment: "waits for its payment",
  pending_approval: "waits for approval",
  confirmed: "is confirmed",
  rejected: "was rejected",
  expired: "has expired",
  no_show: "was released: nobody checked in",
  completed: "is completed",
});
const FAILED = word({
  refused: "The bank has refused the payment.",
  declined: "The bank has declined the card too often.",
  expired: "It was not paid in time.",
  cancelled: "It was cancelled.",
});
const DISPUTE = word({
  opened: "Their bank has taken the money back until it is decided.",
  won: "It was decided for the building: the money is back.",
  lost: "It was decided for the payer: the money is gone.",
});
const INQUIRY = word({
  opened:
    "Their bank only asks about it and has taken no money. Answer at the payment provider.",
  won: "The bank's inquiry is closed. No money was taken.",
});
const whyReturned = (isBounce: boolean): string =>
  isBounce
    ? "The bank has returned the direct debit unpaid."
    : "The bank has taken the money back after a dispute.";
const { when, at, on, sum } = mail;
const someone = (name: string | null): string => name ?? "A former resident";
const among = (building: string | null): string =>
  `You find it among the documents of ${building ?? "your building"}.`;

export const en: Catalogue = {
  texts: {
    ...dangerTexts.en,
    ...market,
    ...VISIT_TEXTS.en,
    welcome: ({ displayName }) => ({
      title: `Welcome, ${displayName}`,
      body: "Here you report problems and meet your neighbours. If your flat is not shown yet, your manager has a code for you.",
    }),
    verify_email: ({ displayName, link, token, expiresAt, timeZone }) => ({
      title: "Verify your e-mail address",
      body: `Hello ${displayName},\n\nVerify your e-mail address with this link before ${at(expiresAt, timeZone)}:\n\n${link}\n\nor with this code:\n\n${token}\n\nIf you did not register, ignore this e-mail.`,
    }),
    reset_password: ({ displayName, link, token, expiresAt, timeZone }) => ({
      title: "Set a new password",
      body: `Hello ${displayName},\n\nSet a new password with this link before ${at(expiresAt, timeZone)}:\n\n${link}\n\nor with this code:\n\n${token}\n\nIf you did not ask for it, ignore this e-mail: nothing has changed.`,
    }),
    email_change_old: ({ displayName, email, link, expiresAt, timeZone }) => ({
      title: "Change your e-mail address?",
      body:
        link === null
          ? `Hello ${displayName},\n\nThe address of your account becomes ${email}: an administrator was told that you can't read here any more.\n\nIf that is not so, change your password and tell your building's management at once.`
          : `Hello ${displayName},\n\nThe address of your account shall become ${email}. Agree with this link before ${at(expiresAt, timeZone)}:\n\n${link}\n\nThe new address gets a link of its own; both are needed.\n\nIf it was not you, do not open the link, and change your password: somebody knows it.`,
    }),
    email_change_new: ({ displayName, link, expiresAt, timeZone }) => ({
      title: "Confirm your new e-mail address",
      body: `Hello ${displayName},\n\nThis shall become the address of your account. Confirm it with this link before ${at(expiresAt, timeZone)}:\n\n${link}\n\nThe old address gets a link of its own; both are needed.\n\nIf you know nothing of it, ignore this e-mail.`,
    }),
    second_factor_changed: ({ change }) => ({
      title: "The second factor of your account has changed",
      body: `${FACTOR(change)} If it was not you, ask for a new password at once.`,
    }),
    webhook_disabled: ({ host, reason }) => ({
      title: `Your webhook at ${host} is disabled`,
      body: `${UNHEARD(reason)} Events are not sent there any more. Switch it on again when it is ready.`,
    }),
    already_registered: ({ displayName }) => ({
      title: "You have an account already",
      body: `Hello ${displayName},\n\nSomebody has just registered with your e-mail address. You have an account: log in with it, or ask for a new password if you have forgotten yours.\n\nIf it was not you, ignore this e-mail: nothing has changed.`,
    }),
    invitation: ({ building, unit, link, expiresAt, timeZone }) => ({
      title: `Join ${building}`,
      body: `Hello,\n\nThe management of ${building} invites you to join your building online: ${unit} is yours there. Report problems, read what is announced, book shared rooms.\n\nAccept with this link before ${at(expiresAt, timeZone)}:\n\n${link}\n\nIf you do not live there, ignore this e-mail.`,
    }),
    staff_invitation: ({ building, role, link, expiresAt, timeZone }) => ({
      title: `Work with ${building}`,
      body: `Hello,\n\nThe management of ${building} invites you to join online as a ${ROLE(role)}: you will see what is reported there and can answer it.\n\nAccept with this link before ${at(expiresAt, timeZone)}:\n\n${link}\n\nIf you know nothing of it, ignore this e-mail.`,
    }),
    address_dead: ({ channel, address }) => ({
      title: `We can't reach your ${CHANNEL(channel)}`,
      body: `${address} takes no messages any more, so we have stopped sending there. Correct it in your profile.`,
    }),
    building_assigned: ({ building }) => ({
      title: `You manage ${building}`,
      body: "Add its units and give out codes, so that residents can join.",
    }),
    deputy_named: ({ name, buildings, from, to, timeZone }) => ({
      title: `You are the deputy manager of ${buildings}`,
      body: `From ${at(from, timeZone)} to ${at(to, timeZone)} you have the manager's permissions and notifications. ${name ?? "The management"} has named you.`,
    }),
    deputy_ended: ({ name, buildings }) => ({
      title: `The deputy's time has ended: ${buildings}`,
      body: `${name ?? "The deputy"} is no longer the deputy manager. Assigned tickets go back to the team.`,
    }),
    claim_to_decide: ({ name, unit }) => ({
      title: "A claim waits for your decision",
      body: `${name ?? "Somebody"} says that they live in ${unit ?? "your building"}. Verify or reject the claim.`,
    }),
    residency_offered: ({ unit, building }) => ({
      title: `${unit} in ${building} is ready for you`,
      body: "Your manager has put you on the list. Claim the flat in the app, no code is needed.",
    }),
    residency_planned: ({ building, from }) => ({
      title: `You move into ${building} on ${on(from, "UTC")}`,
      body: "From that day on you can report problems and see what is going on there.",
    }),
    resident_verified: ({ building, unit }) => ({
      title: building ? `Welcome to ${building}` : "You are a verified resident",
      body: `You are a verified resident${unit ? ` of ${unit}` : ""}. You can now report problems and see what is going on in your building.`,
    }),
    resident_unverified: ({ reason, unit, explanation, stays }) => ({
      title: unit ? `${unit}: ${REASON(reason)}` : REASON(reason),
      body: lines(
        explanation && `Reason: ${explanation}`,
        stays && "You still live in the building: your messages and bookings stay.",
        "Ask your building's manager if this is not right.",
      ),
    }),
    ticket_created: ({ number, title }) => ({
      title: `Ticket ${number} received: ${title}`,
      body: "We have your report and will keep you informed about every step.",
    }),
    ticket_reported: ({ number, title, priority, name }) => ({
      title: `New ticket ${number}: ${title}`,
      body: `${name || "A resident"} has reported a problem. Priority: ${mail.priority(priority)}.`,
    }),
    ticket_assigned: ({ number }) => ({
      title: `Ticket ${number} was assigned to you`,
      body: "Open it to see what is to be done.",
    }),
    ticket_unassigned: ({ number, reason }) => ({
      title: `Nobody works on ticket ${number} any more`,
      body: UNASSIGNED(reason),
    }),
    ticket_overdue: ({ number, clock, dueAt, timeZone }) => ({
      title: `Ticket ${number} is overdue`,
      body: `${CLOCK(clock)} was due ${at(dueAt, timeZone)}.`,
    }),
    ticket_commented: ({ number, name }) => ({
      title: `New comment on ticket ${number}`,
      body: `${name ? `From ${name}. ` : ""}Open the ticket to read and answer it.`,
    }),
    ticket_status_changed: ({ number, to, reason, resolution }) => ({
      title: `Ticket ${number} is ${STATUS(to)}`,
      body:
        lines(
          resolution && `What was done: ${resolution}`,
          reason && `Reason: ${reason}`,
        ) || "There is news about your report.",
    }),
    ticket_merged: ({ number, into }) => ({
      title: `Ticket ${number} is looked after together with ticket ${into}`,
      body: "Others have reported the same. You hear of every step.",
    }),
    incident_resolved: ({ title, text }) => ({ title: `Resolved: ${title}`, body: text }),
    emergency: ({ building, title, text }) => ({
      title: `EMERGENCY: ${title}`,
      body: text,
      email: `${text}\n\nSent to everybody in ${building ?? "your building"}.`,
      sms: `EMERGENCY: ${title}. ${text}`,
    }),
    announcement: ({ building, title, text }) => ({
      title,
      body: text,
      email: `${text}\n\nAn announcement of ${building ?? "your building"}'s management.`,
    }),
    document_published: ({ building, title, text, isNew }) => ({
      title: isNew ? `New document: ${title}` : `New version: ${title}`,
      body: text ?? among(building),
      email: [text, among(building)].filter((part) => part !== null).join("\n\n"),
    }),
    post_created: ({ title, text }) => ({ title: `New post: ${title}`, body: text }),
    post_status_changed: ({ title, to }) => ({
      title: `Your post is ${SHOWN(to)}`,
      body: `It is about your post "${title}".`,
    }),
    comment_created: ({ name, title, text }) => ({
      title: `${someone(name)} commented on "${title}"`,
      body: text,
    }),
    comment_status_changed: ({ to }) => ({
      title: `Your comment is ${SHOWN(to)}`,
      body: "Ask your building's management if you have questions.",
    }),
    mention_created: ({ name, title }) => ({
      title: `${someone(name)} mentioned you`,
      body: `In "${title}".`,
    }),
    message_sent: ({ name, text }) => ({
      title: `Message from ${name ?? "a former resident"}`,
      body: text,
    }),
    message_status_changed: ({ to }) => ({
      title: `Your message is ${SHOWN(to)}`,
      body: "Ask your building's management if you have questions.",
    }),
    silenced: ({ until, reason, timeZone }) => ({
      title: `You can't write in your building until ${at(until, timeZone)}`,
      body: `Reason: ${reason}\n\nYou can still read everything and report problems. Ask your building's management if you have questions.`,
    }),
    moderation_case_created: ({ contentType, source }) => ({
      title: `A ${CONTENT(contentType)} waits for your decision`,
      body: SOURCE(source),
    }),
    booking_created: ({ resource, status, ...time }) => ({
      title: `Your booking of ${resource} ${BOOKING(status)}`,
      body: when(time),
    }),
    booking_to_approve: ({ resource, ...time }) => ({
      title: `A booking of ${resource} waits for your approval`,
      body: when(time),
    }),
    booking_series_created: ({ resource, status, count, lastAt, ...time }) => ({
      title: `Your ${count} bookings of ${resource}: each ${BOOKING(status)}`,
      body: `The first: ${when(time)}\nThe last: ${at(lastAt, time.timeZone)}`,
    }),
    booking_offered: ({ resource, until, ...time }) => ({
      title: `${resource} has become free: book it now`,
      body: `${when(time)}\n\nIt is held for you until ${at(until, time.timeZone)}. Then it goes to the next one on the waiting list.`,
    }),
    booking_status_changed: ({ resource, status, reason, ...time }) => ({
      title: `Your booking of ${resource} ${BOOKING(status)}`,
      body: reason === null ? when(time) : `${when(time)}\n\nReason: ${reason}`,
    }),
    booking_moved: ({ resource, ...time }) => ({
      title: `Your booking of ${resource} was moved`,
      body: `It is now: ${when(time)}`,
    }),
    invoice_issued: ({ number, total, status, dueAt, timeZone }) => {
      const credit = `${sum(total)} of your invoice was taken back.`;
      const due = dueAt === null ? "" : `Please pay it by ${on(dueAt, timeZone)}.`;
      const body =
        status === "credit_note"
          ? credit
          : status === "paid"
            ? "It is paid: nothing is left to do."
            : due;
      const title =
        status === "credit_note"
          ? `Credit note ${number}`
          : `Invoice ${number} of ${sum(total)}`;
      return { title, body };
    },
    invoice_overdue: ({ number, rest, fee, dueAt, timeZone }) => {
      const late = `${sum(rest)} was due on ${on(dueAt, timeZone)} and has not come yet. If you have paid in the last days, ignore this.`;
      const body = fee
        ? `${late}\n\nA fee of ${sum(fee)} is charged for this reminder; you receive a separate invoice for it.`
        : late;
      return {
        title: `Reminder: invoice ${number} is overdue`,
        body,
      };
    },
    fees_charged: ({ plan, period, invoices, total, isIssued, open }) => ({
      title: isIssued
        ? `${plan} ${period} was charged`
        : `${plan} ${period}: drafts wait for you`,
      body: lines(
        isIssued
          ? `Invoices issued: ${invoices}, together ${sum(total)}.`
          : `Drafts to look at and to issue: ${invoices}, together ${sum(total)}.`,
        open > 0 && `Units with days that nobody could be charged for: ${open}.`,
      ),
    }),
    fees_outdated: ({ invoices }) => ({
      title: "House fees need correcting",
      body: `Invoices with days that are not their payer's, after a change of owner or tenant: ${invoices}.\n\nPlease enter who follows, if anybody does, and then confirm the corrections. The invoices are credited, and the days are charged to those who owe them.`,
    }),
    fees_blocked: ({ plan, period, code }) => ({
      title: `${plan} ${period} could not be charged`,
      body: `${UNCHARGED(code)}\n\nIt is tried again every morning.`,
    }),
    booking_cancelled: ({ resource, reason, refund, ...time }) => ({
      title: `Your booking of ${resource} was cancelled`,
      body: lines(
        when(time),
        reason && `Reason: ${reason}`,
        refund && `You get back ${sum(refund)}.`,
      ),
    }),
    payment_succeeded: ({ paid }) => ({
      title: `We have received ${sum(paid)}`,
      body: "Thank you for your payment.",
    }),
    payment_disputed: ({ disputed, status, isInquiry }) => ({
      title: `A resident disputes a payment of ${sum(disputed)}`,
      body: isInquiry ? INQUIRY(status) : DISPUTE(status),
    }),
    payment_returned: ({ returned, isBounce }) => ({
      title: `Your payment of ${sum(returned)} was reversed`,
      body: `${whyReturned(isBounce)} The amount is open again. Please pay it in another way.`,
    }),
    resident_payment_returned: ({ returned, isBounce }) => ({
      title: `A resident's payment of ${sum(returned)} was reversed`,
      body: `${whyReturned(isBounce)} The resident owes the amount again, and has been told.`,
    }),
    payment_reinstated: ({ paid }) => ({
      title: `Your payment of ${sum(paid)} counts again`,
      body: "The bank has changed its decision and given the money to the building. You need not pay it again.",
    }),
    payment_failed: ({ asked, reason }) => ({
      title: `Your payment of ${sum(asked)} has failed`,
      body: `${FAILED(reason)}\n\nNothing was charged.`,
    }),
    refund_issued: ({ refund }) => ({
      title: `You get back ${sum(refund)}`,
      body: "We have sent it the way that you paid. Banks take a few days for it.",
    }),
  },
  mail,
  open: "Open it here:",
  unsubscribe: (url) => `No more e-mails of this kind:\n${url}`,
  digest: (count) => ({
    title:
      count === 1
        ? "One piece of news from your building"
        : `${count} pieces of news from your building`,
    intro: "This is what you have missed:",
  }),
  page: {
    topics: {
      account: "your account",
      emergencies: "emergencies",
      residency: "your residency",
      tickets: "tickets",
      bookings: "bookings",
      marketplace: "the marketplace",
      payments: "payments",
      announcements: "announcements",
      messages: "messages",
      mentions: "mentions of you",
      comments: "comments",
      moderation: "moderation",
      posts: "posts of your neighbours",
    },
    ask: (topic) => `Do you want no more e-mails about ${topic}?`,
    button: "Unsubscribe",
    done: (topic) => `You will get no more e-mails about ${topic}.`,
  },
};

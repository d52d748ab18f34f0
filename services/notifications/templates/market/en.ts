import { moment, money, slot, word } from "../words.ts";
import type { MarketTexts } from "./market.ts";

const PROVIDER = word({
  pending_review: "Your profile waits for the building's management",
  verified: "You are verified: you can offer your services now",
  rejected: "Your profile was rejected",
  suspended: "You are suspended and get no new work",
  verified_in_part: "You can work in more of your buildings now",
  rejected_in_part: "Some of your buildings have rejected your profile",
  suspended_in_part: "You are suspended in some of your buildings",
});
const QUOTE = word({
  offered: "is open again",
  declined: "was declined",
  withdrawn: "was withdrawn",
  expired: "has expired",
  closed: "was closed: another offer was accepted",
});
const JOB = word({
  in_progress: "has begun",
  delivered: "is done: accept it, or ask for changes",
  changes_requested: "needs changes",
  completed: "is completed",
  disputed: "is disputed: the building's management decides",
  cancelled: "was cancelled",
});
const when = slot("en", "d LLL yyyy", "your time");
const at = moment("en", "d LLL yyyy");
const sum = money("en");
const because = (reason: string | null): string =>
  reason === null ? "" : `\n\nReason: ${reason}`;

export const en: MarketTexts = {
  provider_to_review: ({ name }) => ({
    title: `${name ?? "Somebody"} would like to work in your building`,
    body: "Look at the profile, then verify or reject it.",
  }),
  provider_status_changed: ({ status, reason }) => ({
    title: PROVIDER(status),
    body: reason === null ? "See your profile." : `Reason: ${reason}`,
  }),
  document_expiring: ({ name, expiresAt, timeZone }) => ({
    title: `A document expires soon: ${name}`,
    body: `Add a newer one before ${at(expiresAt, timeZone)}; without it you get no new work.`,
  }),
  quote_requested: ({ title, text }) => ({
    title: `Somebody asks for a quote: ${title}`,
    body: text,
  }),
  quote_offered: ({ title, price }) => ({
    title: `An offer for ${title}: ${sum(price)}`,
    body: "Accept it, or say what you would rather have.",
  }),
  quote_countered: ({ title, price }) => ({
    title: price
      ? `${title}: your customer would pay ${sum(price)}`
      : `${title}: your customer has a wish`,
    body: "Make a new offer, or leave yours as it is.",
  }),
  quote_accepted: ({ title }) => ({
    title: `Your offer for ${title} was accepted`,
    body: "The job is booked as soon as it is paid.",
  }),
  quote_status_changed: ({ title, status, reason }) => ({
    title: `The quote for ${title} ${QUOTE(status)}`,
    body: reason === null ? "Nothing has to be done." : `Reason: ${reason}`,
  }),
  job_booked: ({ title, ...time }) => ({ title: `Booked: ${title}`, body: when(time) }),
  job_move_proposed: ({ title, ...time }) => ({
    title: `Another time for ${title}?`,
    body: `${when(time)}\n\nAccept it, or keep the time that is booked.`,
  }),
  job_moved: ({ title, ...time }) => ({
    title: `New time for ${title}`,
    body: when(time),
  }),
  job_status_changed: ({ title, status, reason, ...time }) => ({
    title: `${title} ${JOB(status)}`,
    body: when(time) + because(reason),
  }),
  job_to_decide: ({ title, reason, ...time }) => ({
    title: `A dispute waits for your decision: ${title}`,
    body: when(time) + because(reason),
  }),
  listing_to_review: ({ title }) => ({
    title: `A service was hidden: ${title}`,
    body: "The automatic check has doubts about its text. Approve it, or leave it hidden.",
  }),
  listing_status_changed: ({ title, to }) => ({
    title: `${title} is ${to === "hidden" ? "hidden until it is reviewed" : "visible again"}`,
    body:
      to === "hidden"
        ? "Change its text, or wait for the building's management."
        : "Residents find it again.",
  }),
  review_to_check: ({ title }) => ({
    title: `A review was hidden: ${title}`,
    body: "The automatic check has doubts about its text. Approve it, or leave it hidden.",
  }),
  review_status_changed: ({ title, to }) => ({
    title: `Your review of ${title} is ${to === "hidden" ? "hidden until it is checked" : "visible again"}`,
    body:
      to === "hidden" ? "The building's management looks at it." : "Others can read it.",
  }),
  payout_created: ({ paid, jobs }) => ({
    title: `${sum(paid)} are on their way to your bank`,
    body: jobs === 1 ? "For one job." : `For ${jobs} jobs.`,
  }),
  review_waiting: ({ title }) => ({
    title: `You were reviewed for ${title}`,
    body: "You see it once you have written your own review, or in a week.",
  }),
};

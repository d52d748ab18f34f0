/** Marketplace templates: variables, channels and examples. */

import type { Money } from "#shared/money";
import { CHANNELS } from "../../channels/schemas.ts";
import type { TemplateDef } from "../template.ts";

/** The variables of each marketplace template. `title` is the title of the provider's listing. */
export interface MarketVariables {
  provider_to_review: { name: string | null };
  provider_status_changed: { status: string; reason: string | null };
  document_expiring: { name: string; expiresAt: string; timeZone: string };
  quote_requested: { title: string; text: string };
  quote_offered: { title: string; price: Money; work?: WorkTime; until?: string };
  quote_countered: { title: string; price: Money | null };
  quote_accepted: { title: string; price?: Money; work?: WorkTime; payBy?: string };
  quote_status_changed: { title: string; status: string; reason: string | null };
  job_booked: WorkTime & { price?: Money; onAccount?: boolean };
  job_move_proposed: WorkTime;
  job_moved: WorkTime;
  job_status_changed: WorkTime & {
    status: string;
    reason: string | null;
    refund?: Money;
    /** By how much a decision has reduced the price. */
    reduction?: Money | null;
    acceptBy?: string;
  };
  job_to_decide: WorkTime & { reason: string | null; name?: string | null };
  review_waiting: { title: string; from?: string; timeZone?: string };
  listing_to_review: { title: string };
  listing_status_changed: { title: string; to: string };
  review_to_check: { title: string };
  review_status_changed: { title: string; to: string };
  earning_reduced: {
    title: string;
    /** The start of the work. */
    from?: string;
    timeZone?: string;
    /** Absent if the notification about a decision has named it. */
    reduction?: Money;
    net: Money;
    debt?: Money;
  };
  payout_created: { paid: Money; jobs: number; isByHand?: boolean };
}
/**
 * A job's title and the period of the work. The times are in ISO 8601, and are shown in `timeZone`, the building's time
 * zone.
 */
export interface WorkTime {
  title: string;
  startsAt: string;
  endsAt: string;
  timeZone: string;
}
export type MarketTemplate = keyof MarketVariables;

const MARKET_TEMPLATE: TemplateDef = { topic: "marketplace", channels: CHANNELS };

export const MARKET_TEMPLATES: Readonly<Record<MarketTemplate, TemplateDef>> = {
  provider_to_review: MARKET_TEMPLATE,
  provider_status_changed: MARKET_TEMPLATE,
  document_expiring: MARKET_TEMPLATE,
  quote_requested: MARKET_TEMPLATE,
  quote_offered: MARKET_TEMPLATE,
  quote_countered: MARKET_TEMPLATE,
  quote_accepted: MARKET_TEMPLATE,
  quote_status_changed: MARKET_TEMPLATE,
  job_booked: MARKET_TEMPLATE,
  job_move_proposed: MARKET_TEMPLATE,
  job_moved: MARKET_TEMPLATE,
  job_status_changed: MARKET_TEMPLATE,
  job_to_decide: MARKET_TEMPLATE,
  review_waiting: MARKET_TEMPLATE,
  listing_to_review: MARKET_TEMPLATE,
  listing_status_changed: MARKET_TEMPLATE,
  review_to_check: MARKET_TEMPLATE,
  review_status_changed: MARKET_TEMPLATE,
  earning_reduced: MARKET_TEMPLATE,
  payout_created: MARKET_TEMPLATE,
};

const work = {
  title: "Windows cleaned",
  startsAt: "2030-03-02T08:00:00.000Z",
  endsAt: "2030-03-02T10:00:00.000Z",
  timeZone: "Europe/Berlin",
};
const price = { amount: 8_000, currency: "EUR" };

export const MARKET_SAMPLES: MarketVariables = {
  provider_to_review: { name: "Bright Windows" },
  provider_status_changed: { status: "verified", reason: null },
  document_expiring: {
    name: "Insurance",
    expiresAt: "2030-03-31T00:00:00.000Z",
    timeZone: "Europe/Berlin",
  },
  quote_requested: { title: work.title, text: "Six windows on the second floor." },
  quote_offered: { title: work.title, price, work, until: "2030-03-01T12:00:00.000Z" },
  quote_countered: { title: work.title, price },
  quote_accepted: { title: work.title, price, work, payBy: "2030-03-01T12:00:00.000Z" },
  quote_status_changed: {
    title: work.title,
    status: "declined",
    reason: "We are on holiday.",
  },
  job_booked: { ...work, price },
  job_move_proposed: work,
  job_moved: work,
  job_status_changed: {
    ...work,
    status: "delivered",
    reason: null,
    reduction: null,
    acceptBy: "2030-03-09T10:00:00.000Z",
  },
  job_to_decide: { ...work, reason: "Two windows were left out.", name: "Ann Oak" },
  review_waiting: { title: work.title, from: work.startsAt, timeZone: work.timeZone },
  listing_to_review: { title: work.title },
  listing_status_changed: { title: work.title, to: "hidden" },
  review_to_check: { title: work.title },
  review_status_changed: { title: work.title, to: "hidden" },
  earning_reduced: {
    title: work.title,
    from: work.startsAt,
    timeZone: work.timeZone,
    reduction: { ...price, amount: 2_000 },
    net: { ...price, amount: 5_400 },
    debt: { ...price, amount: 1_800 },
  },
  payout_created: { paid: { amount: 7_200, currency: "EUR" }, jobs: 3, isByHand: false },
};

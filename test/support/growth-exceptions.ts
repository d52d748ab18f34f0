/** The requests that test/system/growth.test.ts allows to read more as data grow, each with its reason. */
import { describeRequest, type ReadRequest } from "#harness/history/questions";

/**
 * How a query can scale badly: it reads more with more buildings or with more years of data, scans a whole collection,
 * or sorts in memory.
 */
export type Fault = "buildings" | "years" | "scan" | "sort";

interface Exception {
  /** The requests that the exception covers. The pattern is matched against a name of the form `/path?filter as role`. */
  readonly asked: RegExp;
  /** The collection that the exception covers, or a prefix of its name. An empty string covers all collections. */
  readonly reads: string;
  readonly growsWith: readonly Fault[];
  readonly why: string;
}

const EXCEPTIONS: readonly Exception[] = [
  {
    asked: /^\/(users\/me\/export|tickets\/export|earnings\.csv) /,
    reads: "",
    growsWith: ["years"],
    why: "An export holds everything of its person or building.",
  },
  {
    asked: /^\/tickets(\/totals)?(\?\S+)? as resident$/,
    reads: "tickets.tickets",
    growsWith: ["years"],
    why: "A person's own tickets are a few a year. Indexes for each order would cost every ticket more.",
  },
  {
    asked:
      /^\/tickets\/totals(?!\?(status=(open|in_progress|deferred|resolved)|overdue))/,
    reads: "tickets.tickets",
    growsWith: ["years"],
    why: "Finished tickets are counted too, by their index keys.",
  },
  {
    asked: /^\/tickets\/totals as admin$/,
    reads: "tickets.tickets",
    growsWith: ["buildings"],
    why: "It counts the tickets of all buildings.",
  },
  {
    asked: /^\/tickets(\/totals)?\?awaitsReply=true /,
    reads: "tickets.tickets",
    growsWith: ["buildings"],
    why: "Few tickets await a reply, so all buildings share one index for them.",
  },
  {
    asked: /^\/tickets as admin$/,
    reads: "tickets.$cmd",
    growsWith: ["buildings"],
    why: "It reads the names on one page, whose tickets come from more buildings.",
  },
  {
    asked: /^\/tickets\?(status=cancelled|priority|category|teamId|breached|text|ended)/,
    reads: "tickets.tickets",
    growsWith: ["years"],
    why: "It looks for rare tickets among the finished ones too: in the building's index keys, or in 500 hits of a word.",
  },
  {
    asked: /^\/search\b/,
    reads: "search.documents",
    growsWith: ["years"],
    why: "Old texts are hits too. The newest 500 are ranked.",
  },
  {
    asked: /^\/search(\?cursor)? as admin$/,
    reads: "search.documents",
    growsWith: ["buildings"],
    why: "The same, in all buildings.",
  },
  {
    asked: /^\/search\b/,
    reads: "search.vocabulary",
    growsWith: ["buildings"],
    why: "Word forms come from a text index, which has one entry for each building that uses the word, however often.",
  },
  {
    asked: /^\/ops\/(retention|marketplace\/state|billing\/(state|trial-balance))\b/,
    reads: "",
    growsWith: ["buildings", "years"],
    why: "These are totals of the whole installation.",
  },
  {
    asked: /^\/ops\/counts\?eventType /,
    reads: "analytics.daily_counts",
    growsWith: ["buildings"],
    why: "It goes through the daily counts of all buildings until it has a page of one event type.",
  },
  {
    asked: /^\/ops\/flow /,
    reads: "relay.",
    growsWith: ["scan"],
    why: "It draws the installation's whole record, which has a row for each service and node.",
  },
  {
    asked: /^\/ops\/(flow|events\/\{eventId\}) /,
    reads: "relay.service_releases",
    growsWith: ["buildings", "years", "scan"],
    why: "There is a row for each service. They are read only when their copy is stale, so one measurement may have the read and the one before not.",
  },
  {
    asked: /^\/ops\/self-check /,
    reads: "ops.self_check",
    growsWith: ["scan"],
    why: "It joins the results of all machines, and each has one row.",
  },
  {
    asked: /^\/members\?everywhere/,
    reads: "community.people",
    growsWith: ["buildings", "sort"],
    why: "It lists the staff of all the caller's buildings.",
  },
  {
    asked: /^\/users\?q /,
    reads: "iam.users",
    growsWith: ["buildings", "years"],
    why: "An administrator looks for a part of a name among all accounts.",
  },
  {
    asked: /^\/ops\/sagas\b/,
    reads: "analytics.sagas",
    growsWith: ["buildings"],
    why: "It sorts the sagas that are overdue, and reads no others.",
  },
  {
    asked: /^\/buildings\/\{id\}\/(debtors |people\?billing)/,
    reads: "billing.invoices",
    growsWith: ["years"],
    why: "It sums up the unpaid invoices, and every month of the history leaves one.",
  },
  {
    asked: /^\/(invoices|earnings)\?\S+ as (resident|provider)$/,
    reads: "billing.",
    growsWith: ["years"],
    why: "A filter goes through the person's own invoices or earnings, which are a few a month.",
  },
  {
    asked: /^\/invoices\?q /,
    reads: "billing.invoices",
    growsWith: ["years"],
    why: "A manager looks for a part of a number or name among all invoices of the building.",
  },
  {
    asked: /^\/buildings\/\{id\}\/payout-preview /,
    reads: "billing.",
    growsWith: ["years"],
    why: "It reads the earnings that are due, at most 300, and the history pays none out.",
  },
  {
    asked: /^\/(buildings|charge-plans)\/\{id\}\/(payer-links|period-check|preview)\b/,
    reads: "billing.payer_accounts",
    growsWith: ["years"],
    why: "They compare the building's accounts with its logins or payers, and every month of the history opens one.",
  },
  {
    asked: /^\/buildings\/\{id\}\/balances\?date /,
    reads: "billing.balances",
    growsWith: ["years"],
    why: "The balance of a day is the sum of the building's days up to it.",
  },
  {
    asked: /^\/buildings\/\{id\}\/debtors\?date /,
    reads: "billing.",
    growsWith: ["years"],
    why: "What was owed on a day is the sum of the payers' postings up to it.",
  },
  {
    asked: /^\/buildings\/\{id\}\/fee-corrections\b/,
    reads: "billing.",
    growsWith: ["years"],
    why: "A change of owner may be dated back, so every fee of the building is compared with its payer.",
  },
  {
    asked: /^(\/buildings\/\{id\})?\/payer-accounts\b/,
    reads: "billing.",
    growsWith: ["years"],
    why: "A balance is the sum of its payer's own postings, a few a month. A filter goes through the building's accounts or unpaid invoices.",
  },
  {
    asked: /^\/(overview|buildings\/\{id\}\/receivables)\b/,
    reads: "billing.",
    growsWith: ["years"],
    why: "They read the unpaid invoices, those of six months, and the runs of periods that are not closed.",
  },
  {
    asked: /^\/(debtors|fees|find|transfers)\b/,
    reads: "",
    growsWith: ["buildings", "years"],
    why: "They cover all the caller's buildings, which for an administrator are all. A part of a name or number is looked for in each of their records.",
  },
  {
    asked: /^\/start as resident$/,
    reads: "",
    growsWith: ["years"],
    why: "It filters the person's own tickets and invoices, as their lists do.",
  },
  {
    asked: /^\/start as admin$/,
    reads: "",
    growsWith: ["buildings", "years"],
    why: "It counts the work of all buildings.",
  },
  {
    asked: /^\/ops\/jobs[ ?]/,
    reads: "billing.backbone.schedules",
    growsWith: ["scan"],
    why: "There is one document for each repeating kind of job.",
  },
  {
    asked: /^\/ops\/jobs[ ?]/,
    reads: "relay.backbone.node_reports",
    growsWith: ["scan"],
    why: "There is one document for each node.",
  },
];

/**
 * The routes that the growth test can't measure, because its generated month of data contains nothing for them to
 * return.
 */
export const UNANSWERED: readonly string[] = [
  "/bookings/{id}/cancellation-preview",
  "/buildings/{id}/connected-account",
  "/comments/{id}/revisions",
  "/connected-account",
  "/job-bills/{id}/debits",
  "/jobs/{id}/cancellation-preview",
  "/leaving-preview",
  "/ops/billing/reconciliation",
  "/ops/replays/{id}/letters",
  "/transfers/{id}/suggestions",
  "/webhook-endpoints/{id}/deliveries",
];

/**
 * Returns whether an exception allows the fault for this request and collection. Every matching exception also allows
 * an in-memory sort, but a full scan must be listed explicitly.
 */
export const isExcused = (
  question: ReadRequest,
  collection: string,
  fault: Fault,
): boolean =>
  EXCEPTIONS.some(
    ({ asked, reads, growsWith }) =>
      asked.test(describeRequest(question)) &&
      collection.startsWith(reads) &&
      (fault === "sort" || growsWith.includes(fault)),
  );

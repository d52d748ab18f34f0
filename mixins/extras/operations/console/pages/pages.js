/** The library's pages of the console. An application's own console can add more. */

import { auditPage } from "./views/audit.js";
import { bulkPage } from "./views/bulk.js";
import { bulkListPage } from "./views/bulks.js";
import { deadLetterPage } from "./views/dead-letter.js";
import { deadLetterListPage } from "./views/dead-letters.js";
import { jobsPage } from "./views/jobs.js";
import { outboxesPage } from "./views/outboxes.js";
import { queuesPage } from "./views/queues.js";
import { republishPage } from "./views/republish.js";

/** How often the pages with lists are refreshed. */
export const LIST_MS = 10_000;

/** @satisfies {Record<string, import("./shell.js").Place>} */
export const PAGES = {
  queues: { path: "/queues", title: "Queues", view: queuesPage },
  outboxes: {
    path: "/outboxes",
    title: "Outboxes",
    view: outboxesPage,
    everyMs: LIST_MS,
  },
  jobs: { path: "/jobs", title: "Jobs and timers", view: jobsPage, everyMs: LIST_MS },
  deadLetters: {
    path: "/dead-letters",
    search: "?status=open",
    title: "Dead letters",
    view: deadLetterListPage,
    everyMs: LIST_MS,
  },
  deadLetter: { path: "/dead-letters/", title: "Dead letter", view: deadLetterPage },
  bulks: {
    path: "/bulk",
    title: "Bulk operations",
    view: bulkListPage,
    everyMs: LIST_MS,
  },
  bulk: { path: "/bulk/", title: "Bulk operation", view: bulkPage },
  republish: {
    path: "/republish",
    title: "Send again",
    view: republishPage,
    changes: true,
  },
  audit: { path: "/audit", title: "Audit", view: auditPage, everyMs: LIST_MS },
};

/**
 * The menu entries for the library's pages, in the order in which they are shown.
 * @type {import("./shell.js").Entry[]}
 */
export const BACKBONE_MENU = [
  { title: "Dead letters", places: [PAGES.deadLetters, PAGES.bulks] },
  { title: "Queues", places: [PAGES.queues] },
  { title: "Outboxes", places: [PAGES.outboxes, PAGES.republish] },
  { title: "Jobs and timers", places: [PAGES.jobs] },
];

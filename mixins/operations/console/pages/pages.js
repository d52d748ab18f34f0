/** The pages that every console has. */

import { audit } from "./views/audit.js";
import { bulk } from "./views/bulk.js";
import { bulks } from "./views/bulks.js";
import { deadLetter } from "./views/dead-letter.js";
import { deadLetters } from "./views/dead-letters.js";
import { jobs } from "./views/jobs.js";
import { outboxes } from "./views/outboxes.js";
import { queues } from "./views/queues.js";
import { republish } from "./views/republish.js";

/** Refresh interval of lists in milliseconds. */
export const LIST_MS = 10_000;

/** @satisfies {Record<string, import("./shell.js").Place>} */
export const PAGES = {
  queues: { path: "/queues", title: "Queues", view: queues },
  outboxes: { path: "/outboxes", title: "Outboxes", view: outboxes, everyMs: LIST_MS },
  jobs: { path: "/jobs", title: "Jobs and timers", view: jobs, everyMs: LIST_MS },
  deadLetters: {
    path: "/dead-letters",
    search: "?status=open",
    title: "Dead letters",
    view: deadLetters,
    everyMs: LIST_MS,
  },
  deadLetter: { path: "/dead-letters/", title: "Dead letter", view: deadLetter },
  bulks: { path: "/bulk", title: "Bulk operations", view: bulks, everyMs: LIST_MS },
  bulk: { path: "/bulk/", title: "Bulk operation", view: bulk },
  republish: { path: "/republish", title: "Send again", view: republish, changes: true },
  audit: { path: "/audit", title: "Audit", view: audit, everyMs: LIST_MS },
};

/** The entries of the menu that every console has, in their order. @type {import("./shell.js").Entry[]} */
export const BACKBONE_MENU = [
  { title: "Dead letters", places: [PAGES.deadLetters, PAGES.bulks] },
  { title: "Queues", places: [PAGES.queues] },
  { title: "Outboxes", places: [PAGES.outboxes, PAGES.republish] },
  { title: "Jobs and timers", places: [PAGES.jobs] },
];

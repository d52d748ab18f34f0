/** All pages of the console, and its menu. */
import { audit } from "./views/audit.js";
import { billing } from "./views/billing.js";
import { bulk } from "./views/bulk.js";
import { bulks } from "./views/bulks.js";
import { deadLetter } from "./views/dead-letter.js";
import { deadLetters } from "./views/dead-letters.js";
import { deliveries } from "./views/deliveries.js";
import { event } from "./views/event.js";
import { events } from "./views/events.js";
import { failedDeliveries } from "./views/failed-deliveries.js";
import { find } from "./views/find.js";
import { jobs } from "./views/jobs.js";
import { maintenance } from "./views/maintenance.js";
import { nodes } from "./views/nodes.js";
import { overview } from "./views/overview.js";
import { republish } from "./views/republish.js";
import { saga, sagas } from "./views/saga.js";

/**
 * @typedef {object} Place
 * @property {string} path with a trailing / if an id follows
 * @property {string} title
 * @property {string} [search] query for the menu item
 * @property {import("./app.js").View} view
 * @property {true} [changes] for administrators only: it changes something, or shows confidential data
 * @property {number} [everyMs] refresh interval in milliseconds; default: the page refreshes itself or not at all
 */

/** Refresh interval of lists in milliseconds. */
const LIST_MS = 10_000;

/** @type {Place} */
const HOME = { path: "/", title: "Overview", view: overview };

/** @type {{ title: string, places: Place[] }[]} */
export const MENU = [
  { title: "Overview", places: [HOME] },
  {
    title: "Messages",
    places: [
      {
        path: "/dead-letters",
        search: "?status=open",
        title: "Dead letters",
        view: deadLetters,
        everyMs: LIST_MS,
      },
      {
        path: "/failed-deliveries",
        title: "Failed deliveries",
        view: failedDeliveries,
        everyMs: LIST_MS,
      },
      { path: "/bulk", title: "Bulk operations", view: bulks, everyMs: LIST_MS },
      { path: "/events", title: "Events", view: events, everyMs: LIST_MS },
      { path: "/republish", title: "Send again", view: republish, changes: true },
    ],
  },
  {
    title: "Business",
    places: [
      { path: "/sagas", title: "Stuck processes", view: sagas, everyMs: LIST_MS },
      { path: "/billing", title: "Money", view: billing },
      {
        path: "/deliveries",
        title: "Deliveries",
        view: deliveries,
        changes: true,
        everyMs: LIST_MS,
      },
    ],
  },
  {
    title: "System",
    places: [
      { path: "/nodes", title: "Nodes", view: nodes, everyMs: 5_000 },
      { path: "/jobs", title: "Jobs and timers", view: jobs, everyMs: LIST_MS },
      { path: "/maintenance", title: "Maintenance", view: maintenance, changes: true },
      { path: "/audit", title: "Audit", view: audit, everyMs: LIST_MS },
    ],
  },
];

/** Pages without a menu item. @type {Place[]} */
const INNER = [
  { path: "/dead-letters/", title: "Dead letter", view: deadLetter },
  { path: "/bulk/", title: "Bulk operation", view: bulk },
  { path: "/events/", title: "Event", view: event, everyMs: LIST_MS },
  { path: "/sagas/", title: "Process", view: saga, everyMs: LIST_MS },
  { path: "/find/", title: "Find", view: find },
];

const PLACES = [...MENU.flatMap(({ places }) => places), ...INNER];

/** Parses `#/events/0198?limit=5` into page, id and query. @param {string} hash */
export function placeOf(hash) {
  const [path = "/", search = ""] = (hash.slice(1) || "/").split("?");
  const slash = path.lastIndexOf("/");
  const place =
    PLACES.find((known) => known.path === path) ??
    PLACES.find((known) => known.path === path.slice(0, slash + 1)) ??
    HOME;
  return { path, place, id: decodeURIComponent(path.slice(slash + 1)), search };
}

/** All pages of the console, and its menu. */

import { DEMO_PLACES, withDemoGuide } from "./demo.js";
import { BACKBONE_MENU, LIST_MS, PAGES } from "./pages.js";
import { hasBilling } from "./services.js";
import { billing } from "./views/billing.js";
import { deliveries } from "./views/deliveries.js";
import { event } from "./views/event.js";
import { events } from "./views/events.js";
import { failedDeliveries } from "./views/failed-deliveries.js";
import { find, newest } from "./views/find.js";
import { maintenance } from "./views/maintenance.js";
import { nodes } from "./views/nodes.js";
import { overview } from "./views/overview.js";
import { saga, sagas } from "./views/saga.js";

/** @typedef {import("./shell.js").Place} Place */

/**
 * Defines a page that reloads its data at the interval for lists.
 * @param {string} path
 * @param {string} title
 * @param {Place["view"]} view
 * @returns {Place}
 */
const definePolledPage = (path, title, view) => ({ path, title, view, everyMs: LIST_MS });

/** @type {import("./shell.js").Entry[]} */
export const MENU = [
  { title: "Overview", places: [{ path: "/", title: "Overview", view: overview }] },
  ...BACKBONE_MENU,
  { title: "Events", places: [definePolledPage("/events", "Events", events)] },
  {
    title: "Deliveries",
    places: [
      definePolledPage("/failed-deliveries", "Failed deliveries", failedDeliveries),
      {
        ...definePolledPage("/deliveries", "Stored messages", deliveries),
        changes: true,
      },
    ],
  },
  {
    title: "Business",
    places: [
      definePolledPage("/sagas", "Stuck processes", sagas),
      ...(hasBilling ? [{ path: "/billing", title: "Money", view: billing }] : []),
    ],
  },
  {
    title: "System",
    places: [
      { path: "/nodes", title: "Nodes", view: nodes, everyMs: 5_000 },
      { path: "/maintenance", title: "Maintenance", view: maintenance, changes: true },
    ],
  },
  { title: "Audit", places: [PAGES.audit] },
];

/**
 * The pages that have no menu item.
 * @type {Place[]}
 */
export const PAGES_OUTSIDE_MENU = [
  withDemoGuide(PAGES.deadLetter),
  PAGES.bulk,
  ...DEMO_PLACES,
  definePolledPage("/events/", "Event", event),
  definePolledPage("/sagas/", "Process", saga),
  { path: "/find/", title: "Find", view: find },
  { path: "/newest/", title: "Event", view: newest, everyMs: 1_000 },
];

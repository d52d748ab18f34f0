/** All pages of the console, and its menu. */

import { DEMO_MENU, withGuide } from "./demo.js";
import { LIST_MS, PAGES } from "./pages.js";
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

/** @type {Place} */
const HOME = { path: "/", title: "Overview", view: overview };

/** @type {{ title: string, places: Place[] }[]} */
export const MENU = [
  { title: "Overview", places: [HOME] },
  ...DEMO_MENU,
  {
    title: "Messages",
    places: [
      PAGES.deadLetters,
      {
        path: "/failed-deliveries",
        title: "Failed deliveries",
        view: failedDeliveries,
        everyMs: LIST_MS,
      },
      PAGES.bulks,
      { path: "/events", title: "Events", view: events, everyMs: LIST_MS },
      PAGES.republish,
    ],
  },
  {
    title: "Business",
    places: [
      { path: "/sagas", title: "Stuck processes", view: sagas, everyMs: LIST_MS },
      ...(hasBilling ? [{ path: "/billing", title: "Money", view: billing }] : []),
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
      PAGES.queues,
      PAGES.outboxes,
      PAGES.jobs,
      { path: "/maintenance", title: "Maintenance", view: maintenance, changes: true },
      PAGES.audit,
    ],
  },
];

/** Pages without a menu item. @type {Place[]} */
export const INNER = [
  withGuide(PAGES.deadLetter),
  PAGES.bulk,
  { path: "/events/", title: "Event", view: event, everyMs: LIST_MS },
  { path: "/sagas/", title: "Process", view: saga, everyMs: LIST_MS },
  { path: "/find/", title: "Find", view: find },
  { path: "/newest/", title: "Event", view: newest, everyMs: 1_000 },
];

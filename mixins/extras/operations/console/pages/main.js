/** The browser's entry point for the console that `consoleRoute()` serves. */
import { api, host } from "./client.js";
import { html } from "./lit-html.js";
import { BACKBONE_MENU, LIST_MS, PAGES } from "./pages.js";
import { drawInParts } from "./parts.js";
import { drawFlow } from "./picture.js";
import { drawGroups, drawHealth, drawOutbox } from "./sections.js";
import { startConsole } from "./shell.js";
import { bindingsPage } from "./views/bindings.js";

const OVERVIEW_PARTS = [
  { title: "State", path: "/health", draw: drawHealth },
  { title: "Flow", path: "/flow", draw: drawFlow, everyMs: 5_000 },
  {
    title: "Dead letters by cause",
    path: "/dead-letters/groups?status=open",
    draw: drawGroups,
  },
  { title: "Outboxes", path: "/relays", draw: drawOutbox },
].map((part) => ({ everyMs: LIST_MS, ...part, load: () => api("GET", part.path) }));

/** @type {import("./shell.js").View} */
const overview = (visit) =>
  drawInParts(
    visit,
    "overview",
    OVERVIEW_PARTS,
    (sections) => html`<h1>Overview</h1> ${sections}`,
  );

// An error is ignored here, because the page's own requests then fail too, and the page shows their error.
const { readOnly } = await api("GET", "/operator").catch(() => ({ readOnly: true }));
host.mayChange = () => !readOnly;

startConsole({
  menu: [
    { title: "Overview", places: [{ path: "/", title: "Overview", view: overview }] },
    ...BACKBONE_MENU,
    {
      title: "Stale bindings",
      places: [
        { path: "/bindings", title: "Bindings", view: bindingsPage, changes: true },
      ],
    },
    { title: "Audit", places: [PAGES.audit] },
  ],
  inner: [PAGES.deadLetter, PAGES.bulk],
  references: html`<p>All times are UTC.</p>`,
});

/** The console of `consoleRoute()`. */
import { api, host } from "./client.js";
import { html } from "./lit-html.js";
import { BACKBONE_MENU, LIST_MS, PAGES } from "./pages.js";
import { inParts } from "./parts.js";
import { drawFlow } from "./picture.js";
import { drawGroups, drawHealth, drawOutbox } from "./sections.js";
import { startConsole } from "./shell.js";
import { bindings } from "./views/bindings.js";

const PARTS = [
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
  inParts(visit, "overview", PARTS, (sections) => html`<h1>Overview</h1> ${sections}`);

// If this fails, so do the requests of the page, which shows their error.
const { readOnly } = await api("GET", "/operator").catch(() => ({ readOnly: true }));
host.mayChange = () => !readOnly;

startConsole({
  menu: [
    { title: "Overview", places: [{ path: "/", title: "Overview", view: overview }] },
    ...BACKBONE_MENU,
    {
      title: "Stale bindings",
      places: [{ path: "/bindings", title: "Bindings", view: bindings, changes: true }],
    },
    { title: "Audit", places: [PAGES.audit] },
  ],
  inner: [PAGES.deadLetter, PAGES.bulk],
  references: html`<p>All times are UTC.</p>`,
});

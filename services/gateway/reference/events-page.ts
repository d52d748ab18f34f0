/**
 * Renders the page /docs/events, which lists all events. The page needs a script only for its search and for links to
 * single events.
 */

import { typedKeys } from "#backbone/basics";
import {
  type CatalogueEvent,
  envelopeSchema,
  listCatalogueEvents,
} from "#backbone/contracts";
import type { Contract, Version } from "#shared/contract";
import { escapeHtml } from "#shared/text/html";
import { buildExample } from "./example.ts";

export function renderEventsPage(contracts: readonly Contract[]): string {
  const events = listCatalogueEvents(contracts);
  const owners = [...new Set(events.map(({ owner }) => owner))].sort();
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Events</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/docs/assets/pages.css">
</head>
<body>
<nav class="top"><a href="/docs">API</a> <a href="/docs/events" aria-current="page">Events</a> <a href="/docs/mails">Messages</a> <a href="/console">Operations</a> <a href="/health/ready">Health</a></nav>
<main class="events">
<h1>Events</h1>
<p>Every event goes through the topic exchange <code>app.events</code>; the routing key is the event type. It arrives at least once.
The document behind this page: <a href="/api/v1/asyncapi.json">AsyncAPI</a>, or one service's share:
${contracts.map(({ service }) => `<a href="/api/v1/asyncapi.json?service=${encodeURIComponent(service)}">${escapeHtml(service)}</a>`).join(", ")}.</p>
<label class="find" hidden>Search by event, service or field <input type="search"></label>
<nav aria-label="Services">${owners.map((owner) => `<a href="#of-${escapeHtml(owner)}">${escapeHtml(owner)}</a>`).join(" ")}</nav>
${owners.map((owner) => renderServiceSection(owner, events)).join("\n")}
<p role="status"></p>
</main>
<script src="/docs/assets/events.js"></script>
</body>
</html>
`;
}

const formatNames = (names: readonly string[]): string =>
  names.length > 0 ? names.map(escapeHtml).join(", ") : "nobody";

const renderServiceSection = (owner: string, events: readonly CatalogueEvent[]): string =>
  `<section id="of-${escapeHtml(owner)}">
<h2>${escapeHtml(owner)}</h2>
${events
  .filter((event) => event.owner === owner)
  .map(renderEvent)
  .join("\n")}
</section>`;

function renderEvent(event: CatalogueEvent): string {
  const { type, owner, consumers, def } = event;
  const versions = typedKeys(def.versions).reverse();
  return `<details class="event" id="${escapeHtml(type)}">
<summary><code>${escapeHtml(type)}</code> ${def.current}</summary>
<p>Published by ${escapeHtml(owner)}. Consumed by ${formatNames(consumers)}.</p>
${versions.map((version) => renderVersion(event, version)).join("\n")}
</details>`;
}

function renderVersion({ type, def }: CatalogueEvent, version: Version): string {
  const schema = envelopeSchema(type, version, def);
  const isCurrent = version === def.current;
  return `<details${isCurrent ? " open" : ""}>
<summary>${version}${isCurrent ? ", current" : ", older, still accepted"}: example</summary>
<pre tabindex="0">${formatJson(buildExample(schema))}</pre>
</details>
<details>
<summary>${version}: schema of the payload</summary>
<pre tabindex="0">${formatJson((schema.properties as { payload: unknown }).payload)}</pre>
</details>`;
}

const formatJson = (value: unknown): string => escapeHtml(JSON.stringify(value, null, 2));

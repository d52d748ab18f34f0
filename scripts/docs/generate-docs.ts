/**
 * Generates documentation from the code.
 * - `npm run docs` writes the generated pages in docs/ (API, limits, metrics, privacy, domains and error codes),
 *   .env.example, and the snapshots of the notifications in test/unit/notifications/snapshots.
 * - `npm run contracts:release` passes `--contracts`. It records each event's schemas in test/released/events, unless
 *   a change breaks compatibility. It also writes the OpenAPI and AsyncAPI documents to release/, which is not
 *   committed.
 * - `npm run contracts:release -- <release>` also records all other public interfaces in
 *   test/released/programs/<release>, so that tests can compare later code with them.
 */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { renderMetricsPage } from "#shared/metrics/page";
import { run } from "../../cli/terminal/say.ts";
import { contracts } from "../../services/contracts.ts";
import { buildAsyncApiDocument } from "../../services/gateway/reference/asyncapi.ts";
import { buildOpenApiDocument } from "../../services/gateway/reference/openapi.ts";
import {
  PREVIEW_LOCALES,
  renderPreviewMarkdown,
} from "../../services/notifications/templates/preview.ts";
import {
  findEventBreaks,
  type ReleasedEvent,
  toReleasedEvents,
} from "../released/compatibility.ts";
import { omitIntendedBreaks } from "../released/intended-breaks.ts";
import { renderApiPage } from "./api-page.ts";
import { renderDomainPages } from "./domain-page.ts";
import { renderEnvExample } from "./env-example.ts";
import { loadDeclaredErrors, updateErrorsPage } from "./errors-page.ts";
import { renderLimitsPage } from "./limits-page.ts";
import { renderPrivacyPage } from "./privacy-page.ts";

const DOCS_DIR = new URL("../../docs/", import.meta.url);
const DOMAINS_DIR = new URL("contributors/domains/", DOCS_DIR);
const SNAPSHOTS_DIR = new URL(
  "../../test/unit/notifications/snapshots/",
  import.meta.url,
);
const RELEASED_EVENTS_DIR = new URL("../../test/released/events/", import.meta.url);
const RELEASE_DIR = new URL("../../release/", import.meta.url);

const writeJson = (url: URL, value: unknown): void =>
  writeFileSync(url, `${JSON.stringify(value, null, 2)}\n`);

async function writeDocs(): Promise<void> {
  mkdirSync(DOCS_DIR, { recursive: true });
  writeFileSync(new URL("developers/api.md", DOCS_DIR), renderApiPage(contracts));
  writeFileSync(new URL("developers/limits.md", DOCS_DIR), renderLimitsPage(contracts));
  writeFileSync(
    new URL("operators/metrics.md", DOCS_DIR),
    renderMetricsPage(buildMetricOptions(contracts)),
  );
  writeFileSync(new URL("operators/privacy.md", DOCS_DIR), renderPrivacyPage(contracts));
  writeFileSync(new URL("../.env.example", DOCS_DIR), renderEnvExample());
  const errors = new URL("developers/errors.md", DOCS_DIR);
  writeFileSync(
    errors,
    updateErrorsPage(readFileSync(errors, "utf8"), await loadDeclaredErrors()),
  );
  rmSync(DOMAINS_DIR, { recursive: true, force: true });
  mkdirSync(DOMAINS_DIR);
  for (const [name, text] of renderDomainPages(contracts))
    writeFileSync(new URL(name, DOMAINS_DIR), text);
  mkdirSync(SNAPSHOTS_DIR, { recursive: true });
  for (const locale of PREVIEW_LOCALES)
    writeFileSync(new URL(`${locale}.md`, SNAPSHOTS_DIR), renderPreviewMarkdown(locale));
  console.log(
    "Written: .env.example, docs/developers/api.md, docs/developers/limits.md, docs/operators/metrics.md, docs/operators/privacy.md, docs/developers/errors.md, docs/contributors/domains, test/unit/notifications/snapshots",
  );
}

/**
 * Records the current public interfaces as those of the given release. The modules are imported only here, because they
 * load every service.
 */
async function freezeInterfaces(release: string): Promise<void> {
  const { freeze } = await import("../released/releases.ts");
  const { buildRecipeDomain } = await import("../released/recipe-domain.ts");
  const { loadCurrentSurface } = await import("../released/current-surface.ts");
  const { readLibrary } = await import("../released/library.ts");
  const { findLastReleaseBreaks } = await import("../released/last-release-breaks.ts");
  const snapshot = {
    surface: await loadCurrentSurface(),
    domain: buildRecipeDomain(),
    library: await readLibrary(),
  };
  freeze(release, snapshot, omitIntendedBreaks(await findLastReleaseBreaks()));
  console.log(`Written: test/released/programs/${release}`);
}

async function releaseContracts(release: string | undefined): Promise<void> {
  mkdirSync(RELEASED_EVENTS_DIR, { recursive: true });
  const files = readdirSync(RELEASED_EVENTS_DIR).filter((name) => name.endsWith(".json"));
  const released = files.map(
    (name) =>
      JSON.parse(
        readFileSync(new URL(name, RELEASED_EVENTS_DIR), "utf8"),
      ) as ReleasedEvent,
  );
  const current = toReleasedEvents(contracts);
  const breaks = findEventBreaks(released, current);
  for (const { eventType, version, path, reason } of breaks)
    console.error(`${eventType} ${version} ${path}: ${reason}`);
  if (breaks.length > 0) {
    console.error(
      "Nothing was written. Remedy: create a new version with an upcaster (versionedEvent).",
    );
    process.exitCode = 1;
    return;
  }
  if (release !== undefined) await freezeInterfaces(release);
  for (const name of files) rmSync(new URL(name, RELEASED_EVENTS_DIR));
  for (const event of current)
    writeJson(new URL(`${event.eventType}.json`, RELEASED_EVENTS_DIR), event);
  mkdirSync(RELEASE_DIR, { recursive: true });
  writeJson(new URL("openapi.json", RELEASE_DIR), buildOpenApiDocument(contracts));
  writeJson(new URL("asyncapi.json", RELEASE_DIR), buildAsyncApiDocument(contracts));
  console.log(
    `Written: ${current.length} contracts in test/released/events, and release/openapi.json and asyncapi.json`,
  );
}

const release = process.argv.slice(2).find((argument) => argument !== "--contracts");
if (process.argv.includes("--contracts")) run(() => releaseContracts(release));
else await writeDocs();

/**
 * Generates documentation from the code. `npm run docs` writes docs/developers/api.md, docs/operators/metrics.md, docs/operators/privacy.md,
 * docs/developers/limits.md, docs/contributors/domains/, .env.example, the codes in docs/developers/errors.md, and the snapshots of the notifications
 * in test/unit/snapshots. `npm run contracts:release`
 * (--contracts) writes test/released/events/<event>.json unless there is a breaking change, and the OpenAPI and AsyncAPI
 * documents to release/, which is not committed. `npm run contracts:release -- <release>` also freezes everything else
 * that programs rely on, in test/released/programs/<release>.
 */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { metricOptionsOf } from "#shared/metrics/app-metrics";
import { metricsPage } from "#shared/metrics/page";
import { run } from "../../cli/terminal/say.ts";
import { contracts } from "../../services/contracts.ts";
import { asyncApi } from "../../services/gateway/reference/asyncapi.ts";
import { openApi } from "../../services/gateway/reference/openapi.ts";
import {
  PREVIEW_LOCALES,
  previewPage,
} from "../../services/notifications/templates/preview.ts";
import { breaksOf, type ReleasedEvent, releaseOf } from "../released/compatibility.ts";
import { apiPage } from "./api-page.ts";
import { domainPages } from "./domain-page.ts";
import { envExample } from "./env-example.ts";
import { declaredErrors, errorsPage } from "./errors-page.ts";
import { limitsPage } from "./limits-page.ts";
import { privacyPage } from "./privacy-page.ts";

const DOCS = new URL("../../docs/", import.meta.url);
const DOMAINS = new URL("contributors/domains/", DOCS);
const SNAPSHOTS = new URL("../../test/unit/snapshots/notifications/", import.meta.url);
const CONTRACTS = new URL("../../test/released/events/", import.meta.url);
const RELEASE = new URL("../../release/", import.meta.url);

const write = (url: URL, value: unknown): void =>
  writeFileSync(url, `${JSON.stringify(value, null, 2)}\n`);

async function writeDocs(): Promise<void> {
  mkdirSync(DOCS, { recursive: true });
  writeFileSync(new URL("developers/api.md", DOCS), apiPage(contracts));
  writeFileSync(new URL("developers/limits.md", DOCS), limitsPage(contracts));
  writeFileSync(
    new URL("operators/metrics.md", DOCS),
    metricsPage(metricOptionsOf(contracts)),
  );
  writeFileSync(new URL("operators/privacy.md", DOCS), privacyPage(contracts));
  writeFileSync(new URL("../.env.example", DOCS), envExample());
  const errors = new URL("developers/errors.md", DOCS);
  writeFileSync(errors, errorsPage(readFileSync(errors, "utf8"), await declaredErrors()));
  rmSync(DOMAINS, { recursive: true, force: true });
  mkdirSync(DOMAINS);
  for (const [name, text] of domainPages(contracts))
    writeFileSync(new URL(name, DOMAINS), text);
  mkdirSync(SNAPSHOTS, { recursive: true });
  for (const locale of PREVIEW_LOCALES)
    writeFileSync(new URL(`${locale}.md`, SNAPSHOTS), previewPage(locale));
  console.log(
    "Written: .env.example, docs/developers/api.md, docs/developers/limits.md, docs/operators/metrics.md, docs/operators/privacy.md, docs/developers/errors.md, docs/contributors/domains, test/unit/snapshots",
  );
}

/** Imported only here, because it loads every service. */
async function freezePrograms(release: string): Promise<void> {
  const { freeze } = await import("../released/releases.ts");
  const { recipeDomain } = await import("../released/recipe-domain.ts");
  const { todaysSurface } = await import("../released/today.ts");
  const { readLibrary } = await import("../released/library.ts");
  await freeze(release, await todaysSurface(), async () => ({
    domain: recipeDomain(),
    library: await readLibrary(),
  }));
  console.log(`Written: test/released/programs/${release}`);
}

async function releaseContracts(release: string | undefined): Promise<void> {
  mkdirSync(CONTRACTS, { recursive: true });
  const files = readdirSync(CONTRACTS).filter((name) => name.endsWith(".json"));
  const released = files.map(
    (name) => JSON.parse(readFileSync(new URL(name, CONTRACTS), "utf8")) as ReleasedEvent,
  );
  const current = releaseOf(contracts);
  const breaks = breaksOf(released, current);
  for (const { eventType, version, path, reason } of breaks)
    console.error(`${eventType} ${version} ${path}: ${reason}`);
  if (breaks.length > 0) {
    console.error(
      "Nothing was written. Remedy: create a new version with an upcaster (versionedEvent).",
    );
    process.exitCode = 1;
    return;
  }
  if (release !== undefined) await freezePrograms(release);
  for (const name of files) rmSync(new URL(name, CONTRACTS));
  for (const event of current)
    write(new URL(`${event.eventType}.json`, CONTRACTS), event);
  mkdirSync(RELEASE, { recursive: true });
  write(new URL("openapi.json", RELEASE), openApi(contracts));
  write(new URL("asyncapi.json", RELEASE), asyncApi(contracts));
  console.log(
    `Written: ${current.length} contracts in test/released/events, and release/openapi.json and asyncapi.json`,
  );
}

const release = process.argv.slice(2).find((word) => word !== "--contracts");
if (process.argv.includes("--contracts")) run(() => releaseContracts(release));
else await writeDocs();

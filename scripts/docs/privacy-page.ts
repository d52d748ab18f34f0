/** Generates `docs/operators/privacy.md`, the record of processing activities (GDPR, article 30), from the contracts. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { TSchema } from "typebox";
import { listCatalogueEvents } from "#backbone/contracts";
import type { Contract, Expiring, Processing } from "#shared/contract";
import { BACKBONE_RETENTION } from "#shared/domain/retention";
import { ROOT } from "../../cli/installation/folders.ts";
import { MAX_LINES_PER_MINUTE } from "../../services/gateway/security-log.ts";
import { readEnv } from "../../services/settings.ts";
import { GENERATED_NOTICE, inlineCode, renderTable } from "./domain-page.ts";

type PersonalDataContract = Contract & { processing: Processing };
type Sources = readonly { service: string; text: string }[];

const storesPersonalData = (contract: Contract): contract is PersonalDataContract =>
  contract.processing !== undefined;

const WITHHELD_SECTION = `The export has only the amount and day of a bank transfer that somebody else has sent, or that pays for several payers. It also leaves out the following. For a formal request, an administrator looks these up, and decides what to disclose:

| Left out | Where to find it |
| --- | --- |
| internal notes on tickets | \`GET /tickets/{id}/comments\`, for each ticket in the export |
| managers' notes on the entries of a payer account, and their reasons for corrections | \`GET /payer-accounts/{id}/items\` and \`GET /payer-accounts/{id}/statement\`, for each account in the export |
| the person's bank transfers that are not yet matched | \`GET /buildings/{id}/transfers?status=open\` |
| most texts that the person has written as staff or as a manager, such as incidents, documents and reasons | the building's lists of these records |
| the person's reasons for a job's earlier steps | the other party's notifications about that job, because the job keeps only its latest reason |
| who has reported the person's texts, and why | the collection \`flags\` in the database of \`community\`, by the text's id in \`contentId\`. The API does not name the reporters |`;

const LOG_SECTION = `## What is logged

The gateway logs security events under the module name \`security\`. A line has the time, the request's id, the route's pattern, the outcome, the user's id and the client's IP address:

\`\`\`text
POST /api/v1/auth/login 401 WRONG_CREDENTIALS user=0193c0de-7b1a-7c3e-9f21-5a8d4e6b2c10 ip=203.0.113.7
\`\`\`

| Logged | Examples |
| --- | --- |
| every request that sends or creates a secret, whatever its outcome | a login, a new password, a second factor, a new API key |
| every change that only administrators may make | a rotation of the signing key |
| status 401 and 403, except for an expired token or session | \`REFRESH_TOKEN_REUSED\`, a missing role |
| status 429 | a lockout (\`TOO_MANY_TRIES\`), a rate limit |
| status 503, as a warning with its cause, and without user and address | a rejected Stripe key |

Nothing that a client has typed is logged, not even an e-mail address. An unknown user is \`user=-\`, and a request with an API key also has \`key=\` with the key's id. A request for a record that the user may not see gets 404, and is not logged.
A failure that recurs is logged once a minute, followed by its count. Beyond ${MAX_LINES_PER_MINUTE} different failures in a minute, a gateway only counts them. The lines need \`LOG_LEVEL=info\`, which is the default.

The rest of the log has errors, slow requests and the work of the services, with ids but without users' texts. Deleting an account does not change the logs, so its id and IP addresses stay [as long as the log files](deployment.md#logs).`;

export function renderPrivacyPage(contracts: readonly Contract[]): string {
  const sources = readSources(contracts);
  const dataContracts = contracts.filter(storesPersonalData);
  return [
    GENERATED_NOTICE,
    "# Personal data",
    "This page is the software's part of the record of processing activities (article 30 of the GDPR). Add your name and contact details, and your contracts with the recipients.",
    "## Exporting and deleting a person's data",
    "A user downloads their data with `GET /users/me/export`, and deletes their account with `DELETE /users/me`. " +
      "For somebody who can't log in or has died, an administrator uses `DELETE /users/{id}`. Each of the user's own files has a `url` that works for 15 minutes, so the portal downloads the files, and saves them with the data as a ZIP file.",
    WITHHELD_SECTION,
    "When an account is deleted, every service erases that person's data within about two minutes ([how this works](../contributors/adr/0010-personal-data-is-declared.md)). " +
      "Restoring a backup can [bring a deleted account back](backup.md#deleted-accounts). MongoDB's log of recent writes, the oplog, can keep erased data for months. " +
      "To shorten that time, run `db.adminCommand({ replSetResizeOplog: 1, size: 990 })` on each member, which sets the minimum size in MB.",
    "The record of who owns or rents a flat is not deleted with the account, because the property management needs it to fulfil its contract (article 6(1)(b)). " +
      "[That record stays](../managers/rights.md#when-an-owner-or-tenant-deletes-their-login) until a manager erases it. Another page says [who may read which data](../managers/rights.md).",
    "## Purposes and data",
    "Each section names a service's purpose, its personal data, the services that get the data from its events or by calling it, and what remains after an account is deleted. " +
      "In addition, every service may look up a user's name, roles and flat, an export collects data from all services, and operators can read events and dead letters.",
    ...dataContracts.map((contract) =>
      renderServiceSection(contract, contracts, sources),
    ),
    "## External recipients",
    "A recipient gets data only if you have configured it.",
    renderRecipients(dataContracts),
    LOG_SECTION,
    "## Retention",
    "The data in this table are deleted automatically. Where it names a setting, you can change the period, and the default is in brackets.",
    renderRetention(dataContracts),
    "`retention` in the REPL shows what will be deleted, and its option `--days` previews another period.",
    "Everything else is kept until the person or a manager deletes it. Invoices, payments, the ledger and audit logs are never deleted " +
      "automatically, because the law prescribes how long they must be kept. The billing setting `retentionYears` is only a note.",
    "",
  ].join("\n\n");
}

function renderServiceSection(
  contract: PersonalDataContract,
  contracts: readonly Contract[],
  sources: Sources,
): string {
  const { service, processing } = contract;
  const { purpose, afterDeletion } = processing;
  return [
    `### ${service}`,
    [
      `${purpose}\n`,
      `- Personal data: ${listPersonalData(contract).join(", ")}`,
      `- Events go to: ${listConsumers(contract, contracts).join(", ") || "none"}`,
      `- Called by: ${listCallers(contract, sources).join(", ") || "none"}`,
      `- What remains: ${afterDeletion}`,
    ].join("\n"),
  ].join("\n\n");
}

/**
 * Lists the personal data that a service stores: the fields that it contributes to a user's data export, and any
 * further data that its contract declares.
 */
function listPersonalData({
  processing,
  actions,
}: PersonalDataContract): readonly string[] {
  const exported: TSchema | undefined = actions.exportPerson?.result;
  const properties =
    exported && "properties" in exported ? Object.keys(Object(exported.properties)) : [];
  const splitCamelCase = (name: string): string =>
    name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return [...properties.map(splitCamelCase), ...(processing.data ?? [])];
}

/**
 * Lists the other services that consume any of this service's events. All events count as personal data, because even
 * an id with an amount or a time relates to a person.
 */
function listConsumers({ service }: Contract, contracts: readonly Contract[]): string[] {
  const ownEvents = listCatalogueEvents(contracts).filter(
    ({ owner }) => owner === service,
  );
  const readers = ownEvents.flatMap(({ consumers }) => consumers);
  return [...new Set(readers)].filter((name) => name !== service).sort();
}

/**
 * Reads the source code of each service. A contract doesn't declare which actions its service calls, so callers are
 * found by searching the source for the actions' names.
 */
const readSources = (contracts: readonly Contract[]): Sources =>
  contracts.map(({ service }) => ({
    service,
    text: globSync(`services/${service}/**/*.ts`, { cwd: ROOT })
      .map((file) => readFileSync(join(ROOT, file), "utf8"))
      .join(),
  }));

const listCallers = ({ service, actions }: Contract, sources: Sources): string[] =>
  sources
    .filter(({ text }) =>
      Object.keys(actions).some((name) => text.includes(`"${service}.${name}"`)),
    )
    .flatMap((caller) => (caller.service === service ? [] : caller.service))
    .sort();

const formatRetention = (days: number): string =>
  days === 0 ? "for ever by default" : `${days} days`;

const renderRecipients = (dataContracts: readonly PersonalDataContract[]): string =>
  renderTable(
    ["Recipient", "Data that it gets", "Setting"],
    dataContracts.flatMap(({ processing }) =>
      (processing.sentTo ?? []).map(({ who, what, setting }) => [
        who,
        what,
        setting ? inlineCode(setting) : "none, because a manager sets this up",
      ]),
    ),
  );

function renderRetention(dataContracts: readonly PersonalDataContract[]): string {
  const defaults = readEnv({});
  const row = (
    serviceName: string,
    { what, setting, period = "not stated" }: Expiring,
  ): string[] => [
    what,
    serviceName,
    setting ? `${inlineCode(setting)} (${formatRetention(defaults[setting])})` : period,
  ];
  return renderTable(
    ["Data", "Service", "Kept for"],
    [
      ...Object.values(BACKBONE_RETENTION).map((expiry) => row("all", expiry)),
      ...dataContracts.flatMap(({ service, processing }) =>
        Object.values(processing.expires ?? {}).map((expiry) => row(service, expiry)),
      ),
    ],
  );
}

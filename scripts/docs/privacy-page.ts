/** Generates `docs/operators/privacy.md`, the record of processing activities (GDPR, article 30), from the contracts. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { TSchema } from "typebox";
import { catalogue } from "#backbone/contracts";
import type { Contract, Expiring, Processing } from "#shared/contract";
import { BACKBONE_EXPIRES } from "#shared/domain/retention";
import { ROOT } from "../../cli/installation/folders.ts";
import { readEnv } from "../../services/settings.ts";
import { code, MADE, table } from "./domain-page.ts";

type Keeping = Contract & { processing: Processing };
type Sources = readonly { service: string; text: string }[];

const keeps = (contract: Contract): contract is Keeping =>
  contract.processing !== undefined;

export function privacyPage(contracts: readonly Contract[]): string {
  const sources = readSources(contracts);
  const keeping = contracts.filter(keeps);
  return [
    MADE,
    "# Personal data",
    "This page lists which personal data Residents stores, why, who receives them, and for how long. It is the part of the record of processing activities " +
      "(article 30 of the GDPR) that the software can provide. As the operator, you must add your name and contact details, and your contracts with the recipients.",
    "## Exporting and deleting a person's data",
    table(
      ["Who", "Wants to", "Request"],
      [
        [
          "a user",
          "download everything that is stored about them",
          code("GET /api/v1/users/me/export"),
        ],
        ["a user", "delete their account", code("DELETE /api/v1/users/me")],
        [
          "an administrator",
          "delete the account of somebody who can't log in or has died",
          code("DELETE /api/v1/users/{id}"),
        ],
      ],
    ),
    "When an account is deleted, every service erases that person's data within about two minutes ([how this works](../contributors/adr/0010-personal-data-is-declared.md)). " +
      "Restoring a backup can bring a deleted account back, and [the page on backups](backup.md#deleted-accounts) says what to do then.",
    "The record of who owns or rents a flat is not deleted with the account, because the property management needs it to fulfil its contract (article 6(1)(b)). " +
      "[That record stays](../managers/rights.md#when-an-owner-or-tenant-deletes-their-login) until a manager erases it. Another page says [who may read which data](../managers/rights.md).",
    "## Purposes and data",
    "Each section below describes one service, with the purpose for which it stores data. Services pass data to each other in two ways: in events, and in their responses " +
      "to calls. For example, `notifications` calls `billing` to get an invoice and its recipient. Each section names the services that receive data in these ways.",
    "Three more flows apply to all services, and are not repeated below. Every service may look up a user's name, roles and flat. A person's export collects their data " +
      "from all services. And operators can read events and dead letters.",
    ...keeping.map((contract) => section(contract, contracts, sources)),
    "## External recipients",
    "Residents sends data to these recipients only if you have configured them with the setting in the last column.",
    recipients(keeping),
    "## Retention",
    "The data in this table are deleted automatically. Where it names a setting, you can change the period, and the default is in brackets.",
    expiring(keeping),
    "To see what will be deleted, use the command `retention` in the REPL, or `GET /api/v1/ops/retention`. Before you change a setting, give the command the option `--days` " +
      "to preview the effect of another period.",
    "Everything else is kept until the person or a manager deletes it. Invoices, payments, the ledger and audit logs are never deleted " +
      "automatically, because the law prescribes how long they must be kept. The field `retentionYears` in a building's billing settings is only a note. Nothing is deleted when those years have passed.",
    "",
  ].join("\n\n");
}

function section(
  contract: Keeping,
  contracts: readonly Contract[],
  sources: Sources,
): string {
  const { service, processing } = contract;
  const { purpose, afterDeletion } = processing;
  return [
    `### ${service}`,
    [
      `Purpose: ${purpose}\n`,
      `- Personal data: ${dataOf(contract).join(", ")}`,
      `- Services that receive its events: ${listConsumers(contract, contracts).join(", ") || "none"}`,
      `- Services that call it: ${listCallers(contract, sources).join(", ") || "none"}`,
      `- What remains after an account is deleted: ${afterDeletion}`,
    ].join("\n"),
  ].join("\n\n");
}

/** The fields of the person's export, and data that are not part of it. */
function dataOf({ processing, actions }: Keeping): readonly string[] {
  const exported: TSchema | undefined = actions.exportPerson?.result;
  const properties =
    exported && "properties" in exported ? Object.keys(Object(exported.properties)) : [];
  const inWords = (name: string): string =>
    name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return [...properties.map(inWords), ...(processing.data ?? [])];
}

/** Every event counts, because an id with an amount or a time is personal too. */
function listConsumers({ service }: Contract, contracts: readonly Contract[]): string[] {
  const own = catalogue(contracts).filter(({ owner }) => owner === service);
  const readers = own.flatMap(({ consumers }) => consumers);
  return [...new Set(readers)].filter((name) => name !== service).sort();
}

/** Contracts do not declare their calls, so the names of actions are looked for in each domain's source. */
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

const lifeIn = (days: number): string =>
  days === 0 ? "for ever by default" : `${days} days`;

const recipients = (keeping: readonly Keeping[]): string =>
  table(
    ["Recipient", "Data that it gets", "Setting"],
    keeping.flatMap(({ processing }) =>
      (processing.sentTo ?? []).map(({ who, what, setting }) => [
        who,
        what,
        setting ? code(setting) : "none, because a manager sets this up",
      ]),
    ),
  );

function expiring(keeping: readonly Keeping[]): string {
  const defaults = readEnv({});
  const row = (
    where: string,
    { what, setting, period = "not stated" }: Expiring,
  ): string[] => [
    what,
    where,
    setting ? `${code(setting)} (${lifeIn(defaults[setting])})` : period,
  ];
  return table(
    ["Data", "Service", "Kept for"],
    [
      ...Object.values(BACKBONE_EXPIRES).map((one) => row("all", one)),
      ...keeping.flatMap(({ service, processing }) =>
        Object.values(processing.expires ?? {}).map((one) => row(service, one)),
      ),
    ],
  );
}

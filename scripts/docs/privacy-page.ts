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
    "This is the record of processing activities required by article 30 of the GDPR, as far as the software can provide it. The operator must add " +
      "their name and contact, and the contracts with the recipients of data.",
    "People can download everything stored about them with `GET /api/v1/users/me/export`, and delete their account with `DELETE " +
      "/api/v1/users/me`. Administrators can do it for people who can't log in or have died (`DELETE /api/v1/users/{id}`). Every domain then erases their data, within about two minutes ([how this works](../contributors/adr/0010-personal-data-is-declared.md)). " +
      "For accounts that return with a restored backup, see [backup.md](backup.md#deleted-accounts).",
    "Who owns or rents a flat is the firm's record, which it needs for its contract (article 6(1)(b)). [It stays](../managers/rights.md#when-an-owner-or-tenant-deletes-their-login) " +
      "when the person deletes their account, until a manager erases it. [Who may read what](../managers/rights.md) follows from present roles, residencies and open jobs.",
    "## Purposes and data",
    "Data pass between domains in events and in the answers to calls. For example, notifications asks billing for an invoice with its addressee. Besides what is listed, " +
      "every domain may look up names, roles and residence, a person's export collects their data from all domains, and operators can read events and dead letters.",
    ...keeping.map((contract) => section(contract, contracts, sources)),
    "## External recipients",
    "Data are sent to a recipient only after the setting is made.",
    recipients(keeping),
    "## Retention",
    "`retention` in the REPL and `GET /api/v1/ops/retention` show what will be deleted. Before you change a setting, use `--days` to preview " +
      "the effect.",
    expiring(keeping),
    "Everything else is kept until the person or a manager deletes it. Invoices, payments, the ledger and audit logs are never deleted " +
      "automatically, because the law prescribes how long they must be kept. `retentionYears` in a building's billing settings is only a note: nothing is deleted when those years have passed.",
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
      purpose,
      `- Data: ${dataOf(contract).join(", ")}`,
      `- Its events reach: ${listConsumers(contract, contracts).join(", ") || "no other domain"}`,
      `- It answers calls of: ${listCallers(contract, sources).join(", ") || "no other domain"}`,
      `- Remains after the account is deleted: ${afterDeletion}`,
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
    ["Who", "What", "Setting"],
    keeping.flatMap(({ processing }) =>
      (processing.sentTo ?? []).map(({ who, what, setting }) => [
        who,
        what,
        setting ? code(setting) : "none: chosen by a manager",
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
    ["What", "Where", "How long"],
    [
      ...Object.values(BACKBONE_EXPIRES).map((one) => row("every domain", one)),
      ...keeping.flatMap(({ service, processing }) =>
        Object.values(processing.expires ?? {}).map((one) => row(service, one)),
      ),
    ],
  );
}

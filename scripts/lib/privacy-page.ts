/** Generates `docs/privacy.md`, the record of processing activities (GDPR, article 30), from the contracts. */
import type { TSchema } from "typebox";
import { catalogue } from "#backbone/contracts";
import type { Contract, Expiring, Processing } from "#shared/contract";
import { BACKBONE_EXPIRES } from "#shared/domain/retention";
import { readEnv } from "../../services/settings.ts";
import { code, MADE, table } from "./domain-page.ts";

type Keeping = Contract & { processing: Processing };

const keeps = (contract: Contract): contract is Keeping =>
  contract.processing !== undefined;

export function privacyPage(contracts: readonly Contract[]): string {
  const keeping = contracts.filter(keeps);
  return [
    MADE,
    "# Personal data",
    "This is the record of processing activities required by article 30 of the GDPR, as far as the software can provide it. The operator must add " +
      "their name and contact, and the contracts with the recipients of data.",
    "People can download everything stored about them with `GET /api/v1/users/me/export`, and delete their account with `DELETE " +
      "/api/v1/users/me`. Administrators can do it for people who can't log in or have died (`DELETE /api/v1/users/{id}`). Every domain then erases their data, within about two minutes ([how this works](adr/0010-personal-data-is-declared.md)). " +
      "For accounts that return with a restored backup, see [backup.md](backup.md#deleted-accounts).",
    "## Purposes and data",
    ...keeping.map((contract) => section(contract, contracts)),
    "## External recipients",
    "Data are sent to a recipient only after the setting is made.",
    recipients(keeping),
    "## Retention",
    "`retention` in the REPL and `GET /api/v1/ops/retention` show what will be deleted. Before you change a setting, use `--days` to preview " +
      "the effect.",
    expiring(keeping),
    "Everything else is kept until the person or a manager deletes it. Invoices, payments, the ledger and audit logs are never deleted " +
      "automatically, because the law prescribes how long they must be kept.",
    "",
  ].join("\n\n");
}

function section(contract: Keeping, contracts: readonly Contract[]): string {
  const { service, processing } = contract;
  const { purpose, afterDeletion } = processing;
  return [
    `### ${service}`,
    [
      purpose,
      `- Data: ${dataOf(contract).join(", ")}`,
      `- Reaches: ${readersOf(contract, contracts).join(", ") || "no other domain"}`,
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

/** Domains that receive events with personal data. */
function readersOf({ service }: Contract, contracts: readonly Contract[]): string[] {
  const own = catalogue(contracts).filter(
    ({ owner, def }) => owner === service && def.personal !== undefined,
  );
  const readers = own.flatMap(({ consumers }) => consumers);
  return [...new Set(readers)].filter((name) => name !== service).sort();
}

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

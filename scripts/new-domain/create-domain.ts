/** Creates a domain from the template. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { StartError } from "../../cli/terminal/say.ts";

export interface DomainNames {
  /** Name of the folder, service, queue, database and path: `parcels`. */
  plural: string;
  /** Singular, used in event names: `parcel`. */
  singular: string;
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Replaces the template's names. */
export const renamed = (text: string, { plural, singular }: DomainNames): string =>
  text
    .replaceAll("things", plural)
    .replaceAll("THING_", `${singular.toUpperCase()}_`)
    .replaceAll("Things", capital(plural))
    .replaceAll("THINGS", plural.toUpperCase())
    .replaceAll("thing", singular)
    .replaceAll("Thing", capital(singular));

/** Adds the domain to `services/contracts.ts`. */
export function withContract(source: string, { plural }: DomainNames): string {
  const list = "export const contracts: readonly Contract[] = [\n";
  const line = `import { ${plural} } from "./${plural}/contract.ts";\n`;
  return source
    .replace(/\nexport const contracts/, `${line}$&`)
    .replace(list, `${list}  ${plural},\n`);
}

/** Adds the domain to the node that runs `iam`. */
export const withContainer = (source: string, { plural }: DomainNames): string =>
  source.replace(/("iam,[a-z,]+)"/, `$1,${plural}"`);

/** Lets the autoscaler watch the domain's queue as it watches that of `iam`. */
const withTrigger = (source: string, { plural }: DomainNames): string =>
  source.replace(
    /^ +- type: rabbitmq\n.+\n.+ iam\.q,.+\n/m,
    (trigger) => trigger + trigger.replace("iam.q", `${plural}.q`),
  );

/** The files that say which service runs where. `test/arch/deployment.test.ts` compares them. */
export const DEPLOYMENTS = {
  "docker-compose.yml": withContainer,
  "deploy/kubernetes/base/domains.yaml": withContainer,
  "deploy/kubernetes/production/scaling.yaml": withTrigger,
};

/** @throws StartError if the name is invalid or taken */
export function addDomain(root: string, domain: DomainNames): void {
  const { plural, singular } = domain;
  for (const name of [plural, singular])
    if (!/^[a-z]{3,30}$/.test(name))
      throw new StartError(
        `${name || "Nothing"} is not a valid name for a domain`,
        "npm run new:domain -- parcels [parcel]",
      );
  if (plural === singular)
    throw new StartError(
      `${plural} can't be both the plural and the singular`,
      `npm run new:domain -- ${plural} <singular>`,
    );
  const folder = join(root, "services", plural);
  const test = `test/services/${plural}.test.ts`;
  for (const path of [`services/${plural}`, test])
    if (existsSync(join(root, path)))
      throw new StartError(`${path} already exists`, "choose another name");
  cpSync(join(root, "scripts/new-domain/template"), folder, { recursive: true });
  renameSync(join(folder, "things.service.ts"), join(folder, `${plural}.service.ts`));
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (name) => name.endsWith(".ts"),
  );
  for (const name of files) change(join(folder, name), (text) => renamed(text, domain));
  mkdirSync(join(root, "test/services"), { recursive: true });
  renameSync(join(folder, "service-test.ts"), join(root, test));
  change(join(root, "services/contracts.ts"), (text) => withContract(text, domain));
  for (const [file, edit] of Object.entries(DEPLOYMENTS))
    if (existsSync(join(root, file)))
      change(join(root, file), (text) => edit(text, domain));
}

function change(file: string, edit: (text: string) => string): void {
  writeFileSync(file, edit(readFileSync(file, "utf8")));
}

export const nextSteps = ({
  plural,
  singular,
}: DomainNames): string => `services/${plural} works. Now:
  1. Change contract.ts, states.ts and model.ts into what ${plural} shall be; the rest follows the types.
     Test its rules in test/services/${plural}.test.ts: npm test -- services/${plural}
  2. npm run docs && npm run contracts:release   references, docs/contributors/domains/${plural}.md, frozen schemas of its events
  3. A row per route in test/support/rows/${plural}.ts (add it to all.ts there), to begin with:
       "${plural}.create": { gets: MEMBER, asks: ({ buildingId }) => ({ buildingId, title: "One" }) },
       "${plural}.list": { gets: SELF },
       "${plural}.get": { gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 }, asks: idOf(${singular}) },
       "${plural}.finish": { gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 }, asks: idOf(${singular}) },
  4. npm run check && npm test`;

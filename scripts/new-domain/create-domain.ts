/** Creates a new domain, which is a service with its own folder and database, by copying the folder `template`. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { Script } from "node:vm";
import { StartError, warn } from "../../cli/terminal/say.ts";

export interface DomainNames {
  /** The name of the folder, the service, its queue, its database and its URL path, such as `parcels`. */
  plural: string;
  /** The singular form, such as `parcel`. It is used in the names of events and types. */
  singular: string;
}

const getTestPath = ({ plural }: DomainNames): string =>
  `test/services/${plural}/${plural}.test.ts`;

const getRowsPath = ({ plural }: DomainNames): string => `test/support/rows/${plural}.ts`;

const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/**
 * Replaces the template's placeholders "things" and "thing", in all their capitalizations, with the new domain's names.
 */
export const replaceTemplateNames = (
  text: string,
  { plural, singular }: DomainNames,
): string =>
  text
    .replaceAll("things", plural)
    .replaceAll("THING_", `${singular.toUpperCase()}_`)
    .replaceAll("Things", capitalize(plural))
    .replaceAll("THINGS", plural.toUpperCase())
    .replaceAll("thing", singular)
    .replaceAll("Thing", capitalize(singular));

/** Like `replace`, but throws if the text lacks the place. */
function replaceAt(text: string, place: string | RegExp, replacement: string): string {
  const result = text.replace(place, replacement);
  if (result === text) throw new Error(`it lacks ${String(place).trim()}`);
  return result;
}

/** Returns the text of `services/contracts.ts` with the new domain's contract imported and added to the list. */
export function addToContracts(source: string, { plural }: DomainNames): string {
  const list = "export const contracts: readonly Contract[] = [\n";
  const line = `import { ${plural} } from "./${plural}/contract.ts";\n`;
  return replaceAt(source, `\n${list}`, `${line}$&  ${plural},\n`);
}

/** Returns the text of `test/support/rows/all.ts` with the new domain's rows of the authorization matrix. */
const addToRows = (source: string, { plural, singular }: DomainNames): string =>
  replaceAt(
    source,
    /(\nexport const allRows.+)(\}\);\n)$/s,
    `import { ${singular}Rows } from "./${plural}.ts";\n$1  ...${singular}Rows,\n$2`,
  );

/** Returns the text of `erased-texts.test.ts`, in which a resident who later leaves also creates one of the new objects. */
const addToErasedTexts = (source: string, { plural }: DomainNames): string =>
  replaceAt(
    source,
    /(const KEPT = \[\n)(.+ await useAccount\(\);\n)/s,
    `$1  [/^${plural}\\./, /^${plural}\\.${plural}$$/],\n$2  await asOlga("${plural}.create", { buildingId, title: TEXT });\n`,
  );

/** Returns the text of `errors.md` with the new domain's error. `npm run docs` would add it without its remedy. */
const addToErrors = (page: string, domain: DomainNames): string =>
  page +
  replaceTemplateNames(
    `
## Things

| Code | Status | When | What to do |
|---|---|---|---|
| ILLEGAL_THING_STEP | 409 | The thing's status does not permit this step. | Choose one of \`legal\`. |
`,
    domain,
  );

/** Returns the text of a deployment file in which the container that runs the service `iam` also runs the new domain. */
export const addToContainer = (source: string, { plural }: DomainNames): string =>
  replaceAt(source, /("iam,[a-z,]+)"/, `$1,${plural}"`);

/** Adds an autoscaling trigger for the new domain's queue, by copying the trigger for the queue of the service `iam`. */
const addScalingTrigger = (source: string, { plural }: DomainNames): string =>
  replaceAt(source, /^( +- type: rabbitmq\n.+\n.+ )iam(\.q,.+\n)/m, `$&$1${plural}$2`);

/**
 * The deployment files that must list every service, each with the function that adds a new domain to it.
 * `test/arch/deployment.test.ts` checks that they agree.
 */
export const DEPLOYMENT_EDITS = {
  "docker-compose.yml": addToContainer,
  "deploy/kubernetes/base/domains.yaml": addToContainer,
  "deploy/kubernetes/production/scaling.yaml": addScalingTrigger,
};

/** Returns whether JavaScript forbids a variable of this name, such as `package` or `case`. */
function isReservedWord(name: string): boolean {
  try {
    new Script(`"use strict"; let ${name};`);
    return false;
  } catch {
    return true;
  }
}

/** All files in which a new domain is registered. */
const EDITS = {
  "services/contracts.ts": addToContracts,
  "test/support/rows/all.ts": addToRows,
  "test/e2e/platform/erased-texts.test.ts": addToErasedTexts,
  "docs/developers/errors.md": addToErrors,
  ...DEPLOYMENT_EDITS,
};

/**
 * Copies the template to `services/<plural>`, and registers the new domain.
 * @returns the paths that were created or changed
 * @throws StartError if the name is invalid or already taken
 */
export function addDomain(root: string, domain: DomainNames): string[] {
  const { plural, singular } = domain;
  for (const name of [plural, singular])
    if (!/^[a-z]{3,30}$/.test(name) || isReservedWord(name))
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
  const test = getTestPath(domain);
  const newPaths = [`services/${plural}`, test, getRowsPath(domain)];
  // Another service may already publish the domain's first event, such as `document.created`.
  for (const path of [...newPaths, `test/released/events/${singular}.created.json`])
    if (existsSync(join(root, path)))
      throw new StartError(`${path} already exists`, "choose another name");
  cpSync(join(root, "scripts/new-domain/template"), folder, { recursive: true });
  renameSync(join(folder, "things.service.ts"), join(folder, `${plural}.service.ts`));
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (name) => /\.(ts|txt)$/.test(name),
  );
  for (const name of files)
    editFile(join(folder, name), (text) => replaceTemplateNames(text, domain));
  // The rows are a text file in the template, because nothing in `scripts/` may import from `test/`.
  for (const [name, path] of [
    ["service-test.ts", test],
    ["rows.txt", getRowsPath(domain)],
  ] as const) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    renameSync(join(folder, name), join(root, path));
  }
  const edits = Object.entries(EDITS).filter(([file]) => existsSync(join(root, file)));
  for (const [file, edit] of edits)
    try {
      editFile(join(root, file), (text) => edit(text, domain));
    } catch (error) {
      const reason = (error as Error).message;
      warn(
        `${file} is unchanged, because ${reason}; remedy: add ${plural} to it by hand`,
      );
    }
  return [...newPaths, ...edits.map(([file]) => file)];
}

function editFile(file: string, edit: (text: string) => string): void {
  writeFileSync(file, edit(readFileSync(file, "utf8")));
}

export const describeNextSteps = (
  domain: DomainNames,
): string => `services/${domain.plural} works. Now:
  1. Change contract.ts, states.ts and model.ts into what ${domain.plural} shall be; the rest follows the types.
     \`processing\` in contract.ts is the text for the privacy page.
  2. Test its rules in ${getTestPath(domain)}: npm test -- services/${domain.plural}
     ${getRowsPath(domain)} says who may call each route.
  3. npm run docs && npm run contracts:release   references, docs/contributors/domains/${domain.plural}.md, frozen schemas of its events
  4. npm run check && npm test`;

/**
 * Selects the test files that changed files concern: those that import them, however indirectly, or name them. The whole
 * product imports every domain, so a test of the whole product concerns a domain only if it calls one of its routes.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";
import { importsOf } from "./specifiers.ts";

export interface Concern {
  files: string[];
  /** The domains, if nothing else that the authorization matrix uses has changed. */
  services: string[] | undefined;
}

const PRODUCT = "proof/world/product.ts";
const MATRIX = "test/e2e/authorization.test.ts";
/** No import leads to these, but every test depends on them. */
const FOR_ALL = /^(package(-lock)?\.json|jest\.config\.js|test\/support\/jest\/.*)$/;
/** These read the whole source, without importing it. */
const READS_ALL = /^test\/(arch\/|unit\/released-surface)/;

/** Tracked files that differ from the commit, and new ones. @throws StartError if git can't tell */
export function changedFiles(commit: string): string[] {
  return [
    ["diff", "--name-only", "--no-renames", "-z", commit, "--"],
    ["ls-files", "--others", "--exclude-standard", "-z"],
  ].flatMap((args) => {
    const { status, stdout } = spawnSync("git", args, { cwd: ROOT, encoding: "utf8" });
    if (status !== 0)
      throw new StartError(
        `git can't list the changes since ${commit}`,
        "name a commit of this checkout: --changed=main",
      );
    return stdout.split("\0").filter((file) => file !== "");
  });
}

/** @param changed paths relative to the root, as are `tests` */
export async function concernedBy(
  changed: readonly string[],
  tests: readonly string[],
): Promise<Concern> {
  if (changed.some((file) => FOR_ALL.test(file)))
    return { files: [...tests], services: undefined };
  const routes = await routesByDomain();
  const serviceOf = (file: string): string =>
    /^services\/([^/]+)\//.exec(file)?.[1] ?? "";
  const inDomains = changed.filter((file) => routes.has(serviceOf(file)));
  const services = [...new Set(inDomains.map(serviceOf))];
  // Gateway and relay take part in every test of the whole product.
  const others = changed
    .filter((file) => !inDomains.includes(file))
    .flatMap((file) => (serviceOf(file) === "" ? file : [file, PRODUCT]));
  const usesOthers = (test: string): boolean => {
    const all = reach(test, () => true);
    return others.some(
      (file) => all.has(file) || sourceOf(test).includes(basename(file)),
    );
  };
  const usesDomains = (test: string): boolean => {
    const own = reach(test, (file) => !file.startsWith("proof/world/"));
    const written = [...own].filter((file) => file.startsWith("test/")).map(sourceOf);
    return (
      inDomains.some((file) => own.has(file)) ||
      services.some((service) => written.some((text) => routes.get(service)?.test(text)))
    );
  };
  const isAlways = (test: string): boolean =>
    (READS_ALL.test(test) && changed.length > 0) ||
    (test === MATRIX && services.length > 0);
  return {
    files: tests.filter(
      (test) => isAlways(test) || usesOthers(test) || usesDomains(test),
    ),
    services: usesOthers(MATRIX) ? undefined : services,
  };
}

/** For each domain that has routes, a pattern that finds them in the text of a test. */
async function routesByDomain(): Promise<Map<string, RegExp>> {
  const { contracts } = await import("../../services/contracts.ts");
  const patternOf = (path: string): string =>
    path
      .split(/\{\w+\}/)
      .map((part) => RegExp.escape(part))
      .join("\\$\\{[^}]+\\}");
  return new Map(
    contracts.flatMap(({ service, actions }): [string, RegExp][] => {
      const paths = Object.values(actions).flatMap(({ rest }) => rest?.path ?? []);
      const any = paths.map(patternOf).join("|");
      return paths.length > 0 ? [[service, new RegExp(`["\`](?:${any})["\`?]`)]] : [];
    }),
  );
}

const sources = new Map<string, string>();

/** Empty for a file that was deleted. */
function sourceOf(file: string): string {
  const path = join(ROOT, file);
  const source =
    sources.get(file) ?? (existsSync(path) ? readFileSync(path, "utf8") : "");
  sources.set(file, source);
  return source;
}

const imports = new Map<string, string[]>();

function importedBy(file: string): string[] {
  const found = imports.get(file) ?? importsOf(file, sourceOf(file)).map(({ to }) => to);
  imports.set(file, found);
  return found;
}

/** The file and all that it imports, through the files that `follows` accepts. */
function reach(start: string, follows: (file: string) => boolean): Set<string> {
  const found = new Set([start]);
  for (const file of found)
    for (const next of importedBy(file).filter(follows)) found.add(next);
  return found;
}

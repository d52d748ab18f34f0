/**
 * Selects the tests that changed files affect: those that import a changed file, directly or indirectly, or mention its
 * name. A changed service selects an end-to-end test that calls one of its routes. It also selects a test that starts
 * it, and calls a service whose events it consumes.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { escapeRegExp } from "#backbone/basics";
import { matches } from "#backbone/support";
import type { Contract } from "#shared/contract";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";
import { BASE_SERVICES } from "./base-services.ts";
import { parseImports } from "./specifiers.ts";

export interface AffectedTests {
  files: string[];
  /**
   * The changed services, whose routes the authorization test must call. It is undefined if other code that this test
   * uses has changed too, so that the test must call all routes.
   */
  services: string[] | undefined;
}

const PRODUCT_FILE = "test/harness/product.ts";
const AUTHORIZATION_TEST = "test/e2e/platform/authorization.test.ts";
/** A change to one of these files selects all tests, because every test depends on them without importing them. */
const AFFECTS_ALL_TESTS =
  /^(package(-lock)?\.json|jest\.config\.js|test\/support\/jest\/.*)$/;
/** These tests are selected for any change, because they read all source files without importing them. */
const TESTS_OF_ALL_SOURCES = /^test\/(arch\/|unit\/scripts\/released-surface)/;

/**
 * Returns the tracked files that differ from the commit, and all untracked files.
 * @throws StartError if git fails, for example because the commit doesn't exist
 */
export function listChangedFiles(commit: string): string[] {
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

/** Returns those of `tests` that the changed files affect. All paths are relative to the repository's root. */
export async function findAffectedTests(
  changedPaths: readonly string[],
  tests: readonly string[],
): Promise<AffectedTests> {
  if (changedPaths.some((file) => AFFECTS_ALL_TESTS.test(file)))
    return { files: [...tests], services: undefined };
  const { contracts } = await import("../../services/contracts.ts");
  const routes = buildRoutePatterns(contracts);
  const getServiceName = (file: string): string =>
    /^services\/([^/]+)\//.exec(file)?.[1] ?? "";
  const domainFiles = changedPaths.filter((file) => routes.has(getServiceName(file)));
  const services = [...new Set(domainFiles.map(getServiceName))];
  // A service without routes, such as the gateway or the relay, may take part in any end-to-end test. So a change to it
  // counts as a change to the file that starts the whole product.
  const otherFiles = changedPaths
    .filter((file) => !domainFiles.includes(file))
    .flatMap((file) => (getServiceName(file) === "" ? file : [file, PRODUCT_FILE]));
  const usesOtherFiles = (test: string): boolean => {
    const dependencies = collectDependencies(test, () => true);
    return otherFiles.some(
      (file) => dependencies.has(file) || readSource(test).includes(basename(file)),
    );
  };
  const usesDomains = (test: string): boolean => {
    const directDependencies = collectDependencies(
      test,
      (file) => !file.startsWith("test/harness/"),
    );
    const testSources = [...directDependencies]
      .filter((file) => file.startsWith("test/"))
      .map(readSource);
    const calls = (service: string): boolean =>
      testSources.some((text) => routes.get(service)?.test(text));
    return (
      domainFiles.some((file) => directDependencies.has(file)) ||
      services.some(
        (service) =>
          calls(service) ||
          (startsService(testSources, service) &&
            listPublishers(contracts, service).some(calls)),
      )
    );
  };
  const isAlwaysAffected = (test: string): boolean =>
    (TESTS_OF_ALL_SOURCES.test(test) && changedPaths.length > 0) ||
    (test === AUTHORIZATION_TEST && services.length > 0);
  return {
    files: tests.filter(
      (test) => isAlwaysAffected(test) || usesOtherFiles(test) || usesDomains(test),
    ),
    services: usesOtherFiles(AUTHORIZATION_TEST) ? undefined : services,
  };
}

/** Returns the services that publish an event which `consumer` consumes. */
function listPublishers(contracts: readonly Contract[], consumer: string): string[] {
  const patterns = contracts.find(({ service }) => service === consumer)?.consumes ?? [];
  const isConsumed = (eventType: string): boolean =>
    patterns.some((pattern) => matches(pattern, eventType));
  return contracts
    .filter(({ events }) => Object.keys(events).some(isConsumed))
    .map(({ service }) => service);
}

/** Returns whether a test starts the service. A test without the option `services: [...]` starts all services. */
function startsService(testSources: readonly string[], service: string): boolean {
  const lists = testSources.flatMap((text) => text.match(/services: \[[^\]]*\]/g) ?? []);
  return (
    BASE_SERVICES.includes(service) ||
    lists.length === 0 ||
    lists.some((list) => list.includes(service))
  );
}

/**
 * Returns a regular expression for each service that has routes. It matches the paths of the service's routes in a
 * test's source code.
 */
function buildRoutePatterns(contracts: readonly Contract[]): Map<string, RegExp> {
  const toPattern = (path: string): string =>
    path
      .split(/\{\w+\}/)
      .map(escapeRegExp)
      .join("\\$\\{[^}]+\\}");
  return new Map(
    contracts.flatMap(({ service, actions }): [string, RegExp][] => {
      const paths = Object.values(actions).flatMap(({ rest }) => rest?.path ?? []);
      const alternatives = paths.map(toPattern).join("|");
      return paths.length > 0
        ? [[service, new RegExp(`["\`](?:${alternatives})["\`?]`)]]
        : [];
    }),
  );
}

const sourceCache = new Map<string, string>();

/** Returns the text of a file, or "" if the file has been deleted. The text is cached. */
function readSource(file: string): string {
  const path = join(ROOT, file);
  const source =
    sourceCache.get(file) ?? (existsSync(path) ? readFileSync(path, "utf8") : "");
  sourceCache.set(file, source);
  return source;
}

const importCache = new Map<string, string[]>();

function listImports(file: string): string[] {
  const importedFiles =
    importCache.get(file) ?? parseImports(file, readSource(file)).map(({ to }) => to);
  importCache.set(file, importedFiles);
  return importedFiles;
}

/**
 * Returns `start` and all files that it imports, directly or indirectly. An import is followed only if `shouldFollow`
 * accepts the imported file.
 */
function collectDependencies(
  start: string,
  shouldFollow: (file: string) => boolean,
): Set<string> {
  const dependencies = new Set([start]);
  for (const file of dependencies)
    for (const next of listImports(file).filter(shouldFollow)) dependencies.add(next);
  return dependencies;
}

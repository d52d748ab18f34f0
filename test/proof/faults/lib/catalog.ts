/** Loads the scenarios from the folder `test/proof/faults/scenarios`, and selects those that the command line asks for. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "#harness/root";
import type { Scenario } from "./scenario.ts";

export async function loadScenarios(): Promise<Scenario[]> {
  const folder = join(ROOT, "test/proof/faults/scenarios");
  const files = readdirSync(folder).filter((name) => name.endsWith(".ts"));
  const scenarios: Scenario[] = [];
  // Jest fails to link simultaneous imports that share a module with a top-level await.
  for (const name of files) scenarios.push((await import(join(folder, name))).default);
  return scenarios.sort((a, b) => a.row - b.row || a.name.localeCompare(b.name));
}

/**
 * Selects scenarios by number (`7`) or by name (`broker-restart`). Without selectors, it selects all scenarios.
 * @returns the selected scenarios, or in `wrong` the selectors that match no scenario
 */
export function selectScenarios(
  scenarios: readonly Scenario[],
  selectors: readonly string[],
): Scenario[] | { wrong: string[] } {
  const findMatches = (selector: string) =>
    scenarios.filter(({ row, name }) => String(row) === selector || name === selector);
  const unmatched = selectors.filter((selector) => findMatches(selector).length === 0);
  if (unmatched.length > 0) return { wrong: unmatched };
  return selectors.length === 0
    ? [...scenarios]
    : scenarios.filter((scenario) =>
        selectors.some((selector) => findMatches(selector).includes(scenario)),
      );
}

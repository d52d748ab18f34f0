/** Runs one scenario on the run's servers, then the checker, and returns the result. */
import { availableParallelism, loadavg } from "node:os";
import { messageOfError } from "#backbone/support";
import { within } from "../../world/waits.ts";
import { isClean, told, type Verdict } from "./checker.ts";
import { Lab, type LabOptions } from "./lab.ts";
import { promiseText } from "./report.ts";
import { type Result, type Scenario, withoutSpeed } from "./scenario.ts";
import type { FaultServers } from "./servers.ts";

const DEADLINE_MS = 120_000;
/** Beside other tests, a deadline only ends a scenario that hangs. */
const SHARED_PATIENCE = 3;

/** Labs that are open or about to be: closed when the run is interrupted. */
export const openLabs = new Set<Promise<Lab>>();

export interface Conditions {
  /** The product does not run alongside, even if the scenario allows it. */
  readonly isAlone: boolean;
  /** Other tests share the machine. */
  readonly isShared: boolean;
}

/** Never rejects. */
export async function runScenario(
  scenario: Scenario,
  servers: FaultServers,
  { isAlone, isShared }: Conditions,
): Promise<Result> {
  const without = scenario.alone ?? (isAlone ? "so asked" : undefined);
  const since = performance.now();
  const { row, name, fault, nearest = null, deadlineMs = DEADLINE_MS } = scenario;
  const result: Result = {
    row,
    name,
    fault,
    passed: false,
    error: null,
    happened: "",
    healedMs: null,
    promises: [],
    verdict: null,
    nearest,
    beside: without === undefined ? "did not come so far" : `none: ${without}`,
    seconds: 0,
    load: 0,
  };
  const domain = without === undefined ? "product" : (scenario.domain ?? "probe");
  const patience = isShared ? SHARED_PATIENCE : 1;
  const opening = openLab(scenario, servers, { domain, patience });
  openLabs.add(opening);
  let lab: Lab | undefined;
  let inhabitants: { readonly told: string } | undefined;
  try {
    lab = await opening;
    if (without === undefined) inhabitants = await lab.addProduct();
    Object.assign(result, await within(deadlineMs * patience, scenario.run(lab)));
    result.verdict = await lab.check();
  } catch (error) {
    result.error = messageOfError(error);
    // Run the checker anyway: its findings are the best diagnosis of a failure.
    result.verdict ??= (await lab?.check(5_000).catch(() => null)) ?? null;
  }
  if (lab) {
    result.promises = isShared ? withoutSpeed(lab.promises) : lab.promises;
    await lab.close().catch((error: unknown) => {
      result.error ??= `could not be cleared away: ${messageOfError(error)}`;
    });
  }
  openLabs.delete(opening);
  if (inhabitants) result.beside = inhabitants.told;
  result.error ??= complaint(result);
  if (lab) result.error &&= [result.error, ...cluesOf(lab)].join("; ");
  result.passed = result.error === null;
  result.seconds = Math.round((performance.now() - since) / 100) / 10;
  result.load = Math.round(((loadavg()[0] ?? 0) / availableParallelism()) * 10) / 10;
  return result;
}

async function openLab(
  scenario: Scenario,
  servers: FaultServers,
  options: Pick<LabOptions, "domain" | "patience">,
): Promise<Lab> {
  const own = await scenario.own?.(servers.dataDir);
  const { sharedDatabase = [] } = scenario;
  return Lab.open(servers, { ...options, sharedDatabase, own });
}

function complaint({ verdict, promises }: Result): string | null {
  const broken = promises.filter(({ kept }) => !kept).map(promiseText);
  const unclean = verdict && !isClean(verdict) ? [told(verdict, 5)] : [];
  const all = [...broken, ...unclean];
  return all.length === 0 ? null : all.join("; ");
}

/** What helps to explain a failure once the logs are deleted. */
function cluesOf({ rest, nodes }: Lab): string[] {
  const answers = Object.entries(rest.byStatus).map(
    ([status, count]) => `${count} writes got ${Number(status) || "no answer"}`,
  );
  const exits = nodes.flatMap(({ name, exits }) =>
    exits
      .filter(({ code }) => code)
      .map(({ code }) => `${name} exited with code ${code}`),
  );
  return [...answers, ...exits];
}

/** Formats a result for the console. */
export function resultText({
  row,
  name,
  passed,
  error,
  happened,
  promises,
  verdict,
  beside,
  seconds,
  healedMs,
}: Result): string {
  const head = `${passed ? "✓" : "✗"} ${row} ${name} (${seconds} s): ${happened}\n  product beside it: ${beside}`;
  const healed =
    healedMs === null ? [] : [`  healed after ${(healedMs / 1_000).toFixed(2)} s`];
  const kept = promises.map((one) => `  ${promiseText(one)}`);
  return [
    head,
    ...healed,
    ...kept,
    ...sums(verdict),
    ...(error === null ? [] : [`  ${error}`]),
  ].join("\n");
}

const sums = (verdict: Verdict | null): string[] =>
  verdict
    ? [`  ${verdict.events} events, ${verdict.effects} effects: ${told(verdict, 10)}`]
    : [];

/** Runs one scenario, checks afterwards that no event was lost or applied twice, and returns the result. */
import { availableParallelism, loadavg } from "node:os";
import { messageOfError } from "#backbone/support";
import { withDeadline } from "#harness/waits";
import { formatVerdict, isClean, type Verdict } from "./checker.ts";
import { Lab, type LabOptions } from "./lab.ts";
import { formatMeasurement } from "./report.ts";
import { type Result, type Scenario, withoutDurations } from "./scenario.ts";
import type { FaultServers } from "./servers.ts";

const DEFAULT_DEADLINE_MS = 120_000;
/** Multiplies the timeouts when other tests share the machine, so that only a scenario that hangs times out. */
const SHARED_TIMEOUT_FACTOR = 3;

/** The scenario environments that are open or being opened. The interrupt handler closes them. */
export const openLabs = new Set<Promise<Lab>>();

export interface RunConditions {
  /** If true, the product and its simulated users don't run at the same time, even if the scenario allows that. */
  readonly isAlone: boolean;
  /** If true, other tests share the machine. Timeouts are then longer, and limits on durations are ignored. */
  readonly isShared: boolean;
}

/** Runs a scenario and then the checker. It never rejects, because a failure is returned in the result's `error`. */
export async function runScenario(
  scenario: Scenario,
  servers: FaultServers,
  { isAlone, isShared }: RunConditions,
): Promise<Result> {
  const aloneReason = scenario.alone ?? (isAlone ? "so asked" : undefined);
  const startedAt = performance.now();
  const {
    row,
    name,
    fault,
    approximation = null,
    deadlineMs = DEFAULT_DEADLINE_MS,
  } = scenario;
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
    nearest: approximation,
    beside: aloneReason === undefined ? "did not come so far" : `none: ${aloneReason}`,
    seconds: 0,
    load: 0,
  };
  const domain = aloneReason === undefined ? "product" : (scenario.domain ?? "probe");
  const timeoutFactor = isShared ? SHARED_TIMEOUT_FACTOR : 1;
  const labPromise = openLab(scenario, servers, { domain, timeoutFactor });
  openLabs.add(labPromise);
  let lab: Lab | undefined;
  let users: { readonly summary: string } | undefined;
  try {
    lab = await labPromise;
    if (aloneReason === undefined) users = await lab.addProduct();
    Object.assign(
      result,
      await withDeadline(deadlineMs * timeoutFactor, scenario.run(lab)),
    );
    result.verdict = await lab.check();
  } catch (error) {
    result.error = messageOfError(error);
    // The checker also runs after an error, because its findings are the best explanation of the failure.
    result.verdict ??= (await lab?.check(5_000).catch(() => null)) ?? null;
  }
  if (lab) {
    result.promises = isShared ? withoutDurations(lab.measurements) : lab.measurements;
    await lab.close().catch((error: unknown) => {
      result.error ??= `could not be cleared away: ${messageOfError(error)}`;
    });
  }
  openLabs.delete(labPromise);
  if (users) result.beside = users.summary;
  result.error ??= describeViolations(result);
  if (lab) result.error &&= [result.error, ...collectDiagnostics(lab)].join("; ");
  result.passed = result.error === null;
  result.seconds = Math.round((performance.now() - startedAt) / 100) / 10;
  result.load = Math.round(((loadavg()[0] ?? 0) / availableParallelism()) * 10) / 10;
  return result;
}

async function openLab(
  scenario: Scenario,
  servers: FaultServers,
  options: Pick<LabOptions, "domain" | "timeoutFactor">,
): Promise<Lab> {
  const ownServers = await scenario.startServers?.(servers.dataDir);
  const { sharedDatabase = [] } = scenario;
  return Lab.open(servers, { ...options, sharedDatabase, ownServers });
}

function describeViolations({ verdict, promises: measurements }: Result): string | null {
  const violatedLimits = measurements.filter(({ kept }) => !kept).map(formatMeasurement);
  const checkerErrors = verdict && !isClean(verdict) ? [formatVerdict(verdict, 5)] : [];
  const violations = [...violatedLimits, ...checkerErrors];
  return violations.length === 0 ? null : violations.join("; ");
}

/**
 * Lists the writes' statuses and the nodes' error exits. They go into a failure's message, because the logs are
 * deleted.
 */
function collectDiagnostics({ rest, nodes }: Lab): string[] {
  const statusCounts = Object.entries(rest.byStatus).map(
    ([status, count]) => `${count} writes got ${Number(status) || "no answer"}`,
  );
  const failedExits = nodes.flatMap(({ name, exits: failedExits }) =>
    failedExits
      .filter(({ code }) => code)
      .map(({ code }) => `${name} exited with code ${code}`),
  );
  return [...statusCounts, ...failedExits];
}

/** Formats a result for the console. */
export function formatResult({
  row,
  name,
  passed,
  error,
  happened,
  promises: measurements,
  verdict,
  beside,
  seconds,
  healedMs,
}: Result): string {
  const head = `${passed ? "✓" : "✗"} ${row} ${name} (${seconds} s): ${happened}\n  product beside it: ${beside}`;
  const recoveryLines =
    healedMs === null ? [] : [`  healed after ${(healedMs / 1_000).toFixed(2)} s`];
  const measurementLines = measurements.map(
    (measurement) => `  ${formatMeasurement(measurement)}`,
  );
  return [
    head,
    ...recoveryLines,
    ...measurementLines,
    ...formatTotals(verdict),
    ...(error === null ? [] : [`  ${error}`]),
  ].join("\n");
}

const formatTotals = (verdict: Verdict | null): string[] =>
  verdict
    ? [
        `  ${verdict.events} events, ${verdict.effects} effects: ${formatVerdict(verdict, 10)}`,
      ]
    : [];

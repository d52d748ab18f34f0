/** Prints the fuzzers' results. Each `print…Report` function returns the number of problems that its fuzzer has found. */
import { say } from "../../../cli/terminal/say.ts";
import type { ConsumerReport } from "./consumer.ts";
import type { DecoderReport } from "./decoder.ts";
import type { RequestCost } from "./limits.ts";
import type { Finding, RestReport } from "./rest.ts";

const formatCounts = (counts: Record<string, number>): string =>
  Object.entries(counts)
    .map(([name, count]) => `${name}: ${count}`)
    .join(", ");

export function printDecoderReport({ cases, outcomes, finding }: DecoderReport): number {
  if (finding) console.log(finding);
  say(`decoder: ${cases} cases, ${formatCounts(outcomes)}; ${finding ? 1 : 0} findings`);
  return finding ? 1 : 0;
}

export function printFinding({ operation, fault, curl, responseBody }: Finding): void {
  console.log(`\n${operation}: ${fault}\n  ${curl}\n  ${responseBody}`);
}

export function printRestReport({
  cases,
  operations,
  statuses,
  neverSucceeded,
  findings,
  rejectedValidRequests,
}: RestReport): number {
  for (const [description, count] of Object.entries(rejectedValidRequests))
    console.log(`refused though allowed, ${count} x: ${description}`);
  if (neverSucceeded.length > 0) say(`never got through: ${neverSucceeded.join(", ")}`);
  say(
    `rest: ${cases} cases, ${operations} operations; ${formatCounts(statuses)}; ${findings.length} findings`,
  );
  return findings.length;
}

export function printConsumerReport({
  cases,
  handled,
  deadLetters,
  lost,
}: ConsumerReport): number {
  for (const message of lost.slice(0, 20))
    console.log(`neither handled nor a dead letter: ${message}`);
  say(
    `consumer: ${cases} cases, ${handled} handled, ${deadLetters} dead letters; ${lost.length} findings`,
  );
  return lost.length;
}

export function printCost({
  operation,
  description,
  status,
  blockedMs,
  firstMs,
  fault,
}: RequestCost): void {
  const firstAttemptNote =
    firstMs > blockedMs ? `, ${Math.round(firstMs)} ms the first time` : "";
  const finding = fault ? `; FINDING: ${fault}` : "";
  console.log(
    `${blockedMs.toFixed(0).padStart(5)} ms  ${operation}: ${description} (${status}${firstAttemptNote})${finding}`,
  );
}

export function printLimitsReport(costs: readonly RequestCost[]): number {
  const findingCount = costs.filter(({ fault }) => fault).length;
  const operations = new Set(costs.map(({ operation }) => operation));
  const succeededOperations = new Set(
    costs.filter(({ status }) => status < 300).map(({ operation }) => operation),
  );
  const longestMs = costs.reduce((max, { blockedMs }) => Math.max(max, blockedMs), 0);
  say(
    `limits: ${costs.length} requests, ${operations.size} operations (${succeededOperations.size} got through); longest hold ${Math.round(longestMs)} ms; ${findingCount} findings`,
  );
  return findingCount;
}

/**
 * Sends random requests to every operation of the OpenAPI document. It works in rounds, so that later rounds can use
 * the ids that earlier responses contained.
 */
import * as fc from "fast-check";
import { checkProperty } from "#harness/check-property";
import { Rest } from "#harness/product";
import { StartError } from "../../../cli/terminal/say.ts";
import { Callers, type ResetLoginLimits } from "./callers.ts";
import { findProblem } from "./check-response.ts";
import { formatAsCurl, type RawResponse, send } from "./http.ts";
import { IdPool } from "./id-pool.ts";
import { type OpenApiDocument, type Operation, parseOperations } from "./operations.ts";
import {
  buildRawRequest,
  type RawRequest,
  type RequestDraft,
  randomDrafts,
} from "./requests.ts";

export interface RestOptions {
  /** The gateway's base URL, such as `http://127.0.0.1:3000`. */
  url: string;
  resetLoginLimits: ResetLoginLimits;
  cases: number;
  seed: number;
  /** The number of operations that are fuzzed at the same time. The default is 4. */
  concurrency?: number;
  /** If set, only the operations whose id contains this string are fuzzed. */
  only?: string | undefined;
  onRound?: (done: number, total: number) => void;
  /** Is called as soon as a problem is found, so that an interrupted run has still reported it. */
  onFinding?: (finding: Finding) => void;
}

export interface Finding {
  operation: string;
  fault: string;
  curl: string;
  responseBody: string;
}

export interface RestReport {
  cases: number;
  operations: number;
  findings: Finding[];
  /** The number of responses with each HTTP status. */
  statuses: Record<string, number>;
  /** The operations that never responded with 2xx, so their success path is untested. */
  neverSucceeded: string[];
  /**
   * Counts the requests that were rejected as invalid although the OpenAPI document allows them, by operation, field
   * and reason.
   */
  rejectedValidRequests: Record<string, number>;
}

const MAX_ROUNDS = 5;

/**
 * Fetches the OpenAPI document, and returns the operations whose id contains `only`.
 * @throws StartError if there is no such operation
 */
export async function fetchOperations(rest: Rest, only: string): Promise<Operation[]> {
  const document = (await rest.ok(200, rest.get("/openapi.json")))
    .body as OpenApiDocument;
  const allOperations = parseOperations(document);
  const operations = allOperations.filter(({ id }) => id.includes(only));
  if (operations.length === 0)
    throw new StartError(
      `There is no operation "${only}"`,
      `take a part of one of: ${allOperations.map(({ id }) => id).join(", ")}`,
    );
  return operations;
}

/** Creates a pool of ids for generated requests. It starts with the ids of the test building, its unit and its users. */
export function createIdPool({ house }: Callers): IdPool {
  const pool = new IdPool();
  pool.add("building", house.buildingId);
  pool.add("unit", house.unitId);
  for (const id of [house.residentId, house.staffId, house.managerId])
    pool.add("user", id);
  return pool;
}

export async function fuzzRest(options: RestOptions): Promise<RestReport> {
  const { url, cases, seed, concurrency = 4, only = "", onRound, onFinding } = options;
  const rest = new Rest(url);
  const operations = await fetchOperations(rest, only);
  const fuzzer = new RestFuzzer(
    url,
    await Callers.create(rest, options.resetLoginLimits),
    onFinding,
  );
  const rounds = Math.max(1, Math.min(MAX_ROUNDS, Math.floor(cases / operations.length)));
  const casesPerRound = Math.max(1, Math.ceil(cases / operations.length / rounds));
  for (let round = 0; round < rounds; round++) {
    const queue = operations.map((operation, index) => ({
      operation,
      seed: seed + round * 10_007 + index,
    }));
    const runWorker = async (): Promise<void> => {
      for (let next = queue.shift(); next; next = queue.shift())
        await fuzzer.run(next.operation, next.seed, casesPerRound);
    };
    await Promise.all(Array.from({ length: concurrency }, runWorker));
    onRound?.(round + 1, rounds);
  }
  return fuzzer.report(operations);
}

class RestFuzzer {
  readonly #url: string;
  readonly #callers: Callers;
  readonly #onFinding: RestOptions["onFinding"];
  readonly #pool: IdPool;
  readonly #findings = new Map<string, Finding>();
  readonly #statuses: Record<string, number> = {};
  /** For each operation, the number of responses with each error code. Successes are counted under `done`. */
  readonly #outcomeCounts = new Map<string, Record<string, number>>();
  readonly #rejectedValidRequests: Record<string, number> = {};
  #caseCount = 0;

  constructor(url: string, callers: Callers, onFinding: RestOptions["onFinding"]) {
    this.#url = url;
    this.#onFinding = onFinding;
    this.#callers = callers;
    this.#pool = createIdPool(callers);
  }

  /**
   * Sends random requests to one operation, and checks each response against the OpenAPI document. fast-check reduces a
   * failing request to a minimal one before it is recorded.
   */
  async run(operation: Operation, seed: number, numRuns: number): Promise<void> {
    let smallestFinding: Finding | undefined;
    const property = fc.property(randomDrafts(operation), async (draft) => {
      const finding = await this.#sendAndCheck(operation, draft);
      smallestFinding = finding ?? smallestFinding;
      return finding === undefined;
    });
    const { failed, errorInstance } = await checkProperty(property, {
      seed: seed | 0,
      numRuns,
      plugins: [fc.interruptAfterTimeLimit(120_000)],
    });
    // A wrong response always sets `smallestFinding`. A failure without it is a bug in the fuzzer, so its error is
    // rethrown.
    if (failed && !smallestFinding) throw errorInstance;
    if (!smallestFinding) return;
    const key = `${operation.id}: ${smallestFinding.fault}`;
    if (!this.#findings.has(key)) this.#onFinding?.(smallestFinding);
    this.#findings.set(key, smallestFinding);
  }

  async #sendAndCheck(
    operation: Operation,
    draft: RequestDraft,
  ): Promise<Finding | undefined> {
    await this.#callers.waitForLogin(draft.caller);
    const token = this.#callers.getToken(draft.caller);
    const request = buildRawRequest(operation, draft, this.#pool, this.#callers.getToken);
    this.#caseCount++;
    let response: RawResponse;
    try {
      response = await send(this.#url, operation, request);
    } catch (error) {
      return this.#createFinding(
        operation,
        request,
        `no answer: ${(error as Error).message}`,
        "",
      );
    }
    this.#recordResponse(operation, request, response);
    if (response.status === 401 && !request.corruptionKinds.includes("header"))
      await this.#callers.renewSession(draft.caller, token);
    const fault = findProblem(operation, request, response);
    return fault
      ? this.#createFinding(
          operation,
          request,
          fault,
          response.body.toString().slice(0, 1_000),
        )
      : undefined;
  }

  #createFinding(
    operation: Operation,
    request: RawRequest,
    fault: string,
    responseBody: string,
  ): Finding {
    return {
      operation: operation.id,
      fault,
      curl: formatAsCurl(this.#url, request),
      responseBody,
    };
  }

  #recordResponse(
    operation: Operation,
    request: RawRequest,
    { status, headers, body }: RawResponse,
  ): void {
    this.#statuses[status] = (this.#statuses[status] ?? 0) + 1;
    const outcomeCounts = this.#outcomeCounts.get(operation.id) ?? {};
    this.#outcomeCounts.set(operation.id, outcomeCounts);
    const count = (code: string): void => {
      outcomeCounts[code] = (outcomeCounts[code] ?? 0) + 1;
    };
    if (status < 300) count("done");
    if (!/json/.test(headers["content-type"] ?? "") || headers["content-encoding"])
      return;
    try {
      const value = JSON.parse(body.toString());
      if (status < 300) this.#pool.addFromResponse(operation, status, value);
      if (status >= 400) count(value.code);
      if (request.corruptionKinds.length === 0 && value.code === "INVALID_INPUT") {
        const key = `${operation.id} ${value.errors?.[0]?.path ?? ""} ${value.detail}`;
        this.#rejectedValidRequests[key] = (this.#rejectedValidRequests[key] ?? 0) + 1;
      }
    } catch {
      // Invalid JSON is ignored here, because `findProblem` reports it.
    }
  }

  report(operations: readonly Operation[]): RestReport {
    return {
      cases: this.#caseCount,
      operations: operations.length,
      findings: [...this.#findings.values()],
      statuses: this.#statuses,
      neverSucceeded: operations.flatMap(({ id }) => {
        const outcomeCounts = this.#outcomeCounts.get(id) ?? {};
        const [mostFrequent] = Object.entries(outcomeCounts).sort(
          ([, a], [, b]) => b - a,
        );
        return outcomeCounts.done ? [] : [`${id} (${mostFrequent?.[0] ?? "no answer"})`];
      }),
      rejectedValidRequests: this.#rejectedValidRequests,
    };
  }
}

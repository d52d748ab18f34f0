/**
 * Sends each API operation requests that are at or past its limits, one at a time, and measures how long each request
 * blocks the event loop.
 */
import * as fc from "fast-check";
import {
  buildStatementFiles,
  buildUploadFiles,
  buildWorstCaseForm,
  CSV_FILES,
  FORM_TYPE,
  IBAN,
} from "#harness/big-files";
import { PNG, Rest } from "#harness/product";
import { contracts } from "../../../services/contracts.ts";
import { API_PREFIX, buildRoutes } from "../../../services/gateway/routes.ts";
import { Callers } from "./callers.ts";
import { findResponseProblem } from "./check-response.ts";
import { measureLongestBlock } from "./event-loop.ts";
import { type ExtremeRequest, generateExtremes, makeChineseText } from "./extremes.ts";
import { send } from "./http.ts";
import type { Operation } from "./operations.ts";
import {
  buildRawRequest,
  type RawRequest,
  type RequestDraft,
  randomDrafts,
} from "./requests.ts";
import { createIdPool, fetchOperations, type RestOptions } from "./rest.ts";

export const MAX_BLOCKED_MS = 100;

export interface RequestCost {
  operation: string;
  description: string;
  status: number;
  blockedMs: number;
  /**
   * How long the first attempt blocked the event loop. It can be longer, because that attempt may have loaded a
   * package.
   */
  firstMs: number;
  /**
   * What is wrong with the response, or that the request blocked the event loop for too long. It is undefined if all is
   * well.
   */
  fault: string | undefined;
}

export type LimitsOptions = Pick<
  RestOptions,
  "url" | "resetLoginLimits" | "seed" | "only"
> & {
  /** Waits until the background work of earlier requests has finished, or until a timeout. */
  untilIdle: () => Promise<void>;
  /** Is called for the most expensive request of each operation, and for every request that has a problem. */
  onCost?: (cost: RequestCost) => void;
};

/** The number of random requests that are tried for an operation, to find one that it accepts. */
const MAX_DRAFTS = 8;
const FILE_TYPE = "application/octet-stream";
const maxUploadBytesByRoute = new Map(
  buildRoutes(contracts).map(({ method, path, upload }) => [
    `${method} ${API_PREFIX}${path}`,
    upload?.maxBytes,
  ]),
);

/** Tests the limits of the selected operations, and returns the measurements of all requests. */
export async function fuzzLimits(options: LimitsOptions): Promise<RequestCost[]> {
  const { url, seed, only = "", resetLoginLimits, onCost } = options;
  const rest = new Rest(url);
  const operations = await fetchOperations(rest, only);
  const tester = new LimitTester(options, await Callers.create(rest, resetLoginLimits));
  const allCosts: RequestCost[] = [];
  const recordCosts = (costs: RequestCost[]): void => {
    allCosts.push(...costs);
    const [costliest] = costs.toSorted((a, b) => b.blockedMs - a.blockedMs);
    for (const cost of costs) if (cost === costliest || cost.fault) onCost?.(cost);
  };
  // DELETE operations run last, because the other operations need the resources that they delete.
  const orderedOperations = operations.toSorted(
    (a, b) => Number(a.method === "DELETE") - Number(b.method === "DELETE"),
  );
  for (const [index, operation] of orderedOperations.entries())
    recordCosts(await tester.testFields(operation, seed + index));
  // The bulk operations come last, because they keep the node busy. Bank statements go first among them, because an
  // imported list of residents causes 20,000 events.
  const isStatement = ({ path }: Operation): number =>
    Number(path.endsWith("/statements"));
  for (const operation of orderedOperations.toSorted(
    (a, b) => isStatement(b) - isStatement(a),
  ))
    recordCosts(await tester.testBulkOperations(operation));
  return allCosts;
}

const findProblem: typeof findResponseProblem = (operation, response) =>
  response.status >= 500
    ? `a failure of the server: ${response.body}`
    : findResponseProblem(operation, response);

class LimitTester {
  readonly #options: LimitsOptions;
  readonly #callers: Callers;
  readonly #pool;
  #newestBuildingId: string | undefined;
  /** The id of the building into which the longest list of residents was imported. */
  #largestBuildingId: string | undefined;

  constructor(options: LimitsOptions, callers: Callers) {
    this.#options = options;
    this.#callers = callers;
    this.#pool = createIdPool(callers);
  }

  async testFields(operation: Operation, seed: number): Promise<RequestCost[]> {
    const maxBytes = maxUploadBytesByRoute.get(`${operation.method} ${operation.path}`);
    const smallUpload = maxBytes ? { body: { bytes: PNG, type: FILE_TYPE } } : {};
    const draft = await this.#findAcceptedDraft(operation, seed, smallUpload);
    const costs: RequestCost[] = [];
    const measure = async (extreme: ExtremeRequest) =>
      costs.push(
        await this.#measure(operation, extreme.description, async () => extreme),
      );
    await measure({ description: "a usual request", draft, ...smallUpload });
    for await (const extreme of generateExtremes(operation, draft, seed))
      await measure({ ...smallUpload, ...extreme });
    if (!maxBytes) return costs;
    for (const [description, build] of Object.entries(buildUploadFiles(maxBytes)))
      await measure({
        description,
        draft,
        body: { bytes: await build(), type: FILE_TYPE },
      });
    const body = { bytes: buildWorstCaseForm(maxBytes), type: FORM_TYPE };
    await measure({ description: "a form at the limit", draft, body });
    return costs;
  }

  /**
   * Tests the imports and exports that cover a whole building. Each attempt at an import gets a new building, so that
   * it has to write all its rows.
   */
  async testBulkOperations(operation: Operation): Promise<RequestCost[]> {
    const { method, path, body } = operation;
    const costs: RequestCost[] = [];
    const measure = async (
      description: string,
      getBuildingId: () => Promise<string>,
      overrides = {},
    ) => {
      const buildRequest = async (): Promise<ExtremeRequest> => ({
        description,
        draft: createBuildingDraft(await getBuildingId()),
        ...overrides,
      });
      costs.push(await this.#measure(operation, description, buildRequest));
    };
    const withBody = (bytes: Buffer, type: string) => ({ body: { bytes, type } });
    const createBuilding = () => this.#createBuilding();
    if (body?.content.has("text/csv")) {
      for (const [description, build] of Object.entries(CSV_FILES))
        await measure(description, createBuilding, withBody(await build(), "text/csv"));
      if (path.endsWith("/import")) this.#largestBuildingId = this.#newestBuildingId;
    }
    const largestBuildingId = this.#largestBuildingId;
    if (path.endsWith("/people.csv") && largestBuildingId)
      await measure("the export of the longest list", async () => largestBuildingId);
    if (path.endsWith("/code-sheet"))
      await measure(
        "a sheet in Chinese",
        () => this.#createChineseBuilding(),
        withBody(Buffer.from("{}"), "application/json"),
      );
    const maxBytes = maxUploadBytesByRoute.get(`${method} ${path}`);
    if (path.endsWith("/statements") && maxBytes)
      for (const [description, build] of Object.entries(buildStatementFiles(maxBytes)))
        await measure(description, createBuilding, {
          ...withBody(await build(), FILE_TYPE),
          query: { name: "s.xml" },
        });
    return costs;
  }

  /** Returns a client with a new administrator session, because other requests may have ended the previous session. */
  async #logInAsAdmin(): Promise<Rest> {
    await this.#options.resetLoginLimits();
    const { rest } = this.#callers.house;
    return rest.as(await rest.admin());
  }

  async #createBuilding(): Promise<string> {
    const admin = await this.#logInAsAdmin();
    const managerId = this.#callers.house.admin.id;
    const building = {
      name: makeChineseText(60),
      address: makeChineseText(100, 60),
      managerId,
      timeZone: "UTC",
    };
    const { id } = (await admin.ok(201, admin.post("/buildings", building))).body;
    await admin.ok(200, admin.call("PATCH", `/buildings/${id}/billing`, { iban: IBAN }));
    this.#newestBuildingId = id;
    return id;
  }

  async #createChineseBuilding(): Promise<string> {
    const id = await this.#createBuilding();
    const admin = await this.#logInAsAdmin();
    const rows = Array.from({ length: 20 }, (_, n) => ({
      unit: makeChineseText(10, 10 * n),
    }));
    await admin.ok(200, admin.post(`/buildings/${id}/import`, { rows }));
    return id;
  }

  /**
   * Returns a random valid request that the operation accepts. If it accepts none, a request that got as far as 409 or
   * 422 is preferred.
   */
  async #findAcceptedDraft(
    operation: Operation,
    seed: number,
    overrides: Partial<ExtremeRequest>,
  ): Promise<RequestDraft> {
    const candidates = (
      await fc.sample(randomDrafts(operation), { seed: seed | 0, numRuns: MAX_DRAFTS })
    ).map((draft, n) => ({
      ...draft,
      corruptions: [],
      headers: {},
      ...(n === 0 && { caller: "admin" }),
    }));
    let bestDraft = candidates[0] as RequestDraft;
    for (const draft of candidates) {
      const { status, body } = (
        await this.#send(operation, { description: "", draft, ...overrides })
      ).response;
      if (status === 409 || status === 422) bestDraft = draft;
      if (status >= 300) continue;
      // Ids are not collected from GET responses, because a list would reveal the first administrator, whom a later
      // request could then lock out.
      if (operation.method !== "GET" && body[0] === "{".charCodeAt(0))
        this.#pool.addFromResponse(operation, status, JSON.parse(body.toString()));
      return draft;
    }
    return bestDraft;
  }

  /**
   * Sends a request, and measures how long it blocks the event loop. If that is too long, the request is measured again
   * when the product is idle, because the cause may be a package's first use or an earlier request's background work.
   */
  async #measure(
    operation: Operation,
    description: string,
    build: () => Promise<ExtremeRequest>,
  ): Promise<RequestCost> {
    const { response, blockedMs: firstMs } = await this.#send(operation, await build());
    const secondAttempt =
      firstMs > MAX_BLOCKED_MS
        ? await this.#options
            .untilIdle()
            .then(async () => this.#send(operation, await build()))
        : undefined;
    const blockedMs = Math.min(firstMs, secondAttempt?.blockedMs ?? firstMs);
    const { status } = response;
    const fault =
      findProblem(operation, response) ??
      (secondAttempt && findProblem(operation, secondAttempt.response)) ??
      (blockedMs > MAX_BLOCKED_MS ? `longer than ${MAX_BLOCKED_MS} ms` : undefined);
    return { operation: operation.id, description, status, blockedMs, firstMs, fault };
  }

  async #send(operation: Operation, extreme: ExtremeRequest) {
    const { caller } = extreme.draft;
    const token = this.#callers.getToken(caller);
    const request = this.#buildRequest(operation, extreme);
    const [response, blockedMs] = await measureLongestBlock(() =>
      send(this.#options.url, operation, request).catch((error: Error) => ({
        status: NO_RESPONSE_STATUS,
        headers: {},
        body: Buffer.from(error.message),
      })),
    );
    if (response.status === 401 && !extreme.headers?.authorization)
      await this.#callers.renewSession(caller, token);
    // Resets the login limits, because the rejected logins would otherwise lock out the fuzzer's IP address.
    if (response.status === 429) await this.#options.resetLoginLimits();
    return { response, blockedMs };
  }

  #buildRequest(
    operation: Operation,
    { draft, query, body, headers }: ExtremeRequest,
  ): RawRequest {
    const request = buildRawRequest(
      operation,
      { ...draft, query: query ?? draft.query },
      this.#pool,
      this.#callers.getToken,
      Number.POSITIVE_INFINITY,
    );
    return {
      ...request,
      body: body?.bytes ?? request.body,
      headers: {
        ...request.headers,
        ...(body && { "content-type": body.type }),
        ...headers,
      },
    };
  }
}

/** The status that stands for a request without a response. It is above 500, so it counts as a server failure. */
const NO_RESPONSE_STATUS = 599;

const createBuildingDraft = (id: string): RequestDraft => ({
  caller: "admin",
  path: { id },
  query: {},
  body: [],
  contentType: 0,
  headers: {},
  corruptions: [],
});

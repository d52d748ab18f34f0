/** Sends every operation requests at and past its limits, one at a time, and measures how long each holds the event loop. */
import fc from "fast-check";
import { contracts } from "../../services/contracts.ts";
import { API_PREFIX, routesOf } from "../../services/gateway/routes.ts";
import {
  FORM_TYPE,
  form,
  IBAN,
  statements,
  TABLES,
  uploads,
} from "../world/big-files.ts";
import { PNG, Rest } from "../world/product.ts";
import { Callers } from "./callers.ts";
import { chinese, type Extreme, extremesOf } from "./extremes.ts";
import { withHold } from "./hold.ts";
import { answerFault } from "./judge.ts";
import type { Operation } from "./operations.ts";
import { type Draft, drafts, type WireRequest, wire } from "./requests.ts";
import { poolOf, type RestOptions, selectedOperations } from "./rest.ts";
import { send } from "./wire.ts";

export const MAX_HOLD_MS = 100;

export interface Cost {
  operation: string;
  what: string;
  status: number;
  holdMs: number;
  /** Of the first attempt, which may have loaded a package. */
  firstMs: number;
  /** What is wrong with the answer, or with its cost. */
  fault: string | undefined;
}

export type LimitsOptions = Pick<RestOptions, "url" | "forgetTries" | "seed" | "only"> & {
  /** Waits for the background work of earlier requests, but not for ever. */
  untilIdle: () => Promise<void>;
  /** Gets the costliest request of each operation, and each with a fault. */
  onCost?: (cost: Cost) => void;
};

/** Random requests for each operation, to find one that it accepts. */
const MAX_TRIES = 8;
const FILE_TYPE = "application/octet-stream";
const maxBytesOf = new Map(
  routesOf(contracts).map(({ method, path, upload }) => [
    `${method} ${API_PREFIX}${path}`,
    upload?.maxBytes,
  ]),
);

/** @returns every request's cost */
export async function fuzzLimits(options: LimitsOptions): Promise<Cost[]> {
  const { url, seed, only = "", forgetTries, onCost } = options;
  const rest = new Rest(url);
  const operations = await selectedOperations(rest, only);
  const probe = new Probe(options, await Callers.moveIn(rest, forgetTries));
  const all: Cost[] = [];
  const note = (costs: Cost[]): void => {
    all.push(...costs);
    const [costliest] = costs.toSorted((a, b) => b.holdMs - a.holdMs);
    for (const cost of costs) if (cost === costliest || cost.fault) onCost?.(cost);
  };
  // What is deleted is missing for the other operations.
  const inOrder = operations.toSorted(
    (a, b) => Number(a.method === "DELETE") - Number(b.method === "DELETE"),
  );
  for (const [n, operation] of inOrder.entries())
    note(await probe.fields(operation, seed + n));
  // These come last, because they keep the node busy: most of all the 20,000 events of an imported list.
  const isStatement = ({ path }: Operation): number =>
    Number(path.endsWith("/statements"));
  for (const operation of inOrder.toSorted((a, b) => isStatement(b) - isStatement(a)))
    note(await probe.wholeBuilding(operation));
  return all;
}

const faultOf: typeof answerFault = (operation, answer) =>
  answer.status >= 500
    ? `a failure of the server: ${answer.body}`
    : answerFault(operation, answer);

class Probe {
  readonly #options: LimitsOptions;
  readonly #callers: Callers;
  readonly #pool;
  #newest: string | undefined;
  /** The building into which the longest list was imported. */
  #crowded: string | undefined;

  constructor(options: LimitsOptions, callers: Callers) {
    this.#options = options;
    this.#callers = callers;
    this.#pool = poolOf(callers);
  }

  async fields(operation: Operation, seed: number): Promise<Cost[]> {
    const maxBytes = maxBytesOf.get(`${operation.method} ${operation.path}`);
    const small = maxBytes ? { body: { bytes: PNG, type: FILE_TYPE } } : {};
    const draft = await this.#accepted(operation, seed, small);
    const costs: Cost[] = [];
    const measure = async (extreme: Extreme) =>
      costs.push(await this.#cost(operation, extreme.what, async () => extreme));
    await measure({ what: "a usual request", draft, ...small });
    for (const extreme of extremesOf(operation, draft, seed))
      await measure({ ...small, ...extreme });
    if (!maxBytes) return costs;
    for (const [what, make] of Object.entries(uploads(maxBytes)))
      await measure({ what, draft, body: { bytes: await make(), type: FILE_TYPE } });
    const body = { bytes: form(maxBytes), type: FORM_TYPE };
    await measure({ what: "a form at the limit", draft, body });
    return costs;
  }

  /** Imports and what is made of them. Each attempt gets a new building, so that it has everything to write. */
  async wholeBuilding(operation: Operation): Promise<Cost[]> {
    const { method, path, body } = operation;
    const costs: Cost[] = [];
    const measure = async (what: string, building: () => Promise<string>, more = {}) => {
      const extreme = async (): Promise<Extreme> => ({
        what,
        draft: onBuilding(await building()),
        ...more,
      });
      costs.push(await this.#cost(operation, what, extreme));
    };
    const sent = (bytes: Buffer, type: string) => ({ body: { bytes, type } });
    const newBuilding = () => this.#newBuilding();
    if (body?.content.has("text/csv")) {
      for (const [what, make] of Object.entries(TABLES))
        await measure(what, newBuilding, sent(await make(), "text/csv"));
      if (path.endsWith("/import")) this.#crowded = this.#newest;
    }
    const crowded = this.#crowded;
    if (path.endsWith("/people.csv") && crowded)
      await measure("the export of the longest list", async () => crowded);
    if (path.endsWith("/code-sheet"))
      await measure(
        "a sheet in Chinese",
        () => this.#chineseBuilding(),
        sent(Buffer.from("{}"), "application/json"),
      );
    const maxBytes = maxBytesOf.get(`${method} ${path}`);
    if (path.endsWith("/statements") && maxBytes)
      for (const [what, make] of Object.entries(statements(maxBytes)))
        await measure(what, newBuilding, {
          ...sent(await make(), FILE_TYPE),
          query: { name: "s.xml" },
        });
    return costs;
  }

  /** Other requests may have ended the administrator's session. */
  async #admin(): Promise<Rest> {
    await this.#options.forgetTries();
    const { rest } = this.#callers.house;
    return rest.as(await rest.admin());
  }

  async #newBuilding(): Promise<string> {
    const admin = await this.#admin();
    const managerId = this.#callers.house.admin.id;
    const building = {
      name: chinese(60),
      address: chinese(100, 60),
      managerId,
      timeZone: "UTC",
    };
    const { id } = (await admin.ok(201, admin.post("/buildings", building))).body;
    await admin.ok(200, admin.call("PATCH", `/buildings/${id}/billing`, { iban: IBAN }));
    this.#newest = id;
    return id;
  }

  async #chineseBuilding(): Promise<string> {
    const id = await this.#newBuilding();
    const admin = await this.#admin();
    const rows = Array.from({ length: 20 }, (_, n) => ({ unit: chinese(10, 10 * n) }));
    await admin.ok(200, admin.post(`/buildings/${id}/import`, { rows }));
    return id;
  }

  /** A valid request that the operation carries out, or else the one that got furthest. */
  async #accepted(
    operation: Operation,
    seed: number,
    more: Partial<Extreme>,
  ): Promise<Draft> {
    const drawn = fc
      .sample(drafts(operation), { seed: seed | 0, numRuns: MAX_TRIES })
      .map((draft, n) => ({
        ...draft,
        spoils: [],
        headers: {},
        ...(n === 0 && { caller: "admin" }),
      }));
    let furthest = drawn[0] as Draft;
    for (const draft of drawn) {
      const { status, body } = (await this.#send(operation, { what: "", draft, ...more }))
        .answer;
      if (status === 409 || status === 422) furthest = draft;
      if (status >= 300) continue;
      // Lists would reveal the first administrator, whom a later request could lock out.
      if (operation.method !== "GET" && body[0] === "{".charCodeAt(0))
        this.#pool.learn(operation, status, JSON.parse(body.toString()));
      return draft;
    }
    return furthest;
  }

  /** A long hold is measured again, because it may be the first use of a package, or work for an earlier request. */
  async #cost(
    operation: Operation,
    what: string,
    make: () => Promise<Extreme>,
  ): Promise<Cost> {
    const { answer, holdMs: firstMs } = await this.#send(operation, await make());
    const again =
      firstMs > MAX_HOLD_MS
        ? await this.#options
            .untilIdle()
            .then(async () => this.#send(operation, await make()))
        : undefined;
    const holdMs = Math.min(firstMs, again?.holdMs ?? firstMs);
    const { status } = answer;
    const fault =
      faultOf(operation, answer) ??
      (again && faultOf(operation, again.answer)) ??
      (holdMs > MAX_HOLD_MS ? `longer than ${MAX_HOLD_MS} ms` : undefined);
    return { operation: operation.id, what, status, holdMs, firstMs, fault };
  }

  async #send(operation: Operation, extreme: Extreme) {
    const { caller } = extreme.draft;
    const token = this.#callers.tokenOf(caller);
    const request = this.#requestOf(operation, extreme);
    const [answer, holdMs] = await withHold(() =>
      send(this.#options.url, operation, request).catch((error: Error) => ({
        status: NO_ANSWER,
        headers: {},
        body: Buffer.from(error.message),
      })),
    );
    if (answer.status === 401 && !extreme.headers?.authorization)
      await this.#callers.renewed(caller, token);
    // Refused logins would lock the address.
    if (answer.status === 429) await this.#options.forgetTries();
    return { answer, holdMs };
  }

  #requestOf(
    operation: Operation,
    { draft, query, body, headers }: Extreme,
  ): WireRequest {
    const request = wire(
      operation,
      { ...draft, query: query ?? draft.query },
      this.#pool,
      this.#callers.tokenOf,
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

/** Counts as a failure of the server. */
const NO_ANSWER = 599;

const onBuilding = (id: string): Draft => ({
  caller: "admin",
  path: { id },
  query: {},
  body: [],
  contentType: 0,
  headers: {},
  spoils: [],
});

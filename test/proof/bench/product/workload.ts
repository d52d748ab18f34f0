/**
 * Generates the load of the product's benchmarks. It creates four buildings, each with a manager and a resident, and
 * acts as these users through the REST API.
 */
import type { Collection } from "mongodb";
import pLimit from "p-limit";
import { JOBS } from "#backbone/operations";
import { DELIVER_JOB_KIND } from "../../../../services/notifications/delivery/deliver.ts";
import { documentsName } from "../../../../services/search/generation.ts";
import { TokenRefresher } from "../lib/access-token.ts";
import { openConnections, post, type Reply, runAtSteadyRate } from "../lib/load.ts";
import type { Installation } from "./installation.ts";

const BUILDING_COUNT = 4;
const CLIENT_COUNT = 16;
const POST_COUNT = 20;
/** The number of tickets that the first resident gets at the start. All of them match the resident's search. */
export const SEARCH_HITS = 500;

const APP_PATHS = [
  "/users/me",
  "/tickets",
  "/notifications",
  "/posts",
  "/search?q=leaking",
];
const DESCRIPTION =
  "Water has been dripping under the kitchen sink since Monday evening, and the floor of the cupboard is swelling. " +
  "We have put a bucket there and empty it twice a day. Somebody is at home after four; please ring before you come.";

interface Resident {
  readonly login: TokenRefresher;
  readonly unitId: string;
}

export interface OfferResult {
  /** The milliseconds until the last response. */
  readonly tookMs: number;
  /** The duration of each request, in milliseconds. */
  readonly durations: number[];
  readonly failed: number;
  /** The number of tickets that were stored although their request has failed. */
  readonly storedAlthoughFailed: number;
  /** The milliseconds until the tickets' background work has made its last commit. */
  readonly lastEffectMs: number;
}

export class Workload {
  readonly installation: Installation;
  readonly #residents: readonly Resident[];
  #ticketCount = 0;

  private constructor(installation: Installation, residents: readonly Resident[]) {
    this.installation = installation;
    this.#residents = residents;
  }

  /** Creates the buildings, users, posts and tickets that the benchmarks start with. This also warms up the node. */
  static async create(installation: Installation): Promise<Workload> {
    const { rest } = installation;
    const admin = await rest.admin();
    const moveIn = async (n: number): Promise<Resident> => {
      const { buildingId, unitId, manager } = await rest.newBuilding(admin, `Bench${n}`);
      const person = await rest.newPerson(admin, `Benita${n}`);
      await rest.moveIn(person, manager, unitId);
      for (let index = 0; n === 0 && index < POST_COUNT; index++) {
        const news = {
          title: `Courtyard party ${index}`,
          body: `Who brings table ${index}?`,
        };
        await rest.ok(201, rest.as(manager).post("/posts", { buildingId, ...news }));
      }
      return { unitId, login: new TokenRefresher(rest, person) };
    };
    const residents = await Promise.all(Array.from(Array(BUILDING_COUNT).keys(), moveIn));
    const workload = new Workload(installation, residents);
    const reader = workload.#getResident(0);
    await pLimit(CLIENT_COUNT).map(Array(SEARCH_HITS).keys(), () =>
      workload.#reportTicket(reader),
    );
    await workload.#waitForLastEffect();
    return workload;
  }

  /**
   * Reports tickets at a steady rate, and resolves when their background work, such as indexing and e-mails, is done
   * too.
   * @returns the milliseconds until the last HTTP response, which is more than `seconds` if the machine can't keep up
   */
  async reportSteadily(perSecond: number, seconds: number): Promise<number> {
    const startedAt = Date.now();
    // On a machine that can't keep up, further tickets wait for a free client, because the gateway would reject them.
    const limit = pLimit(CLIENT_COUNT);
    await runAtSteadyRate(perSecond, seconds, () => limit(() => this.#reportTicket()));
    const tookMs = Date.now() - startedAt;
    await this.#waitForLastEffect();
    return tookMs;
  }

  /**
   * Reports `count` tickets as fast as possible. Each of the clients sends its next ticket when it has the response to
   * its previous ticket.
   * @returns the milliseconds until the tickets' background work has made its last commit
   */
  async reportBurst(count: number): Promise<number> {
    const startedAt = Date.now();
    await pLimit(CLIENT_COUNT).map(Array(count).keys(), () => this.#reportTicket());
    return (await this.#waitForLastEffect()) - startedAt;
  }

  /** Offers tickets at a steady rate that may be too high, and counts the requests that fail. None is repeated. */
  async offer(perSecond: number, seconds: number): Promise<OfferResult> {
    await openConnections(this.installation.rest.url);
    const startedAt = Date.now();
    const durations: number[] = [];
    const failedTitles: string[] = [];
    await runAtSteadyRate(perSecond, seconds, async () => {
      const sentAt = performance.now();
      const { status, body, title } = await this.#postTicket();
      durations.push(performance.now() - sentAt);
      if (status === 503) failedTitles.push(title);
      else if (status !== 201)
        throw new Error(`POST /tickets: ${status} ${JSON.stringify(body)}`);
    });
    const tookMs = Date.now() - startedAt;
    const lastEffectMs = (await this.#waitForLastEffect()) - startedAt;
    const storedAlthoughFailed = await this.#getCollection(
      "tickets",
      "tickets",
    ).countDocuments({ title: { $in: failedTitles } });
    const failed = failedTitles.length;
    return { tookMs, durations, failed, storedAlthoughFailed, lastEffectMs };
  }

  /** Sends the requests that a resident's app makes when it is opened, all at the same time. */
  async openApp(): Promise<void> {
    const { rest } = this.installation;
    const client = rest.as({ token: await this.#getResident(0).login.token() });
    const responses = await Promise.all(
      APP_PATHS.map((path) => rest.ok(200, client.get(path))),
    );
    const hits = responses.at(-1)?.body.facets.type[0]?.count ?? 0;
    if (hits < SEARCH_HITS)
      throw new Error(`The search has ${hits} hits instead of ${SEARCH_HITS}.`);
  }

  #getResident(sequence: number): Resident {
    return this.#residents[sequence % BUILDING_COUNT] as Resident;
  }

  #getCollection(service: string, name: string): Collection {
    return this.installation.database(service).collection(name);
  }

  async #postTicket(
    { login: person, unitId } = this.#getResident(this.#ticketCount),
  ): Promise<Reply & { title: string }> {
    const title = `Leaking tap ${++this.#ticketCount}`;
    const reply = await post(
      `${this.installation.rest.url}/api/v1/tickets`,
      await person.token(),
      { unitId, category: "plumbing", title, description: DESCRIPTION },
    );
    return { ...reply, title };
  }

  /** @throws Error if the request fails, also if the gateway rejects it because of overload */
  async #reportTicket(resident?: Resident): Promise<void> {
    const { status, body } = await this.#postTicket(resident);
    if (status !== 201)
      throw new Error(`POST /tickets: ${status} ${JSON.stringify(body)}`);
    // An urgent ticket triggers alerts. That extra work would make the comparison with another commit unfair, so the
    // benchmark fails.
    if (body.priority === "urgent") throw new Error("The ticket was taken for a danger.");
  }

  /**
   * Waits until the background work for all tickets is done, and returns the time of its last commit. The stored
   * results are counted, so that a pause of an overloaded machine isn't mistaken for the end.
   */
  #waitForLastEffect(): Promise<number> {
    return this.installation.waitForLastCommit(async () => {
      const [ticketCount, indexedCount, aiResultCount, dueMailJob] = await Promise.all([
        this.#getCollection("tickets", "tickets").estimatedDocumentCount(),
        this.#getCollection("search", documentsName(1)).estimatedDocumentCount(),
        this.#getCollection("ai", "results").estimatedDocumentCount(),
        this.#getCollection("notifications", JOBS).findOne({
          kind: DELIVER_JOB_KIND,
          dueAt: { $lte: new Date() },
        }),
      ]);
      // The `ai` service stores two results for each ticket, one from moderation and one from triage.
      return (
        indexedCount >= ticketCount + POST_COUNT &&
        aiResultCount >= 2 * ticketCount &&
        !dueMailJob
      );
    });
  }
}

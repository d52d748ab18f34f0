/** Four buildings with a manager and a resident each, and what these people do. It uses only the REST API. */
import pLimit from "p-limit";
import { JOBS } from "#backbone/operations";
import { DELIVER } from "../../../services/notifications/delivery/deliver.ts";
import { documentsName } from "../../../services/search/generation.ts";
import { atSteadyRate, post } from "../lib/load.ts";
import { SignedIn } from "../lib/signed-in.ts";
import type { Installation } from "./installation.ts";

const BUILDINGS = 4;
const CLIENTS = 16;
const POSTS = 20;
/** The first resident has so many tickets, which all match their search. */
export const HITS = 500;

const APP = ["/users/me", "/tickets", "/notifications", "/posts", "/search?q=leaking"];
const DESCRIPTION =
  "Water has been dripping under the kitchen sink since Monday evening, and the floor of the cupboard is swelling. " +
  "We have put a bucket there and empty it twice a day. Somebody is at home after four; please ring before you come.";

interface Resident {
  readonly person: SignedIn;
  readonly unitId: string;
}

export class Estate {
  readonly installation: Installation;
  readonly #residents: readonly Resident[];
  #tickets = 0;

  private constructor(installation: Installation, residents: readonly Resident[]) {
    this.installation = installation;
    this.#residents = residents;
  }

  /** Writing the history also warms the node up. */
  static async settle(installation: Installation): Promise<Estate> {
    const { rest } = installation;
    const admin = await rest.admin();
    const moveIn = async (n: number): Promise<Resident> => {
      const { buildingId, unitId, manager } = await rest.newBuilding(admin, `Bench${n}`);
      const person = await rest.newPerson(admin, `Benita${n}`);
      await rest.moveIn(person, manager, unitId);
      for (let at = 0; n === 0 && at < POSTS; at++) {
        const news = { title: `Courtyard party ${at}`, body: `Who brings table ${at}?` };
        await rest.ok(201, rest.as(manager).post("/posts", { buildingId, ...news }));
      }
      return { unitId, person: new SignedIn(rest, person) };
    };
    const residents = await Promise.all(Array.from(Array(BUILDINGS).keys(), moveIn));
    const estate = new Estate(installation, residents);
    const reader = estate.#resident(0);
    await pLimit(CLIENTS).map(Array(HITS).keys(), () => estate.#report(reader));
    await estate.#lastEffect();
    return estate;
  }

  /** Resolves after the last effect. @returns milliseconds until the last answer, which a slow machine gives late */
  async reportSteadily(perSecond: number, seconds: number): Promise<number> {
    const since = Date.now();
    await atSteadyRate(perSecond, seconds, () => this.#report());
    const tookMs = Date.now() - since;
    await this.#lastEffect();
    return tookMs;
  }

  /** Each client sends its next ticket when the last was answered. @returns milliseconds until the last effect */
  async reportAtOnce(count: number): Promise<number> {
    const since = Date.now();
    await pLimit(CLIENTS).map(Array(count).keys(), () => this.#report());
    return (await this.#lastEffect()) - since;
  }

  /** The first resident's app asks for its first screens, all at once. */
  async openApp(): Promise<void> {
    const { rest } = this.installation;
    const as = rest.as({ token: await this.#resident(0).person.token() });
    const answers = await Promise.all(APP.map((path) => rest.ok(200, as.get(path))));
    const hits = answers.at(-1)?.body.facets.type[0]?.count ?? 0;
    if (hits < HITS) throw new Error(`The search has ${hits} hits instead of ${HITS}.`);
  }

  #resident(turn: number): Resident {
    return this.#residents[turn % BUILDINGS] as Resident;
  }

  async #report({ person, unitId } = this.#resident(this.#tickets)): Promise<void> {
    const title = `Leaking tap ${++this.#tickets}`;
    const { status, body } = await post(
      `${this.installation.rest.url}/api/v1/tickets`,
      await person.token(),
      { unitId, category: "plumbing", title, description: DESCRIPTION },
    );
    if (status !== 201)
      throw new Error(`POST /tickets: ${status} ${JSON.stringify(body)}`);
    // Its alerts would be other work than that of the commit beside it.
    if (body.priority === "urgent") throw new Error("The ticket was taken for a danger.");
  }

  /** A pause of an overloaded machine must not pass for the end. */
  #lastEffect(): Promise<number> {
    const of = (service: string, name: string) =>
      this.installation.database(service).collection(name);
    return this.installation.lastEffect(async () => {
      const [found, judged, mail] = await Promise.all([
        of("search", documentsName(1)).estimatedDocumentCount(),
        of("ai", "results").estimatedDocumentCount(),
        of("notifications", JOBS).findOne({ kind: DELIVER, dueAt: { $lte: new Date() } }),
      ]);
      // A ticket has two results: moderation and triage.
      return found >= this.#tickets + POSTS && judged >= 2 * this.#tickets && !mail;
    });
  }
}

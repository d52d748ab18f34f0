/** The whole product in one broker, and a client that knows it by REST only. */
import type { ServiceBroker } from "moleculer";
import type { Env } from "#shared/settings/env";
import { listServiceNames } from "../../cli/supervisor/nodes.ts";
import { contracts } from "../../services/contracts.ts";
import { createWorld, type NodeOptions, urlOf, type World } from "./cluster.ts";
import { keptGround } from "./ground.ts";
import { ROOT } from "./root.ts";
import { testServers } from "./servers.ts";
import { createWhenSettled, type WhenSettled, waitFor } from "./waits.ts";

/** Every folder below `services/` that holds a service. */
export const allServices = listServiceNames(ROOT);
const schemas: NodeOptions["services"] = await Promise.all(
  allServices.map(
    async (name) => (await import(`../../services/${name}/${name}.service.ts`)).default,
  ),
);

/** A sweep of all outboxes takes about 75 requests. */
const CALM_RELAY = { RELAY_SWEEP_MS: 10_000 };

/** A world for the whole product. `overrides`: settings that differ from the defaults. */
export const createProductWorld = (
  overrides?: Partial<Env>,
  takeGround = keptGround,
): Promise<World> =>
  createWorld({ ...CALM_RELAY, ...overrides }, testServers(), takeGround);

/** Every test needs these to register people and let them move in. */
const BASE_SERVICES = ["gateway", "relay", "iam", "notifications", "residency"];

export interface ProductOptions extends Omit<NodeOptions, "contracts" | "services"> {
  /** The services to start besides the base ones. Default: all. */
  services?: readonly string[];
}

export async function startProduct(
  world: World,
  { services: names = allServices, ...options }: ProductOptions = {},
): Promise<{ broker: ServiceBroker; rest: Rest }> {
  const unknown = names.find((name) => !allServices.includes(name));
  if (unknown)
    throw new Error(`There is no service ${unknown}; use ${allServices.join(", ")}.`);
  const wanted = new Set<string | undefined>([...BASE_SERVICES, ...names]);
  const services = schemas.filter((_, index) => wanted.has(allServices[index]));
  const broker = await world.startBroker({ contracts, services, ...options });
  return { broker, rest: new Rest(urlOf(broker), undefined, world.settled) };
}

/** The smallest picture. */
export const PNG = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
  "base64",
);

// biome-ignore lint/suspicious/noExplicitAny: whatever the server said
export type Body = any;

export interface Answer {
  status: number;
  headers: Headers;
  body: Body;
}

export interface Person {
  id: string;
  email: string;
  password: string;
  token: string;
  refreshToken: string;
}

export const ADMIN = { email: "admin@example.com", password: "correct horse battery" };

/** A client of the REST API. `as(person)` calls with their token. */
export class Rest {
  readonly url: string;
  readonly token: string | undefined;
  /** Waits until the product is idle. Does nothing if it runs in other processes. */
  readonly settled: () => Promise<void>;
  readonly whenSettled: WhenSettled;
  readonly #settled: (() => Promise<void>) | undefined;
  constructor(url: string, token?: string, settled?: () => Promise<void>) {
    this.#settled = settled;
    this.settled = settled ?? (async () => {});
    this.whenSettled = createWhenSettled(settled);
    this.url = url;
    this.token = token;
  }

  as(person: { token: string }): Rest {
    return new Rest(this.url, person.token, this.#settled);
  }

  async call(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ): Promise<Answer> {
    const response = await fetch(`${this.url}/api/v1${path}`, {
      method,
      headers: {
        ...(this.token !== undefined && { authorization: `Bearer ${this.token}` }),
        ...(body !== undefined && { "content-type": "application/json" }),
        ...headers,
      },
      ...(body !== undefined && {
        body:
          typeof body === "string" || Buffer.isBuffer(body) ? body : JSON.stringify(body),
      }),
    });
    // A stream has no end to wait for.
    const isEndless = /event-stream/.test(response.headers.get("content-type") ?? "");
    if (isEndless) await response.body?.cancel();
    const text = isEndless ? "" : await response.text();
    const isJson = /json/.test(response.headers.get("content-type") ?? "");
    const parsed = text === "" ? undefined : isJson ? JSON.parse(text) : text;
    return { status: response.status, headers: response.headers, body: parsed };
  }

  get = (path: string, headers?: Record<string, string>) =>
    this.call("GET", path, undefined, headers);
  post = (path: string, body: unknown = {}, headers?: Record<string, string>) =>
    this.call("POST", path, body, headers);
  patch = (path: string, body: unknown, headers?: Record<string, string>) =>
    this.call("PATCH", path, body, headers);
  delete = (path: string) => this.call("DELETE", path);

  /** @throws Error with the whole answer when the status is another one */
  async ok(status: number, answer: Promise<Answer>): Promise<Answer> {
    const got = await answer;
    if (got.status !== status)
      throw new Error(`${got.status} instead of ${status}: ${JSON.stringify(got.body)}`);
    return got;
  }

  async login(email: string, password: string): Promise<Person> {
    const { body } = await this.ok(200, this.post("/auth/login", { email, password }));
    const { accessToken: token, refreshToken } = body;
    const me = await this.ok(200, this.as({ token }).get("/users/me"));
    return { id: me.body.id, email, password, token, refreshToken };
  }

  /** Who has an old token, or a new role, signs in anew. */
  async renew(...people: Person[]): Promise<void> {
    await Promise.all(
      people.map(async (one) =>
        Object.assign(one, await this.login(one.email, one.password)),
      ),
    );
  }

  admin = (): Promise<Person> => this.login(ADMIN.email, ADMIN.password);

  /** Registers, takes the token out of the e-mail, verifies, logs in, and waits until every service knows. */
  async newPerson(admin: { token: string }, name: string): Promise<Person> {
    const email = `${name.toLowerCase()}@example.com`;
    // Without the id that makes a name unique: its digits cost the strength check 70 ms.
    const password = `a long password of ${name.split("-")[0]}`;
    await this.ok(
      201,
      this.post("/auth/register", { email, password, displayName: name }),
    );
    await this.ok(
      200,
      this.post("/auth/verify-email", { token: await this.mailedToken(admin, email) }),
    );
    const person = await this.login(email, password);
    await this.settled();
    return person;
  }

  async mailedToken(admin: { token: string }, email: string): Promise<string> {
    const path = `/ops/deliveries?to=${encodeURIComponent(email)}`;
    // An address may have got invoices before it has a login.
    const tokenIn = ({ text }: Body): string[] =>
      /^(ey[\w-]+\.[\w-]+\.[\w-]+)$/m.exec(text)?.slice(1) ?? [];
    return waitFor<string>(
      async () =>
        (await this.ok(200, this.as(admin).get(path))).body.items.flatMap(tokenIn)[0],
      { message: `an e-mail with a token to ${email}` },
    );
  }

  /** A building with a manager of its own and one unit. */
  async newBuilding(
    admin: Person,
    name: string,
  ): Promise<{ buildingId: string; unitId: string; manager: Person }> {
    const manager = await this.newPerson(admin, `${name}-manager`);
    const building = await this.ok(
      201,
      this.as(admin).post("/buildings", {
        name,
        address: "1 Lime Street",
        timeZone: "Europe/Berlin",
        managerId: manager.id,
      }),
    );
    const buildingId = building.body.id;
    await this.ok(
      200,
      this.as(admin).post(`/users/${manager.id}/roles`, { role: "manager", buildingId }),
    );
    // The new role has ended the session.
    await this.renew(manager);
    const unit = await this.ok(
      201,
      this.as(manager).post(`/buildings/${buildingId}/units`, { name: "A1", floor: 1 }),
    );
    return { buildingId, unitId: unit.body.id, manager };
  }

  /** Claims the unit by a fresh code, and waits until that counts. */
  async moveIn(person: Person, manager: Person, unitId: string): Promise<void> {
    const { body } = await this.ok(
      201,
      this.as(manager).post(`/units/${unitId}/codes`, {}),
    );
    const claim = { unitId, relation: "tenant", code: body.code };
    const claimed = await this.ok(201, this.as(person).post("/residencies", claim));
    await this.settled();
    // If another node has handled the event, this one may still have the earlier rights in its cache.
    const isKnown = async () =>
      (await this.as(person).get(`/buildings/${claimed.body.buildingId}`)).status === 200;
    await waitFor(isKnown, { message: `${person.email} to be known as a resident` });
  }

  /** Ends whatever makes them a resident, and waits until every service knows. Rejects when nothing does. */
  async moveOut(person: Person): Promise<void> {
    const { items } = (
      await this.ok(200, this.as(person).get("/residencies?status=verified"))
    ).body;
    if (items.length === 0) throw new Error(`${person.email} lives nowhere.`);
    for (const { id } of items)
      await this.ok(200, this.as(person).post(`/residencies/${id}/end`));
    await this.settled();
  }
}

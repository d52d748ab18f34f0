/** Plays random careers in a new building, and compares after each step what everybody can read and do with the model. */
import { expect } from "@jest/globals";
import fc from "fast-check";
import { DateTime } from "luxon";
import { seedFees } from "../../../proof/world/fee-house.ts";
import type { Body, Person } from "../../../proof/world/product.ts";
import { openProduct } from "../fixtures/product.ts";
import type { Defer } from "../fixtures/set-up.ts";
import { expectRights, type House, isStaff, type Member } from "./model.ts";
import { STEPS, type Stage } from "./steps.ts";

const PEOPLE = 3;
const POST_WORD = "geraniums";

export const openCareers = (defer: Defer) =>
  openProduct(
    defer,
    { RATE_LIMIT_PER_MINUTE: 0, RATE_LIMIT_AUTH_PER_MINUTE: 0 },
    {
      services: [
        "tickets",
        "marketplace",
        "community",
        "billing",
        "booking",
        "search",
        "stream",
      ],
    },
  );

type Product = Awaited<ReturnType<typeof openCareers>>;

async function setStage({ rest, admin, broker }: Product, seed: number) {
  const numbers = fc.sample(fc.nat(), { seed, numRuns: 10_000, unbiased: true });
  let count = 0;
  /** A change of roles ends the sessions. */
  async function call(by: Person, method: string, path: string, body?: object) {
    const answer = await rest.as(by).call(method, path, body);
    if (answer.status !== 401) return answer;
    await rest.renew(by);
    return rest.as(by).call(method, path, body);
  }
  async function ask(
    by: Person,
    method: string,
    path: string,
    body?: object,
  ): Promise<Body> {
    const answer = await call(by, method, path, body);
    if (answer.status >= 300)
      throw new Error(`${method} ${path}: ${JSON.stringify(answer.body)}`);
    return answer.body;
  }
  async function newMember(): Promise<Member> {
    const name = `Pat-${seed}-${++count}`;
    return { ...(await rest.newPerson(admin, name)), name, roles: new Set() };
  }
  const home = await rest.newBuilding(admin, `House-${seed}`);
  const { buildingId, unitId: letId, manager: boss } = home;
  const building = `/buildings/${buildingId}`;
  await seedFees(rest, home, { flats: 2, months: 1 });
  const resident = await rest.newPerson(admin, `Rita-${seed}`);
  await rest.moveIn(resident, boss, letId);
  const flats = (await ask(boss, "GET", `${building}/people`)).items;
  const [sold, other] = ["W 1", "W 2"].map((name) =>
    flats.find(({ unitName }: Body) => unitName === name),
  );
  const [invoice] = (
    await ask(boss, "GET", `/invoices?buildingId=${buildingId}&unitId=${other.unitId}`)
  ).items;
  const house: House = {
    people: [],
    invitations: [],
    orders: [],
    owner: { name: "Owner 1", contactId: sold.people[0].contactId },
  };
  while (house.people.length < PEOPLE) house.people.push(await newMember());
  const stage: Stage = {
    house,
    buildingId,
    letId,
    soldId: sold.unitId,
    accountId: invoice.accountId,
    admin,
    boss,
    resident,
    ask,
    newMember,
    settled: rest.settled,
    pick: (among) => among[numbers.pop() % among.length],
    next: () => ++count,
    accepts: async (token) =>
      (await rest.post("/auth/accept-invitation", { token })).status === 200,
    loadToken: async (id) => (await broker.call("iam.invitationToken", { id })).token,
  };
  const [plan] = (await ask(boss, "GET", `${building}/charge-plans`)).items;
  const post = await ask(resident, "POST", "/posts", {
    title: "Away",
    body: `Who waters the ${POST_WORD}?`,
  });
  return { ...stage, call, invoiceId: invoice.id, planId: plan.id, postId: post.id };
}

type Scene = Awaited<ReturnType<typeof setStage>>;

/** Each right is tried by every way that leads to its content. They must all agree. */
async function tryRights(scene: Scene, one: Member) {
  const { buildingId, house, resident } = scene;
  const opens = async (path: string) =>
    (await scene.call(one, "GET", path)).status === 200;
  const read = async (path: string) =>
    JSON.stringify((await scene.call(one, "GET", path)).body);
  const agreed = (...ways: boolean[]) => (new Set(ways).size === 1 ? ways[0] : ways);
  const building = await opens(`/buildings/${buildingId}`);
  const [tickets, jobs, quotes] = await Promise.all(
    ["/tickets", "/jobs", "/quotes"].map((path) => read(`${path}?limit=100`)),
  );
  const orders = house.orders.map(async ({ ticketId, quoteId, jobId }) => ({
    ticket: agreed(
      await opens(`/tickets/${ticketId}`),
      await opens(`/tickets/${ticketId}/comments`),
      tickets.includes(ticketId),
    ),
    job: agreed(
      await opens(`/jobs/${jobId}`),
      await opens(`/quotes/${quoteId}`),
      jobs.includes(jobId),
      quotes.includes(quoteId),
    ),
    cancel: await opens(`/jobs/${jobId}/cancellation-preview`),
  }));
  return {
    building,
    post: agreed(
      await opens(`/posts/${scene.postId}`),
      (await read(`/posts?authorId=${resident.id}`)).includes(scene.postId),
      (await read(`/search?q=${POST_WORD}`)).includes(scene.postId),
    ),
    names: (await read(`/members?buildingId=${buildingId}`)).includes(resident.id),
    people: await opens(`/buildings/${buildingId}/people`),
    invoice: agreed(
      await opens(`/invoices/${scene.invoiceId}`),
      (await read("/invoices")).includes(scene.invoiceId),
    ),
    orders: await Promise.all(orders),
  };
}

/** What has been sent to somebody, and is still kept for them, must be about what they may read. */
async function checkCopies(
  { broker }: Product,
  scene: Scene,
  one: Member,
  since: string,
) {
  const rights = expectRights(scene.house, one);
  const kept = JSON.stringify(
    await broker.call("notifications.exportPerson", { userId: one.id }),
  );
  const { items } = await scene.ask(one, "GET", "/notifications?limit=100");
  const subjects = items.map(({ subject }: Body) => subject);
  const actor = await broker.call("iam.getActor", { userId: one.id });
  const streamed = JSON.stringify(
    await broker.call("stream.missed", { after: since }, { meta: { actor } }),
  );
  if (!rights.post)
    expect(subjects).not.toContainEqual(expect.objectContaining({ type: "post" }));
  for (const [at, { word, ticketId, jobId }] of scene.house.orders.entries()) {
    if (!isStaff(one)) expect(streamed).not.toContain(ticketId);
    if (!rights.orders[at].job)
      expect(subjects).not.toContainEqual({ type: "job", id: jobId });
    if (rights.orders[at].ticket) continue;
    expect(subjects).not.toContainEqual({ type: "ticket", id: ticketId });
    expect(kept).not.toContain(word);
  }
}

async function loadDebts({ ask, boss, buildingId, planId }: Scene) {
  const period = DateTime.now().plus({ months: 2 }).toFormat("yyyy-MM");
  const { charges } = await ask(
    boss,
    "GET",
    `/charge-plans/${planId}/preview?period=${period}`,
  );
  const { corrections } = await ask(
    boss,
    "GET",
    `/buildings/${buildingId}/fee-corrections`,
  );
  const { items } = await ask(
    boss,
    "GET",
    `/buildings/${buildingId}/payer-accounts?has=debt`,
  );
  return {
    charges: charges.map(({ unitName, name, amount }: Body) => [unitName, name, amount]),
    corrections,
    balances: items.map(({ id, balances }: Body) => [id, balances]).sort(),
  };
}

/** The resident writes something new, which is sent to whoever may read it now. */
async function write({
  ask,
  resident,
  boss,
  house,
  buildingId,
  next,
}: Scene): Promise<void> {
  const order = house.orders.at(-1);
  if (order && next() % 2 === 0)
    await ask(resident, "POST", `/tickets/${order.ticketId}/comments`, {
      body: `More of ${order.word}.`,
    });
  else
    await ask(boss, "POST", "/posts", {
      buildingId,
      kind: "announcement",
      title: `News ${next()}`,
      body: `Number ${next()}.`,
    });
}

/** A withdrawal's first run may ask iam or tickets before they have handled the same event. Its second run is a timer. */
const hurryWithdrawals = ({ broker: { backbone } }: Product) =>
  backbone
    .database("notifications")
    .collection("jobs")
    .updateMany({ kind: "withdraw" }, { $set: { dueAt: backbone.clock() } });

/** @returns the names of the steps that were taken */
export async function playCareers(
  product: Product,
  seed: number,
  steps: number,
): Promise<string[]> {
  const scene = await setStage(product, seed);
  const { house, settled } = scene;
  const debts = await loadDebts(scene);
  const taken: string[] = [];
  const actor = await product.broker.call("iam.getActor", { userId: scene.boss.id });
  while (taken.length < steps) {
    const all = Object.keys(STEPS);
    const untried = all.filter((one) => !taken.includes(one));
    const name = scene.pick([
      ...all,
      ...untried,
      ...untried,
      "appoint",
      "order",
      "finishJob",
    ]);
    try {
      const { position } = await product.broker.call(
        "stream.missed",
        {},
        { meta: { actor } },
      );
      if ((await STEPS[name](scene)) === false) continue;
      taken.push(name);
      await settled();
      await write(scene);
      await settled();
      await hurryWithdrawals(product);
      await settled();
      for (const one of house.people) {
        expect({ [one.name]: await tryRights(scene, one) }).toEqual({
          [one.name]: expectRights(house, one),
        });
        await checkCopies(product, scene, one, position);
      }
      // Only a sale changes who owes the next fee, and nothing changes what was owed.
      debts.charges[0][1] = house.owner.name;
      expect(await loadDebts(scene)).toEqual(debts);
    } catch (error) {
      throw new Error(
        `Seed ${seed}, at ${name} after ${taken.join(", ")}: ${error.message}`,
        { cause: error },
      );
    }
  }
  return taken;
}

/**
 * Plays random changes of roles and residencies ("careers") in a new building. After each step, it compares what each
 * person can read and do with a model.
 */
import { expect } from "@jest/globals";
import * as fc from "fast-check";
import { seedFees } from "#harness/fee-house";
import type { Body, Person } from "#harness/product";
import { toLocalDate } from "#shared/days";
import { openProduct } from "../fixtures/product.ts";
import type { Defer } from "../fixtures/set-up.ts";
import { computeExpectedRights, type House, isStaff, type Member } from "./model.ts";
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

async function createScene({ rest, admin, broker }: Product, seed: number) {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 10_000 });
  let count = 0;
  /**
   * Sends a request as `caller`. After a 401 it logs in again and retries, because a change of roles ends a user's
   * sessions.
   */
  async function call(caller: Person, method: string, path: string, body?: object) {
    const answer = await rest.as(caller).call(method, path, body);
    if (answer.status !== 401) return answer;
    await rest.renew(caller);
    return rest.as(caller).call(method, path, body);
  }
  async function ask(
    caller: Person,
    method: string,
    path: string,
    body?: object,
  ): Promise<Body> {
    const answer = await call(caller, method, path, body);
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
    pick: (choices) => choices[numbers.pop() % choices.length],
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

type Scene = Awaited<ReturnType<typeof createScene>>;

/**
 * Finds out what a member can access, by trying every route that leads to the same content. If the routes disagree, the
 * result is a list instead of a boolean, which fails the comparison.
 */
async function probeRights(scene: Scene, member: Member) {
  const { buildingId, house, resident } = scene;
  const canOpen = async (path: string) =>
    (await scene.call(member, "GET", path)).status === 200;
  const read = async (path: string) =>
    JSON.stringify((await scene.call(member, "GET", path)).body);
  const toConsensus = (...results: boolean[]) =>
    new Set(results).size === 1 ? results[0] : results;
  const building = await canOpen(`/buildings/${buildingId}`);
  const [tickets, jobs, quotes] = await Promise.all(
    ["/tickets", "/jobs", "/quotes"].map((path) => read(`${path}?limit=100`)),
  );
  const orders = house.orders.map(async ({ ticketId, quoteId, jobId }) => ({
    ticket: toConsensus(
      await canOpen(`/tickets/${ticketId}`),
      await canOpen(`/tickets/${ticketId}/comments`),
      tickets.includes(ticketId),
    ),
    job: toConsensus(
      await canOpen(`/jobs/${jobId}`),
      await canOpen(`/quotes/${quoteId}`),
      jobs.includes(jobId),
      quotes.includes(quoteId),
    ),
    cancel: await canOpen(`/jobs/${jobId}/cancellation-preview`),
  }));
  return {
    building,
    post: toConsensus(
      await canOpen(`/posts/${scene.postId}`),
      (await read(`/posts?authorId=${resident.id}`)).includes(scene.postId),
      (await read(`/search?q=${POST_WORD}`)).includes(scene.postId),
    ),
    names: (await read(`/members?buildingId=${buildingId}`)).includes(resident.id),
    people: await canOpen(`/buildings/${buildingId}/people`),
    invoice: toConsensus(
      await canOpen(`/invoices/${scene.invoiceId}`),
      (await read("/invoices")).includes(scene.invoiceId),
    ),
    orders: await Promise.all(orders),
  };
}

/** Checks that a member's stored notifications and streamed events reveal nothing that the member may not read. */
async function checkSentCopies(
  { broker }: Product,
  scene: Scene,
  member: Member,
  since: string,
) {
  const rights = computeExpectedRights(scene.house, member);
  const exportedNotifications = JSON.stringify(
    await broker.call("notifications.exportPerson", { userId: member.id }),
  );
  const { items } = await scene.ask(member, "GET", "/notifications?limit=100");
  const subjects = items.map(({ subject }: Body) => subject);
  const actor = await broker.call("iam.getActor", { userId: member.id });
  const streamed = JSON.stringify(
    await broker.call("stream.missed", { after: since }, { meta: { actor } }),
  );
  if (!rights.post)
    expect(subjects).not.toContainEqual(expect.objectContaining({ type: "post" }));
  for (const [index, { word, ticketId, jobId }] of scene.house.orders.entries()) {
    if (!isStaff(member)) expect(streamed).not.toContain(ticketId);
    if (!rights.orders[index].job)
      expect(subjects).not.toContainEqual({ type: "job", id: jobId });
    if (rights.orders[index].ticket) continue;
    expect(subjects).not.toContainEqual({ type: "ticket", id: ticketId });
    expect(exportedNotifications).not.toContain(word);
  }
}

async function loadDebts({ ask, boss, buildingId, planId }: Scene) {
  const period = toLocalDate(Date.now(), "UTC")
    .toPlainYearMonth()
    .add({ months: 2 })
    .toString();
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

/** Adds a ticket comment or an announcement, so that the product notifies everybody who may currently read it. */
async function postNewContent({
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

/**
 * Makes the jobs that withdraw notifications due now. Their first run may query iam or tickets before those have
 * handled the same event, so only their delayed second run is reliable.
 */
const makeWithdrawalsDue = ({ broker: { backbone } }: Product) =>
  backbone
    .database("notifications")
    .collection("jobs")
    .updateMany({ kind: "withdraw" }, { $set: { dueAt: backbone.clock() } });

/**
 * Plays `steps` random steps, and checks all rights and debts after each.
 * @returns the names of the steps that were taken
 */
export async function playCareers(
  product: Product,
  seed: number,
  steps: number,
): Promise<string[]> {
  // The administrator is shared by all seeds, which together can take longer than an access token lasts.
  await product.rest.renew(product.admin);
  const scene = await createScene(product, seed);
  const { house, settled } = scene;
  const debts = await loadDebts(scene);
  const takenSteps: string[] = [];
  const actor = await product.broker.call("iam.getActor", { userId: scene.boss.id });
  while (takenSteps.length < steps) {
    const stepNames = Object.keys(STEPS);
    const untried = stepNames.filter((stepName) => !takenSteps.includes(stepName));
    const name = scene.pick([
      ...stepNames,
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
      takenSteps.push(name);
      await settled();
      await postNewContent(scene);
      await settled();
      await makeWithdrawalsDue(product);
      await settled();
      for (const member of house.people) {
        expect({ [member.name]: await probeRights(scene, member) }).toEqual({
          [member.name]: computeExpectedRights(house, member),
        });
        await checkSentCopies(product, scene, member, position);
      }
      // Only a sale may change who is charged the next fee, and no step may change existing debts.
      debts.charges[0][1] = house.owner.name;
      expect(await loadDebts(scene)).toEqual(debts);
    } catch (error) {
      throw new Error(
        `Seed ${seed}, at ${name} after ${takenSteps.join(", ")}: ${error.message}`,
        { cause: error },
      );
    }
  }
  return takenSteps;
}

/** A building with a room and two providers for each refund percentage, in which histories of payments are played. */
import { buildOfferLines, buildWorkSlot, WINDOW_CLEANING } from "#harness/market";
import { CARD } from "#harness/paying";
import { setUpMarketplace } from "../fixtures/marketplace.ts";
import { waitUntilCalm } from "../fixtures/payment-steps.ts";

const PERCENTAGES = [100, 50, 0];

export async function setUpMoneyHouse() {
  const { clock, till, rest, market, admin, buildingId, manager, olga, bob, pat } =
    await setUpMarketplace(["billing", "booking", "marketplace", "ops"]);
  const { broker, sandbox } = till;
  const calm = () => waitUntilCalm(till);

  /** Sends a request, and returns its body. Returns undefined if the product rejects it. */
  async function attempt(who, method: string, path: string, body?: object) {
    const response = await rest.as(who).call(method, path, body);
    if (response.status >= 500 || response.status === 401 || response.status === 429)
      throw new Error(`${method} ${path}: ${JSON.stringify(response.body)}`);
    return response.status < 300 ? response.body : undefined;
  }
  const create = (who, path: string, body = {}) =>
    market.ok(201, rest.as(who).post(path, body));
  const submit = (url: string, fields) =>
    fetch(url, { method: "POST", body: new URLSearchParams(fields), redirect: "manual" });

  await market.ok(
    200,
    rest
      .as(manager)
      .patch(`/buildings/${buildingId}/billing`, { iban: "DE89370400440532013000" }),
  );
  await market.provider(bob, manager, buildingId);
  const onboarding = await attempt(bob, "POST", "/connected-account/onboarding", {
    returnUrl: "https://example.com/back",
  });
  await submit(onboarding.url, { do: "submit" });
  // Disputes and their fees can use up the balance, and the sandbox would then reject transfers that the model expects.
  sandbox.book.funds.move({ kind: "other", amount: 10_000_000, currency: "EUR" });
  const firms = { bank: pat, stripe: bob };
  const [rooms, listings] = [{}, {}];
  for (const percent of PERCENTAGES) {
    const cancellation = [{ hoursBefore: 1, refundPercent: percent }];
    rooms[percent] = await create(manager, `/buildings/${buildingId}/resources`, {
      name: `Room ${percent}`,
      kind: "room",
      unit: "hour",
      price: 1_200,
      slotMinutes: 5,
      maxSlots: 24,
      daysAhead: 365,
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
      cancellation,
    });
    for (const [way, firm] of Object.entries(firms))
      listings[`${way}/${percent}`] = await create(firm, "/listings", {
        ...WINDOW_CLEANING,
        cancellation,
      });
  }
  for (const firm of Object.values(firms))
    await attempt(firm, "PUT", "/payout-account", {
      holder: "A firm",
      iban: "DE02120300000000202051",
    });
  await calm();

  let hours = 72;
  /** Books the room or orders the job that the head of a history names. */
  async function order(kind: string, percent: string, way: string) {
    hours += 2;
    const time = buildWorkSlot(new Date(clock().setUTCMinutes(0, 0, 0)), hours, 1);
    if (kind === "booking") {
      const { id } = await create(olga, "/bookings", {
        resourceId: rooms[percent].id,
        ...time,
      });
      return { id, subjectId: id, paid: 1_200 };
    }
    if (kind === "account") return orderOnAccount(listings[`${way}/${percent}`], time);
    const quote = await market.offered(
      olga,
      firms[way],
      listings[`${way}/${percent}`],
      time,
      9_000,
    );
    const { jobId } = await market.ok(200, market.accept(olga, quote));
    return {
      id: jobId,
      subjectId: quote.id,
      paid: 9_000,
      firm: firms[way],
      customer: olga,
      judge: manager,
    };
  }
  /** No payout or refund can have the price of 7000, so that a statement's debit is never mistaken for one. */
  async function orderOnAccount(listing, time) {
    const { id } = await market.ok(201, market.request(manager, listing, { buildingId }));
    await attempt(pat, "POST", `/quotes/${id}/offers`, {
      lines: buildOfferLines(7_000),
      ...time,
    });
    const { jobId } = await attempt(manager, "POST", `/quotes/${id}/accept`, {
      offerVersion: 1,
      onAccount: true,
    });
    return {
      id: jobId,
      subjectId: id,
      paid: 7_000,
      firm: pat,
      customer: manager,
      judge: admin,
      onAccount: true,
    };
  }

  let pause: object | undefined;
  return {
    clock,
    admin,
    manager,
    olga,
    buildingId,
    sandbox,
    calm,
    attempt,
    order,
    billing: (name: string) => broker.backbone.database("billing").collection(name),
    /** Moves the start of a job into the past, because moving the clock would start the other jobs too. */
    begin: ({ id }) =>
      broker.backbone
        .database("marketplace")
        .collection("work")
        .updateOne({ _id: id }, { $set: { from: clock() } }),
    pay: (subjectId: string, card: string) =>
      till.payFor(olga, subjectId, card === "good" ? CARD.good : CARD.keepsRefunds),
    findRemote: ({ paymentId }) =>
      sandbox.book.all.find(({ reference }) => reference === paymentId),
    /** Presses a button of the payment provider's dashboard, and returns whether it has worked. */
    async press(history, button: string, amount = 0) {
      const fields = { id: this.findRemote(history).id, do: button, amount };
      return (await submit(`${sandbox.url}/dashboard`, fields)).status < 400;
    },
    async list(path: string, who = admin) {
      const items = [];
      for (let cursor = ""; cursor !== null;) {
        const page = await attempt(
          who,
          "GET",
          `${path}&limit=100${cursor && `&cursor=${cursor}`}`,
        );
        items.push(...page.items);
        cursor = page.nextCursor;
      }
      return items;
    },
    async passMinutes(minutes: number) {
      clock.jump(minutes * 60_000);
      await rest.renew(admin, manager, olga, bob, pat);
      await calm();
    },
    /** Pauses billing's consumer ("late"), the job `send-refund` ("wait"), or nothing (""). */
    async setMode(mode: string) {
      const steer = (verb) =>
        broker.call(`relay.${verb}`, pause, { meta: { $operator: "operator" } });
      if (pause) await steer("resume");
      pause = mode
        ? {
            service: "billing",
            reason: "A faulty release.",
            ...(mode === "wait" && { kind: "send-refund" }),
          }
        : undefined;
      if (pause) await steer("pause");
      await broker.backbone.pauses.refresh();
      await calm();
    },
  };
}

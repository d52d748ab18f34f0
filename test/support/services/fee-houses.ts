/**
 * Sets up billing together with the real residency service, to test fees that depend on the records of flats and
 * owners.
 */
import schema from "../../../services/residency/residency.service.ts";
import { newActor, newUser } from "./actors.ts";
import { setUpBilling } from "./billing.ts";
import { setUpService } from "./service.ts";

const FORWARDED_ACTIONS = [
  "occupancy",
  "listedAddresses",
  "listedAs",
  "listLogins",
  "everResident",
];
const FORWARDED_EVENTS = [
  "contact_list.updated",
  "resident.unverified",
  "resident.verified",
];
const ELM = { name: "Elm", address: "1 Elm Street", timeZone: "Europe/Berlin" };
export const IBAN = "DE89370400440532013000";

export async function setUpBillingWithResidency() {
  const billing = await setUpBilling();
  const { users, clock } = billing;
  const residency = await setUpService(schema, {
    clock,
    answers: {
      "iam.userExists": billing.answers["iam.userExists"],
      "iam.verifiedAccounts": { accounts: [] },
      "tickets.list": { items: [], nextCursor: null },
      "tickets.totals": {
        total: 0,
        overdue: 0,
        breached: 0,
        unassigned: 0,
        byStatus: {},
        byPriority: {},
        byCategory: {},
      },
      "iam.people": ({ userIds }) => ({
        people: userIds.flatMap((userId) =>
          users.has(userId) ? { userId, phone: null, ...users.get(userId) } : [],
        ),
      }),
    },
  });
  for (const name of FORWARDED_ACTIONS)
    billing.answers[`residency.${name}`] = (params) =>
      residency.broker.call(`residency.${name}`, params);

  let forwardedCount = 0;
  /** Returns a function that calls residency as `actor`, and then delivers the resulting events to billing. */
  const callResidencyAs = (actor) => async (action, params) => {
    const answer = await residency.as(actor)(`residency.${action}`, params);
    const rows = await residency.db
      .collection("outbox")
      .find({ eventType: { $in: FORWARDED_EVENTS } })
      .sort({ arrived: 1, _id: 1 })
      .skip(forwardedCount)
      .toArray();
    forwardedCount += rows.length;
    for (const { eventType, body } of rows)
      await billing.deliver(eventType, JSON.parse(body).payload);
    return answer;
  };
  const admin = newActor("admin");
  users.set(admin.userId, { displayName: "Admin", email: null });
  const records = callResidencyAs(admin);
  const bill = (action, params) => billing.as(admin)(`billing.${action}`, params);

  /** Creates a building with a monthly fee of €310 for each flat's owner. `fee` overrides the plan's fields. */
  async function openHouse(fee = {}) {
    const { id } = await records("createBuilding", ELM);
    await bill("updateBillingSettings", {
      id,
      currency: "EUR",
      country: "DE",
      iban: IBAN,
    });
    const { id: planId, payer } = await bill("createPlan", {
      id,
      name: "Fee",
      basis: "unit",
      amount: 31_000,
      interval: "month",
      from: "2020-01-01",
      ...fee,
    });
    const list = (unitId, person) =>
      records("createContact", { id: unitId, relation: payer, ...person });
    const draft = (period) => bill("createRun", { id: planId, period });
    const invoices = async () =>
      (await bill("listInvoices", { buildingId: id, kind: "invoice", limit: 100 })).items
        .filter(({ status }) => status !== "void")
        .toReversed();
    const accounts = async () =>
      (await bill("listPayerAccounts", { id })).items.toReversed();
    const corrections = async (overrides = {}) =>
      (await bill("listFeeCorrections", { id, ...overrides })).corrections;
    const correct = (overrides = {}) => bill("correctFees", { id, ...overrides });
    return {
      id,
      planId,
      list,
      draft,
      invoices,
      accounts,
      /**
       * Adds a flat, and optionally its first payer.
       * @returns the flat's `unitId`, and the payer's `contactId`
       */
      async addFlat(name, person, overrides = {}) {
        const { id: unitId } = await records("createUnit", { id, name, ...overrides });
        return { unitId, contactId: person && (await list(unitId, person)).id };
      },
      charge: async (period) => bill("issueRun", { id: (await draft(period)).id }),
      preview: (period) => bill("previewPlan", { id: planId, period }),
      corrections,
      correct,
      /** Applies the corrections, and answers for each credit note with its discount, by default the whole note. */
      async answer(getDiscount = (note) => note.amount, overrides = {}) {
        const discounts = (await corrections(overrides))
          .flatMap(({ notes = [] }) => notes)
          .map((note) => `${note.id}:${getDiscount(note)}`);
        return correct({ ...overrides, discounts });
      },
      /** Returns the name and balance of each payer account, such as "Ann 31000". */
      balances: async () =>
        (await accounts())
          .map(({ name, balances }) => `${name} ${balances[0]?.balance ?? 0}`)
          .sort(),
    };
  }

  return {
    billing,
    residency,
    records,
    bill,
    openHouse,
    /**
     * Creates a user account that joins a flat with a code.
     * @returns the new residency
     */
    async join(unitId, displayName, { email = null, relation = "owner" } = {}) {
      const user = newUser();
      users.set(user.userId, { displayName, email });
      const { code } = await records("createCode", { id: unitId, relation });
      const claim = await callResidencyAs(user)("claim", { unitId, code, relation });
      // While a listed person is about to leave, a code only makes a claim.
      return claim.status === "pending"
        ? records("verifyResidency", { id: claim.id })
        : claim;
    },
    /** Advances the clock to noon of `day`, unless that time has passed. */
    travelTo: (day) =>
      clock.advance(Math.max(0, Date.parse(`${day}T12:00Z`) - clock().getTime())),
  };
}

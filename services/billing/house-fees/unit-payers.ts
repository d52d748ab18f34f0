/** Who pays for one unit: its owners and tenants on record, those on its invoices, or those that a manager has entered. Pure. */
import { nameKey } from "#shared/text/name-key";
import { dayBefore, type Span, without } from "./calendar.ts";
import type { Entered } from "./entered-holders.ts";
import { type Holder, holdersOf, jointWith, type Occupant, toPayer } from "./holders.ts";
import { findCharged, listNames } from "./identity.ts";
import type { PastDebt } from "./past-debts.ts";
import type { PlanDoc } from "./plan.ts";
import type { UnitFacts } from "./unit-history.ts";

type Relation = PlanDoc["payer"];
export const RELATIONS: readonly Relation[] = ["owner", "tenant"];

export interface UnitRecords {
  people: readonly Occupant[];
  entered: readonly Entered[] | undefined;
  /** Absent while it is in use. */
  removedAt: string | undefined;
  timeZone: string;
  /** Whom the building's plans charge. */
  planned: ReadonlySet<Relation>;
  /** Adds a person's accounts. @param people all of the unit with their relation */
  identify(holder: Holder, people: readonly Holder[]): Holder;
}

export interface Payers {
  holders: Holder[];
  joint: Holder[];
}

const EVER: Span = { from: "0001-01-01", to: "9999-12-31" };

const toHolder = (one: Occupant): Holder => ({ ...toPayer(one), from: null, to: null });

function listOnRecord(
  { people, timeZone, identify }: UnitRecords,
  relation: Relation,
  fees: readonly PastDebt[] = [],
  debts: readonly PastDebt[] = [],
): Payers {
  const all = people.filter((one) => one.relation === relation).map(toHolder);
  const paying = holdersOf(people, relation, timeZone, (one, isAnyDebt) => {
    if (fees.length === 0) return undefined;
    const { accountIds = [] } = identify(toHolder(one), all);
    const fee = (isAnyDebt ? debts : fees).find(({ accountId }) =>
      accountIds.includes(accountId),
    );
    // An opening balance precedes the fees of its day, whenever it was entered.
    return fee && { from: fee.days.from, at: fee.payer ? fee.at : "" };
  });
  return {
    holders: paying.map((one) => identify(one, all)),
    joint: jointWith(paying, people, relation, timeZone).map((one) => identify(one, all)),
  };
}

const mayOverlap = (a: Occupant, b: Occupant): boolean =>
  (a.from ?? "") <= (b.to ?? EVER.to) && (b.from ?? "") <= (a.to ?? EVER.to);

/** Whether `findPayers` can come to another result with the unit's past debts than without them. */
export function needsPastDebts(unit: UnitRecords): boolean {
  const { people, entered = [], removedAt, planned } = unit;
  const hasAccount = ({ accountIds = [] }: Holder): boolean => accountIds.length > 0;
  function isOrderInDoubt(relation: Relation): boolean {
    const all = people.filter((one) => one.relation === relation);
    if (!all.some((a) => all.some((b) => a !== b && mayOverlap(a, b)))) return false;
    const { holders, joint } = listOnRecord(unit, relation);
    return [...holders, ...joint].slice(1).some(hasAccount);
  }
  return (
    removedAt !== undefined ||
    (planned.size > 1 && entered.some(({ relation }) => !relation)) ||
    people.some(({ predecessors }) => predecessors) ||
    RELATIONS.some(isOrderInDoubt)
  );
}

/** Another name with a later first day is a sale if a manager has said so, or if earlier days were charged. Otherwise it has corrected the same person. */
function separateSellers(
  { predecessors = [], ...person }: Occupant,
  wasCharged: (seller: Occupant, before: string, at: string) => boolean,
): Occupant[] {
  const last = predecessors.at(-1);
  if (!last) return [person];
  const { replacedAt, replacedFrom, isConfirmed, ...record } = last;
  const lastDay = dayBefore(person.from ?? replacedFrom);
  const seller: Occupant = {
    unitId: person.unitId,
    userId: null,
    since: person.since,
    until: null,
    ...record,
    to: record.to !== null && record.to < lastDay ? record.to : lastDay,
    predecessors: predecessors.slice(0, -1),
  };
  if (isConfirmed || wasCharged(seller, replacedFrom, replacedAt))
    return [...separateSellers(seller, wasCharged), person];
  const knownAs = [...listNames(toHolder(seller)), ...(person.knownAs ?? [])];
  const { formerUserId, predecessors: earlier = [] } = seller;
  return separateSellers(
    { ...(formerUserId && { formerUserId }), ...person, knownAs, predecessors: earlier },
    wasCharged,
  );
}

/**
 * Releases up to 1.2.0 deleted the people of a removed unit, but its invoices name them. The last owner stays to its end,
 * and so does a tenant who was charged for the last period before the removal.
 */
function listInvoiced(
  { holders, joint }: Payers,
  fees: readonly PastDebt[],
  removedAt: string,
): Holder[] {
  const stays: { fee: PastDebt; days: Span }[] = [];
  for (const fee of fees) {
    const last = stays.at(-1);
    if (last?.fee.accountId !== fee.accountId) stays.push({ fee, days: { ...fee.days } });
    else if (fee.days.to > last.days.to)
      Object.assign(last, { fee, days: { ...last.days, to: fee.days.to } });
  }
  const taken = holders.map(({ from, to }) => ({
    from: from ?? EVER.from,
    to: to ?? EVER.to,
  }));
  return stays.flatMap(({ fee, days }, at) => {
    const { payerId, accountId, buyer, payer, followedAt = removedAt } = fee;
    if (findCharged(fee, [...holders, ...joint]).length > 0) return [];
    const lasts =
      at === stays.length - 1 && (payer === "owner" || followedAt >= removedAt);
    const free = without(lasts ? { ...days, to: EVER.to } : days, taken);
    taken.push(...free);
    return free.map(({ from, to }) => ({
      payerId,
      name: buyer.name,
      address: null,
      accountIds: [accountId],
      from,
      to: to === EVER.to ? null : to,
    }));
  });
}

const isSamePerson = (a: Holder, b: Holder): boolean =>
  (a.payerId !== null && a.payerId === b.payerId) ||
  listNames(a).some((name) => listNames(b).map(nameKey).includes(nameKey(name)));

/** @returns why an entered payer may not be charged the fees that the manager has in mind */
export function warnOfRelation(
  holder: Entered,
  { people, planned }: Pick<UnitRecords, "people" | "planned">,
): { code: string; message: string } | undefined {
  const { relation } = holder;
  if (relation && planned.size > 0 && !planned.has(relation))
    return {
      code: "RELATION_UNCHARGED",
      message: `says whose fees this payer pays, and no plan charges the ${relation}`,
    };
  // A tenant would stop paying the owner's fees as soon as the building gets a plan for tenants.
  const isInDoubt = planned.has("tenant")
    ? planned.has("owner")
    : people.some(
        (one) => one.relation === "tenant" && isSamePerson(toHolder(one), holder),
      );
  if (relation || !isInDoubt) return undefined;
  return {
    code: "RELATION_ASSUMED",
    message:
      "is missing. With plans for owners and for tenants, the unit's tenant pays only the tenant's fees, and its owner only the owner's. Send owner or tenant to say whose fees this payer pays",
  };
}

export function findPayers(
  records: UnitRecords,
  debts: readonly PastDebt[],
): Record<Relation, Payers & Pick<UnitFacts, "owners">> {
  const { entered = [], removedAt, planned, identify } = records;
  const until = removedAt ?? EVER.to;
  const people = records.people.flatMap((one) =>
    separateSellers(one, (seller, day, time) => {
      const { accountIds = [] } = identify(toHolder(seller), []);
      return debts.some(
        ({ accountId, days, at }) =>
          accountIds.includes(accountId) && days.from < day && at <= time,
      );
    }),
  );
  /** Those that stood when the unit was removed, since a later correction may have gone by the wrong payers. */
  const listFees = (relation: Relation): PastDebt[] =>
    debts.filter(
      ({ payer, at, voidAt = until }) =>
        payer === relation && at <= until && voidAt >= until,
    );
  function listOwn(relation: Relation): Payers {
    const fees = listFees(relation);
    const owed = debts.filter(({ payer = relation }) => payer === relation);
    const own = listOnRecord({ ...records, people }, relation, fees, owed);
    if (removedAt) own.holders.push(...listInvoiced(own, fees, removedAt));
    return own;
  }
  const own = { owner: listOwn("owner"), tenant: listOwn("tenant") };
  if (!records.entered)
    return { ...own, tenant: { ...own.tenant, owners: own.owner.holders } };

  const all = entered.map((one) => ({ ...one, ...identify(one, entered) }));
  const unsaid = all.filter(({ relation }) => !relation);
  const areAmong = ({ holders, joint }: Payers): boolean =>
    [...holders, ...joint].some((a) => unsaid.some((b) => isSamePerson(a, b)));
  /** Entered payers without a relation are what the unit knows them as, or else its owners. Strangers also rent it if nobody else does. */
  function choose(relation: Relation, other: Relation): Payers {
    const isTheirs =
      !planned.has(other) ||
      areAmong(own[relation]) ||
      listFees(relation).some((fee) => findCharged(fee, unsaid).length > 0) ||
      (!areAmong(own[other]) &&
        (relation === "owner" || own.tenant.holders.length === 0));
    const holders = all.filter(
      (one) => (one.relation ?? (isTheirs && relation)) === relation,
    );
    // They have no days in this relation, so an invoice that says otherwise is wrong.
    const others = all
      .filter((one) => !holders.includes(one))
      .map((one) => ({ ...one, from: EVER.from, to: EVER.from }));
    const payers =
      holders.length > 0 || all.length === 0 ? { holders, joint: [] } : own[relation];
    return { holders: payers.holders, joint: [...payers.joint, ...others] };
  }
  const owners = [...own.owner.holders, ...all.filter((one) => one.relation === "owner")];
  return {
    owner: choose("owner", "tenant"),
    tenant: { ...choose("tenant", "owner"), owners },
  };
}

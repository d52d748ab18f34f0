/**
 * Determines who pays for one unit. The payers come from the unit's recorded owners and tenants, from its past
 * invoices, or from a list that a manager has entered. Pure.
 */
import { nameKey } from "#shared/text/name-key";
import { dayBefore, type Span, subtractSpans } from "./calendar.ts";
import type { EnteredHolder } from "./entered-holders.ts";
import {
  computeHolders,
  type Holder,
  listJointHolders,
  type Occupant,
  toPayer,
} from "./holders.ts";
import { findChargedHolders, listNames } from "./identity.ts";
import type { PastDebt } from "./past-debts.ts";
import type { PlanDoc } from "./plan.ts";
import type { UnitFacts } from "./unit-history.ts";

type Relation = PlanDoc["payer"];
export const RELATIONS: readonly Relation[] = ["owner", "tenant"];

export interface UnitRecords {
  people: readonly Occupant[];
  enteredHolders: readonly EnteredHolder[] | undefined;
  /** When the unit was removed, or undefined while it is in use. */
  removedAt: string | undefined;
  timeZone: string;
  /** Whether the building's plans charge owners, tenants or both. */
  chargedRelations: ReadonlySet<Relation>;
  /**
   * Returns the holder with the ids of their payer accounts.
   * @param people all people of the unit who have the same relation (owner or tenant) as the holder
   */
  withAccountIds(holder: Holder, people: readonly Holder[]): Holder;
}

export interface Payers {
  holders: Holder[];
  joint: Holder[];
}

const ALL_TIME: Span = { from: "0001-01-01", to: "9999-12-31" };

const toHolder = (occupant: Occupant): Holder => ({
  ...toPayer(occupant),
  from: null,
  to: null,
});

function listRecordedPayers(
  { people, timeZone, withAccountIds }: UnitRecords,
  relation: Relation,
  fees: readonly PastDebt[] = [],
  debts: readonly PastDebt[] = [],
): Payers {
  const candidates = people
    .filter((occupant) => occupant.relation === relation)
    .map(toHolder);
  const payingHolders = computeHolders(
    people,
    relation,
    timeZone,
    (occupant, isAnyDebt) => {
      if (fees.length === 0) return undefined;
      const { accountIds = [] } = withAccountIds(toHolder(occupant), candidates);
      const fee = (isAnyDebt ? debts : fees).find(({ accountId }) =>
        accountIds.includes(accountId),
      );
      // A debt that is no fee, such as an opening balance, gets an empty timestamp, so that it sorts before the fees of
      // the same day.
      return fee && { from: fee.days.from, recordedAt: fee.payer ? fee.recordedAt : "" };
    },
  );
  return {
    holders: payingHolders.map((holder) => withAccountIds(holder, candidates)),
    joint: listJointHolders(payingHolders, people, relation, timeZone).map((holder) =>
      withAccountIds(holder, candidates),
    ),
  };
}

const mayOverlap = (a: Occupant, b: Occupant): boolean =>
  (a.from ?? "") <= (b.to ?? ALL_TIME.to) && (b.from ?? "") <= (a.to ?? ALL_TIME.to);

/** Returns whether the unit's past debts can change the result of `determinePayers`, and so must be loaded. */
export function needsPastDebts(unit: UnitRecords): boolean {
  const { people, enteredHolders = [], removedAt, chargedRelations } = unit;
  const hasAccount = ({ accountIds = [] }: Holder): boolean => accountIds.length > 0;
  function isOrderInDoubt(relation: Relation): boolean {
    const occupants = people.filter((occupant) => occupant.relation === relation);
    if (!occupants.some((a) => occupants.some((b) => a !== b && mayOverlap(a, b))))
      return false;
    const { holders, joint } = listRecordedPayers(unit, relation);
    return [...holders, ...joint].slice(1).some(hasAccount);
  }
  return (
    removedAt !== undefined ||
    (chargedRelations.size > 1 && enteredHolders.some(({ relation }) => !relation)) ||
    people.some(({ predecessors }) => predecessors) ||
    RELATIONS.some(isOrderInDoubt)
  );
}

/**
 * Splits a contact that was overwritten with a new name and a later first day into the seller and the buyer. The change
 * counts as a sale if a manager has said so, or if the old name was charged for earlier days. Otherwise it counts as a
 * corrected name of the same person.
 */
function separateSellers(
  { predecessors = [], ...person }: Occupant,
  wasCharged: (seller: Occupant, before: string, replacedAt: string) => boolean,
): Occupant[] {
  const predecessor = predecessors.at(-1);
  if (!predecessor) return [person];
  const { replacedAt, replacedFrom, isConfirmed, ...record } = predecessor;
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
  const { formerUserId, predecessors: earlierPredecessors = [] } = seller;
  return separateSellers(
    {
      ...(formerUserId && { formerUserId }),
      ...person,
      knownAs,
      predecessors: earlierPredecessors,
    },
    wasCharged,
  );
}

/**
 * Reconstructs the payers of a removed unit from its invoices, because releases up to 1.2.0 deleted the people of a
 * removed unit. The last owner gets no last day, so they pay until the unit's removal. The same applies to a tenant who
 * was charged for the last period before the removal.
 */
function listHoldersFromInvoices(
  { holders, joint }: Payers,
  fees: readonly PastDebt[],
  removedAt: string,
): Holder[] {
  const stays: { fee: PastDebt; days: Span }[] = [];
  for (const fee of fees) {
    const lastStay = stays.at(-1);
    if (lastStay?.fee.accountId !== fee.accountId)
      stays.push({ fee, days: { ...fee.days } });
    else if (fee.days.to > lastStay.days.to)
      Object.assign(lastStay, { fee, days: { ...lastStay.days, to: fee.days.to } });
  }
  const assignedDays = holders.map(({ from, to }) => ({
    from: from ?? ALL_TIME.from,
    to: to ?? ALL_TIME.to,
  }));
  return stays.flatMap(({ fee, days }, index) => {
    const { payerId, accountId, buyer, payer, nextChargeAt = removedAt } = fee;
    if (findChargedHolders(fee, [...holders, ...joint]).length > 0) return [];
    const isOpenEnded =
      index === stays.length - 1 && (payer === "owner" || nextChargeAt >= removedAt);
    const unassignedDays = subtractSpans(
      isOpenEnded ? { ...days, to: ALL_TIME.to } : days,
      assignedDays,
    );
    assignedDays.push(...unassignedDays);
    return unassignedDays.map(({ from, to }) => ({
      payerId,
      name: buyer.name,
      address: null,
      accountIds: [accountId],
      from,
      to: to === ALL_TIME.to ? null : to,
    }));
  });
}

const isSamePerson = (a: Holder, b: Holder): boolean =>
  (a.payerId !== null && a.payerId === b.payerId) ||
  listNames(a).some((name) => listNames(b).map(nameKey).includes(nameKey(name)));

/** Returns a warning if a payer whom a manager has entered might not be charged the fees that the manager intends. */
export function findRelationWarning(
  holder: EnteredHolder,
  { people, chargedRelations }: Pick<UnitRecords, "people" | "chargedRelations">,
): { code: string; message: string } | undefined {
  const { relation } = holder;
  if (relation && chargedRelations.size > 0 && !chargedRelations.has(relation))
    return {
      code: "RELATION_UNCHARGED",
      message: `says whose fees this payer pays, and no plan charges the ${relation}`,
    };
  // Also warns about a tenant while no plan charges tenants, because they would stop paying the owner's fees as soon as
  // such a plan is added.
  const isInDoubt = chargedRelations.has("tenant")
    ? chargedRelations.has("owner")
    : people.some(
        (occupant) =>
          occupant.relation === "tenant" && isSamePerson(toHolder(occupant), holder),
      );
  if (relation || !isInDoubt) return undefined;
  return {
    code: "RELATION_ASSUMED",
    message:
      "is missing. With plans for owners and for tenants, the unit's tenant pays only the tenant's fees, and its owner only the owner's. Send owner or tenant to say whose fees this payer pays",
  };
}

/** Returns who pays the unit's fees in plans for owners, and who pays them in plans for tenants. */
export function determinePayers(
  records: UnitRecords,
  debts: readonly PastDebt[],
): Record<Relation, Payers & Pick<UnitFacts, "owners">> {
  const { enteredHolders = [], removedAt, chargedRelations, withAccountIds } = records;
  const until = removedAt ?? ALL_TIME.to;
  const people = records.people.flatMap((occupant) =>
    separateSellers(occupant, (seller, day, time) => {
      const { accountIds = [] } = withAccountIds(toHolder(seller), []);
      return debts.some(
        ({ accountId, days, recordedAt }) =>
          accountIds.includes(accountId) && days.from < day && recordedAt <= time,
      );
    }),
  );
  /**
   * Returns the fees that are not cancelled. For a removed unit, it returns the fees that were valid at the time of the
   * removal, because a later correction may have used the wrong payers.
   */
  const listFees = (relation: Relation): PastDebt[] =>
    debts.filter(
      ({ payer, recordedAt, voidAt = until }) =>
        payer === relation && recordedAt <= until && voidAt >= until,
    );
  function listDefaultPayers(relation: Relation): Payers {
    const fees = listFees(relation);
    const relationDebts = debts.filter(({ payer = relation }) => payer === relation);
    const payers = listRecordedPayers(
      { ...records, people },
      relation,
      fees,
      relationDebts,
    );
    if (removedAt)
      payers.holders.push(...listHoldersFromInvoices(payers, fees, removedAt));
    return payers;
  }
  const defaultPayers = {
    owner: listDefaultPayers("owner"),
    tenant: listDefaultPayers("tenant"),
  };
  if (!records.enteredHolders)
    return {
      ...defaultPayers,
      tenant: { ...defaultPayers.tenant, owners: defaultPayers.owner.holders },
    };

  const manualPayers = enteredHolders.map((holder) => ({
    ...holder,
    ...withAccountIds(holder, enteredHolders),
  }));
  const payersWithoutRelation = manualPayers.filter(({ relation }) => !relation);
  const includesPayerWithoutRelation = ({ holders, joint }: Payers): boolean =>
    [...holders, ...joint].some((a) =>
      payersWithoutRelation.some((b) => isSamePerson(a, b)),
    );
  /**
   * Chooses who pays the owner's fees or the tenant's fees. If a manager has entered payers without a `relation`, they
   * pay the fees of the relation in which the unit's records or invoices know them. Unknown people pay the owner's
   * fees, and also the tenant's fees if the unit has no tenant.
   */
  function choosePayers(relation: Relation, otherRelation: Relation): Payers {
    const isDefaultRelation =
      !chargedRelations.has(otherRelation) ||
      includesPayerWithoutRelation(defaultPayers[relation]) ||
      listFees(relation).some(
        (fee) => findChargedHolders(fee, payersWithoutRelation).length > 0,
      ) ||
      (!includesPayerWithoutRelation(defaultPayers[otherRelation]) &&
        (relation === "owner" || defaultPayers.tenant.holders.length === 0));
    const holders = manualPayers.filter(
      (holder) => (holder.relation ?? (isDefaultRelation && relation)) === relation,
    );
    // The other entered payers are listed with a date range outside every period, so that an invoice to them for these
    // fees is recognized as wrong.
    const unchargedPayers = manualPayers
      .filter((holder) => !holders.includes(holder))
      .map((holder) => ({ ...holder, from: ALL_TIME.from, to: ALL_TIME.from }));
    const payers =
      holders.length > 0 || manualPayers.length === 0
        ? { holders, joint: [] }
        : defaultPayers[relation];
    return { holders: payers.holders, joint: [...payers.joint, ...unchargedPayers] };
  }
  const owners = [
    ...defaultPayers.owner.holders,
    ...manualPayers.filter((holder) => holder.relation === "owner"),
  ];
  return {
    owner: choosePayers("owner", "tenant"),
    tenant: { ...choosePayers("tenant", "owner"), owners },
  };
}

/**
 * Determines who pays for one unit. The payers come from the unit's recorded owners and tenants, from its past
 * invoices, or from a list that a manager has entered. This file does not access the database.
 */
import { nameKey } from "#shared/text/name-key";
import { ALL_TIME, dayBefore } from "./calendar.ts";
import { listHoldersFromInvoices } from "./earlier-invoices.ts";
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
import type { BillableUnit } from "./unit-history.ts";

type Relation = PlanDoc["payer"];
export const RELATIONS: readonly Relation[] = ["owner", "tenant"];

export interface UnitRecords {
  people: readonly Occupant[];
  enteredHolders: readonly EnteredHolder[] | undefined;
  /** When the unit was removed, or undefined while it is in use. */
  removedAt: string | undefined;
  timeZone: string;
  /**
   * Whether the building's plans charge owners, tenants or both. The set may be left empty if no manager has entered a
   * payer for any unit, because it is not needed then.
   */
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
    (occupant, includeAllDebts) => {
      if (fees.length === 0) return undefined;
      const { accountIds = [] } = withAccountIds(toHolder(occupant), candidates);
      const fee = (includeAllDebts ? debts : fees).find(({ accountId }) =>
        accountIds.includes(accountId),
      );
      // A debt that is not a recurring fee, such as an opening balance, has no `payer`. It gets an empty timestamp, so
      // that it sorts before the fees of the same day.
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
  function isPayerOrderUnclear(relation: Relation): boolean {
    const occupants = people.filter((occupant) => occupant.relation === relation);
    if (!occupants.some((a) => occupants.some((b) => a !== b && mayOverlap(a, b))))
      return false;
    const { holders, joint: jointHolders } = listRecordedPayers(unit, relation);
    return [...holders, ...jointHolders].slice(1).some(hasAccount);
  }
  return (
    removedAt !== undefined ||
    (chargedRelations.size > 1 && enteredHolders.some(({ relation }) => !relation)) ||
    people.some(({ predecessors }) => predecessors) ||
    RELATIONS.some(isPayerOrderUnclear)
  );
}

/**
 * Turns one contact entry into two people, the seller and the buyer, if a manager has overwritten it with another name
 * and a later first day. This is done if the manager has confirmed the sale, or if the old name was invoiced for
 * earlier days. Otherwise the new name counts as a correction for the same person.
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
  // While only owners are charged, a known tenant pays their fees. Adding a plan for tenants would change that.
  const isTenant = people.some(
    (occupant) =>
      occupant.relation === "tenant" && isSamePerson(toHolder(occupant), holder),
  );
  if (relation || chargedRelations.has("tenant") || !isTenant) return undefined;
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
): Record<Relation, Payers & Pick<BillableUnit, "owners">> {
  const { enteredHolders = [], removedAt, chargedRelations, withAccountIds } = records;
  const cutoffTime = removedAt ?? ALL_TIME.to;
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
   * Returns the fees that were charged to the unit's owners or tenants and are not cancelled. For a removed unit, later
   * invoices and cancellations are ignored, because they may be based on wrong payers.
   */
  const listFees = (relation: Relation): PastDebt[] =>
    debts.filter(
      ({ payer, recordedAt, voidAt = cutoffTime }) =>
        payer === relation && recordedAt <= cutoffTime && voidAt >= cutoffTime,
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
  const includesPayerWithoutRelation = ({
    holders,
    joint: jointHolders,
  }: Payers): boolean =>
    [...holders, ...jointHolders].some((a) =>
      payersWithoutRelation.some((b) => isSamePerson(a, b)),
    );
  /**
   * Chooses who pays the owner's fees or the tenant's fees, as selected by `relation`. A manually entered payer may
   * lack a `relation`. Such a payer pays as owner or as tenant according to the unit's records and past invoices. A
   * payer who appears in neither pays the owner's fees, and also the tenant's fees if the unit has no tenant.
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
    // The remaining manually entered payers don't owe these fees. They stay in the result with a dummy date in the year
    // 1, so that an invoice to them is recognized as charging days that they don't owe.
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

/** Since when a unit is in use, and which share it had when. Billing charges by these. Pure. */
import {
  type Change,
  type History,
  newestIn,
  unchanged,
  withChange,
} from "#shared/dated";
import type { UnitDoc, UseChange } from "../model.ts";

const toRemoval = (at: Date | null | undefined): Change<boolean>[] =>
  at ? [{ at: at.toISOString(), from: null, value: false }] : [];

/** @param buildingRetiredAt all its units end with a building */
export function listUse(
  unit: UnitDoc,
  buildingRetiredAt?: Date | null,
): History<boolean> {
  const { createdAt, firstDay = null, firstDaySetAt, useChanges, retiredAt } = unit;
  const at = ((firstDay && firstDaySetAt) || createdAt).toISOString();
  return {
    first: false,
    changes: [
      { at, from: firstDay, value: true },
      ...(useChanges ?? toRemoval(retiredAt)),
      ...toRemoval(buildingRetiredAt),
    ],
  };
}

/** The removal that stands, also if it has not taken effect yet. */
export function findRemoval(unit: UnitDoc): UseChange | undefined {
  const last = listUse(unit).changes.at(-1);
  return last?.value ? undefined : last;
}

/** The unit as if the removal that stands had never been entered. */
export function undoRemoval(unit: UnitDoc, now: Date): UnitDoc {
  const removal = findRemoval(unit);
  if (!removal) return unit;
  const undone = { at: removal.at, undoneAt: now.toISOString() };
  return {
    ...unit,
    useChanges: listUse(unit).changes.slice(1, -1),
    undoneRemovals: [...(unit.undoneRemovals ?? []), undone],
  };
}

/** For a removal or a return. @param from default: now */
export const changeUse = (
  unit: UnitDoc,
  value: boolean,
  from: string | undefined,
  now: Date,
): Pick<UnitDoc, "useChanges"> => ({
  useChanges: [
    ...listUse(unit).changes.slice(1),
    { at: now.toISOString(), from: from ?? null, value },
  ],
});

/** A node of an earlier release changes the share without its history, which is then outdated. */
export const listShares = ({
  share = null,
  shareHistory,
}: UnitDoc): History<number | null> =>
  shareHistory && newestIn(shareHistory) === share ? shareHistory : unchanged(share);

/** @param from default: now @returns nothing if that says nothing new */
export function changeShare(
  unit: UnitDoc,
  value: number | null | undefined,
  from: string | undefined,
  now: Date,
): Pick<UnitDoc, "share" | "shareHistory"> {
  if (value === undefined || (!from && value === (unit.share ?? null))) return {};
  const before = listShares(unit);
  const isKnown = before.changes.some((one) => one.from === from && one.value === value);
  if (isKnown || (before.changes.length === 0 && before.first === value)) return {};
  const shareHistory = withChange(before, {
    at: now.toISOString(),
    from: from ?? null,
    value,
  });
  return { share: newestIn(shareHistory), shareHistory };
}

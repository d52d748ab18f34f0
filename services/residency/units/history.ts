/**
 * The history of a unit: when it was in use, and which share of the costs it had at which time. The billing service
 * calculates the fees from this history.
 */
import {
  createHistory,
  getLatestValue,
  type History,
  withChange,
} from "#shared/value-history";
import type { UnitDoc, UnitUseChange } from "../model.ts";

/**
 * Returns the history of when the unit was in use: its first day, its retirements and its returns to use.
 * @param buildingRetiredAt when the building was retired, which ends the use of all its units
 */
export function buildUseHistory(
  unit: UnitDoc,
  buildingRetiredAt?: Date | null,
): History<boolean> {
  const { createdAt, firstDay = null, firstDaySetAt, useChanges = [] } = unit;
  const at = ((firstDay && firstDaySetAt) || createdAt).toISOString();
  return {
    first: false,
    changes: [
      { at, from: firstDay, value: true },
      ...useChanges,
      ...(buildingRetiredAt
        ? [{ at: buildingRetiredAt.toISOString(), from: null, value: false }]
        : []),
    ],
  };
}

/** Returns the unit's current retirement, even if it is planned for a later day. Returns undefined if there is none. */
export function findRetirement(unit: UnitDoc): UnitUseChange | undefined {
  const lastChange = unit.useChanges?.at(-1);
  return lastChange?.value ? undefined : lastChange;
}

/** Returns the unit with its current retirement taken out of the history, and recorded as undone. */
export function undoRetirement(unit: UnitDoc, now: Date): UnitDoc {
  const retirement = findRetirement(unit);
  if (!retirement) return unit;
  const undoneEntry = { at: retirement.at, undoneAt: now.toISOString() };
  return {
    ...unit,
    useChanges: unit.useChanges?.slice(0, -1) ?? [],
    undoneRemovals: [...(unit.undoneRemovals ?? []), undoneEntry],
  };
}

/**
 * Returns the unit's history (`useChanges`) with one more entry: a retirement if `isInUse` is false, or else a return
 * to use.
 * @param from the day from which the change applies, if the manager has named one
 */
export const appendUseChange = (
  unit: UnitDoc,
  isInUse: boolean,
  from: string | undefined,
  now: Date,
): Pick<UnitDoc, "useChanges"> => ({
  useChanges: [
    ...(unit.useChanges ?? []),
    { at: now.toISOString(), from: from ?? null, value: isInUse },
  ],
});

export const getShareHistory = ({
  share,
  shareHistory,
}: UnitDoc): History<number | null> => shareHistory ?? createHistory(share);

/**
 * Returns the fields to update for a new share, or an empty object if the share and its history would not change.
 * @param from the day from which the share applies, if the manager has named one
 */
export function changeShare(
  unit: UnitDoc,
  newShare: number | null | undefined,
  from: string | undefined,
  now: Date,
): Partial<Pick<UnitDoc, "share" | "shareHistory">> {
  if (newShare === undefined || (!from && newShare === unit.share)) return {};
  const history = getShareHistory(unit);
  const isRecorded = history.changes.some(
    (change) => change.from === from && change.value === newShare,
  );
  if (isRecorded || (history.changes.length === 0 && history.first === newShare))
    return {};
  const shareHistory = withChange(history, {
    at: now.toISOString(),
    from: from ?? null,
    value: newShare,
  });
  return { share: getLatestValue(shareHistory), shareHistory };
}

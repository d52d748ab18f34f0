/** Starts and ends residencies automatically on their first and last day, and reminds managers of waiting claims. */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { publishAdmitted, publishUnverified, publishWaiting } from "../events.ts";
import { type ResidencyDoc, step } from "../model.ts";
import {
  dropContacts,
  residencies,
  saveResidency,
  units,
  zoneOf,
} from "../repository.ts";
import { beginningOf, endOf } from "./stay.ts";

const MOVE_IN = "move-in";
const MOVE_OUT = "move-out";
const REMIND = "remind";
const REMIND_AFTER_MS = 3 * DAY_MS;
const BY_CALENDAR = "system:residency";

interface StayData {
  residencyId: string;
}

/** Call it after every change of dates or status. It replaces earlier timers. */
export async function planStay(
  tx: Tx<"residency">,
  { _id, status, from = null, to = null }: ResidencyDoc,
  timeZone: string,
): Promise<void> {
  const data: StayData = { residencyId: _id };
  if (status === "upcoming") {
    // If the first day was removed, the residency starts immediately.
    const dueAt = from === null ? tx.now : beginningOf(from, timeZone);
    await tx.reschedule({ kind: MOVE_IN, key: _id, data, dueAt });
  } else await tx.unschedule({ kind: MOVE_IN, key: _id });
  if (to !== null)
    await tx.reschedule({ kind: MOVE_OUT, key: _id, data, dueAt: endOf(to, timeZone) });
  else await tx.unschedule({ kind: MOVE_OUT, key: _id });
}

const read = (tx: Tx<"residency">, { residencyId }: StayData) =>
  residencies(tx).findOne({ _id: residencyId });

/** Call it for every claim that a manager must decide. */
export const remindLater = (tx: Tx<"residency">, { _id }: ResidencyDoc): Promise<void> =>
  tx.schedule({
    kind: REMIND,
    key: _id,
    data: { residencyId: _id },
    dueAt: new Date(tx.now.getTime() + REMIND_AFTER_MS),
  });

export const remind: JobKind<"residency", StayData> = {
  kind: REMIND,
  run:
    async ({ data }) =>
    async (tx) => {
      const claim = await read(tx, data);
      const unit = claim && (await units(tx).findOne({ _id: claim.unitId }));
      if (claim?.status === "pending" && unit) publishWaiting(tx, claim, unit);
    },
  ...untilDone,
};

export const moveIn: JobKind<"residency", StayData> = {
  kind: MOVE_IN,
  run:
    async ({ data }) =>
    async (tx) => {
      const old = await read(tx, data);
      const unit = old && (await units(tx).findOne({ _id: old.unitId }));
      if (old?.status !== "upcoming" || !unit) return;
      const timeZone = await zoneOf(tx, old);
      // After an outage, the whole stay may be over. The other timer ends it.
      if (old.to && endOf(old.to, timeZone) <= tx.now) return;
      const next = step(old, "verified", { actorId: BY_CALENDAR }, tx.now);
      await saveResidency(tx, next, old);
      publishAdmitted(tx, next, unit, timeZone);
    },
  ...untilDone,
};

export const moveOut: JobKind<"residency", StayData> = {
  kind: MOVE_OUT,
  run:
    async ({ data }) =>
    async (tx) => {
      const old = await read(tx, data);
      if (old?.status !== "verified" && old?.status !== "upcoming") return;
      const next = step(old, "ended", { actorId: BY_CALENDAR }, tx.now);
      await saveResidency(tx, next, old);
      await dropContacts(tx, next);
      await publishUnverified(tx, next, "ended");
    },
  ...untilDone,
};

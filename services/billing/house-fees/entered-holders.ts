/** The payers that a manager has entered for a fee unit, in place of its owners and tenants. Pure. */
import { v5 } from "uuid";
import { newId } from "#backbone/basics";
import type { ParamsOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import { listNames } from "./identity.ts";
import type { FeeUnitDoc } from "./repository.ts";

export type Entered = NonNullable<FeeUnitDoc["holders"]>[number];
type Input = NonNullable<
  ParamsOf<"billing.putFeeUnits">["units"][number]["holders"]
>[number];

const NOBODY = { payerId: null, name: null, address: null, from: null, to: null };

/** The payers of earlier releases have no id, so theirs is derived from their name. */
export const listEntered = (unit: FeeUnitDoc | undefined): Entered[] | undefined =>
  unit?.holders?.map((one) =>
    one.recordId || !one.name
      ? one
      : { ...one, recordId: v5(`${unit._id}/${nameKey(one.name)}`, v5.URL) },
  );

/** @returns the stored payer whose entry has got another name and a later first day */
export const findTypedOver = (
  { id, name, from }: Input,
  stored: readonly Entered[] = [],
): Entered | undefined =>
  stored.find(
    (old) =>
      id &&
      old.recordId === id &&
      nameKey(name ?? "") !== nameKey(old.name ?? "") &&
      (from ?? "") > (old.from ?? ""),
  );

/** Whoever has a stored payer's name, or the id of one whose name is gone, stays that payer, with their account. */
export function toEntered(
  inputs: readonly Input[],
  stored: readonly Entered[] = [],
): Entered[] {
  // Somebody who is listed twice, as with two addresses, is one payer.
  const newIds = new Map(inputs.map(({ name }) => [name, newId()]));
  return inputs.map(({ id, isSamePerson: _, ...input }) => {
    const old =
      stored.find(({ name }) => name && name === input.name) ??
      stored.find(
        (one) =>
          id && one.recordId === id && !inputs.some(({ name }) => name === one.name),
      );
    const { recordId = newIds.get(input.name), formerPayerId } = old ?? {};
    const knownAs = (old ? listNames(old) : []).filter((name) => name !== input.name);
    return {
      ...NOBODY,
      ...input,
      ...(input.name && recordId && { recordId }),
      ...(formerPayerId && { formerPayerId }),
      ...(knownAs.length > 0 && { knownAs }),
    };
  });
}

export function viewEntered(holder: Entered) {
  const { recordId, formerPayerId: _, knownAs: __, ...rest } = holder;
  return { ...(recordId && { id: recordId }), ...rest };
}

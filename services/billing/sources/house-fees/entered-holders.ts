/**
 * Handles the payers that a manager has entered for a unit. They are charged instead of the unit's owners, its tenants
 * or both, depending on which fees they pay. This file does not access the database.
 */
import { v5 } from "uuid";
import { newId } from "#backbone/basics";
import type { ParamsOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import { listNames } from "./identity.ts";
import type { FeeUnitDoc } from "./repository.ts";

export type EnteredHolder = NonNullable<FeeUnitDoc["holders"]>[number];
type HolderInput = NonNullable<
  ParamsOf<"billing.putFeeUnits">["units"][number]["holders"]
>[number];

const EMPTY_HOLDER = { payerId: null, name: null, address: null, from: null, to: null };

/**
 * Returns the payers that a manager has entered for the unit. A payer without an id, such as one who has deleted
 * their user account, gets one that is derived from their name.
 */
export const listEnteredHolders = (
  unit: FeeUnitDoc | undefined,
): EnteredHolder[] | undefined =>
  unit?.holders?.map((holder) =>
    holder.recordId || !holder.name
      ? holder
      : { ...holder, recordId: v5(`${unit._id}/${nameKey(holder.name)}`, v5.URL) },
  );

/** Returns the stored payer with the input's id, if the input gives that payer another name and a later first day. */
export const findOverwrittenHolder = (
  { id, name, from }: HolderInput,
  storedHolders: readonly EnteredHolder[] = [],
): EnteredHolder | undefined =>
  storedHolders.find(
    (storedHolder) =>
      id &&
      storedHolder.recordId === id &&
      nameKey(name ?? "") !== nameKey(storedHolder.name ?? "") &&
      (from ?? "") > (storedHolder.from ?? ""),
  );

/** Returns the fields by which invoices would still reach the previous payer, because the input repeats them. */
export const listSharedDetails = (
  input: HolderInput,
  previous: EnteredHolder | undefined,
) =>
  (["email", "payerId"] as const).filter(
    (field) => input[field] && input[field] === previous?.[field],
  );

/**
 * Converts a request's payers to their stored form. A submitted payer inherits a stored payer's id, and with it the
 * payer account, in two cases. Either the names are equal, or the request renames the stored payer: it sends that
 * payer's id, the old name appears nowhere in the request, and `isSamePerson` is not false. A payer who replaces
 * another gets neither that payer's e-mail address nor their user account.
 */
export function toEnteredHolders(
  inputs: readonly HolderInput[],
  storedHolders: readonly EnteredHolder[] = [],
): EnteredHolder[] {
  // New ids are assigned by name, so that a person who is listed twice, for example with two addresses, is one payer.
  const newIds = new Map(inputs.map(({ name }) => [name, newId()]));
  return inputs.map(({ id, isSamePerson, ...input }) => {
    const withId = storedHolders.find(({ recordId }) => id && recordId === id);
    const isSuccessor =
      isSamePerson === false || inputs.some(({ name }) => name === withId?.name);
    const storedHolder =
      storedHolders.find(({ name }) => name && name === input.name) ??
      (isSuccessor ? undefined : withId);
    const previous = storedHolder || withId?.name === input.name ? undefined : withId;
    for (const field of listSharedDetails(input, previous)) input[field] = null;
    const { recordId = newIds.get(input.name), formerPayerId } = storedHolder ?? {};
    const formerNames = (storedHolder ? listNames(storedHolder) : []).filter(
      (name) => name !== input.name,
    );
    return {
      ...EMPTY_HOLDER,
      ...input,
      ...(input.name && recordId && { recordId }),
      ...(formerPayerId && { formerPayerId }),
      ...(formerNames.length > 0 && { knownAs: formerNames }),
    };
  });
}

export function viewEnteredHolder(holder: EnteredHolder) {
  const { recordId, formerPayerId: _, knownAs: __, ...fields } = holder;
  return { ...(recordId && { id: recordId }), ...fields };
}

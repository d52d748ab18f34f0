/** Loads posts and tickets with their comments, and the names to mask in them, from the services that own these data. */

import type { Call } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { Thread } from "./model.ts";
import type { BuildingDetails } from "./provider.ts";

/** Loads the display names of the first 100 given users. Deleted accounts are left out. */
export type NameLoader = (
  userIds: readonly (string | null)[],
) => Promise<readonly string[]>;

export const createNameLoader =
  (call: Call): NameLoader =>
  async (userIds) => {
    const distinctIds = [...new Set(userIds.flatMap((id) => id ?? []))].slice(0, 100);
    if (distinctIds.length === 0) return [];
    const { names } = await call("iam.displayNames", { userIds: distinctIds });
    return names.flatMap(({ name }) => name ?? []);
  };

/**
 * Returns a function that loads a building's address and the names of its people, which must be masked in texts. The
 * function caches its result, so moderation, triage and summary of one text share a single lookup.
 */
export function createBuildingLoader(
  call: Call,
  buildingId: string,
): () => Promise<BuildingDetails> {
  const load = async (): Promise<BuildingDetails> => {
    const [contactList, members] = await Promise.all([
      call("residency.listedNames", { buildingId }),
      call("community.memberNames", { buildingId }),
    ]);
    return {
      address: contactList.address,
      names: [...contactList.names, ...members.names],
    };
  };
  let loading: Promise<BuildingDetails> | undefined;
  return () => {
    loading ??= load();
    return loading;
  };
}

/**
 * Loads a post or ticket with the comments that all its readers may see, so without the staff's internal notes. Returns
 * null if the owning service responds with "not found".
 */
export async function loadThread(
  call: Call,
  type: "post" | "ticket",
  id: string,
): Promise<Thread | null> {
  try {
    const { comments, ...fields } = await (type === "post"
      ? call("community.thread", { id })
      : call("tickets.thread", { id }));
    const people = [fields.authorId, ...comments.map(({ authorId }) => authorId)].flatMap(
      (userId) => userId ?? [],
    );
    return { ...fields, subject: { type, id }, comments, people: [...new Set(people)] };
  } catch (error) {
    if (isAppError(error) && error.status === 404) return null;
    throw error;
  }
}

/** Loads conversations from the services that own them. */

import type { Call } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { Thread } from "./model.ts";
import type { House } from "./provider.ts";

/** Returns the displayed names, without deleted accounts. */
export type NamesOf = (userIds: readonly (string | null)[]) => Promise<readonly string[]>;

export const namesFrom =
  (call: Call): NamesOf =>
  async (userIds) => {
    const wanted = [...new Set(userIds.flatMap((id) => id ?? []))].slice(0, 100);
    if (wanted.length === 0) return [];
    const { names } = await call("iam.displayNames", { userIds: wanted });
    return names.flatMap(({ name }) => name ?? []);
  };

/** Asks once, however many tasks need the answer. */
export function houseFrom(call: Call, buildingId: string): () => Promise<House> {
  const load = async (): Promise<House> => {
    const [listed, members] = await Promise.all([
      call("residency.listedNames", { buildingId }),
      call("community.memberNames", { buildingId }),
    ]);
    return { address: listed.address, names: [...listed.names, ...members.names] };
  };
  let loading: Promise<House> | undefined;
  return () => {
    loading ??= load();
    return loading;
  };
}

/** The parts that everybody who sees the post or ticket may read. @returns null if it is not readable */
export async function threadOf(
  call: Call,
  type: "post" | "ticket",
  id: string,
): Promise<Thread | null> {
  try {
    const { comments, ...about } = await (type === "post"
      ? call("community.thread", { id })
      : call("tickets.thread", { id }));
    const people = [about.authorId, ...comments.map(({ authorId }) => authorId)].flatMap(
      (userId) => userId ?? [],
    );
    return { ...about, subject: { type, id }, comments, people: [...new Set(people)] };
  } catch (error) {
    if (isAppError(error) && error.status === 404) return null;
    throw error;
  }
}

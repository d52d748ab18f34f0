import type { Db } from "mongodb";
import { type Actor, buildingsOf, isManagerOf } from "#shared/actor";
import { checkManages, settingsOf } from "../invoices/repository.ts";

/** The buildings that a view covers, by the check of the view of one. @throws NotFoundError for one that is not the caller's */
export async function loadScope(
  db: Db,
  actor: Actor,
  asked: readonly string[] | undefined,
): Promise<string[]> {
  if (asked) {
    for (const id of asked) checkManages(actor, id);
    return [...asked];
  }
  const own = buildingsOf(actor, "manage");
  const ids = own === "all" ? await settingsOf(db).distinct("_id") : own;
  return ids.filter((id) => isManagerOf(actor, id));
}

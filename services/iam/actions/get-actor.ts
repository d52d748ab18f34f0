import { implement } from "#shared/domain/implement";
import { SessionEndedError } from "../errors.ts";
import { actorOf, asSecured } from "../model.ts";
import { findUser } from "../repository.ts";

/** For actions on behalf of a user without a session. */
export const getActor = implement("iam.getActor", async ({ deps, params, store }) => {
  const user = await findUser(store.db, params.userId);
  if (!user) throw new SessionEndedError();
  return actorOf(deps.managersNeedSecondFactor ? asSecured(user) : user, "");
});

import { implement } from "#shared/domain/implement";
import { compileCheckChanged } from "#shared/domain/or-stored";
import { checkPhone } from "#shared/formats/phone";
import { iam } from "../../contract.ts";
import { publishUpdated } from "../../facts.ts";
import { viewUser } from "../../model.ts";
import { changeUser, findUser } from "../../repository.ts";

const checkChanged = compileCheckChanged(iam.actions.updateMe.params);

export const updateMe = implement(
  "iam.updateMe",
  async ({ params, actor, ifMatch, store }) => {
    await checkChanged(params, () => findUser(store.db, actor.userId));
    if (params.phone) await checkPhone(params.phone);
    return store.inTransaction(async (tx) => {
      const user = await changeUser(tx, actor.userId, () => params, ifMatch);
      publishUpdated(tx, user, params);
      return viewUser(user);
    });
  },
);

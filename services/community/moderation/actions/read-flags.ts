/** Actions that return the reports (flags) which the caller has made about other people's texts. */

import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { flags } from "../../repository.ts";
import { viewFlag } from "../moderation.ts";

export const listFlags = implement("community.listFlags", ({ params, actor, store }) =>
  findPage(flags(store.db), { reporterId: actor.userId }, params, viewFlag),
);

export const getFlag = implement(
  "community.getFlag",
  async ({ params, actor, store }) => {
    const flag = await flags(store.db).findOne({
      _id: params.id,
      reporterId: actor.userId,
    });
    if (!flag) throw new NotFoundError("The report");
    return viewFlag(flag);
  },
);

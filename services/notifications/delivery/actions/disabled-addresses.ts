import type { Filter } from "mongodb";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { fieldOf } from "../../channels/schemas.ts";
import type { DisabledAddress, PersonDoc } from "../../directory/people.ts";
import { people } from "../../repository.ts";

const selected = ({
  channel,
  userId,
  since,
}: ParamsOf<"notifications.restoreDisabledAddresses">): Filter<PersonDoc> => ({
  [`dead.${channel}.at`]: { $gte: new Date(since ?? 0) },
  ...(userId !== undefined && { _id: userId }),
});

export const listDisabledAddresses = implement(
  "notifications.listDisabledAddresses",
  ({ params, store }) =>
    findPage(people(store.db), selected(params), params, (person) => {
      const dead = person.dead?.[params.channel];
      const { reason, at } = dead as DisabledAddress;
      const address = person[fieldOf(params.channel)] ?? "";
      return { userId: person._id, address, reason, disabledAt: at.toISOString() };
    }),
);

export const restoreDisabledAddresses = implement(
  "notifications.restoreDisabledAddresses",
  ({ params, store }) =>
    store.inTransaction(async (tx) => {
      const { modifiedCount } = await people(tx).updateMany(selected(params), {
        $unset: { [`dead.${params.channel}`]: 1 as const },
      });
      return { restored: modifiedCount };
    }),
);

import type { Filter } from "mongodb";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { getAddressField } from "../../channels/schemas.ts";
import type { DisabledAddress, PersonDoc } from "../../directory/people.ts";
import { people } from "../../repository.ts";

/** Matches the users whose address on a channel was disabled after a failure. The field `dead` stores when and why. */
const buildFilter = ({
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
    findPage(people(store.db), buildFilter(params), params, (person) => {
      const disabledAddress = person.dead?.[params.channel];
      const { reason, at } = disabledAddress as DisabledAddress;
      const address = person[getAddressField(params.channel)] ?? "";
      return { userId: person._id, address, reason, disabledAt: at.toISOString() };
    }),
);

export const restoreDisabledAddresses = implement(
  "notifications.restoreDisabledAddresses",
  ({ params, store }) =>
    store.inTransaction(async (tx) => {
      const { modifiedCount } = await people(tx).updateMany(buildFilter(params), {
        $unset: { [`dead.${params.channel}`]: 1 as const },
      });
      return { restored: modifiedCount };
    }),
);

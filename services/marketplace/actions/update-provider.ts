/** Changes that providers make to their own profile. */
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import { changeProvider } from "../providers/change.ts";
import { changeProfile, checkOwner, submit } from "../providers/model.ts";

export const updateProvider = implement("marketplace.updateProvider", async (context) => {
  const { id: _, ...changes } = context.params;
  if (changes.phone) await checkPhone(changes.phone);
  return changeProvider(context, (provider, now) => {
    checkOwner(provider, context.actor);
    return changeProfile(provider, changes, now);
  });
});

export const submitProvider = implement("marketplace.submitProvider", (context) =>
  changeProvider(context, (provider, now) => {
    checkOwner(provider, context.actor);
    return submit(provider, now);
  }),
);

/** Actions with which providers change their own profile, and submit it for verification. */
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import { changeProvider } from "../providers/change.ts";
import { changeProfile, checkOwner, submitForReview } from "../providers/model.ts";

export const updateProvider = implement("marketplace.updateProvider", async (context) => {
  const { id: _, description, ...fields } = context.params;
  const changes = {
    ...fields,
    ...(description !== undefined && { description: description ?? "" }),
  };
  if (changes.phone) await checkPhone(changes.phone);
  return changeProvider(context, (provider, now) => {
    checkOwner(provider, context.actor);
    return changeProfile(provider, changes, now);
  });
});

export const submitProvider = implement("marketplace.submitProvider", (context) =>
  changeProvider(context, (provider, now) => {
    checkOwner(provider, context.actor);
    return submitForReview(provider, now);
  }),
);

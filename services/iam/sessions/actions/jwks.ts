import { implement } from "#shared/domain/implement";

export const jwks = implement("iam.jwks", async ({ deps: { secrets }, now }) => {
  const { keys } = await secrets();
  return { keys: keys.jwks(now) as never };
});

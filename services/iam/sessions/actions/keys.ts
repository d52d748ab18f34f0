import { implement } from "#shared/domain/implement";

export const jwks = implement("iam.jwks", async ({ deps: { secrets }, now }) => {
  const { keys } = await secrets();
  return { keys: keys.jwks(now) as never };
});

export const rotateKeys = implement(
  "iam.rotateKeys",
  async ({ deps: { secrets, keysChanged }, params, now }) => {
    const { keys } = await secrets();
    await keys.rotate(now, params.revoke ?? false);
    keysChanged();
    return { keys: keys.jwks(now) as never };
  },
);

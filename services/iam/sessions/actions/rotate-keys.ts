import { implement } from "#shared/domain/implement";

export const rotateKeys = implement(
  "iam.rotateKeys",
  async ({ deps: { secrets, keysChanged }, params, now }) => {
    const { keys } = await secrets();
    await keys.rotate(now, params.revoke ?? false);
    keysChanged();
    return { keys: keys.jwks(now) as never };
  },
);

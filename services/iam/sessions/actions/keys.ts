import { implement } from "#shared/domain/implement";
import { KeyConfiguredError } from "../../errors.ts";

export const jwks = implement("iam.jwks", async ({ deps: { loadSecrets }, now }) => {
  const { keys } = await loadSecrets();
  return { keys: keys.jwks(now) as never };
});

export const rotateKeys = implement(
  "iam.rotateKeys",
  async ({
    deps: { loadSecrets, broadcastKeysChanged, isKeyConfigured },
    params,
    now,
  }) => {
    if (isKeyConfigured) throw new KeyConfiguredError();
    const { keys } = await loadSecrets();
    await keys.rotate(now, params.revoke ?? false);
    broadcastKeysChanged();
    return { keys: keys.jwks(now) as never };
  },
);

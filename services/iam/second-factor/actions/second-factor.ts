import type { Tx } from "#backbone";
import { checkWithLimits } from "#shared/access/attempt-limits";
import { implement } from "#shared/domain/implement";
import {
  OwnSecondFactorError,
  SecondFactorWrongError,
  SessionEndedError,
} from "../../errors.ts";
import { publishSecondFactor, publishSecurityChanged } from "../../events.ts";
import { needsSecondFactor, type SecondFactor, type UserDoc } from "../../model.ts";
import { changeUser, findUser, sessions } from "../../repository.ts";
import { endAccess } from "../../sessions/end-access.ts";
import { codeLimits } from "../../sessions/limits.ts";
import { reauthenticate } from "../../sessions/reauthenticate.ts";
import { buildOtpUri, newRecoveryCodes, newSecret, verifyTotpCode } from "../codes.ts";

const loadCaller = async ({
  actor,
  store,
}: Parameters<typeof reauthenticate>[0]): Promise<UserDoc> => {
  const user = await findUser(store.db, actor.userId);
  if (!user) throw new SessionEndedError();
  return user;
};

export const getSecondFactor = implement("iam.getSecondFactor", async (context) => {
  const user = await loadCaller(context);
  const enabled = Boolean(user.secondFactor?.confirmedAt);
  const required = context.deps.managersNeedSecondFactor && needsSecondFactor(user);
  const session =
    enabled && required
      ? await sessions(context.store.db).findOne({ _id: context.actor.sessionId })
      : null;
  return {
    enabled,
    required,
    ...(session?.isPasswordOnly && { needsLogin: true }),
    recoveryCodesLeft: enabled ? (user.secondFactor?.recovery.length ?? 0) : 0,
  };
});

/**
 * Starts the setup of an authenticator app, and returns its secret. An existing second factor stays active until the
 * new one is confirmed.
 */
export const beginSecondFactor = implement("iam.beginSecondFactor", async (context) => {
  const { email, _id } = await reauthenticate(context, context.params);
  const { sealer } = await context.deps.loadSecrets();
  const secret = newSecret();
  const pendingSetup = { secret: sealer.encrypt(secret, _id), at: context.now };
  await context.store.inTransaction((tx) =>
    changeUser(tx, _id, () => ({ secondFactorBegun: pendingSetup })),
  );
  return { secret, uri: buildOtpUri(secret, context.deps.issuer, email) };
});

export const confirmSecondFactor = implement(
  "iam.confirmSecondFactor",
  async (context) => {
    const { params, actor, store, now, clientIp, deps } = context;
    const { _id, secondFactorBegun: pendingSetup } = await loadCaller(context);
    const { sealer } = await deps.loadSecrets();
    let step: number | undefined;
    const isCorrect = async () => {
      step = pendingSetup
        ? await verifyTotpCode(
            sealer,
            _id,
            { secret: pendingSetup.secret, lastStep: 0 },
            params.code,
            now,
          )
        : undefined;
      return step !== undefined;
    };
    if (
      !(await checkWithLimits(store.db, codeLimits(_id, clientIp), now, isCorrect)) ||
      !pendingSetup
    )
      throw new SecondFactorWrongError();
    const { codes, hashes } = newRecoveryCodes();
    await store.inTransaction(async (tx) => {
      const secondFactor: SecondFactor = {
        secret: pendingSetup.secret,
        confirmedAt: now,
        lastStep: step ?? 0,
        recovery: hashes,
      };
      await saveSecondFactor(tx, _id, secondFactor, "enabled");
      await sessions(tx).updateOne(
        { _id: actor.sessionId },
        { $set: { isPasswordOnly: false } },
      );
    });
    deps.invalidateActorCache(_id);
    return { recoveryCodes: codes };
  },
);

export const renewRecoveryCodes = implement("iam.renewRecoveryCodes", async (context) => {
  const { _id } = await reauthenticate(context, context.params);
  const { codes, hashes } = newRecoveryCodes();
  await context.store.inTransaction(async (tx) => {
    await changeUser(tx, _id, ({ secondFactor }) => {
      if (!secondFactor?.confirmedAt) throw new SecondFactorWrongError();
      return { secondFactor: { ...secondFactor, recovery: hashes } };
    });
    publishSecurityChanged(tx, _id, "recovery_codes_renewed");
  });
  return { recoveryCodes: codes };
});

export const disableSecondFactor = implement(
  "iam.disableSecondFactor",
  async (context) => {
    const { _id } = await reauthenticate(context, context.params);
    await context.store.inTransaction((tx) =>
      saveSecondFactor(tx, _id, null, "disabled"),
    );
    context.deps.invalidateActorCache(_id);
    return {};
  },
);

export const resetSecondFactor = implement(
  "iam.resetSecondFactor",
  async ({ params: { id }, actor, store, deps: { invalidateActorCache } }) => {
    if (id === actor.userId) throw new OwnSecondFactorError();
    await store.inTransaction(async (tx) => {
      const user = await endAccess(tx, id, "second_factor_reset", () => ({
        secondFactor: null,
        secondFactorBegun: null,
      }));
      publishSecondFactor(tx, user, "reset");
    });
    invalidateActorCache(id);
    return {};
  },
);

async function saveSecondFactor(
  tx: Tx<"iam">,
  userId: string,
  secondFactor: SecondFactor | null,
  change: "enabled" | "disabled",
): Promise<void> {
  const updatedUser = await changeUser(tx, userId, () => ({
    secondFactor,
    secondFactorBegun: null,
  }));
  publishSecondFactor(tx, updatedUser, change);
}

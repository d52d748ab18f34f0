import type { ActionName } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { avatars } from "../../avatars/avatars.ts";
import { deputies, viewDeputy } from "../../deputies/deputy.ts";
import { SessionEndedError } from "../../errors.ts";
import { viewSession, viewUser } from "../../model.ts";
import { passkeys, viewPasskey } from "../../passkeys/passkeys.ts";
import { findUser, sessions } from "../../repository.ts";

/** Asks every service whose contract has an `exportPerson`. If one is unavailable, the result is a 503. */
export const exportMe = implement(
  "iam.exportMe",
  async ({ actor, store, now, registry, call }) => {
    const { userId } = actor;
    const user = await findUser(store.db, userId);
    if (!user) throw new SessionEndedError();
    const own = await sessions(store.db).find({ userId }).sort({ _id: 1 }).toArray();
    const keys = await passkeys(store.db).find({ userId }).sort({ id: 1 }).toArray();
    const times = await deputies(store.db).find({ userId }).sort({ _id: 1 }).toArray();
    const avatar = await avatars(store.db).findOne({ _id: userId });
    const asked = registry.contracts
      .filter(({ actions }) => "exportPerson" in actions)
      .map(({ service }) => service);
    const parts = await Promise.all(
      asked.map(async (service) => [
        service,
        await call(`${service}.exportPerson` as ActionName, { userId } as never),
      ]),
    );
    return {
      exportedAt: now.toISOString(),
      account: viewUser(user),
      sessions: own.map(viewSession),
      passkeys: keys.map(viewPasskey),
      deputies: times.map((one) => viewDeputy(one, user.displayName)),
      avatar:
        avatar &&
        `data:image/webp;base64,${Buffer.from(avatar.picture.buffer).toString("base64")}`,
      services: Object.fromEntries(parts),
    };
  },
);

import type { ServiceBroker } from "moleculer";
import { SESSION_CHANGED } from "./contract.ts";
import { type Party, partyOf } from "./passkeys/passkeys.ts";
import { Sealer } from "./second-factor/sealer.ts";
import { ActorCache } from "./sessions/actor-cache.ts";
import { Keyring } from "./sessions/keys.ts";
import { Tokens } from "./sessions/tokens.ts";

/** Dependencies of iam's actions, created once per broker. */
export interface IamDeps {
  /** Loaded on first use, then cached. */
  secrets: () => Promise<{ keys: Keyring; tokens: Tokens; sealer: Sealer }>;
  cache: ActorCache;
  /** Tells every node, including this one, to clear its cache for a user. Delivery is not guaranteed. */
  sessionChanged: (userId: string) => void;
  /** Tells every node to reload the keys. */
  keysChanged: () => void;
  ttlSeconds: number;
  /** Managers' and administrators' roles require a second factor. */
  managersNeedSecondFactor: boolean;
  party: Party;
  /** Our name in authenticator apps. */
  issuer: string;
}

declare module "#shared/contract" {
  interface ServiceDeps {
    iam: IamDeps;
  }
}

export const KEYS_CHANGED = "iam.keys.changed";

export function createDeps(broker: ServiceBroker): IamDeps {
  const { backbone } = broker;
  let loading: ReturnType<IamDeps["secrets"]> | undefined;
  const load = async () => {
    const keys = await Keyring.load(
      backbone.database("iam"),
      backbone.env.JWT_PRIVATE_KEY,
    );
    const sealer = new Sealer(
      Buffer.from(backbone.env.SECRETS_KEY || keys.proofOf("sealing", "")),
    );
    return { keys, tokens: new Tokens(keys, backbone.env), sealer };
  };
  const cache = new ActorCache();
  return {
    secrets: () => {
      loading ??= load().catch((error: unknown) => {
        loading = undefined;
        throw error;
      });
      return loading;
    },
    cache,
    sessionChanged: (userId) => {
      cache.drop(userId);
      void broker.broadcast(SESSION_CHANGED, { userId });
    },
    keysChanged: () => {
      // Clears the cache immediately, so that tokens of a revoked key are refused before the response is sent.
      cache.clear();
      void broker.broadcast(KEYS_CHANGED, {});
    },
    ttlSeconds: backbone.env.JWT_TTL_SECONDS,
    managersNeedSecondFactor: backbone.env.SECOND_FACTOR_FOR === "managers",
    party: partyOf(backbone.env),
    issuer: backbone.env.JWT_ISSUER,
  };
}

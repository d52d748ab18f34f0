import type { ServiceBroker } from "moleculer";
import { SESSION_CHANGED } from "./contract.ts";
import { buildRelyingParty, type RelyingParty } from "./passkeys/passkeys.ts";
import { createSealer, type Sealer, SecretCipher } from "./second-factor/sealer.ts";
import { ActorCache } from "./sessions/actor-cache.ts";
import { Keyring } from "./sessions/keys.ts";
import { Tokens } from "./sessions/tokens.ts";

/** Dependencies of iam's actions, created once per broker. */
export interface IamDeps {
  /**
   * Returns the signing keys, and the helpers that sign tokens and encrypt secrets. They are loaded on first use, and
   * then cached.
   */
  loadSecrets: () => Promise<{ keys: Keyring; tokens: Tokens; sealer: Sealer }>;
  cache: ActorCache;
  /**
   * Tells every node, including this one, to drop a user's cached permissions. Delivery to other nodes is not
   * guaranteed.
   */
  invalidateActorCache: (userId: string) => void;
  /** Tells every node to reload the keys that sign tokens. */
  broadcastKeysChanged: () => void;
  /** True if the signing key comes from the setting JWT_PRIVATE_KEY. */
  isKeyConfigured: boolean;
  /** The lifetime of an access token. */
  ttlSeconds: number;
  /** If true, the roles of managers, observers and administrators take effect only if the account has a second factor. */
  managersNeedSecondFactor: boolean;
  relyingParty: RelyingParty;
  /** The name under which this installation appears in authenticator apps. */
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
  let loading: ReturnType<IamDeps["loadSecrets"]> | undefined;
  const load = async () => {
    const { JWT_PRIVATE_KEY, SECRETS_KEY } = backbone.env;
    const cipher = SECRETS_KEY ? new SecretCipher(Buffer.from(SECRETS_KEY)) : undefined;
    const keys = await Keyring.load(backbone.database("iam"), JWT_PRIVATE_KEY, {
      cipher,
      logger: broker.getLogger("iam"),
    });
    const storedCipher = new SecretCipher(Buffer.from(keys.computeHmac("sealing", "")));
    const sealer = createSealer(
      cipher ? [cipher, storedCipher] : [storedCipher],
      broker.getLogger("iam"),
    );
    return { keys, tokens: new Tokens(keys, backbone.env), sealer };
  };
  const cache = new ActorCache();
  return {
    loadSecrets: () => {
      loading ??= load().catch((error: unknown) => {
        loading = undefined;
        throw error;
      });
      return loading;
    },
    cache,
    invalidateActorCache: (userId) => {
      cache.drop(userId);
      void broker.broadcast(SESSION_CHANGED, { userId });
    },
    broadcastKeysChanged: () => {
      // Clears this node's cache without waiting for the broadcast, so that tokens signed with a revoked key are
      // already rejected when the response is sent.
      cache.clear();
      void broker.broadcast(KEYS_CHANGED, {});
    },
    isKeyConfigured: backbone.env.JWT_PRIVATE_KEY !== "",
    ttlSeconds: backbone.env.JWT_TTL_SECONDS,
    managersNeedSecondFactor: backbone.env.SECOND_FACTOR_FOR === "managers",
    relyingParty: buildRelyingParty(backbone.env),
    issuer: backbone.env.JWT_ISSUER,
  };
}

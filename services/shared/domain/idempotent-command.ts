/** Builds the hashes under which the response to a request with an `Idempotency-Key` is stored. */
import type { Context } from "moleculer";
import { type CommandKey, commandKey } from "#backbone/support";
import type { Actor } from "#shared/actor";
import type { ActionDef } from "#shared/contract";
import { requirePackage } from "#shared/flow/lazy";
import { hasSecretParam } from "#shared/secret-params";
import { createBoundedQueue } from "#shared/workers/queue";

export interface IdempotencyKeyMeta {
  /**
   * The `Idempotency-Key` of a POST request, and the action that it applies to. The action is named so that the key is
   * not also applied to the other actions that this action calls.
   */
  idempotency?: { action: string; key: string };
  /**
   * Is used instead of `idempotency` if the response contains a secret. Nodes of 2.0.0 send and read such a key
   * only under this name.
   */
  idempotencyOfSecret?: { action: string; key: string };
  /**
   * The action must not run, but may return a stored response. The gateway sets it to true if the service is overloaded,
   * and to "asked" if the client only wants to know whether its request has arrived.
   */
  isReplayOnly?: true | "asked";
}

/** Only one slow hash runs at a time, because logins need the same threads. */
const hashQueue = createBoundedQueue(1);

/** Returns undefined if the call has no idempotency key for this action. */
export async function buildIdempotentCommand(
  action: string,
  { rest }: ActionDef,
  { meta, params }: Context<unknown, IdempotencyKeyMeta & { actor?: Actor }>,
): Promise<CommandKey | undefined> {
  const { actor } = meta;
  const shownOnce = rest?.shownOnce;
  const idempotency = shownOnce ? meta.idempotencyOfSecret : meta.idempotency;
  if (idempotency?.action !== action || !actor) return undefined;
  const { key } = idempotency;
  const command = commandKey({
    actorId: actor.userId,
    action,
    key,
    params,
    ...(shownOnce && { shownOnce }),
    ...(rest?.sealed && { sealed: true }),
  });
  if (!hasSecretParam(params)) return command;
  // A password could be guessed from a fast hash, so the hash is made as slow as that of a stored password. Leaving
  // the secret out instead would report success for a second, different password under the same key.
  const { hashRaw } = requirePackage<typeof import("@node-rs/argon2")>("@node-rs/argon2");
  const options = {
    salt: Buffer.from(command._id),
    memoryCost: 19_456,
    timeCost: 2,
    parallelism: 1,
  };
  const slowHash = await hashQueue(() => hashRaw(command.hash + key, options));
  return { ...command, hash: slowHash.toString("hex") };
}

/** What other Moleculer services can call: the actions of the contracts, and those that services add to them. */

import { checkAccess } from "#shared/access/access";
import type { Actor, Role } from "#shared/actor";
import type { Access, Contract } from "#shared/contract";
import { questions } from "#shared/operations/dead-letters";
import { bare, type Offer, objectOf, type Surface } from "./offer.ts";

type Action =
  | false
  | {
      params?: Record<string, unknown>;
      jsonParams?: Record<string, unknown>;
      visibility?: string;
    };

/** The part of a service's schema that declares actions. */
export interface ServiceLike {
  name?: string;
  mixins?: readonly ServiceLike[];
  actions?: Record<string, Action>;
}

const actorOf = (...roles: Role[]): Actor => ({
  userId: "user",
  sessionId: "session",
  roles: roles.map((role) => ({ role, buildingId: null })),
  memberships: [],
});

const CALLERS: Record<string, Actor | undefined> = {
  anonymous: undefined,
  user: actorOf(),
  staff: actorOf("staff"),
  manager: actorOf("manager"),
  observer: actorOf("observer"),
  admin: actorOf("admin"),
};

const callersOf = (access: Access): string[] =>
  Object.keys(CALLERS).filter((caller) => {
    try {
      checkAccess(access, CALLERS[caller]);
      return true;
    } catch {
      return false;
    }
  });

/** As Moleculer merges them: the service wins, then the first mixin. */
const actionsOf = ({ mixins = [], actions }: ServiceLike): Record<string, Action> =>
  Object.assign({}, ...mixins.map(actionsOf).reverse(), actions);

/** Parameters are a JSON schema, or Moleculer's short form `{ eventId: "string" }`. */
function takesOf(params: Record<string, unknown> = {}): Offer["takes"] & object {
  if (params.type === "object") return bare(params);
  const fields = Object.entries(params).map(([name, type]) => [name, { type }]);
  return objectOf(Object.fromEntries(fields), Object.keys(params));
}

/** Of the actions outside the contracts, only these declare their results. */
const RESULTS = new Map<string, object>(
  Object.entries(questions).map(([name, { result }]) => [`deadLetters.${name}`, result]),
);

export function actionSurface(
  services: readonly ServiceLike[],
  contracts: readonly Contract[],
): Surface {
  const offers = services.flatMap((service) => {
    const contract = contracts.find((one) => one.service === service.name);
    return Object.entries(actionsOf(service)).flatMap(([name, action]) => {
      if (!action || ["private", "protected"].includes(action.visibility ?? ""))
        return [];
      const def = contract?.actions[name];
      const result = def?.result ?? RESULTS.get(name);
      const offer: Offer = {
        takes: def ? bare(def.params) : takesOf(action.jsonParams ?? action.params),
        ...(result && { gives: bare(result) }),
        ...(def && { has: { callers: callersOf(def.access) } }),
      };
      return [[`action ${service.name}.${name}`, offer]];
    });
  });
  return Object.fromEntries(offers);
}

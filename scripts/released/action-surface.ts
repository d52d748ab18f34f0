/**
 * Describes the actions that other Moleculer services can call, for the comparison with earlier releases. These are the
 * actions in the services' contracts, and further public actions that a service or its mixins define.
 */

import { checkAccess } from "#shared/access/access";
import type { Actor, Role } from "#shared/actor";
import type { Access, Contract } from "#shared/contract";
import { deadLetterSchemas } from "#shared/operations/dead-letters";
import {
  objectSchema,
  type Surface,
  type SurfaceEntry,
  stripDocumentation,
} from "./surface.ts";

type Action =
  | false
  | {
      params?: Record<string, unknown>;
      jsonParams?: Record<string, unknown>;
      visibility?: string;
    };

/** The part of a Moleculer service's schema that declares its actions. */
export interface ServiceLike {
  name?: string;
  mixins?: readonly ServiceLike[];
  actions?: Record<string, Action>;
}

const createActor = (...roles: Role[]): Actor => ({
  userId: "user",
  sessionId: "session",
  roles: roles.map((role) => ({ role, buildingId: null })),
  memberships: [],
});

const CALLERS: Record<string, Actor | undefined> = {
  anonymous: undefined,
  user: createActor(),
  staff: createActor("staff"),
  manager: createActor("manager"),
  observer: createActor("observer"),
  admin: createActor("admin"),
};

const listAllowedCallers = (access: Access): string[] =>
  Object.keys(CALLERS).filter((caller) => {
    try {
      checkAccess(access, CALLERS[caller]);
      return true;
    } catch {
      return false;
    }
  });

/**
 * Returns the actions of a service and of its mixins. As in Moleculer, the service overrides its mixins, and an earlier
 * mixin overrides a later mixin.
 */
const collectActions = ({ mixins = [], actions }: ServiceLike): Record<string, Action> =>
  Object.assign({}, ...mixins.map(collectActions).reverse(), actions);

/**
 * Returns an action's parameters as a JSON schema. They may be declared as a JSON schema already, or in Moleculer's
 * short form, such as `{ eventId: "string" }`.
 */
function toParamsSchema(
  params: Record<string, unknown> = {},
): SurfaceEntry["takes"] & object {
  if (params.type === "object") return stripDocumentation(params);
  const fields = Object.entries(params).map(([name, type]) => [name, { type }]);
  return objectSchema(Object.fromEntries(fields), Object.keys(params));
}

/**
 * The result schemas of the `deadLetters.*` actions, by action name. They are the only actions that declare their
 * results without being in a service's contract.
 */
const EXTRA_RESULT_SCHEMAS = new Map<string, object>(
  Object.entries(deadLetterSchemas).map(([name, { result }]) => [
    `deadLetters.${name}`,
    result,
  ]),
);

export function buildActionSurface(
  services: readonly ServiceLike[],
  contracts: readonly Contract[],
): Surface {
  const entries = services.flatMap((service) => {
    const contract = contracts.find((candidate) => candidate.service === service.name);
    return Object.entries(collectActions(service)).flatMap(([name, action]) => {
      if (!action || ["private", "protected"].includes(action.visibility ?? ""))
        return [];
      const def = contract?.actions[name];
      const result = def?.result ?? EXTRA_RESULT_SCHEMAS.get(name);
      const entry: SurfaceEntry = {
        takes: def
          ? stripDocumentation(def.params)
          : toParamsSchema(action.jsonParams ?? action.params),
        ...(result && { gives: stripDocumentation(result) }),
        ...(def && { has: { callers: listAllowedCallers(def.access) } }),
      };
      return [[`action ${service.name}.${name}`, entry]];
    });
  });
  return Object.fromEntries(entries);
}

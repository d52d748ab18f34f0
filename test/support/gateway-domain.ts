/**
 * A gateway with two minimal fake services behind it: `iam` accepts three fixed tokens, and `things` has one route of
 * each kind.
 */
import type { ServiceSchema } from "moleculer";
import Type from "typebox";
import {
  NotFoundError,
  UnauthenticatedError,
  VersionMismatchError,
} from "#backbone/basics";
import type { Actor, Role } from "#shared/actor";
import { action, type Contract, defineContract } from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import type { AnyImplementation } from "#shared/domain/implement";
import { ConflictError } from "../../mixins/base/util/errors/errors.ts";
import gateway from "../../services/gateway/gateway.service.ts";

const _closed = { additionalProperties: false } as const;
const Thing = Type.Object({
  id: Type.String(),
  version: Type.Integer(),
  name: Type.String(),
});
const Echo = Type.Object({ params: Type.Unknown(), meta: Type.Unknown() });

export const things = defineContract({
  service: "things",
  summary: "Things.",
  events: {},
  consumes: [],
  actions: {
    create: action({
      summary: "Makes a thing",
      access: "user",
      params: {
        name: Type.String({ minLength: 1, maxLength: 20 }),
        tags: Type.Optional(Type.Array(Type.String())),
        extra: Type.Optional(Type.Record(Type.String(), Type.Unknown())),
      },
      result: Thing,
      rest: { method: "POST", path: "/things", status: 201, location: "/things/{id}" },
    }),
    list: action({
      summary: "Lists things",
      access: "public",
      params: {
        email: Type.Optional(Type.String()),
        limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 100 })),
        ratio: Type.Optional(Type.Number()),
        open: Type.Optional(Type.Boolean()),
      },
      result: Echo,
      rest: { method: "GET", path: "/things" },
    }),
    get: action({
      summary: "One thing",
      access: "user",
      params: { id: Type.String() },
      result: Thing,
      rest: { method: "GET", path: "/things/{id}" },
    }),
    rename: action({
      summary: "Renames it",
      access: "user",
      params: {
        id: Type.String(),
        name: Type.String(),
        notify: Type.Optional(Type.Boolean()),
      },
      result: Echo,
      rest: { method: "PATCH", path: "/things/{id}", query: ["notify"] },
    }),
    remove: action({
      summary: "Removes it",
      access: "admin",
      params: { id: Type.String() },
      result: Type.Null(),
      rest: { method: "DELETE", path: "/things/{id}", status: 204 },
    }),
    fail: action({
      summary: "Fails",
      access: "public",
      params: { how: Type.String() },
      result: Type.Null(),
      rest: { method: "POST", path: "/things/{how}/fail" },
    }),
    secret: action({
      summary: "Nobody's business",
      access: "internal",
      params: {},
      result: Type.Object({ secret: Type.String() }),
    }),
  },
});

const iam = defineContract({
  service: "iam",
  summary: "Knows the tokens user, admin and staff.",
  events: {},
  consumes: [],
  actions: {
    authenticate: action({
      summary: "Token -> actor",
      access: "internal",
      params: { token: Type.String() },
      result: Type.Unknown(),
    }),
    login: action({
      summary: "Log in",
      access: "public",
      params: { password: Type.String() },
      result: Type.Null(),
      rest: { method: "POST", path: "/auth/login" },
    }),
  },
});

interface LooseContext {
  params: Record<string, unknown>;
  actorOrNull: Actor | null;
  ifMatch: number | undefined;
  correlationId: string;
  clientIp: string;
}
const implement = (
  name: string,
  work: (context: LooseContext) => unknown,
): AnyImplementation => ({
  name,
  run: async (context: never) => work(context as LooseContext),
});

const buildActor = (role: string): Actor => ({
  userId: `id-of-${role}`,
  sessionId: "s",
  roles: role === "user" ? [] : [{ role: role as Role, buildingId: null }],
  memberships: [],
});
const echo = ({
  params,
  actorOrNull,
  ifMatch,
  correlationId,
  clientIp,
}: LooseContext) => ({
  params,
  meta: {
    userId: actorOrNull?.userId ?? null,
    ifMatch: ifMatch ?? null,
    correlationId,
    clientIp,
  },
});

/** The errors that the action `things.fail` throws, keyed by its parameter `how`. */
const FAILURES: Readonly<Record<string, () => Error>> = {
  unexpected: () => new Error("connect ECONNREFUSED postgres://admin:hunter2@10.0.0.7"),
  conflict: () =>
    new ConflictError("That step is not possible.", {
      legal: ["open"],
      secret: "hunter2",
    }),
  stale: () => new VersionMismatchError(1, 2),
  missing: () => new NotFoundError("The thing"),
  retryable: () =>
    Object.assign(new Error("ServiceNotFound on node-7"), {
      retryable: true,
      code: 404,
      data: { nodeID: "node-7" },
    }),
};

const thingActions = {
  create: implement("create", ({ params }) => ({ id: "t 1", version: 1, ...params })),
  list: implement("list", echo),
  get: implement("get", ({ params }) => ({
    id: params.id,
    version: 7,
    name: "x",
    internalNote: "hunter2",
  })),
  rename: implement("rename", echo),
  remove: implement("remove", () => null),
  fail: implement("fail", ({ params }) => {
    throw (FAILURES[String(params.how)] ?? (() => new Error("?")))();
  }),
  secret: implement("secret", () => ({ secret: "hunter2" })),
};

const iamActions = {
  authenticate: implement("authenticate", ({ params }) => {
    if (!["user", "admin", "staff"].includes(String(params.token)))
      throw new UnauthenticatedError("The access token is not valid.");
    return buildActor(String(params.token));
  }),
  login: implement("login", () => null),
};

export const gatewayContracts: readonly Contract[] = [iam, things];
export const gatewayServices = (): ServiceSchema[] => [
  domainOf(iam, { actions: iamActions }),
  domainOf(things, { actions: thingActions }),
  gateway,
];

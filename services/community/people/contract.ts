/** Declares the actions that list the members of a building, and that block or unblock a user. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { described, Id, line } from "#shared/fields";
import { BlockSchema, MemberSchema } from "../schemas.ts";

export const peopleActions = {
  block: action({
    summary: "Block somebody: no messages or mentions in either direction",
    access: "user",
    params: { userId: Id },
    result: BlockSchema,
    rest: { method: "PUT", path: "/blocks/{userId}" },
  }),
  unblock: action({
    summary: "Unblock somebody",
    access: "user",
    params: { userId: Id },
    rest: { method: "DELETE", path: "/blocks/{userId}", status: 204 },
  }),
  getBlock: action({
    summary: "Check whether the caller has blocked somebody",
    access: "user",
    params: { userId: Id },
    result: BlockSchema,
    rest: { method: "GET", path: "/blocks/{userId}" },
  }),
  listBlocks: action({
    summary: "List the people whom the caller has blocked",
    access: "user",
    params: pagingParams,
    result: pageOf(BlockSchema),
    rest: { method: "GET", path: "/blocks" },
  }),
  memberNames: action({
    summary:
      "Return the names of all who live or work in a building, have done so or have asked to, to be masked in texts",
    access: "internal",
    params: { buildingId: Id },
    result: Type.Object({ names: Type.Array(Type.String()) }),
  }),
  listMembers: action({
    summary:
      "List the members of a building, whom the caller can write to and mention. `q` matches the beginning of a word in the name",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      q: Type.Optional(line(80)),
      unitId: Type.Optional(
        described(
          Id,
          "Lists only the residents of this unit. Only the building's staff may use this parameter.",
        ),
      ),
      staff: Type.Optional(
        Type.Boolean({ description: "If true, lists only managers and staff." }),
      ),
      everywhere: Type.Optional(
        Type.Boolean({
          description:
            "If true, lists the managers and staff of all buildings in which the caller works. The other filters are ignored.",
        }),
      ),
      ...pagingParams,
    },
    result: pageOf(MemberSchema),
    rest: { method: "GET", path: "/members" },
  }),
};

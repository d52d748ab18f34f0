/** Declares the actions with which managers silence a member, which stops the member from writing for a limited time. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { Id, nullable, Time, text } from "#shared/fields";

export const SilenceSchema = Type.Object({
  buildingId: Id,
  userId: Id,
  name: Type.String(),
  until: Time,
  reason: Type.String(),
  byId: nullable(Id),
  createdAt: Time,
});
const path = "/buildings/{id}/silences/{userId}";
const memberParams = { id: Id, userId: Id };

export const silenceActions = {
  silence: action({
    summary:
      "Stop a member from writing posts, comments and messages until a given time. They are told the reason, and can still read and report problems",
    access: "manager",
    params: { ...memberParams, until: Time, reason: text(500) },
    result: SilenceSchema,
    rest: { method: "PUT", path },
  }),
  endSilence: action({
    summary: "Allow a silenced member to write again",
    access: "manager",
    params: memberParams,
    rest: { method: "DELETE", path, status: 204 },
  }),
  listSilences: action({
    summary: "List the silenced members of a building",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(SilenceSchema),
    rest: { method: "GET", path: "/buildings/{id}/silences" },
  }),
};

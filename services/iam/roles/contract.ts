/** Declares the actions with which managers appoint, invite and dismiss the staff of their buildings. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { Email, Id, nullable, oneOf, Time } from "#shared/fields";
import { Locale } from "../schemas.ts";

export const StaffRole = oneOf("staff", "provider");
const InvitedRole = oneOf("staff", "provider", "manager");
const StaffMember = Type.Object({
  userId: Id,
  displayName: Type.String(),
  email: nullable(Type.String()),
  roles: Type.Array(Type.String()),
});
export const StaffInvitationSchema = Type.Object({
  id: Id,
  buildingId: Id,
  email: Type.String(),
  role: InvitedRole,
  sentAt: Time,
  expiresAt: Time,
  isLapsed: Type.Optional(Type.Boolean()),
});

export const staffActions = {
  listStaff: action({
    summary: "List the people who work for a building: managers, staff and providers",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(StaffMember),
    rest: { method: "GET", path: "/buildings/{id}/staff" },
  }),
  appointStaff: action({
    summary:
      "Appoint somebody who lives or works in one of the caller's buildings as staff or provider, by userId",
    access: "manager",
    params: { id: Id, userId: Id, role: StaffRole },
    result: StaffMember,
    rest: { method: "PUT", path: "/buildings/{id}/staff/{userId}" },
  }),
  dismissStaff: action({
    summary:
      "Dismiss staff or a provider from a building; their sessions and their terms as deputy end. An administrator dismisses a manager with `DELETE /users/{id}/roles/manager`",
    access: "manager",
    worksWhenRetired: true,
    params: { id: Id, userId: Id },
    rest: { method: "DELETE", path: "/buildings/{id}/staff/{userId}", status: 204 },
  }),
  inviteStaff: action({
    summary:
      "Invite somebody by e-mail to work for a building, at most once a day. Only administrators invite managers. The response does not reveal whether the address has an account",
    access: "manager",
    params: { id: Id, email: Email, role: InvitedRole, locale: Type.Optional(Locale) },
    result: StaffInvitationSchema,
    rest: {
      method: "POST",
      path: "/buildings/{id}/staff-invitations",
      status: 201,
      perMinute: 20,
    },
  }),
  listStaffInvitations: action({
    summary: "List the staff invitations that are not accepted yet",
    access: "manager",
    params: {
      id: Id,
      withLapsed: Type.Optional(
        Type.Boolean({
          description:
            "Also lists the invitations that have ended because their sender has stopped managing the building.",
        }),
      ),
      ...pagingParams,
    },
    result: pageOf(StaffInvitationSchema),
    rest: { method: "GET", path: "/buildings/{id}/staff-invitations" },
  }),
  withdrawStaffInvitation: action({
    summary: "Withdraw a staff invitation; its link becomes invalid",
    access: "manager",
    worksWhenRetired: true,
    params: { id: Id, invitationId: Id },
    rest: {
      method: "DELETE",
      path: "/buildings/{id}/staff-invitations/{invitationId}",
      status: 204,
    },
  }),
  staffInvitation: action({
    summary: "Return a staff invitation for its e-mail, or null if it is no longer valid",
    access: "internal",
    params: { id: Id },
    result: Type.Object({ invitation: nullable(StaffInvitationSchema) }),
  }),
};

import type { VNode } from "preact";
import { api, type ResponseBody } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { isAdmin, useBuilding, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { PagedList } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { Deputies, useDeputies } from "./deputies.tsx";
import { InviteStaff } from "./invite-staff.tsx";
import { LeavingPreview } from "./leaving-preview.tsx";
import { PeoplePage } from "./parts.tsx";
import { RevokeRole } from "./revoke-role.tsx";
import { roles, t } from "./words.ts";

type Member = ResponseBody<"get", "/buildings/{id}/staff">["items"][number];

export default function Staff(): VNode {
  const { id } = useBuilding();
  const canAppoint = isAdmin(usePerson().me);
  const members = useList("/buildings/{id}/staff", { path: { id } });
  const actions = (
    <>
      <InviteStaff as="staff" openerKind="primary" />
      {canAppoint && <InviteStaff as="manager" openerKind="secondary" />}
    </>
  );
  return (
    <PeoplePage actions={actions}>
      <PagedList query={members} empty={t.nobody}>
        {(items) => (
          <Rows>
            {items.map((member) => (
              <MemberRow key={member.userId} member={member} />
            ))}
          </Rows>
        )}
      </PagedList>
      <p class="text-body-secondary">
        {canAppoint ? <a href="/app/admin/users">{t.appoint}</a> : t.appointHelp}
      </p>
      <Invitations id={id} />
      <Deputies />
    </PeoplePage>
  );
}

function MemberRow({
  member: { userId, displayName: name, email, roles: memberRoles },
}: {
  member: Member;
}): VNode {
  const { id } = useBuilding();
  const canAppoint = isAdmin(usePerson().me);
  const isDeputy = useDeputies().data?.some(
    (deputy) => deputy.userId === userId && deputy.status === "active",
  );
  const roleNames = memberRoles.map((role) =>
    role === "manager" && isDeputy ? t.deputy : roles[role],
  );
  const dismiss = (): Promise<unknown> =>
    api.delete("/buildings/{id}/staff/{userId}", { path: { id, userId } });
  // Removing a caretaker who is a deputy ends both roles.
  const removeButton =
    memberRoles.includes("manager") && !(isDeputy && memberRoles.includes("staff"))
      ? canAppoint && (
          <RevokeRole
            userId={userId}
            name={name}
            grant={{ role: "manager", buildingId: id }}
          />
        )
      : memberRoles.includes("staff") && (
          <DialogButton
            worksWhenRetired
            class="btn-sm"
            title={t.dismiss}
            kind="danger"
            onSubmit={dismiss}
          >
            <p>{t.dismissHelp({ name })}</p>
            <LeavingPreview way="dismissal" id={userId} buildingId={id} />
          </DialogButton>
        );
  return (
    <Row
      title={canAppoint ? <a href={`/app/admin/users/${userId}`}>{name}</a> : name}
      picture={<Avatar name={name} userId={userId} />}
      aside={removeButton}
    >
      {[...roleNames, email].filter(Boolean).join(" · ")}
    </Row>
  );
}

function Invitations({ id }: { id: string }): VNode | null {
  const { me } = usePerson();
  const invitations = useList("/buildings/{id}/staff-invitations", {
    path: { id },
    query: { withLapsed: true },
  });
  const withdraw = (invitationId: string): Promise<unknown> =>
    api.delete("/buildings/{id}/staff-invitations/{invitationId}", {
      path: { id, invitationId },
    });
  if (invitations.data?.length === 0) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.invited}</h2>
      <PagedList query={invitations} empty={t.nobody}>
        {(items) => (
          <Rows>
            {items.map((invite) => (
              <Row
                key={invite.id}
                title={invite.email}
                aside={
                  (invite.role !== "manager" || isAdmin(me)) && (
                    <ActionButton class="btn-sm" onClick={() => withdraw(invite.id)}>
                      {t.withdrawInvitation}
                    </ActionButton>
                  )
                }
              >
                {roles[invite.role]} · {t.invitedOn({ day: formatDay(invite.sentAt) })}
                {invite.isLapsed && <div class="fw-semibold">{t.invitationLapsed}</div>}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </>
  );
}

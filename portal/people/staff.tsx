import type { VNode } from "preact";
import { type Answer, api } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { isAdmin, useBuilding, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { Deputies, useDeputies } from "./deputies.tsx";
import { InviteStaff } from "./invite-staff.tsx";
import { PeoplePage } from "./parts.tsx";
import { RevokeRole } from "./revoke-role.tsx";
import { roles, t } from "./words.ts";

type Member = Answer<"get", "/buildings/{id}/staff">["items"][number];

export default function Staff(): VNode {
  const { id } = useBuilding();
  const appoints = isAdmin(usePerson().me);
  const members = useList("/buildings/{id}/staff", { path: { id } });
  const actions = (
    <>
      <InviteStaff as="staff" opener="primary" />
      {appoints && <InviteStaff as="manager" opener="secondary" />}
    </>
  );
  return (
    <PeoplePage actions={actions}>
      <Listed from={members} empty={t.nobody}>
        {(all) => (
          <Rows>
            {all.map((one) => (
              <MemberRow key={one.userId} of={one} />
            ))}
          </Rows>
        )}
      </Listed>
      <p class="text-body-secondary">
        {appoints ? <a href="/app/admin/users">{t.appoint}</a> : t.appointHelp}
      </p>
      <Invitations id={id} />
      <Deputies />
    </PeoplePage>
  );
}

function MemberRow({
  of: { userId, displayName: name, email, roles: theirs },
}: {
  of: Member;
}): VNode {
  const { id } = useBuilding();
  const appoints = isAdmin(usePerson().me);
  const isDeputy = useDeputies().data?.some(
    (one) => one.userId === userId && one.status === "active",
  );
  const names = theirs.map((role) =>
    role === "manager" && isDeputy ? t.deputy : roles[role],
  );
  const dismiss = (): Promise<unknown> =>
    api.delete("/buildings/{id}/staff/{userId}", { path: { id, userId } });
  const remove = theirs.includes("manager")
    ? appoints && (
        <RevokeRole
          userId={userId}
          name={name}
          grant={{ role: "manager", buildingId: id }}
        />
      )
    : theirs.includes("staff") && (
        <DialogButton class="btn-sm" title={t.dismiss} kind="danger" onSubmit={dismiss}>
          <p>{t.dismissHelp({ name })}</p>
        </DialogButton>
      );
  return (
    <Row
      title={appoints ? <a href={`/app/admin/users/${userId}`}>{name}</a> : name}
      picture={<Avatar name={name} userId={userId} />}
      aside={remove}
    >
      {[...names, email].filter(Boolean).join(" · ")}
    </Row>
  );
}

function Invitations({ id }: { id: string }): VNode | null {
  const { me } = usePerson();
  const sent = useList("/buildings/{id}/staff-invitations", { path: { id } });
  const withdraw = (invitationId: string): Promise<unknown> =>
    api.delete("/buildings/{id}/staff-invitations/{invitationId}", {
      path: { id, invitationId },
    });
  if (sent.data?.length === 0) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.invited}</h2>
      <Listed from={sent} empty={t.nobody}>
        {(all) => (
          <Rows>
            {all.map((one) => (
              <Row
                key={one.id}
                title={one.email}
                aside={
                  (one.role !== "manager" || isAdmin(me)) && (
                    <ActionButton class="btn-sm" onClick={() => withdraw(one.id)}>
                      {t.withdrawInvitation}
                    </ActionButton>
                  )
                }
              >
                {roles[one.role]} · {t.invitedOn({ day: day(one.sentAt) })}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </>
  );
}

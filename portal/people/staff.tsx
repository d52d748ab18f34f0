import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { explain } from "./explain.ts";
import { LanguageField, PeoplePage } from "./parts.tsx";
import { roles, t } from "./words.ts";

export default function Staff(): VNode {
  const { id } = useBuilding();
  const invite = ({ text }: Values): Promise<unknown> =>
    api.post("/buildings/{id}/staff-invitations", {
      path: { id },
      body: { email: text("email"), role: "staff", locale: text("language") },
    });
  const inviting = (
    <DialogButton
      title={t.inviteStaff}
      submit={t.invite}
      opener="primary"
      draft="caretaker"
      explain={explain}
      onSubmit={invite}
    >
      <Field name="email" label={t.email} help={t.staffHelp} type="email" />
      <LanguageField />
    </DialogButton>
  );
  return (
    <PeoplePage actions={inviting}>
      <Members id={id} />
      <Invitations id={id} />
    </PeoplePage>
  );
}

const Members = ({ id }: { id: string }): VNode => (
  <Listed from={useList("/buildings/{id}/staff", { path: { id } })} empty={t.nobody}>
    {(all) => (
      <Rows>
        {all.map(({ userId, displayName, email, roles: theirs }) => (
          <Row
            key={userId}
            title={displayName}
            aside={
              theirs.includes("staff") &&
              !theirs.includes("manager") && (
                <DialogButton
                  class="btn-sm"
                  title={t.dismiss}
                  kind="danger"
                  onSubmit={() =>
                    api.delete("/buildings/{id}/staff/{userId}", { path: { id, userId } })
                  }
                >
                  <p>{t.dismissHelp({ name: displayName })}</p>
                </DialogButton>
              )
            }
          >
            {[...theirs.map((role) => roles[role]), email].filter(Boolean).join(" · ")}
          </Row>
        ))}
      </Rows>
    )}
  </Listed>
);

function Invitations({ id }: { id: string }): VNode | null {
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
                  <ActionButton class="btn-sm" onClick={() => withdraw(one.id)}>
                    {t.withdrawInvitation}
                  </ActionButton>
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

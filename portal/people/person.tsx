/** A person of a flat. Until they have joined, they are an entry of the contact list. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { nameKey } from "#shared/text/name-key";
import { api } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { day } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, Field } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Row } from "../ui/page.tsx";
import { tell } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import {
  FirstDayField,
  LastDayField,
  nameOf,
  type Occupant,
  RelationField,
  relationOf,
  StatusBadge,
  stayOf,
} from "./parts.tsx";
import { readSamePerson, SamePersonQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

const Fields = ({ of }: { of?: Occupant }): VNode => (
  <>
    <Field name="name" label={t.name} initial={of?.name ?? ""} maxLength={80} optional />
    <Field name="email" label={t.email} initial={of?.email ?? ""} type="email" optional />
    <Field
      name="phone"
      label={t.phone}
      help={t.phoneHelp}
      initial={of?.phone ?? ""}
      type="tel"
      pattern="\+[0-9 ]+"
      optional
    />
    <RelationField initial={of?.relation} />
    <FirstDayField initial={of?.from} />
  </>
);

function EditFields({ of }: { of: Occupant }): VNode {
  const [typed, setTyped] = useState({ name: "", from: "", dropsEmail: false });
  function readTyped({ target }: Event): void {
    const data = new FormData((target as HTMLInputElement).form ?? undefined);
    setTyped({
      name: String(data.get("name")),
      from: String(data.get("from")),
      dropsEmail: data.get("isSamePerson") === "no" && data.get("email") === of.email,
    });
  }
  return (
    // The form's own changes of a field send events that don't bubble.
    <div onInputCapture={readTyped}>
      <Fields of={of} />
      {of.name &&
        nameKey(typed.name) !== nameKey(of.name) &&
        typed.from > (of.from ?? "") && (
          <SamePersonQuestion question={t.isSamePerson({ name: of.name })} />
        )}
      {typed.dropsEmail && (
        <p class="alert alert-info" role="status">
          {t.dropsEmail({ name: of.name ?? "" })}
        </p>
      )}
    </div>
  );
}

const personOf = (values: Values) => ({
  name: values.optional("name") ?? null,
  email: values.optional("email") ?? null,
  phone: values.optional("phone")?.replaceAll(" ", "") ?? null,
  relation: relationOf(values),
  from: values.optional("from") ?? null,
});

export const AddPerson = ({ unitId: id }: { unitId: string }): VNode => (
  <DialogButton
    title={t.addPerson}
    submit={common.save}
    opener="primary"
    draft={`person/${id}`}
    explain={explain}
    onSubmit={(values) =>
      api.post("/units/{id}/contacts", {
        path: { id },
        body: { ...personOf(values), invite: values.has("invite") },
      })
    }
  >
    <Fields />
    <Check name="invite" label={t.inviteNow} initial />
  </DialogButton>
);

export function PersonRow({ of }: { of: Occupant }): VNode {
  const { residencyId, contactId, email, phone, invitedAt, status, loginDeletedAt } = of;
  return (
    <Row
      title={
        <>
          {nameOf(of)} <StatusBadge of={status} />
        </>
      }
      picture={<Avatar name={nameOf(of)} userId={of.userId} />}
      href={residencyId ? `/app/residencies/${residencyId}` : undefined}
    >
      <div>{stayOf(of)}</div>
      <div>
        {[
          email ??
            (status === "listed" &&
              (loginDeletedAt
                ? t.loginDeleted({ day: day(loginDeletedAt) })
                : t.noEmail)),
          phone,
        ]
          .filter(Boolean)
          .join(" · ")}
      </div>
      {status === "invited" && invitedAt && (
        <div>{t.invitedOn({ day: day(invitedAt) })}</div>
      )}
      {!residencyId && contactId && <Changes of={of} id={contactId} />}
    </Row>
  );
}

const AGAIN_AFTER_MS = 24 * 3_600_000;

const mayBeInvited = ({ email, status, invitedAt }: Occupant): boolean =>
  email !== null &&
  status !== "left" &&
  (invitedAt === null || Date.parse(invitedAt) + AGAIN_AFTER_MS < Date.now());

function Changes({ of, id }: { of: Occupant; id: string }): VNode {
  const path = { id };
  async function invite(): Promise<void> {
    await api.post("/contacts/{id}/invite", { path, body: {} });
    tell(t.sent({ count: 1 }));
  }
  return (
    <div class="d-flex flex-wrap gap-2 mt-2 text-body fs-6">
      {mayBeInvited(of) && (
        <ActionButton
          class="btn-sm"
          kind={of.invitedAt ? "secondary" : "primary"}
          onClick={invite}
          explain={explain}
        >
          {of.invitedAt ? t.inviteAgain : t.invite}
        </ActionButton>
      )}
      <DialogButton
        class="btn-sm"
        title={common.edit}
        isEditing
        submit={common.save}
        explain={explain}
        onSubmit={(values) =>
          patchChanges("/contacts/{id}", {
            stored: of,
            path,
            body: { ...personOf(values), ...readSamePerson(values) },
          })
        }
      >
        <p class="form-text">{t.editHelp({ hasFees: installed.billing })}</p>
        <EditFields of={of} />
      </DialogButton>
      <DialogButton
        class="btn-sm"
        title={t.moveOut}
        isEditing
        submit={common.save}
        explain={explain}
        onSubmit={({ text }) =>
          patchChanges("/contacts/{id}", { stored: of, path, body: { to: text("to") } })
        }
      >
        <LastDayField initial={of.to} />
      </DialogButton>
      <DialogButton
        class="btn-sm"
        title={common.remove}
        kind="danger"
        onSubmit={() => api.delete("/contacts/{id}", { path })}
      >
        <p>
          {(of.loginDeletedAt && installed.billing ? t.eraseHelp : t.removeHelp)({
            name: nameOf(of),
          })}
        </p>
      </DialogButton>
    </div>
  );
}

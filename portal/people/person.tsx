/**
 * Shows and edits a flat's owner or tenant. Until the person has joined with a user account, they exist only as an
 * entry in the contact list.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { nameKey } from "#shared/text/name-key";
import { api, type Household } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { formatDay } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { Row } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { mayJoin, PrintPersonalCodes } from "./codes.tsx";
import { explain } from "./explain.ts";
import { MoveOut, MoveToFlat, useStaying } from "./leaving.tsx";
import { MergeEntries } from "./merge.tsx";
import {
  describeStay,
  FirstDayField,
  getOccupantName,
  type Occupant,
  RelationField,
  readRelation,
  StatusBadge,
} from "./parts.tsx";
import { readSamePerson, SamePersonQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

const PersonFields = ({ person }: { person?: Occupant }): VNode => (
  <>
    <Field
      name="name"
      label={t.name}
      initial={person?.name ?? ""}
      maxLength={80}
      optional
    />
    <Field
      name="email"
      label={t.email}
      initial={person?.email ?? ""}
      type="email"
      optional
    />
    <Field
      name="phone"
      label={t.phone}
      help={t.phoneHelp}
      initial={person?.phone ?? ""}
      type="tel"
      pattern="\+[0-9 ]+"
      optional
    />
    <RelationField initial={person?.relation} />
    <FirstDayField initial={person?.from} />
  </>
);

function EditFields({ person }: { person: Occupant }): VNode {
  const [input, setInput] = useState({ name: "", from: "", dropsEmail: false });
  function readInput({ target }: Event): void {
    const data = new FormData((target as HTMLInputElement).form ?? undefined);
    setInput({
      name: String(data.get("name")),
      from: String(data.get("from")),
      dropsEmail: data.get("isSamePerson") === "no" && data.get("email") === person.email,
    });
  }
  return (
    // Listen in the capture phase, because the events that the form fires when it sets a field itself don't bubble.
    <div onInputCapture={readInput}>
      <PersonFields person={person} />
      {person.name &&
        nameKey(input.name) !== nameKey(person.name) &&
        input.from > (person.from ?? "") && (
          <SamePersonQuestion question={t.isSamePerson({ name: person.name })} />
        )}
      {input.dropsEmail && (
        <p class="alert alert-info" role="status">
          {t.dropsEmail({ name: person.name ?? "" })}
        </p>
      )}
    </div>
  );
}

const readPerson = (values: FormValues) => ({
  name: values.optional("name") ?? null,
  email: values.optional("email") ?? null,
  phone: values.optional("phone")?.replaceAll(" ", "") ?? null,
  relation: readRelation(values),
  from: values.optional("from") ?? null,
});

export const AddPerson = ({ unitId: id }: { unitId: string }): VNode => (
  <DialogButton
    title={t.addPerson}
    submit={common.save}
    openerKind="primary"
    draft={`person/${id}`}
    explain={explain}
    onSubmit={(values) =>
      api.post("/units/{id}/contacts", {
        path: { id },
        body: { ...readPerson(values), invite: values.has("invite") },
      })
    }
  >
    <PersonFields />
    <CheckField name="invite" label={t.inviteNow} initial />
  </DialogButton>
);

export function PersonRow({
  person,
  flat,
}: {
  person: Occupant;
  flat: Household;
}): VNode {
  const { residencyId, contactId, email, phone, invitedAt, status, loginDeletedAt } =
    person;
  const flatIds = { buildingId: useBuilding().id, unitId: flat.unitId };
  const leavingButtons = (
    <>
      <MoveOut class="btn-sm" person={person} flat={flatIds} />
      {status !== "left" && <MoveToFlat class="btn-sm" person={person} flat={flatIds} />}
    </>
  );
  return (
    <Row
      title={
        <>
          {getOccupantName(person)} <StatusBadge status={status} />
        </>
      }
      picture={<Avatar name={getOccupantName(person)} userId={person.userId} />}
      href={residencyId ? `/app/residencies/${residencyId}` : undefined}
    >
      <div>{describeStay(person)}</div>
      <div>
        {[
          email ??
            (status === "listed" &&
              (loginDeletedAt
                ? t.loginDeleted({ day: formatDay(loginDeletedAt) })
                : t.noEmail)),
          phone,
        ]
          .filter(Boolean)
          .join(" · ")}
      </div>
      {status === "invited" && invitedAt && (
        <div>{t.invitedOn({ day: formatDay(invitedAt) })}</div>
      )}
      {!residencyId && contactId ? (
        <ContactButtons person={person} flat={flat} id={contactId}>
          {leavingButtons}
        </ContactButtons>
      ) : (
        <div class="d-flex flex-wrap gap-2 mt-2 text-body fs-6 above-link">
          {leavingButtons}
        </div>
      )}
    </Row>
  );
}

const REINVITE_AFTER_MS = 24 * 3_600_000;

const mayBeInvited = ({ email, status, invitedAt }: Occupant): boolean =>
  email !== null &&
  status !== "left" &&
  (invitedAt === null || Date.parse(invitedAt) + REINVITE_AFTER_MS < Date.now());

function ContactButtons({
  person,
  flat,
  id,
  children,
}: {
  person: Occupant;
  flat: Household;
  id: string;
  children: VNode;
}): VNode {
  const building = useBuilding();
  const path = { id };
  const { staysField, keepHousehold } = useStaying({
    person,
    flat: { buildingId: building.id, unitId: flat.unitId },
  });
  async function invite(): Promise<void> {
    await api.post("/contacts/{id}/invite", { path, body: {} });
    showToast(t.sent({ count: 1 }));
  }
  return (
    <div class="d-flex flex-wrap gap-2 mt-2 text-body fs-6">
      {mayBeInvited(person) && (
        <ActionButton
          class="btn-sm"
          kind={person.invitedAt ? "secondary" : "primary"}
          onClick={invite}
          explain={explain}
        >
          {person.invitedAt ? t.inviteAgain : t.invite}
        </ActionButton>
      )}
      {mayJoin(person) && <PrintPersonalCodes buildingId={building.id} contactId={id} />}
      <DialogButton
        class="btn-sm"
        title={common.edit}
        isEditing
        submit={common.save}
        explain={explain}
        onSubmit={async (values) => {
          await keepHousehold(values);
          await patchChanges("/contacts/{id}", {
            stored: person,
            path,
            body: {
              ...readPerson(values),
              ...readSamePerson(values),
              ...(values.has("stays") && { to: null }),
            },
          });
        }}
      >
        <p class="form-text">{t.editHelp({ hasFees: installed.billing })}</p>
        <EditFields person={person} />
        {staysField}
      </DialogButton>
      {children}
      {mayJoin(person) && <MergeEntries flat={flat} person={person} />}
      <DialogButton
        worksWhenRetired
        class="btn-sm"
        title={person.status === "invited" ? t.withdrawAndRemove : common.remove}
        kind="danger"
        onSubmit={({ has }) =>
          api.delete("/contacts/{id}", { path, query: { erase: has("erase") } })
        }
      >
        {person.to && !person.loginDeletedAt ? (
          <>
            <p>{t.removeLeaverHelp({ name: getOccupantName(person) })}</p>
            <CheckField name="erase" label={t.eraseDetails} />
          </>
        ) : (
          <p>
            {(person.loginDeletedAt && installed.billing ? t.eraseHelp : t.removeHelp)({
              name: getOccupantName(person),
            })}
          </p>
        )}
      </DialogButton>
    </div>
  );
}

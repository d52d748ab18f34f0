/** The buttons with which a manager confirms, rejects, edits or ends a residency, depending on its status. */

import type { VNode } from "preact";
import { api, type Residency } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import {
  CorrectLastDay,
  MoveOut,
  MoveToFlat,
  ReasonField,
  Revoke,
  toLeaver,
  useStaying,
} from "./leaving.tsx";
import { FirstDayField, MovedOutNote, RelationField, readRelation } from "./parts.tsx";
import { t } from "./words.ts";

export function ResidencyActions({ residency }: { residency: Residency }): VNode | null {
  const path = { id: residency.id };
  if (residency.status === "rejected") return null;
  if (residency.status === "pending")
    return (
      <>
        <DialogButton
          title={t.confirm}
          openerKind="primary"
          explain={explain}
          onSubmit={({ optional }) =>
            api.post("/residencies/{id}/verify", {
              path,
              body: { from: optional("from") },
            })
          }
        >
          <MovedOutNote movedOut={residency.movedOut} />
          <p>{t.confirmHelp}</p>
          <FirstDayField />
        </DialogButton>
        <Reject residency={residency} />
      </>
    );
  if (residency.status === "ended" || residency.status === "revoked")
    // `method` is null for a claim that was withdrawn before it was verified. Such a claim has no last day to correct.
    return residency.method === null ? null : <CorrectLastDay residency={residency} />;
  return (
    <>
      <MoveOut {...toLeaver(residency)} />
      <MoveToFlat {...toLeaver(residency)} />
      <EditResidency residency={residency} />
      <Revoke residency={residency} />
    </>
  );
}

function EditResidency({ residency }: { residency: Residency }): VNode {
  const { staysField, keepHousehold } = useStaying(toLeaver(residency));
  return (
    <DialogButton
      title={common.edit}
      isEditing
      submit={common.save}
      explain={explain}
      onSubmit={async (values) => {
        await keepHousehold(values);
        await patchChanges("/residencies/{id}", {
          stored: residency,
          path: { id: residency.id },
          body: {
            relation: readRelation(values),
            from: values.optional("from") ?? null,
            ...(values.has("stays") && { to: null }),
          },
        });
      }}
    >
      <RelationField initial={residency.relation} />
      <FirstDayField initial={residency.from} />
      {staysField}
    </DialogButton>
  );
}

const Reject = ({ residency: { id } }: { residency: Residency }): VNode => (
  <DialogButton
    title={t.reject}
    kind="danger"
    draft={`refusal/${id}`}
    explain={explain}
    onSubmit={({ text }) =>
      api.post("/residencies/{id}/reject", {
        path: { id },
        body: { reason: text("reason") },
      })
    }
  >
    <ReasonField />
  </DialogButton>
);

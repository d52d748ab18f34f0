/** What a manager can do with a residency in its present state. */

import type { VNode } from "preact";
import { api, type Residency } from "../api/api.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, TextArea } from "../ui/fields.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { FirstDayField, LastDayField, RelationField, relationOf } from "./parts.tsx";
import { t } from "./words.ts";

export function Decisions({ of }: { of: Residency }): VNode | null {
  const path = { id: of.id };
  if (of.status === "rejected") return null;
  if (of.status === "pending")
    return (
      <>
        <DialogButton
          title={t.confirm}
          opener="primary"
          explain={explain}
          onSubmit={({ optional }) =>
            api.post("/residencies/{id}/verify", {
              path,
              body: { from: optional("from") },
            })
          }
        >
          <p>{t.confirmHelp}</p>
          <FirstDayField />
        </DialogButton>
        <Refuse of={of} title={t.reject} step="/residencies/{id}/reject" />
      </>
    );
  if (of.status === "ended" || of.status === "revoked")
    // A claim that was withdrawn has no last day.
    return of.method === null ? null : (
      <DialogButton
        title={t.correctDay}
        isEditing
        submit={common.save}
        explain={{ ...explain, ILLEGAL_RESIDENCY_STEP: t.pastOnly }}
        onSubmit={({ text }) =>
          patchChanges("/residencies/{id}", {
            stored: of,
            path,
            body: { to: text("to") },
          })
        }
      >
        <LastDayField initial={of.to} />
      </DialogButton>
    );
  return (
    <>
      <MoveOut of={of} />
      <DialogButton
        title={common.edit}
        isEditing
        submit={common.save}
        explain={explain}
        onSubmit={(values) =>
          patchChanges("/residencies/{id}", {
            stored: of,
            path,
            body: {
              relation: relationOf(values),
              from: values.optional("from") ?? null,
              ...(values.has("stays") && { to: null }),
            },
          })
        }
      >
        <RelationField initial={of.relation} />
        <FirstDayField initial={of.from} />
        {of.to && <Check name="stays" label={t.stays} />}
      </DialogButton>
      <Refuse of={of} title={t.revoke} step="/residencies/{id}/revoke" />
    </>
  );
}

export const MoveOut = ({ of: { id, to } }: { of: Residency }): VNode => (
  <DialogButton
    title={t.moveOut}
    submit={common.save}
    explain={explain}
    onSubmit={({ text }) =>
      api.post("/residencies/{id}/end", { path: { id }, body: { on: text("to") } })
    }
  >
    <p>{t.moveOutHelp}</p>
    <LastDayField initial={to} />
  </DialogButton>
);

const Refuse = (props: {
  of: Residency;
  title: string;
  step: "/residencies/{id}/reject" | "/residencies/{id}/revoke";
}): VNode => (
  <DialogButton
    title={props.title}
    kind="danger"
    draft={`refusal/${props.of.id}`}
    explain={explain}
    onSubmit={({ text }) =>
      api.post(props.step, {
        path: { id: props.of.id },
        body: { reason: text("reason") },
      })
    }
  >
    <TextArea
      name="reason"
      label={t.reason}
      help={t.reasonHelp}
      rows={2}
      maxLength={500}
    />
  </DialogButton>
);

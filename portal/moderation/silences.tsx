/**
 * Lets a manager silence a member, which forbids the member to write until a given day, and lists the silenced members.
 */
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { useBuilding } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { explain, t } from "./words.ts";

export function SilenceButton({ userId, name }: { userId: string; name: string }): VNode {
  const path = { id: useBuilding().id, userId };
  const silence = ({ text }: FormValues): Promise<unknown> =>
    api.put("/buildings/{id}/silences/{userId}", {
      path,
      body: {
        until: new Date(`${text("lastDay")}T23:59`).toISOString(),
        reason: text("reason"),
      },
    });
  return (
    <DialogButton
      title={t.silence}
      kind="danger"
      draft={`silence/${userId}`}
      explain={explain}
      onSubmit={silence}
    >
      <p>{t.silenceHelp({ name })}</p>
      <Field name="lastDay" label={t.lastDay} type="date" max="9999-12-31" />
      <TextArea name="reason" label={t.reason} rows={2} maxLength={500} />
    </DialogButton>
  );
}

export function SilencedMembers(): VNode | null {
  const { id, timeZone } = useBuilding();
  const silences = useAllPages("/buildings/{id}/silences", { path: { id } }).data;
  if (!silences?.length) return null;
  return (
    <>
      <h2 class="h5 mt-4">{t.silenced}</h2>
      <Rows>
        {silences.map(({ userId, name, until, reason }) => (
          <Row
            key={userId}
            title={name}
            aside={
              <ActionButton
                onClick={() =>
                  api.delete("/buildings/{id}/silences/{userId}", {
                    path: { id, userId },
                  })
                }
              >
                {t.lift}
              </ActionButton>
            }
          >
            {t.until({ day: formatDay(until, timeZone) })} · {reason}
          </Row>
        ))}
      </Rows>
    </>
  );
}

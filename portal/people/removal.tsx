/**
 * The dialogs that remove a flat or a building. Each dialog shows how many people and codes are affected, and sends
 * these counts along. The API rejects the removal if the counts have changed in the meantime.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { formatDay } from "../language/format.ts";
import { getToday } from "../language/period.ts";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { explain } from "./explain.ts";
import { LeavingPreview } from "./leaving-preview.tsx";
import { t } from "./words.ts";

export const readAffected = ({ text }: FormValues): Record<string, number> =>
  JSON.parse(text("affected") || "{}");

interface FlatProps {
  id: string;
  lastDay: string | null | undefined;
}

export function RemoveFlat({ id, lastDay }: FlatProps): VNode {
  const remove = (values: FormValues): Promise<unknown> =>
    api.post("/units/{id}/retire", {
      path: { id },
      body: { affected: readAffected(values), lastDay: values.optional("lastDay") },
    });
  return (
    <DialogButton
      title={lastDay ? t.changeLastDay : t.removeFlat}
      kind="danger"
      explain={explain}
      onSubmit={remove}
    >
      <RemovalFields id={id} lastDay={lastDay} />
    </DialogButton>
  );
}

function RemovalFields({ id, lastDay }: FlatProps): VNode {
  const [day, setDay] = useState(lastDay ?? "");
  const today = getToday(usePerson().building?.timeZone);
  return (
    <>
      <p>{t.removeFlatHelp({ hasFees: installed.billing })}</p>
      {installed.billing && (
        <>
          <p>{t.removeFlatShare}</p>
          <p>{t.removeFlatIssued}</p>
          <div
            onInputCapture={({ target }) => setDay((target as HTMLInputElement).value)}
          >
            <Field
              name="lastDay"
              label={t.feesUntil}
              help={t.feesUntilHelp}
              type="date"
              initial={lastDay ?? undefined}
              optional
            />
          </div>
        </>
      )}
      <LeavingPreview way="unit_retirement" id={id} on={day >= today ? day : undefined} />
    </>
  );
}

export const RestoreFlat = ({
  id,
  lastDay,
  isRemoved,
}: FlatProps & { isRemoved: boolean }): VNode => (
  <div class="alert alert-warning">
    <p>
      {isRemoved ? t.isRemoved : t.willBeRemoved}{" "}
      {lastDay && t.hasLastDay({ day: formatDay(lastDay) })}
    </p>
    <DialogButton
      title={isRemoved ? t.restore : t.keepFlat}
      explain={explain}
      onSubmit={({ optional }) =>
        api.post("/units/{id}/restore", {
          path: { id },
          body: { firstDay: optional("firstDay") },
        })
      }
    >
      {isRemoved && <p>{t.restoreHelp}</p>}
      {installed.billing && (
        <Field
          name="firstDay"
          label={t.feesAgainFrom}
          help={t.feesAgainFromHelp}
          type="date"
          optional
        />
      )}
    </DialogButton>
  </div>
);

export function RemoveBuilding({ id }: { id: string }): VNode {
  const { route } = useLocation();
  const otherBuilding = usePerson().buildings.find((building) => building.id !== id);
  async function remove(values: FormValues): Promise<void> {
    await api.post("/buildings/{id}/retire", {
      path: { id },
      body: { affected: readAffected(values) },
    });
    route(inBuilding(otherBuilding?.id, "/app/admin/buildings"));
  }
  return (
    <DialogButton
      title={t.removeBuilding}
      kind="danger"
      explain={explain}
      onSubmit={remove}
    >
      <p>{t.removeBuildingHelp}</p>
      <LeavingPreview way="building_retirement" id={id} />
    </DialogButton>
  );
}

/** Removes a flat or a building. The form sends the numbers that it has shown, and the API refuses if they have changed. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { inBuilding } from "../shell/address.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Facts } from "../ui/page.tsx";
import { explain } from "./explain.ts";
import { t } from "./words.ts";

export const readAffected = ({ text }: Values): Record<string, number> =>
  JSON.parse(text("affected") || "{}");

interface Flat {
  id: string;
  lastDay: string | null | undefined;
}

export function RemoveFlat({ id, lastDay }: Flat): VNode {
  const remove = (values: Values): Promise<unknown> =>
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
      <p>{t.removeFlatHelp({ hasFees: installed.billing })}</p>
      {installed.billing && (
        <>
          <p>{t.removeFlatShare}</p>
          <p>{t.removeFlatIssued}</p>
          <Field
            name="lastDay"
            label={t.feesUntil}
            help={t.feesUntilHelp}
            type="date"
            initial={lastDay ?? undefined}
            optional
          />
        </>
      )}
      <Affected among="units" id={id} />
    </DialogButton>
  );
}

export const RestoreFlat = ({
  id,
  lastDay,
  isRemoved,
}: Flat & { isRemoved: boolean }): VNode => (
  <div class="alert alert-warning">
    <p>
      {isRemoved ? t.isRemoved : t.willBeRemoved}{" "}
      {lastDay && t.hasLastDay({ day: day(lastDay) })}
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
  const other = usePerson().buildings.find((one) => one.id !== id);
  async function remove(values: Values): Promise<void> {
    await api.post("/buildings/{id}/retire", {
      path: { id },
      body: { affected: readAffected(values) },
    });
    route(inBuilding(other?.id, "/app/admin/buildings"));
  }
  return (
    <DialogButton
      title={t.removeBuilding}
      kind="danger"
      explain={explain}
      onSubmit={remove}
    >
      <p>{t.removeBuildingHelp}</p>
      <Affected among="buildings" id={id} />
    </DialogButton>
  );
}

const Affected = ({ among, id }: { among: "units" | "buildings"; id: string }): VNode => (
  <Loaded from={useApi(`/${among}/{id}/retirement-preview`, { path: { id } })}>
    {({ affected, openTickets }) => (
      <div class="mb-3">
        <input type="hidden" name="affected" value={JSON.stringify(affected)} />
        <Facts
          of={[
            [t.losingAccess, affected.residents || undefined],
            [t.losingEntry, affected.contacts || undefined],
            [t.losingClaim, affected.claims || undefined],
            [t.losingCode, affected.codes || undefined],
            [t.openTickets, openTickets || undefined],
          ]}
        />
      </div>
    )}
  </Loaded>
);

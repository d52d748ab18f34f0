import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Building } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { type Choices, Select } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { readAffected } from "./removal.tsx";
import { t } from "./words.ts";

/** The browser may know the current zone by another name. */
export const listZones = (current: string): Choices =>
  [...new Set([...Intl.supportedValuesOf("timeZone"), current])].map((zone) => [
    zone,
    zone.replaceAll("_", " "),
  ]);

export function CorrectTimeZone({ of }: { of: Building }): VNode {
  async function save(values: Values): Promise<void> {
    const body = { timeZone: values.text("timeZone"), affected: readAffected(values) };
    if (body.timeZone !== of.timeZone)
      await api.post("/buildings/{id}/time-zone", { path: { id: of.id }, body });
  }
  return (
    <DialogButton
      title={t.correctZone}
      submit={common.save}
      explain={explain}
      onSubmit={save}
    >
      <Fields of={of} />
    </DialogButton>
  );
}

function Fields({ of }: { of: Building }): VNode {
  const [timeZone, setTimeZone] = useState(of.timeZone);
  const enabled = timeZone !== of.timeZone;
  const preview = useApi(
    "/buildings/{id}/time-zone-preview",
    { path: { id: of.id }, query: { timeZone } },
    { enabled },
  );
  return (
    <>
      <Select
        name="timeZone"
        label={t.timeZone}
        initial={of.timeZone}
        choices={listZones(of.timeZone)}
        onChange={setTimeZone}
      />
      {enabled && (
        <Loaded from={preview}>
          {({ affected, openTickets: tickets }) => (
            <p>
              <input type="hidden" name="affected" value={JSON.stringify(affected)} />
              {t.zoneEffects({ ...affected, tickets })}
            </p>
          )}
        </Loaded>
      )}
    </>
  );
}

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Building } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { type Choices, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { readAffected } from "./removal.tsx";
import { t } from "./words.ts";

/**
 * Returns the options for a time zone field. `current` is always included, because the browser may list that zone under
 * another name.
 */
export const listZones = (current: string): Choices =>
  [...new Set([...Intl.supportedValuesOf("timeZone"), current])].map((zone) => [
    zone,
    zone.replaceAll("_", " "),
  ]);

export function CorrectTimeZone({ building }: { building: Building }): VNode {
  async function save(values: FormValues): Promise<void> {
    const body = { timeZone: values.text("timeZone"), affected: readAffected(values) };
    if (body.timeZone !== building.timeZone)
      await api.post("/buildings/{id}/time-zone", { path: { id: building.id }, body });
  }
  return (
    <DialogButton
      title={t.correctZone}
      submit={common.save}
      explain={explain}
      onSubmit={save}
    >
      <TimeZoneFields building={building} />
    </DialogButton>
  );
}

function TimeZoneFields({ building }: { building: Building }): VNode {
  const [timeZone, setTimeZone] = useState(building.timeZone);
  const enabled = timeZone !== building.timeZone;
  const preview = useApi(
    "/buildings/{id}/time-zone-preview",
    { path: { id: building.id }, query: { timeZone } },
    { enabled },
  );
  return (
    <>
      <Select
        name="timeZone"
        label={t.timeZone}
        initial={building.timeZone}
        choices={listZones(building.timeZone)}
        onChange={setTimeZone}
      />
      {enabled && (
        <WhenLoaded query={preview}>
          {({ affected, openTickets: tickets }) => (
            <p>
              <input type="hidden" name="affected" value={JSON.stringify(affected)} />
              {t.zoneEffects({ ...affected, tickets })}
            </p>
          )}
        </WhenLoaded>
      )}
    </>
  );
}

/** Shows and edits the hours and days in which a building's ticket deadlines run. */
import type { VNode } from "preact";
import { api, type Building, type ResponseBody } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { formatDay } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { listCountries } from "../money/settings/choices.ts";
import { Closures } from "../rooms/closures.tsx";
import { formatWeekday, HoursFields, readOpeningHours } from "../rooms/hours.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, Heading } from "../ui/page.tsx";
import { common } from "../ui/words.ts";

const t = texts("hours");
const explain = texts("hours/explain");

type Service = ResponseBody<"get", "/buildings/{id}/service">;

export const ServiceHours = ({ building }: { building: Building }): VNode => (
  <WhenLoaded query={useApi("/buildings/{id}/service", { path: { id: building.id } })}>
    {(service) => <Details building={building} service={service} />}
  </WhenLoaded>
);

function Details({ building, service }: { building: Building; service: Service }): VNode {
  const { version, holidays, closedDays } = service;
  const path = { id: building.id };
  const week = service.week ?? [building.businessHours];
  function save(values: FormValues): Promise<void> {
    const country = values.optional("country");
    const region = values.optional("region")?.toUpperCase();
    return patchChanges("/buildings/{id}/service", {
      stored: { week, holidays },
      path,
      body: {
        // The server expects the periods of each day in order.
        week: readOpeningHours(values).sort((a, b) => a.from.localeCompare(b.from)),
        holidays: country ? { country, ...(region && { region }) } : null,
      },
    });
  }
  return (
    <section class="mt-4">
      <Heading text={t.title}>
        <DialogButton
          title={t.change}
          submit={common.save}
          isEditing
          explain={explain}
          onSubmit={save}
        >
          <HoursFields initial={week} />
          <Select
            name="country"
            label={t.country}
            choices={[["", t.none], ...listCountries()]}
            initial={holidays?.country}
            optional
          />
          <Field
            name="region"
            label={t.region}
            help={t.regionHelp}
            initial={holidays?.region}
            maxLength={6}
            optional
          />
        </DialogButton>
      </Heading>
      <Card>
        <p class="text-body-secondary">{t.help}</p>
        {week.map(({ days, from, to }) => (
          <div key={`${days} ${from}`}>
            {days.map(formatWeekday).join(", ")}: {from} – {to}
          </div>
        ))}
        {closedDays.length > 0 && (
          <details class="mt-3">
            <summary>{t.closedDays}</summary>
            {closedDays.map(({ date, name }) => (
              <div key={date}>{[formatDay(date), name].filter(Boolean).join(" · ")}</div>
            ))}
          </details>
        )}
      </Card>
      <Closures
        days={service.days}
        maxDays={200}
        timeZone={building.timeZone}
        save={(days) =>
          api.patch("/buildings/{id}/service", { path, version, body: { days } })
        }
      />
    </section>
  );
}

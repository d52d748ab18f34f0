/**
 * The dialogs for a person who leaves a flat: a move-out, and a move to another flat of the building. Both ask a manager
 * about the other members of the household.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { getToday } from "../invoices/fields.tsx";
import { formatDay } from "../language/format.ts";
import { useFlats } from "../money/flats.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import type { FlatIds } from "./flat-records.tsx";
import { getEntryId, getOccupantName, LastDayField, type Occupant } from "./parts.tsx";
import { RadioQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

type Leaver = Pick<Occupant, "residencyId" | "relation" | "to"> & Partial<Occupant>;

interface Props {
  person: Leaver;
  flat: FlatIds;
  class?: string;
}

const moveOut = (person: Leaver, day: string): Promise<unknown> =>
  person.residencyId
    ? api.post("/residencies/{id}/end", {
        path: { id: getEntryId(person) },
        body: { on: day },
      })
    : api.patch("/contacts/{id}", {
        path: { id: getEntryId(person) },
        body: { to: day },
      });

async function move(person: Leaver, day: string, unitId: string): Promise<unknown> {
  const { residencyId: id, name, email, phone, relation } = person;
  if (id)
    return api.post("/residencies/{id}/move", {
      path: { id },
      body: { unitId, on: day },
    });
  await api.post("/units/{id}/contacts", {
    path: { id: unitId },
    body: { name, email, phone, relation, from: day },
  });
  return moveOut(person, day);
}

function useLeaving({ person, flat: { buildingId: id, unitId } }: Props) {
  const { me, buildings } = usePerson();
  const isManager = manages(me, id);
  const query = useApi(
    "/buildings/{id}/people",
    { path: { id }, query: { unitId, billing: true } },
    { enabled: isManager },
  );
  // A landlord and a tenant are separate households.
  const household = (query.data?.items[0]?.people ?? []).filter(
    (other) =>
      getEntryId(other) !== getEntryId(person) &&
      [person.relation, "family"].includes(other.relation),
  );
  return {
    today: getToday(buildings.find((building) => building.id === id)?.timeZone),
    // The person comes last, so that their dialog is still there if another request fails.
    listLeavers: ({ text }: FormValues): Leaver[] => [
      ...household.filter((other) => text(getEntryId(other)) === "leaves"),
      person,
    ],
    renderQuestions: (day: string) =>
      isManager &&
      day && (
        <WhenLoaded query={query}>
          {() =>
            household
              .filter(({ from, to }) => (from ?? "") <= day && (to === null || to > day))
              .map((other) => (
                <RadioQuestion
                  key={getEntryId(other)}
                  name={getEntryId(other)}
                  question={t.leavesToo({ name: getOccupantName(other) })}
                  choices={[
                    ["leaves", t.leavesAsWell],
                    ["stays", t.staysInFlat],
                  ]}
                />
              ))
          }
        </WhenLoaded>
      ),
  };
}

/** Renders a date field, followed by the questions that depend on its day. */
function WithDay(props: {
  initial: string;
  field: VNode;
  children: (day: string) => VNode;
}): VNode {
  const [day, setDay] = useState(props.initial);
  return (
    <>
      <div onInputCapture={({ target }) => setDay((target as HTMLInputElement).value)}>
        {props.field}
      </div>
      {props.children(day)}
    </>
  );
}

export function MoveOut(props: Props): VNode {
  const { person } = props;
  const { today, listLeavers, renderQuestions } = useLeaving(props);
  async function submit(values: FormValues): Promise<void> {
    for (const leaver of listLeavers(values)) await moveOut(leaver, values.text("to"));
  }
  return (
    <DialogButton
      class={props.class ?? ""}
      title={t.moveOut}
      submit={common.save}
      explain={explain}
      onSubmit={submit}
    >
      <p>{t.moveOutHelp}</p>
      <WithDay initial={person.to ?? ""} field={<LastDayField initial={person.to} />}>
        {(day) => (
          <>
            {renderQuestions(day)}
            {day && day < today && (
              <CheckField
                key={day}
                name="endsNow"
                label={t.endsNow({ day: formatDay(day) })}
                required
              />
            )}
          </>
        )}
      </WithDay>
    </DialogButton>
  );
}

export function MoveToFlat(props: Props): VNode {
  const { listLeavers, renderQuestions } = useLeaving(props);
  async function submit(values: FormValues): Promise<void> {
    for (const leaver of listLeavers(values))
      await move(leaver, values.text("on"), values.text("unitId"));
  }
  return (
    <DialogButton
      class={props.class ?? ""}
      title={t.moveToFlat}
      submit={common.save}
      explain={{ ...explain, RESIDENCY_EXISTS: t.livesThere }}
      onSubmit={submit}
    >
      <OtherFlatSelect unitId={props.flat.unitId} />
      <WithDay
        initial=""
        field={<Field name="on" type="date" label={t.moveDay} help={t.moveDayHelp} />}
      >
        {(day) => <>{renderQuestions(day)}</>}
      </WithDay>
    </DialogButton>
  );
}

function OtherFlatSelect({ unitId }: { unitId: string }): VNode {
  const flats = useFlats().all.filter((flat) => flat.unitId !== unitId);
  return (
    <Select
      name="unitId"
      label={t.newFlat}
      choices={[
        ["", t.choose],
        ...flats.map((flat) => [flat.unitId, flat.unitName] as const),
      ]}
    />
  );
}

/**
 * The dialogs for a person who leaves a flat: a move-out, its correction, a revocation, and a move to another flat.
 * They ask a manager about the other members of the household.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Residency } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { patchChanges } from "../api/patch-changes.ts";
import { formatDay } from "../language/format.ts";
import { getToday } from "../language/period.ts";
import { useFlats } from "../money/flats.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Field, Select, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import type { FlatIds } from "./flat-records.tsx";
import { endChosenTerms, LeavingPreview } from "./leaving-preview.tsx";
import { getEntryId, getOccupantName, LastDayField, type Occupant } from "./parts.tsx";
import { RadioQuestion } from "./same-person.tsx";
import { t } from "./words.ts";

type Leaver = Pick<Occupant, "residencyId" | "relation" | "from" | "to"> &
  Partial<Occupant> & { hasEnded?: boolean };

interface Props {
  person: Leaver;
  flat: FlatIds;
  class?: string;
}

/** Returns the properties that the dialogs need for a residency. */
export const toLeaver = (residency: Residency): Props => {
  const { id, claimant, relation, from, to, status, buildingId, unitId } = residency;
  const [name, hasEnded] = [claimant?.displayName ?? null, status === "ended"];
  return {
    person: { residencyId: id, name, relation, from, to, hasEnded },
    flat: { buildingId, unitId },
  };
};

function setLastDay(
  person: Leaver,
  to: string | null,
  answeredFor: string[] = [],
): Promise<unknown> {
  const path = { id: getEntryId(person) };
  if (!person.residencyId)
    return api.patch("/contacts/{id}", { path, body: { to, answeredFor } });
  return person.hasEnded || to === null
    ? api.patch("/residencies/{id}", { path, body: { to } })
    : api.post("/residencies/{id}/end", { path, body: { on: to, answeredFor } });
}

async function move(
  person: Leaver,
  day: string,
  unitId: string,
  today: string,
  answeredFor: string[],
): Promise<unknown> {
  const { residencyId: id, name, email, phone, relation, status } = person;
  if (id)
    return api.post("/residencies/{id}/move", {
      path: { id },
      body: { unitId, on: day, answeredFor },
    });
  // As for a residency, only a move that has already taken place keeps a later last day.
  const to = day <= today && person.to && person.to > day ? person.to : null;
  await api.post("/units/{id}/contacts", {
    path: { id: unitId },
    body: { name, email, phone, relation, from: day, to, invite: status === "invited" },
  });
  return setLastDay(person, day, answeredFor);
}

/** @param isMove false if the dialog sets a last day, and so may correct one that the household shares */
function useLeaving({ person, flat: { buildingId: id, unitId } }: Props, isMove = false) {
  const { me, buildings } = usePerson();
  const isManager = manages(me, id);
  const today = getToday(buildings.find((building) => building.id === id)?.timeZone);
  const query = useApi(
    "/buildings/{id}/people",
    { path: { id }, query: { unitId, billing: true } },
    { enabled: isManager },
  );
  const isCorrection = !isMove && person.to !== null;
  const residencies = useApi(
    "/residencies",
    { query: { buildingId: id, unitId } },
    { enabled: isManager && isCorrection },
  );
  const formerResidents = (residencies.data?.items ?? [])
    .filter(({ status, isContinued }) => status === "ended" && !isContinued)
    .map((residency) => toLeaver(residency).person)
    .filter(({ to }) => isCorrection && to === person.to);
  const sharesDay = ({ to }: Leaver): boolean => to !== null && to === person.to;
  const others: Leaver[] = [
    ...(query.data?.items[0]?.people ?? []),
    ...formerResidents,
  ].filter((other) => getEntryId(other) !== getEntryId(person));
  // A landlord and a tenant are separate households, even with the same last day.
  const sharers = others.filter(
    (other) =>
      sharesDay(other) &&
      ([person.relation, "family"].includes(other.relation) ||
        (isCorrection && person.relation === "family")),
  );
  function renderQuestion(other: Leaver): VNode {
    const [id, name] = [getEntryId(other), getOccupantName(other)];
    const [question, yes, no] =
      isCorrection && sharesDay(other)
        ? [t.changesToo({ name }), t.yes, t.no]
        : [t.leavesToo({ name }), t.leavesAsWell, t.staysInFlat];
    return (
      <RadioQuestion
        key={id}
        name={id}
        question={question}
        choices={[
          ["leaves", yes],
          ["stays", no],
        ]}
      />
    );
  }
  const ask = (people: Leaver[], day = "9999"): VNode => (
    <WhenLoaded<unknown> query={isCorrection && query.data ? residencies : query}>
      {() => people.filter(({ from }) => (from ?? "") <= day).map(renderQuestion)}
    </WhenLoaded>
  );
  const listStayingAfter = (household: Leaver[], day: string): Leaver[] =>
    household.filter(
      (other) => !sharesDay(other) && (other.to === null || other.to > day),
    );
  const listChosen = ({ text }: FormValues): Leaver[] =>
    others.filter((other) => text(getEntryId(other)) === "leaves");
  // A residency that has not begun is cancelled by an earlier last day.
  const { from, residencyId } = person;
  const firstDay = !from || (residencyId && from > today) ? "" : from;
  return {
    today,
    listChosen,
    ask,
    listAnswered: ({ has }: FormValues): string[] => others.map(getEntryId).filter(has),
    askWhoSharesDay: (): VNode => ask(sharers),
    // The person comes last, so that their dialog is still there if another request fails.
    listLeavers(values: FormValues): Leaver[] {
      // The server would reject such a day only after the requests for the others, or for the new flat.
      if (values.text(isMove ? "on" : "to") < firstDay)
        throw new InputError(explain.STAY_EMPTY);
      return [...listChosen(values), person];
    },
    renderQuestions: (day: string): VNode => (
      <>
        {!person.hasEnded && (
          <LeavingPreview
            way="move_out"
            id={getEntryId(person)}
            on={day >= today ? day : undefined}
            isHouseholdOnly={isMove}
            askHousehold={(household) =>
              isManager && day && ask(listStayingAfter(household, day), day)
            }
          />
        )}
        {isManager && day && ask(sharers, day)}
        {day && day < today && !person.hasEnded && (
          <CheckField
            key={day}
            name="endsNow"
            label={t.endsNow({ day: formatDay(day) })}
            required
          />
        )}
      </>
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

function StaysField({ ask }: { ask: () => VNode }): VNode {
  const [stays, setStays] = useState(false);
  return (
    <>
      <CheckField name="stays" label={t.stays} onChange={setStays} />
      {stays && ask()}
    </>
  );
}

/** Lets a dialog that edits a person remove their last day, and that of the household members who share it. */
export function useStaying(props: Props): {
  staysField: VNode | null;
  keepHousehold: (values: FormValues) => Promise<void>;
} {
  const { listChosen, askWhoSharesDay } = useLeaving(props);
  return {
    staysField: props.person.to ? <StaysField ask={askWhoSharesDay} /> : null,
    async keepHousehold(values) {
      for (const other of listChosen(values)) await setLastDay(other, null);
    },
  };
}

const LeaverName = ({ person: { name, email } }: Props): VNode | null =>
  name || email ? <p class="fw-semibold text-break">{name ?? email}</p> : null;

export function MoveOut(props: Props): VNode {
  const { person } = props;
  const { listLeavers, listAnswered, renderQuestions } = useLeaving(props);
  async function submit(values: FormValues): Promise<void> {
    const leavers = listLeavers(values);
    await endChosenTerms(values);
    for (const leaver of leavers)
      await setLastDay(leaver, values.text("to"), listAnswered(values));
  }
  return (
    <DialogButton
      worksWhenRetired
      class={props.class ?? ""}
      title={t.moveOut}
      submit={common.save}
      explain={explain}
      onSubmit={submit}
    >
      <LeaverName {...props} />
      <p>{t.moveOutHelp}</p>
      <WithDay initial={person.to ?? ""} field={<LastDayField initial={person.to} />}>
        {renderQuestions}
      </WithDay>
    </DialogButton>
  );
}

export function Revoke({ residency }: { residency: Residency }): VNode {
  const props = toLeaver(residency);
  const { today, ask, listChosen, listAnswered } = useLeaving(props, true);
  async function submit(values: FormValues): Promise<void> {
    const body = { reason: values.text("reason"), answeredFor: listAnswered(values) };
    for (const leaver of [...listChosen(values), props.person]) {
      const path = { id: getEntryId(leaver) };
      // Only a deleted entry that has a last day keeps an import from bringing the person back.
      if (!leaver.residencyId) {
        const lastDay = leaver.from && leaver.from > today ? leaver.from : today;
        await setLastDay(leaver, lastDay, body.answeredFor);
      }
      await (leaver.residencyId
        ? api.post("/residencies/{id}/revoke", { path, body })
        : api.delete("/contacts/{id}", { path }));
    }
  }
  return (
    <DialogButton
      worksWhenRetired
      title={t.revoke}
      kind="danger"
      draft={`refusal/${residency.id}`}
      explain={explain}
      onSubmit={submit}
    >
      <ReasonField />
      <LeavingPreview way="revocation" id={residency.id} askHousehold={ask} />
    </DialogButton>
  );
}

export const ReasonField = (): VNode => (
  <TextArea name="reason" label={t.reason} help={t.reasonHelp} rows={2} maxLength={500} />
);

export function CorrectLastDay({ residency }: { residency: Residency }): VNode {
  const { id, status, to: lastDay } = residency;
  const { listLeavers, renderQuestions } = useLeaving(toLeaver(residency));
  async function submit(values: FormValues): Promise<void> {
    const to = values.has("stays") ? null : values.text("to");
    for (const other of listLeavers(values).slice(0, -1)) await setLastDay(other, to);
    await patchChanges("/residencies/{id}", {
      stored: residency,
      path: { id },
      body: { to },
    });
  }
  const field = <LastDayField initial={lastDay} />;
  return (
    <DialogButton
      title={t.correctDay}
      isEditing
      submit={common.save}
      explain={{
        ...explain,
        ILLEGAL_RESIDENCY_STEP: t.pastOnly,
        RESIDENCY_EXISTS: t.livesThere,
      }}
      onSubmit={submit}
    >
      {status === "ended" ? (
        <>
          <p>{t.correctDayHelp}</p>
          <WithDay initial={lastDay ?? ""} field={field}>
            {renderQuestions}
          </WithDay>
          {lastDay && <CheckField name="stays" label={t.stays} />}
        </>
      ) : (
        field
      )}
    </DialogButton>
  );
}

export function MoveToFlat(props: Props): VNode {
  const { today, listLeavers, listAnswered, renderQuestions } = useLeaving(props, true);
  async function submit(values: FormValues): Promise<void> {
    for (const leaver of listLeavers(values))
      await move(
        leaver,
        values.text("on"),
        values.text("unitId"),
        today,
        listAnswered(values),
      );
  }
  return (
    <DialogButton
      class={props.class ?? ""}
      title={t.moveToFlat}
      submit={common.save}
      explain={{ ...explain, RESIDENCY_EXISTS: t.livesThere }}
      onSubmit={submit}
    >
      <LeaverName {...props} />
      <OtherFlatSelect unitId={props.flat.unitId} />
      <WithDay
        initial=""
        field={<Field name="on" type="date" label={t.moveDay} help={t.moveDayHelp} />}
      >
        {renderQuestions}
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

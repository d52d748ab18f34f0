/** Who stands in for the managers of this building, and when. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Answer, api } from "../api/api.ts";
import { type Loadable, useAll } from "../api/hooks.ts";
import { getToday } from "../invoices/fields.tsx";
import { day } from "../language/format.ts";
import { instant, wallClock } from "../marketplace/wall-clock.ts";
import { manages, useBuilding, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field, Select } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Listed, Loaded } from "../ui/loaded.tsx";
import { Heading, Row, Rows } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { useMembers } from "./members.ts";
import { roles, t } from "./words.ts";

type Deputy = Answer<"get", "/deputies/{id}">;

const END_OF_DAY = "23:59";

export function useDeputies(): Loadable<Deputy[]> {
  const { id } = useBuilding();
  const { data, error, refetch } = useAll("/deputies");
  return {
    data: data?.filter(({ buildingIds }) => buildingIds.includes(id)),
    error,
    refetch,
  };
}

export const Deputies = (): VNode => (
  <>
    <Heading text={t.deputies}>
      <NameDeputy />
    </Heading>
    <Listed from={useDeputies()} empty={t.noDeputies}>
      {(all) => (
        <Rows>
          {all.map((one) => (
            <DeputyRow key={one.id} of={one} />
          ))}
        </Rows>
      )}
    </Listed>
  </>
);

function NameDeputy(): VNode {
  const { id, timeZone } = useBuilding();
  const first = getToday(timeZone);
  const name = ({ text }: Values): Promise<unknown> =>
    api.post("/deputies", {
      body: {
        userId: text("person"),
        buildingIds: [id],
        from: text("from") > first ? instant(text("from"), "00:00", timeZone) : undefined,
        to: instant(text("to"), END_OF_DAY, timeZone),
      },
    });
  return (
    <DialogButton
      title={t.nameDeputy}
      submit={common.save}
      explain={explain}
      onSubmit={name}
    >
      <p>{t.deputyHelp}</p>
      <Candidates />
      <Field
        name="from"
        label={t.firstDay}
        type="date"
        initial={first}
        min={first}
        max="9999-12-30"
      />
      <Field name="to" label={t.lastDay} type="date" min={first} max="9999-12-30" />
    </DialogButton>
  );
}

function Candidates(): VNode {
  const { id } = useBuilding();
  const { me, buildings } = usePerson();
  const [buildingId, setBuildingId] = useState(id);
  const own = buildings.filter((one) => manages(me, one.id));
  const members = useMembers(buildingId);
  const choices = (members.data ?? [])
    .filter(
      (one) =>
        one.userId !== me.id && !(buildingId === id && one.roles.includes("manager")),
    )
    .map(
      (one) =>
        [
          one.userId,
          `${one.label} (${one.roles.map((role) => roles[role]).join(", ")})`,
        ] as const,
    );
  return (
    <>
      {own.length > 1 && (
        <Select
          name="building"
          label={t.livesOrWorksIn}
          initial={id}
          choices={own.map((one) => [one.id, one.name])}
          onChange={setBuildingId}
        />
      )}
      <Loaded from={members}>
        {() => (
          <Select
            name="person"
            label={t.deputy}
            help={t.candidatesHelp}
            choices={[["", t.choose], ...choices]}
          />
        )}
      </Loaded>
    </>
  );
}

function DeputyRow({ of: { id, displayName: name, from, to } }: { of: Deputy }): VNode {
  const { timeZone } = useBuilding();
  const path = { id };
  const move = ({ text }: Values): Promise<unknown> =>
    api.patch("/deputies/{id}", {
      path,
      body: { to: instant(text("to"), END_OF_DAY, timeZone) },
    });
  const buttons = (
    <>
      <DialogButton
        class="btn-sm"
        title={common.edit}
        submit={common.save}
        isEditing
        explain={explain}
        onSubmit={move}
      >
        <Field
          name="to"
          label={t.lastDay}
          type="date"
          max="9999-12-30"
          initial={wallClock(to, timeZone).slice(0, 10)}
        />
      </DialogButton>
      <DialogButton
        class="btn-sm"
        title={t.endDeputy}
        kind="danger"
        onSubmit={() => api.delete("/deputies/{id}", { path })}
      >
        <p>{t.endDeputyHelp({ name })}</p>
      </DialogButton>
    </>
  );
  return (
    <Row title={name} aside={buttons}>
      {day(from, timeZone)} – {day(to, timeZone)}
    </Row>
  );
}

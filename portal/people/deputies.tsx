/** Lists and appoints the building's deputies, who have a manager's rights for a limited time. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type ResponseBody } from "../api/api.ts";
import { type Loadable, useAllPages } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { getToday } from "../language/period.ts";
import { toInstant, toWallClock } from "../marketplace/wall-clock.ts";
import { manages, useBuilding, usePerson } from "../shell/person.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { PagedList, WhenLoaded } from "../ui/loaded.tsx";
import { Heading, Row, Rows } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { LeavingPreview } from "./leaving-preview.tsx";
import { useMembers } from "./members.ts";
import { roles, t } from "./words.ts";

type Deputy = ResponseBody<"get", "/deputies/{id}">;

const END_OF_DAY = "23:59";

export function useDeputies(): Loadable<Deputy[]> {
  const { id } = useBuilding();
  const { data, error, refetch } = useAllPages("/deputies");
  return {
    data: data?.filter(({ buildingIds }) => buildingIds.includes(id)),
    error,
    refetch,
  };
}

export const Deputies = (): VNode => (
  <>
    <Heading text={t.deputies}>
      <AppointDeputy />
    </Heading>
    <PagedList query={useDeputies()} empty={t.noDeputies}>
      {(deputies) => (
        <Rows>
          {deputies.map((deputy) => (
            <DeputyRow key={deputy.id} deputy={deputy} />
          ))}
        </Rows>
      )}
    </PagedList>
  </>
);

function AppointDeputy(): VNode {
  const { id, timeZone } = useBuilding();
  const firstDay = getToday(timeZone);
  const appoint = ({ text }: FormValues): Promise<unknown> =>
    api.post("/deputies", {
      body: {
        userId: text("person"),
        buildingIds: [id],
        from:
          text("from") > firstDay
            ? toInstant(text("from"), "00:00", timeZone)
            : undefined,
        to: toInstant(text("to"), END_OF_DAY, timeZone),
      },
    });
  return (
    <DialogButton
      title={t.nameDeputy}
      submit={common.save}
      explain={explain}
      onSubmit={appoint}
    >
      <p>{t.deputyHelp}</p>
      <CandidateFields />
      <Field
        name="from"
        label={t.firstDay}
        type="date"
        initial={firstDay}
        min={firstDay}
        max="9999-12-30"
      />
      <Field name="to" label={t.lastDay} type="date" min={firstDay} max="9999-12-30" />
    </DialogButton>
  );
}

function CandidateFields(): VNode {
  const { id } = useBuilding();
  const { me, buildings } = usePerson();
  const [buildingId, setBuildingId] = useState(id);
  const managedBuildings = buildings.filter((building) => manages(me, building.id));
  const members = useMembers(buildingId);
  const choices = (members.data ?? [])
    .filter(
      (member) =>
        member.userId !== me.id &&
        !(buildingId === id && member.roles.includes("manager")),
    )
    .map(
      (member) =>
        [
          member.userId,
          `${member.label} (${member.roles.map((role) => roles[role]).join(", ")})`,
        ] as const,
    );
  return (
    <>
      {managedBuildings.length > 1 && (
        <Select
          name="building"
          label={t.livesOrWorksIn}
          initial={id}
          choices={managedBuildings.map((building) => [building.id, building.name])}
          onChange={setBuildingId}
        />
      )}
      <WhenLoaded query={members}>
        {() => (
          <Select
            name="person"
            label={t.deputy}
            help={t.candidatesHelp}
            choices={[["", t.choose], ...choices]}
          />
        )}
      </WhenLoaded>
    </>
  );
}

function DeputyRow({
  deputy: { id, displayName: name, from, to },
}: {
  deputy: Deputy;
}): VNode {
  const { timeZone } = useBuilding();
  const path = { id };
  const changeLastDay = ({ text }: FormValues): Promise<unknown> =>
    api.patch("/deputies/{id}", {
      path,
      body: { to: toInstant(text("to"), END_OF_DAY, timeZone) },
    });
  const buttons = (
    <>
      <DialogButton
        class="btn-sm"
        title={common.edit}
        submit={common.save}
        isEditing
        explain={explain}
        onSubmit={changeLastDay}
      >
        <Field
          name="to"
          label={t.lastDay}
          type="date"
          max="9999-12-30"
          initial={toWallClock(to, timeZone).slice(0, 10)}
        />
      </DialogButton>
      <DialogButton
        class="btn-sm"
        title={t.endDeputy}
        kind="danger"
        onSubmit={() => api.delete("/deputies/{id}", { path })}
      >
        <p>{t.endDeputyHelp({ name })}</p>
        <LeavingPreview way="term_end" id={id} />
      </DialogButton>
    </>
  );
  return (
    <Row title={name} aside={buttons}>
      {formatDay(from, timeZone)} – {formatDay(to, timeZone)}
    </Row>
  );
}

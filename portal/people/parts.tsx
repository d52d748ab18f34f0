import type { ComponentChildren, VNode } from "preact";
import type { Household, Residency } from "../api/api.ts";
import { formatDay } from "../language/format.ts";
import { LANGUAGES, language } from "../language/language.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { Field, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { EmptyState } from "../ui/loaded.tsx";
import { Badge, Page, Tabs, type Tone } from "../ui/page.tsx";
import { errorMessages } from "../ui/words.ts";
import { relations, statuses, t } from "./words.ts";

export type Occupant = Household["people"][number];
type Status = Occupant["status"] | Residency["status"];

export const flatHref = (buildingId: string, unitId: string): string =>
  `/app/people/${buildingId}/${unitId}`;

export const getEntryId = ({ residencyId, contactId }: Partial<Occupant>): string =>
  residencyId ?? contactId ?? "";

export const getOccupantName = ({ name, email }: Partial<Occupant>): string =>
  name ?? email ?? t.nameless;

const TONES: Partial<Record<Status, Tone>> = {
  joined: "success",
  verified: "success",
  upcoming: "info",
  invited: "info",
  pending: "warning",
  rejected: "danger",
};

export const StatusBadge = ({ status }: { status: Status }): VNode => (
  <Badge tone={TONES[status]}>{statuses[status]}</Badge>
);

export const describeStay = ({ relation, from, to }: Occupant | Residency): string =>
  [
    relations[relation],
    from && t.since({ day: formatDay(from) }),
    to && t.until({ day: formatDay(to) }),
  ]
    .filter(Boolean)
    .join(" · ");

/** The page layout that the manager's lists of flats, claims and staff share, with a tab for each. */
export function PeoplePage(props: {
  actions?: ComponentChildren;
  children: ComponentChildren;
}): VNode {
  if (!usePerson().isManager)
    return (
      <Page title={t.people}>
        <EmptyState>{errorMessages[403]}</EmptyState>
      </Page>
    );
  return (
    <Page title={t.people} actions={props.actions} wide>
      <Tabs
        label={t.people}
        tabs={[
          ["/app/people", t.flats],
          ["/app/people/claims", t.claims],
          ["/app/people/staff", t.staff],
        ]}
      />
      {props.children}
    </Page>
  );
}

export const RelationField = ({ initial }: { initial?: string | undefined }): VNode => (
  <Select
    name="relation"
    label={t.relation}
    initial={initial}
    choices={Object.entries(relations)}
  />
);

export const readRelation = ({ text }: FormValues): Residency["relation"] =>
  text("relation") as Residency["relation"];

export const LanguageField = (): VNode => (
  <Select
    name="language"
    label={t.language}
    initial={language()}
    choices={Object.entries(LANGUAGES)}
  />
);

export const FirstDayField = ({
  initial,
}: {
  initial?: string | null | undefined;
}): VNode => (
  <Field name="from" label={t.firstDay} type="date" initial={initial ?? ""} optional />
);

export const LastDayField = ({ initial }: { initial: string | null }): VNode => (
  <Field
    name="to"
    label={t.lastDay}
    help={t.lastDayHelp({ hasFees: installed.billing })}
    type="date"
    initial={initial ?? ""}
  />
);

/** Warns a manager that a request to join comes from a former resident of the flat. */
export function MovedOutNote({
  movedOut,
}: {
  movedOut: Residency["movedOut"];
}): VNode | null {
  if (!movedOut) return null;
  const text = movedOut.isCertain ? t.hasMovedOut : t.mayHaveMovedOut;
  return (
    <strong class="d-block my-2 text-warning-emphasis">
      {text({ day: formatDay(movedOut.lastDay) })}
    </strong>
  );
}

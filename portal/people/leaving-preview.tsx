/** Shows what ends, what stays and what must be decided, in every dialog that ends somebody's place in a building. */
import type { ComponentChildren, VNode } from "preact";
import { api, type Input, type ResponseBody } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDateTime, formatDay } from "../language/format.ts";
import { inBuilding } from "../shell/address.ts";
import { manages, usePerson } from "../shell/person.ts";
import { t as ticketWords } from "../tickets/words.ts";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { FactList } from "../ui/page.tsx";
import { RadioQuestion } from "./same-person.tsx";
import { roles, t } from "./words.ts";

type Preview = ResponseBody<"get", "/leaving-preview">;
type Group = Preview["ends"][number];
type Item = Group["items"][number];
type Query = NonNullable<Input<"get", "/leaving-preview">["query"]>;

interface Props extends Query {
  /** Set it for a move to another flat, which ends nothing but concerns the household. */
  isHouseholdOnly?: boolean;
  askHousehold?: (household: Preview["decide"]["household"]) => ComponentChildren;
}

export function LeavingPreview({
  isHouseholdOnly,
  askHousehold,
  ...query
}: Props): VNode {
  return (
    <WhenLoaded query={useApi("/leaving-preview", { query }, { keepsPrevious: true })}>
      {({ ends, stays, decide, retirement, missing }) => (
        <>
          {retirement && <Retirement {...retirement} />}
          {!isHouseholdOnly && (
            <>
              {missing.length > 0 && (
                <div class="alert alert-warning">
                  {t.previewIncomplete}
                  <ul class="mb-0">
                    {missing.map((service) => (
                      <li key={service}>{t.missingPart({ service })}</li>
                    ))}
                  </ul>
                </div>
              )}
              <Groups heading={t.whatEnds} groups={ends} isEnding />
              <Groups heading={t.whatStays} groups={stays} />
              <TermQuestion terms={decide.terms} />
            </>
          )}
          {askHousehold?.(decide.household)}
        </>
      )}
    </WhenLoaded>
  );
}

function Groups(props: {
  heading: string;
  groups: Group[];
  isEnding?: boolean;
}): VNode | null {
  const { buildings } = usePerson();
  function describe(kind: Group["kind"], { title, at, buildingId }: Item): string {
    const zone = buildings.find(({ id }) => id === buildingId)?.timeZone;
    if (kind === "role") return roles[title ?? ""] ?? "";
    if (!title) return at ? t.until({ day: formatDay(at, zone) }) : "";
    return at ? `${title} (${formatDateTime(at, zone)})` : title;
  }
  function renderItems({ kind, items, count }: Group): ComponentChildren[] {
    const lines = new Map<string, ComponentChildren>();
    for (const item of items) {
      const text = describe(kind, item);
      const href = inBuilding(item.buildingId, `/app/tickets/${item.id}`);
      if (text && kind === "ticket") lines.set(href, <a href={href}>{text}</a>);
      else if (text) lines.set(text, text);
    }
    if (lines.size > 0 && count > items.length)
      lines.set("more", t.andMore({ count: count - items.length }));
    return [...lines].map(([key, line]) => (
      <div key={key} class="small text-body-secondary text-break py-1">
        {line}
      </div>
    ));
  }
  if (props.groups.length === 0) return null;
  return (
    <>
      <h3 class="h6 fw-semibold mb-1">{props.heading}</h3>
      <ul class="ps-3 mb-3">
        {props.groups.map((group) => (
          <li key={group.kind}>
            {group.kind === "ticket" && props.isEnding
              ? ticketWords.losesAssignee(group)
              : t.holdings(group)}
            {renderItems(group)}
          </li>
        ))}
      </ul>
    </>
  );
}

function TermQuestion({ terms }: Pick<Preview["decide"], "terms">): VNode | null {
  const { me } = usePerson();
  const ids = new Set(
    terms.flatMap(({ id, buildingId }) => (manages(me, buildingId) ? id : [])),
  );
  if (ids.size === 0) return null;
  return (
    <RadioQuestion
      name="endedTerms"
      question={t.endsTermToo}
      choices={[
        [[...ids].join(), t.endTermNow],
        ["none", t.keepTerm],
      ]}
    />
  );
}

/** Ends the terms as deputy that the manager has chosen in the preview. */
export async function endChosenTerms({ optional }: FormValues): Promise<void> {
  for (const id of optional("endedTerms")?.split(",") ?? [])
    if (id !== "none") await api.delete("/deputies/{id}", { path: { id } });
}

/** Shows the numbers of a retirement, and puts them into the form, because the API needs them as a confirmation. */
const Retirement = ({
  affected,
  openTickets,
  openDangers,
}: NonNullable<Preview["retirement"]>): VNode => (
  <div class="mb-3">
    <input type="hidden" name="affected" value={JSON.stringify(affected)} />
    {openDangers.length > 0 && (
      <div class="alert alert-danger">
        {t.openDangers}
        <ul class="mb-0">
          {openDangers.map((danger) => (
            <li key={danger.id}>{danger.title}</li>
          ))}
        </ul>
      </div>
    )}
    <FactList
      facts={[
        [t.losingAccess, affected.residents || undefined],
        [t.losingEntry, affected.contacts || undefined],
        [t.losingClaim, affected.claims || undefined],
        [t.losingCode, affected.codes || undefined],
        [t.openTickets, openTickets || undefined],
      ]}
    />
  </div>
);

/** An announcement on one sheet, for those who read only what hangs in the staircase. */
import type { VNode } from "preact";
import type { Household, Post } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { day } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { useHouseholds } from "../people/households.ts";
import { PrintButton } from "../print/print.tsx";
import { usePerson } from "../shell/person.ts";
import { firm, Logo } from "../ui/firm.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { findSections } from "./sections.ts";

const t = texts("audience");

/** In characters. A longer text is set smaller, so that it stays on one sheet. */
const [SHORT, LONG] = [500, 1_400];

export default function Notice({ id }: { id: string }): VNode {
  const post = useApi("/posts/{id}", { path: { id } });
  return (
    <div class="notice-view">
      <Page
        title={t.notice}
        back={`/app/posts/${id}`}
        actions={<PrintButton kind="primary" />}
      >
        <Loaded from={post}>{(found) => <Sheet post={found} />}</Loaded>
      </Page>
    </div>
  );
}

function Sheet({ post }: { post: Post }): VNode {
  const { title, body, audience, publishedAt, expiresAt, buildingId } = post;
  const building = usePerson().buildings.find(({ id }) => id === buildingId);
  const zone = building?.timeZone;
  const length = (body ?? "").replaceAll("\n", " ".repeat(40)).length;
  const size = length <= SHORT ? "large" : length <= LONG ? "medium" : "small";
  return (
    <article class={`notice notice-${size} card card-body`}>
      <div class="d-flex justify-content-between align-items-start gap-3 border-bottom pb-2">
        <div>
          <strong>{building?.name}</strong>
          <div>{building?.address}</div>
        </div>
        {firm.logoUrl && <Logo height={56} />}
      </div>
      {audience.type === "unit" && (
        <Addressees buildingId={buildingId} unitIds={audience.unitIds} />
      )}
      {title && <h2>{title}</h2>}
      <div class="notice-text prose">{body}</div>
      <div class="d-flex flex-wrap justify-content-between column-gap-3 border-top pt-2 mt-auto">
        <span>{building?.contact || firm.name || post.authorName}</span>
        <span>
          {day(publishedAt, zone)}
          {expiresAt && ` · ${t.hangsUntil({ day: day(expiresAt, zone) })}`}
        </span>
      </div>
    </article>
  );
}

function nameAddressees(flats: readonly Household[], unitIds: readonly string[]): string {
  const isChosen = ({ unitId }: Household): boolean => unitIds.includes(unitId);
  const whole = findSections(flats).filter(([, own]) => own.every(isChosen));
  const named = new Set(whole.flatMap(([, own]) => own));
  return [
    ...whole.map(([section]) => t.everybodyIn({ section })),
    ...flats
      .filter((flat) => isChosen(flat) && !named.has(flat))
      .map(({ unitName }) => unitName),
  ].join(", ");
}

const Addressees = (props: { buildingId: string; unitIds: readonly string[] }): VNode => (
  <Loaded from={useHouseholds(props.buildingId)}>
    {({ items }) => (
      <p class="fs-4 mt-3 mb-0">
        {t.noticeFor({ names: nameAddressees(items, props.unitIds) })}
      </p>
    )}
  </Loaded>
);

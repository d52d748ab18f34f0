/** Shows whom an announcement has reached. The table is based on the people who are listed for the flats today. */
import type { VNode } from "preact";
import type { Post, ResponseBody } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { texts } from "../language/texts.ts";
import { useHouseholds } from "../people/households.ts";
import { flatHref } from "../people/parts.tsx";
import { ActionButton } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Badge, Page, type Tone } from "../ui/page.tsx";
import { type Addressee, isReachable, listAddressees } from "./recipients.ts";

const t = texts("audience");
const channels: Readonly<Record<string, string>> = texts("audience/channels");

type Delivery = ResponseBody<"get", "/buildings/{id}/deliveries">["items"][number];
type Outcome = [text: string, tone: Tone];

export default function Reach({ id }: { id: string }): VNode {
  const post = useApi("/posts/{id}", { path: { id } });
  // The click handler is empty because `ActionButton` refetches the view's data after every click.
  const refreshButton = (
    <ActionButton worksWhenRetired onClick={() => {}}>
      {t.refresh}
    </ActionButton>
  );
  return (
    <Page title={t.reach} back={`/app/posts/${id}`} actions={refreshButton} wide>
      <WhenLoaded query={post}>{(data) => <ReachTable post={data} />}</WhenLoaded>
    </Page>
  );
}

function ReachTable({ post }: { post: Post }): VNode {
  const { id: postId, buildingId: id, audience } = post;
  const flats = useHouseholds(id);
  const deliveries = useAllPages("/buildings/{id}/deliveries", {
    path: { id },
    query: { postId },
  });
  return (
    <WhenLoaded query={flats}>
      {({ items }) => (
        <WhenLoaded query={deliveries}>
          {(deliveryItems) => (
            <>
              <p>{post.title}</p>
              <DataTable
                label={t.reach}
                rows={listAddressees(
                  items,
                  audience.type === "unit" ? audience.unitIds : undefined,
                )}
                rowId={({ key }) => key}
                columns={listColumns(post, deliveryItems)}
              />
              <p class="small text-body-secondary">{t.reachHelp}</p>
            </>
          )}
        </WhenLoaded>
      )}
    </WhenLoaded>
  );
}

function listColumns(post: Post, deliveries: readonly Delivery[]): Column<Addressee>[] {
  const href = ({ flat }: Addressee): string => flatHref(post.buildingId, flat.unitId);
  const name = ({ person }: Addressee): string =>
    person?.name ?? person?.email ?? t.nobodyListed;
  function listOutcomes({ person }: Addressee): Outcome[] {
    if (!person?.userId)
      return [
        isReachable(person, post.kind === "emergency")
          ? [t.byList, "info"]
          : [t.notJoined, "warning"],
      ];
    const outcomes = deliveries
      .filter(({ userId }) => userId === person.userId)
      .flatMap(describeDelivery);
    return outcomes.length > 0 ? outcomes : [[t.noRecord, "secondary"]];
  }
  return [
    {
      id: "flat",
      header: t.flat,
      value: ({ flat }) => flat.unitName,
      cell: (row) => <a href={href(row)}>{row.flat.unitName}</a>,
    },
    {
      id: "person",
      header: t.person,
      value: name,
      cell: (row) => (row.person ? <a href={href(row)}>{name(row)}</a> : name(row)),
    },
    {
      id: "delivery",
      header: t.delivery,
      value: (row) =>
        listOutcomes(row)
          .map(([text]) => text)
          .join(", "),
      cell: (row) => (
        <div class="d-flex flex-wrap gap-1">
          {listOutcomes(row).map(([text, tone]) => (
            <Badge key={text} tone={tone}>
              {text}
            </Badge>
          ))}
        </div>
      ),
    },
  ];
}

function describeDelivery(delivery: Delivery): Outcome[] {
  const channel = channels[delivery.channel] ?? delivery.channel;
  if (delivery.status === "sent") return [[t.sent({ channel }), "success"]];
  if (delivery.status === "queued") return [[t.queued({ channel }), "info"]];
  return delivery.status === "failed" ? [[t.failed({ channel }), "danger"]] : [];
}

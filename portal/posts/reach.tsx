/** Whom an announcement has reached, by today's list of people. */
import type { VNode } from "preact";
import type { Answer, Post } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { type Column, DataTable } from "../data-table/data-table.tsx";
import { texts } from "../language/texts.ts";
import { useHouseholds } from "../people/households.ts";
import { flatHref } from "../people/parts.tsx";
import { ActionButton } from "../ui/button.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Badge, Page, type Tone } from "../ui/page.tsx";
import { type Addressee, isReachable, listAddressees } from "./recipients.ts";

const t = texts("audience");
const channels: Readonly<Record<string, string>> = texts("audience/channels");

type Delivery = Answer<"get", "/buildings/{id}/deliveries">["items"][number];
type Outcome = [text: string, tone: Tone];

export default function Reach({ id }: { id: string }): VNode {
  const post = useApi("/posts/{id}", { path: { id } });
  // Every action reads the view again.
  const refresh = <ActionButton onClick={() => {}}>{t.refresh}</ActionButton>;
  return (
    <Page title={t.reach} back={`/app/posts/${id}`} actions={refresh} wide>
      <Loaded from={post}>{(found) => <Table post={found} />}</Loaded>
    </Page>
  );
}

function Table({ post }: { post: Post }): VNode {
  const { id: postId, buildingId: id, audience } = post;
  const flats = useHouseholds(id);
  const deliveries = useAll("/buildings/{id}/deliveries", {
    path: { id },
    query: { postId },
  });
  return (
    <Loaded from={flats}>
      {({ items }) => (
        <Loaded from={deliveries}>
          {(all) => (
            <>
              <p>{post.title}</p>
              <DataTable
                label={t.reach}
                rows={listAddressees(
                  items,
                  audience.type === "unit" ? audience.unitIds : undefined,
                )}
                rowId={({ key }) => key}
                columns={listColumns(post, all)}
              />
              <p class="small text-body-secondary">{t.reachHelp}</p>
            </>
          )}
        </Loaded>
      )}
    </Loaded>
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
    const own = deliveries
      .filter(({ userId }) => userId === person.userId)
      .flatMap(describeDelivery);
    return own.length > 0 ? own : [[t.noRecord, "secondary"]];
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

import { DoorOpen } from "lucide-preact";
import type { VNode } from "preact";
import { useList } from "../api/hooks.ts";
import { Cover } from "../photos/cover.tsx";
import { useBuilding } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { AddRoom, describePrice, RoomTabs } from "./parts.tsx";
import { t } from "./words.ts";

export default function Rooms(): VNode {
  const rooms = useList("/buildings/{id}/resources", { path: { id: useBuilding().id } });
  return (
    <Page title={t.rooms} actions={<AddRoom />}>
      <RoomTabs />
      <PagedList query={rooms} empty={t.noRooms}>
        {(items) => (
          <Rows>
            {items.map((room) => (
              <Row
                key={room.id}
                href={`/app/rooms/${room.id}`}
                title={room.name}
                picture={
                  <Cover url={room.pictureUrl} class="cover-lg">
                    <DoorOpen />
                  </Cover>
                }
                aside={room.status === "inactive" && <Badge>{t.closed}</Badge>}
              >
                <div class="teaser teaser-short">{room.description}</div>
                {describePrice(room)}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </Page>
  );
}

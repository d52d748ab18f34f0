import type { VNode } from "preact";
import { api, type Resource } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { Cover } from "../photos/cover.tsx";
import { manages, usePerson } from "../shell/person.ts";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { readAnswer, useAffectedBookings } from "./affected.tsx";
import { Calendar } from "./calendar.tsx";
import type { SpecialDay } from "./closed-days.ts";
import { Closures } from "./closures.tsx";
import { describePrice } from "./parts.tsx";
import { t } from "./words.ts";

export default function Room({ id }: { id: string }): VNode {
  const roomQuery = useApi("/resources/{id}", { path: { id } });
  const { me } = usePerson();
  const editLink = roomQuery.data && manages(me, roomQuery.data.buildingId) && (
    <a class="btn btn-secondary" href={`/app/rooms/${id}/edit`}>
      {common.edit}
    </a>
  );
  return (
    <Page title={roomQuery.data?.name ?? t.rooms} back="/app/rooms" actions={editLink}>
      <WhenLoaded query={roomQuery}>
        {(room) => (
          <>
            <div class="d-flex align-items-center gap-3 mb-3">
              {room.pictureUrl && <Cover url={room.pictureUrl} class="room-picture" />}
              <div>
                {room.description && <p class="prose mb-1">{room.description}</p>}
                <p class="text-body-secondary mb-0">
                  {describePrice(room)}
                  {room.needsApproval && ` · ${t.needsApproval}`}
                </p>
              </div>
            </div>
            <RoomClosures room={room} />
            <Calendar key={room.id} room={room} />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function RoomClosures({ room }: { room: Resource }): VNode {
  const { id, version, buildingId, timeZone } = room;
  const { ask, question } = useAffectedBookings(room);
  const save = (exceptions: SpecialDay[], values?: FormValues): Promise<unknown> =>
    api
      .patch("/resources/{id}", {
        path: { id },
        version,
        body: { exceptions, ...readAnswer(values) },
      })
      .catch(ask);
  return (
    <Closures
      days={room.exceptions}
      maxDays={400}
      timeZone={timeZone}
      save={manages(usePerson().me, buildingId) ? save : undefined}
    >
      {question}
    </Closures>
  );
}

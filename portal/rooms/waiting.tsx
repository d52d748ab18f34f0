import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDateTime } from "../language/format.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { ActionButton } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { AcceptButton } from "./offer.tsx";
import { formatTimeRange, useTimeZone } from "./parts.tsx";
import { t, waitingStatuses } from "./words.ts";

export default function WaitingListEntry({ id }: { id: string }): VNode {
  const path = { id };
  const entryQuery = useApi("/waiting/{id}", { path });
  const timeZone = useTimeZone(entryQuery.data?.buildingId);
  return (
    <Page title={entryQuery.data?.resourceName ?? t.bookings} back="/app/bookings">
      <WhenLoaded query={entryQuery}>
        {(entry) => (
          <Card>
            <MarkAsRead type="waiting" ids={[id]} />
            <FactList
              facts={[
                [t.status, waitingStatuses[entry.status]],
                [t.when, formatTimeRange(entry, timeZone)],
                [
                  t.keptUntil,
                  entry.status === "offered" &&
                    entry.offeredUntil &&
                    formatDateTime(entry.offeredUntil, timeZone),
                ],
              ]}
            />
            {entry.status === "waiting" && <p class="mt-3 mb-0">{t.weTellYou}</p>}
            <div class="d-flex flex-wrap gap-2 mt-3">
              {entry.status === "offered" && <AcceptButton id={id} />}
              {["waiting", "offered"].includes(entry.status) && (
                <ActionButton onClick={() => api.delete("/waiting/{id}", { path })}>
                  {t.leave}
                </ActionButton>
              )}
            </div>
          </Card>
        )}
      </WhenLoaded>
    </Page>
  );
}

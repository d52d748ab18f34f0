import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDateTime } from "../language/format.ts";
import { ActionButton } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { getNewBookingPath } from "./next-step.ts";
import { formatTimeRange, useTimeZone } from "./parts.tsx";
import { explain, t, waitingStatuses } from "./words.ts";

export default function WaitingListEntry({ id }: { id: string }): VNode {
  const path = { id };
  const entryQuery = useApi("/waiting/{id}", { path });
  const timeZone = useTimeZone(entryQuery.data?.buildingId);
  const { route } = useLocation();
  async function accept(): Promise<void> {
    route(getNewBookingPath(await api.post("/waiting/{id}/accept", { path })), true);
  }
  return (
    <Page title={entryQuery.data?.resourceName ?? t.bookings} back="/app/bookings">
      <WhenLoaded query={entryQuery}>
        {(entry) => (
          <Card>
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
              {entry.status === "offered" && (
                <ActionButton kind="primary" explain={explain} onClick={accept}>
                  {t.book}
                </ActionButton>
              )}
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

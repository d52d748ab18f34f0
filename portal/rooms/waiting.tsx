import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDateTime } from "../language/format.ts";
import { ActionButton } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { toNextStep } from "./next-step.ts";
import { span, useTimeZone } from "./parts.tsx";
import { explain, t, waits } from "./words.ts";

export default function Waiting({ id }: { id: string }): VNode {
  const path = { id };
  const found = useApi("/waiting/{id}", { path });
  const timeZone = useTimeZone(found.data?.buildingId);
  const { route } = useLocation();
  async function accept(): Promise<void> {
    route(toNextStep(await api.post("/waiting/{id}/accept", { path })), true);
  }
  return (
    <Page title={found.data?.resourceName ?? t.bookings} back="/app/bookings">
      <WhenLoaded from={found}>
        {(one) => (
          <Card>
            <FactList
              of={[
                [t.status, waits[one.status]],
                [t.when, span(one, timeZone)],
                [
                  t.keptUntil,
                  one.status === "offered" &&
                    one.offeredUntil &&
                    formatDateTime(one.offeredUntil, timeZone),
                ],
              ]}
            />
            {one.status === "waiting" && <p class="mt-3 mb-0">{t.weTellYou}</p>}
            <div class="d-flex flex-wrap gap-2 mt-3">
              {one.status === "offered" && (
                <ActionButton kind="primary" explain={explain} onClick={accept}>
                  {t.book}
                </ActionButton>
              )}
              {["waiting", "offered"].includes(one.status) && (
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

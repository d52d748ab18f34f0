import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { BookingRows, RESERVED_STATUSES } from "./parts.tsx";
import { explain, t } from "./words.ts";

export default function Series({ id }: { id: string }): VNode {
  const seriesQuery = useApi("/booking-series/{id}", { path: { id } });
  const { me } = usePerson();
  const path = { id };
  const bookings = seriesQuery.data?.bookings ?? [];
  const canApprove = bookings.some(
    ({ status, buildingId }) => status === "pending_approval" && manages(me, buildingId),
  );
  const nextBooking = bookings.find(
    ({ status, from }) =>
      RESERVED_STATUSES.includes(status) && Date.parse(from) > Date.now(),
  );
  const actions = (
    <>
      {canApprove && (
        <ActionButton
          kind="primary"
          explain={explain}
          onClick={() => api.post("/booking-series/{id}/approve", { path })}
        >
          {t.approveAll}
        </ActionButton>
      )}
      {nextBooking && (
        <DialogButton
          worksWhenRetired
          title={t.cancelAll}
          kind="danger"
          onSubmit={({ optional }) =>
            api.post("/booking-series/{id}/cancel", {
              path,
              body: { reason: optional("reason") },
            })
          }
        >
          <p>{t.cancelAllHelp}</p>
          {nextBooking.userId !== me.id && (
            <TextArea name="reason" label={t.reason} rows={2} maxLength={500} />
          )}
        </DialogButton>
      )}
    </>
  );
  return (
    <Page title={t.series} back="/app/bookings" actions={actions}>
      <WhenLoaded query={seriesQuery}>
        {() => (
          <>
            <MarkAsRead type="booking_series" ids={[id]} />
            <BookingRows bookings={bookings} />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

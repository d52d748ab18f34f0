import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Resource, type Waiting } from "../api/api.ts";
import { formatDateTime } from "../language/format.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { ActionButton } from "../ui/button.tsx";
import { getNewBookingPath } from "./next-step.ts";
import { formatTimeRange } from "./parts.tsx";
import { RefundTerms } from "./refund-terms.tsx";
import { explain, t } from "./words.ts";

export function AcceptButton({ id }: { id: string }): VNode {
  const { route } = useLocation();
  async function accept(): Promise<void> {
    route(
      getNewBookingPath(await api.post("/waiting/{id}/accept", { path: { id } })),
      true,
    );
  }
  return (
    <ActionButton kind="primary" explain={explain} onClick={accept}>
      {t.book}
    </ActionButton>
  );
}

/** Shows in the calendar a time that the waiting list keeps for the user, with the button that books it. */
export const Offer = ({ offer, room }: { offer: Waiting; room: Resource }): VNode => (
  <>
    <MarkAsRead type="waiting" ids={[offer.id]} />
    <div role="status">
      <div class="fw-semibold">{formatTimeRange(offer, room.timeZone)}</div>
      {t.keptUntil} {formatDateTime(offer.offeredUntil ?? offer.from, room.timeZone)}
      {room.price > 0 && <RefundTerms {...room} from={offer.from} />}
    </div>
    <AcceptButton id={offer.id} />
  </>
);

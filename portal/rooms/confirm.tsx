/** The chosen time, and the button that asks for it. The button's key clears a refusal when the choice changes. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Booking, type Resource } from "../api/api.ts";
import { formatMoney } from "../language/format.ts";
import { useMembers } from "../people/members.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { ControlledSelect } from "../ui/choice.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { isTaken, type Slot } from "./days.ts";
import { toNextStep } from "./next-step.ts";
import { span } from "./parts.tsx";
import { RefundTerms } from "./refund-terms.tsx";
import { explain, t } from "./words.ts";

export type Booker = [userId: string, choose: (userId: string) => void];

interface Chosen {
  room: Resource;
  slots: Slot[];
}

const toTimes = (slots: Slot[]): { from: string; to: string } => ({
  from: slots[0]?.from ?? "",
  to: slots.at(-1)?.to ?? "",
});

export function ConfirmBooking(
  props: Chosen & { booker: Booker; onBooked?: () => void },
): VNode {
  const { room, slots, booker, onBooked } = props;
  const { route } = useLocation();
  const { me } = usePerson();
  const { id, buildingId } = room;
  const [userId] = booker;
  const isOwn = userId === me.id;
  const times = toTimes(slots);
  const units =
    room.unit === "hour" ? (slots.length * room.slotMinutes) / 60 : slots.length;
  const waits = slots.some(isTaken);
  async function book(): Promise<void> {
    const made = await api.post("/bookings", {
      body: { resourceId: id, ...times, userId },
    });
    if (onBooked) onBooked();
    else route(isOwn ? toNextStep(made) : `/app/bookings/${made.id}`);
  }
  async function wait(): Promise<void> {
    const made = await api.post("/resources/{id}/waiting", { path: { id }, body: times });
    route(`/app/waiting/${made.id}`);
  }
  return (
    <>
      {worksIn(me, buildingId) && <ForWhom room={room} booker={booker} />}
      <div role="status">
        <div class="fw-semibold">{span(times, room.timeZone)}</div>
        {waits
          ? t.taken
          : room.price > 0 && formatMoney(Math.round(room.price * units), room.currency)}
        {!waits && room.price > 0 && <RefundTerms {...room} from={times.from} />}
        {!waits && !isOwn && room.price > 0 && (
          <p class="alert alert-warning mt-2 mb-0">{t.mustPay}</p>
        )}
      </div>
      {/* Nobody can join the waiting list for somebody else. */}
      {(isOwn || !waits) && (
        <ActionButton
          key={[times.from, times.to, userId, waits].join()}
          kind="primary"
          explain={explain}
          onClick={waits ? wait : book}
        >
          {waits ? t.wait : t.book}
        </ActionButton>
      )}
    </>
  );
}

function ForWhom({ room, booker }: { room: Resource; booker: Booker }): VNode {
  const { me } = usePerson();
  const [chosen, choose] = booker;
  const members = useMembers(room.buildingId);
  const residents = (members.data ?? [])
    .filter(({ userId, roles }) => userId !== me.id && roles.includes("resident"))
    .map(({ userId, label }) => [userId, label] as const);
  const choices = [[me.id, t.myself] as const, ...residents];
  return (
    <WhenLoaded from={members}>
      {() => (
        <ControlledSelect
          label={t.who}
          value={chosen}
          onChange={choose}
          choices={choices}
        />
      )}
    </WhenLoaded>
  );
}

export function ConfirmMove(props: Chosen & { booking: Booking }): VNode {
  const { room, slots, booking } = props;
  const { route } = useLocation();
  const isStaff = worksIn(usePerson().me, room.buildingId);
  const times = toTimes(slots);
  async function move(): Promise<void> {
    await api.post("/bookings/{id}/move", { path: { id: booking.id }, body: times });
    route(`/app/bookings/${booking.id}`, true);
  }
  if (times.from === booking.from && times.to === booking.to)
    return <div role="status">{t.sameTime}</div>;
  return (
    <>
      <div role="status">
        <div class="fw-semibold">{span(times, room.timeZone)}</div>
        {room.needsApproval && !isStaff && t.approvedAgain}
      </div>
      <ActionButton
        key={times.from + times.to}
        kind="primary"
        explain={explain}
        onClick={move}
      >
        {t.move}
      </ActionButton>
    </>
  );
}

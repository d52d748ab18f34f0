import type { VNode } from "preact";
import type { Booking, Resource } from "../api/api.ts";
import { money } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { usePerson } from "../shell/person.ts";
import { Badge, Row, Rows, Tabs, type Tone } from "../ui/page.tsx";
import { per, statuses, t } from "./words.ts";

export const RoomTabs = (): VNode => (
  <Tabs
    label={t.rooms}
    of={[
      ["/app/rooms", t.book],
      ["/app/bookings", t.bookings],
    ]}
  />
);

export const priceOf = ({ price, currency, unit }: Resource): string =>
  price === 0 ? t.free : `${money(price, currency)} ${per[unit]}`;

export const span = (
  { from, to }: { from: string; to: string },
  timeZone: string | undefined,
): string =>
  new Intl.DateTimeFormat(locale(), {
    weekday: "short",
    day: "numeric",
    month: "short",
    hour: "numeric",
    minute: "2-digit",
    ...(timeZone && { timeZone }),
  }).formatRange(new Date(from), new Date(to));

export const useTimeZone = (buildingId: string | undefined): string | undefined =>
  usePerson().buildings.find(({ id }) => id === buildingId)?.timeZone;

const TONES: Partial<Record<Booking["status"], Tone>> = {
  pending_payment: "warning",
  pending_approval: "warning",
  confirmed: "success",
  checked_in: "success",
};

export const Status = ({ of }: { of: Booking }): VNode => (
  <Badge tone={TONES[of.status]}>{statuses[of.status]}</Badge>
);

export function BookingRows({ of }: { of: readonly Booking[] }): VNode {
  const { me } = usePerson();
  const timeZone = useTimeZone(of[0]?.buildingId);
  return (
    <Rows>
      {of.map((one) => (
        <Row
          key={one.id}
          href={`/app/bookings/${one.id}`}
          title={one.resourceName}
          aside={<Status of={one} />}
        >
          {[
            span(one, timeZone),
            ...(one.userId === me.id ? [] : [one.userName, one.unitName]),
          ]
            .filter(Boolean)
            .join(" · ")}
        </Row>
      ))}
    </Rows>
  );
}

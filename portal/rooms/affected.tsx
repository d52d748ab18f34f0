/** Asks the manager what happens to the bookings that don't fit a changed room. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Booking, Resource } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";
import { installed } from "../shell/services.ts";
import { CheckField, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { formatTimeRange } from "./parts.tsx";
import { t } from "./words.ts";

type AffectedBooking = Pick<Booking, "id" | "from" | "to" | "userName" | "unitName">;

export const readAnswer = (values: FormValues | undefined) => ({
  affected: values?.optional("affected") as "keep" | "cancel" | undefined,
  reason: values?.optional("reason"),
});

/** Returns the handler for a failed change of the room, which throws again, and the question for the form. */
export function useAffectedBookings(room: Resource | undefined): {
  ask: (error: unknown) => never;
  question: VNode | undefined;
} {
  const [bookings, setBookings] = useState<AffectedBooking[]>();
  return {
    ask(error) {
      if (error instanceof ApiError && error.code === "BOOKINGS_AFFECTED")
        setBookings(error.problem.conflicts as AffectedBooking[]);
      throw error;
    },
    question: bookings && (
      <Question
        bookings={bookings}
        timeZone={room?.timeZone}
        onOutdated={() => setBookings(undefined)}
      />
    ),
  };
}

function Question(props: {
  bookings: AffectedBooking[];
  timeZone: string | undefined;
  onOutdated: () => void;
}): VNode {
  const { bookings, timeZone, onOutdated } = props;
  const ref = useRef<HTMLFieldSetElement>(null);
  const [isCancelling, setCancelling] = useState(false);
  // An answer holds only for the listed bookings, so the question is withdrawn when another field changes.
  useEffect(() => {
    const form = ref.current?.form;
    const onInput = ({ target }: Event): void =>
      void (ref.current?.contains(target as Node) || onOutdated());
    form?.addEventListener("input", onInput);
    ref.current?.focus();
    return () => {
      form?.removeEventListener("input", onInput);
      onOutdated();
    };
  }, []);
  const choices = {
    keep: t.keepThem,
    cancel: t.cancelThem({ hasFees: installed.billing }),
  };
  return (
    <fieldset ref={ref} tabIndex={-1} class="border rounded p-2 mb-3">
      <legend class="h6">{t.affected({ count: bookings.length })}</legend>
      <ul>
        {bookings.map((booking) => (
          <li key={booking.id}>
            {[formatTimeRange(booking, timeZone), booking.userName, booking.unitName]
              .filter(Boolean)
              .join(" · ")}
          </li>
        ))}
      </ul>
      {Object.entries(choices).map(([value, label]) => (
        <CheckField
          key={value}
          type="radio"
          name="affected"
          value={value}
          label={label}
          required
          onChange={() => setCancelling(value === "cancel")}
        />
      ))}
      <TextArea
        name="reason"
        label={t.reason}
        help={t.holdersTold}
        rows={2}
        maxLength={500}
        optional={!isCancelling}
      />
    </fieldset>
  );
}

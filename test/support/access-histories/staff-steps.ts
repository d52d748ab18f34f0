/** The steps of access histories that concern the staff, deputies and bookings, each as `[weight, text, run]`. */
import { endReasons } from "./reasons.ts";

export function offerStaffSteps({ house, pick }) {
  const { admin, attempt, broker, call, cast, getDay, path, rest } = house;
  const { max, mia, cat, tom, bea } = cast;
  const leaver = pick([cat, mia, tom].filter(({ role }) => role));
  const handOver = async ({ id: managerId }) => {
    await call(admin, "PATCH", path, { managerId });
    await rest.settled();
  };
  return [
    [
      tom.isIn && !tom.role && 1,
      "tom becomes a caretaker",
      async () => {
        await call(max, "PUT", `${path}/staff/${tom.id}`, { role: "staff" });
        tom.role = "staff";
      },
    ],
    [
      !bea.wasOffered && 0.5,
      "bea is invited to the staff by mistake",
      async () => {
        const body = { email: bea.email, role: "staff" };
        const { id } = await call(max, "POST", `${path}/staff-invitations`, body);
        const { token } = await broker.call("iam.invitationToken", { id });
        await call(max, "DELETE", `${path}/staff-invitations/${id}`);
        bea.keys.push(() => attempt(bea, "POST", "/auth/accept-invitation", { token }));
        bea.wasOffered = true;
      },
    ],
    [
      leaver && 1,
      `${leaver?.name} loses the role`,
      async () => {
        const role = `/users/${leaver.id}/roles/${leaver.role}?buildingId=${house.id}`;
        await call(admin, "DELETE", role);
        endReasons(leaver, "role", "term");
      },
    ],
    [
      leaver?.role === "staff" && 1,
      `${leaver?.name} is removed from the staff`,
      async () => {
        await call(max, "DELETE", `${path}/staff/${leaver.id}`);
        endReasons(leaver, "role", "term");
      },
    ],
    [
      mia.role && 0.3,
      "mia becomes the main manager, and is replaced",
      async () => {
        await handOver(mia);
        await handOver(max);
        endReasons(mia, "role");
      },
    ],
    ...offerTerms({ house, pick }),
    ...[cat, tom, cast.uwe].map((who) => [
      (who.isIn || who.role) && !who.bookingId && 1,
      `${who.name} books the room`,
      async () => {
        const day = getDay(20 + house.bookingCount++);
        const body = {
          resourceId: house.roomId,
          from: `${day}T10:00`,
          to: `${day}T11:00`,
        };
        who.bookingId = (await call(who, "POST", "/bookings", body)).id;
      },
    ]),
  ];
}

function offerTerms({ house, pick }) {
  const { call, cast, getDay } = house;
  const { max, cat, tom } = cast;
  const who = pick([cat, tom]);
  const getTime = (days: number) => `${getDay(days)}T00:00:00Z`;
  const name = (period: object) => async () => {
    const body = { userId: who.id, buildingIds: [house.id], to: getTime(60), ...period };
    who.term = `/deputies/${(await call(max, "POST", "/deputies", body)).id}`;
  };
  const mayBeNamed = (who.isIn || who.role) && !who.term;
  return [
    [mayBeNamed && 2, `${who.name} is a deputy from now`, name({})],
    [
      mayBeNamed && 2,
      `${who.name} is a deputy from tomorrow`,
      name({ from: getTime(1) }),
    ],
    [
      who.term && 0.5,
      `${who.name}'s term is extended`,
      () => call(max, "PATCH", who.term, { to: getTime(70) }),
    ],
    [
      who.term && 1,
      `${who.name}'s term is ended`,
      async () => {
        await call(pick([max, who]), "DELETE", who.term);
        endReasons(who, "term");
      },
    ],
  ];
}

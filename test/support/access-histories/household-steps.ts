/** The steps of access histories that concern partners, revocations, entries made by hand and flats, each as `[weight, text, run]`. */
import { endReasons, giveFlat } from "./reasons.ts";

export function offerPartnerSteps({ house, pick }, handOutInvitation) {
  const { call, cast, findEntry } = house;
  const { max, tom, pat } = cast;
  const request = async () =>
    `/residencies/${(await findEntry(tom)).residencyId}/partner-request`;
  const revoked = pick([tom, tom, cast.sam, cast.uwe].filter(({ isIn }) => isIn));
  return [
    [
      !cast.bea.flat && !cast.bea.hasLeft && 0.3,
      "bea's claim is confirmed by mistake, and revoked",
      async () => {
        const { id } = await call(cast.bea, "POST", "/residencies", {
          unitId: house.flats.E,
        });
        await call(max, "POST", `/residencies/${id}/verify`, {});
        await call(max, "POST", `/residencies/${id}/revoke`, { reason: "A mistake." });
        endReasons(cast.bea, "flat");
      },
    ],
    [
      tom.isIn && !tom.hasAsked && !pat.wasBrought && 3,
      "tom asks for pat",
      async () => {
        await call(tom, "POST", await request(), { name: "Pat Pine", email: pat.email });
        tom.hasAsked = true;
      },
    ],
    [
      tom.hasAsked && 1,
      "max rejects pat",
      async () => {
        await call(max, "DELETE", await request());
        tom.hasAsked = false;
      },
    ],
    [
      tom.hasAsked && 6,
      "max confirms pat",
      async () => {
        await call(max, "POST", `${await request()}/confirm`, { email: pat.email });
        giveFlat(pat, "A");
        [tom.hasAsked, pat.wasBrought] = [false, true];
        await handOutInvitation(pat);
      },
    ],
    [
      revoked && 1.5,
      `${revoked?.name}'s access is taken away`,
      async () => {
        const { residencyId } = await findEntry(revoked);
        await call(max, "POST", `/residencies/${residencyId}/revoke`, { reason: "No." });
        endReasons(revoked, "flat", "term");
        if (revoked === tom && pat.flat && !pat.isIn) endReasons(pat, "flat");
      },
    ],
  ];
}

/** Offers the steps that correct or delete an entry. The next import must not bring anybody back through them. */
export function offerCorrections({ house, pick }) {
  const { call, cast, findEntry, getDay } = house;
  const who = pick([cast.tom, cast.paula, cast.uwe]);
  const { contactId, residencyId } = who.formerEntry ?? {};
  return [
    [
      who.flat && !who.isIn && 1.5,
      `${who.name}'s name is corrected`,
      async () =>
        call(cast.max, "PATCH", `/contacts/${(await findEntry(who)).contactId}`, {
          name: `${who.name} Meyer`,
        }),
    ],
    [
      contactId && !residencyId && 3,
      `${who.name}'s entry is deleted`,
      async () => {
        await call(cast.max, "DELETE", `/contacts/${contactId}`);
        who.formerEntry = undefined;
      },
    ],
    [
      residencyId && 1,
      `${who.name}'s last day is corrected`,
      () => call(cast.max, "PATCH", `/residencies/${residencyId}`, { to: getDay(-3) }),
    ],
  ];
}

/** Offers the steps of Uwe, who is not in the spreadsheet, and lives in D or E. */
export function offerUweSteps({ house }) {
  const { call, cast, findEntry, flats, getDay, path } = house;
  const { max, uwe } = cast;
  const isNew = !uwe.flat && !uwe.hasLeft;
  const entry = { name: "Uwe Ulm", email: uwe.email };
  const admit = (run, isIn?) => async () => {
    await run();
    giveFlat(uwe, "D", isIn);
  };
  const decideClaim = (decision: string, body: object) => async () => {
    const { id } = await call(uwe, "POST", "/residencies", { unitId: flats.D });
    await call(max, "POST", `/residencies/${id}/${decision}`, body);
    uwe.hasClaimed = true;
  };
  const list = (contact) => call(max, "POST", `/units/${flats.D}/contacts`, contact);
  return [
    [isNew && 0.5, "uwe is listed", admit(() => list(entry))],
    [
      isNew && 0.5,
      "uwe is uploaded",
      admit(() =>
        call(max, "POST", `${path}/contacts`, { contacts: [{ ...entry, unit: "D" }] }),
      ),
    ],
    [isNew && 0.5, "uwe's claim is confirmed", admit(decideClaim("verify", {}), true)],
    [
      isNew && !uwe.hasClaimed && 0.5,
      "uwe's claim is rejected",
      decideClaim("reject", { reason: "Unknown." }),
    ],
    [
      uwe.hasLeft && uwe.hasClaimed && 1,
      "uwe is added again",
      admit(
        () =>
          call(max, "POST", `/units/${flats.D}/residents`, {
            userId: uwe.id,
            relation: "tenant",
          }),
        true,
      ),
    ],
    [
      uwe.flat && !uwe.isIn && 0.5,
      "uwe is listed twice, and merged",
      async () => {
        const { contactId } = await findEntry(uwe);
        const { id: otherId } = await list({ name: "U. Ulm" });
        await call(max, "POST", `/contacts/${contactId}/merge`, { otherId });
      },
    ],
    [
      uwe.isIn && uwe.flat === "D" && 1,
      "uwe moves to E",
      async () => {
        const { residencyId } = await findEntry(uwe);
        await call(max, "POST", `/residencies/${residencyId}/move`, { unitId: flats.E });
        uwe.flat = "E";
      },
    ],
    [
      uwe.flat && !uwe.hadBreak && 1,
      "uwe's flat is removed, and restored after a break",
      async () => {
        const unit = `/units/${flats[uwe.flat]}`;
        const { affected } = await call(max, "GET", `${unit}/retirement-preview`);
        await call(max, "POST", `${unit}/retire`, { affected });
        await call(max, "POST", `${unit}/restore`, { firstDay: getDay(2) });
        uwe.hadBreak = true;
        endReasons(uwe, "flat");
      },
    ],
  ];
}

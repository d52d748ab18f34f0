/** The steps of access histories. A person `isIn` once they have joined their flat. */
import { DAY_MS } from "#backbone/basics";
import { offerCorrections, offerPartnerSteps, offerUweSteps } from "./household-steps.ts";
import { endReasons, giveFlat, hasReason } from "./reasons.ts";
import { offerStaffSteps } from "./staff-steps.ts";

/** Lets a person with a reason join their flat. The manager confirms a claim. */
export async function join(house, who): Promise<void> {
  const { call, cast, flats } = house;
  const entry = await house.findEntry(who);
  const body = entry.email
    ? { unitId: flats[who.flat] }
    : await call(cast.max, "POST", `/units/${flats[who.flat]}/codes`, {
        contactId: entry.contactId,
      }).then(({ code }) => ({ code }));
  const { id, status } = await call(who, "POST", "/residencies", body);
  if (status === "pending") await call(cast.max, "POST", `/residencies/${id}/verify`, {});
  who.isIn = true;
}

/** Returns the steps that are possible now, each as `[weight, text, run]`. */
export function offerSteps(history) {
  const { house, pick } = history;
  const { admin, call, cast, path } = house;
  const everybody = Object.values(cast);
  if (history.isRetired)
    return [
      [
        3,
        "the building is restored, and the file is imported",
        async () => {
          await call(admin, "POST", `${path}/restore`, {});
          await house.importFile(house.rows);
          history.isRetired = false;
          for (const who of everybody.filter(({ lastFlat }) => lastFlat)) {
            giveFlat(who, who.lastFlat);
            who.lastFlat = undefined;
          }
          await join(house, cast.nia);
        },
      ],
    ];
  const joiner = pick(everybody.filter(({ flat, isIn }) => flat && !isIn));
  return [
    [joiner && 3, `${joiner?.name} joins`, () => join(house, joiner)],
    [2, "the file is imported again", () => house.importFile(house.rows)],
    [0.7, "a day passes", () => house.clock.advance(DAY_MS)],
    ...offerKeys(history),
    ...offerEnds(history),
    ...offerStaffSteps(history),
    ...offerPartnerSteps(history, (who) => handOutContactInvitation(house, who)),
    ...offerCorrections(history),
    ...offerUweSteps(history),
    ...offerWritings(history),
  ];
}

async function handOutInvitation({ attempt, broker, rest }, who, id: string) {
  await rest.settled();
  const { token } = await broker.call("iam.invitationToken", { id });
  who.accept = () => attempt(who, "POST", "/auth/accept-invitation", { token });
  who.keys.push(who.accept);
  who.isInvited = true;
}

async function handOutContactInvitation(house, who) {
  const contacts = house.broker.backbone.database("residency").collection("contacts");
  const { contactId } = await house.findEntry(who);
  const { invitation } = await contacts.findOne({ id: contactId });
  if (invitation) await handOutInvitation(house, who, invitation.id);
}

/** Offers the steps that put a code or an invitation into somebody's hands. */
function offerKeys({ house, pick }) {
  const { attempt, call, cast, flats, path } = house;
  const everybody = Object.values(cast);
  const manager = pick(everybody.filter(({ role }) => role === "manager"));
  const flat = pick(["A", "B"]);
  const listed = pick(everybody.filter((who) => who.flat && !who.isIn));
  const handOutCode = (holders, unitId, options) => async () => {
    const { code } = await call(
      manager,
      "POST",
      `/units/${unitId}/codes`,
      await options(),
    );
    for (const who of holders)
      who.keys.push(() => attempt(who, "POST", "/residencies", { code }));
  };
  // A manager who stays can always give access, so only Mia keeps what she prints.
  const printer = manager === cast.mia ? [manager] : [];
  return [
    [
      3,
      `${manager.name} prints a code for ${flat}`,
      handOutCode(
        [...everybody.filter((who) => who.flat === flat), ...printer],
        flats[flat],
        () => ({ maxUses: 5 }),
      ),
    ],
    [
      listed && 2,
      `${manager.name} prints a personal code for ${listed?.name}`,
      handOutCode([listed, ...printer], flats[listed?.flat], async () => ({
        contactId: (await house.findEntry(listed)).contactId,
      })),
    ],
    [
      listed && listed !== cast.paula && !listed.isInvited && 2,
      `${manager.name} invites ${listed?.name}`,
      async () => {
        const { contactId } = await house.findEntry(listed);
        await call(manager, "POST", `/contacts/${contactId}/invite`, {});
        await handOutContactInvitation(house, listed);
      },
    ],
    [
      1,
      "everybody is invited",
      async () => {
        await call(manager, "POST", `${path}/invitations`, {});
        for (const who of everybody.filter(({ flat, isIn }) => flat && !isIn))
          await handOutContactInvitation(house, who);
      },
    ],
    [
      listed?.accept && 2,
      `${listed?.name} accepts the invitation`,
      async () => {
        listed.isIn = (await listed.accept()).status < 300;
      },
    ],
    [
      0.5,
      "a code is revoked",
      async () => {
        const codes = `/units/${flats.C}/codes`;
        const { id, code } = await call(manager, "POST", codes, {});
        await call(manager, "DELETE", `${codes}/${id}`);
        cast.mia.keys.push(() => attempt(cast.mia, "POST", "/residencies", { code }));
      },
    ],
    [
      cast.cat.role && !cast.cat.isInvited && 1,
      "the administrator invites cat to become a manager",
      async () => {
        const body = { email: cast.cat.email, role: "manager" };
        const { id } = await call(house.admin, "POST", `${path}/staff-invitations`, body);
        await handOutInvitation(house, cast.cat, id);
      },
    ],
  ];
}

/** Offers the steps that end somebody's reason. */
function offerEnds(history) {
  const { house, pick } = history;
  const { call, cast, path, rows } = house;
  const { max, tom, paula, sam, bea, pat, uwe } = cast;
  const mover = pick([tom, tom, paula, uwe].filter(({ flat }) => flat));
  const sell = (record) => async () => {
    const from = house.getDay(0);
    const entry = await house.findEntry(sam);
    rows.sam = `B;Bea Buyer;${bea.email};owner;${from}`;
    await record(entry, from);
    endReasons(sam, "flat");
    giveFlat(bea, "B");
  };
  return [
    [
      mover && 2,
      `${mover?.name} moves out`,
      async () => {
        const { contactId, residencyId } = await house.findEntry(mover);
        await (mover.isIn
          ? call(pick([max, mover]), "POST", `/residencies/${residencyId}/end`, {})
          : call(max, "PATCH", `/contacts/${contactId}`, { to: house.getDay(-1) }));
        endReasons(mover, "flat");
        mover.formerEntry = { contactId, residencyId };
      },
    ],
    [
      sam.flat && 1,
      "sam sells to bea, in the file",
      sell(async () => {
        const { warnings } = await house.importFile(rows, "?dryRun=true");
        const question = warnings.find(({ code }) => code === "OWNER_OMITTED");
        await house.importFile(rows, `?answers=${question.values.personId}:sold`);
      }),
    ],
    [
      sam.flat && !sam.isIn && 1,
      "sam sells to bea, in his entry",
      sell(({ contactId }, from) =>
        call(max, "PATCH", `/contacts/${contactId}`, {
          name: "Bea Buyer",
          email: bea.email,
          from,
          isSamePerson: false,
        }),
      ),
    ],
    [
      history.log.length > 3 && 0.7,
      "the building is removed",
      async () => {
        const { affected } = await call(max, "GET", `${path}/retirement-preview`);
        await call(max, "POST", `${path}/retire`, { affected });
        history.isRetired = true;
        for (const who of Object.values(cast).filter(hasReason))
          if (who.role !== "manager") {
            if (who !== pat && who !== uwe) who.lastFlat = who.flat;
            endReasons(who, "flat", "role", "term");
          }
        for (const who of Object.values(cast)) who.formerEntry = undefined;
      },
    ],
  ];
}

/** Offers the steps that write something which those who have left must not read. */
function offerWritings(history) {
  const { house, pick, tickets } = history;
  const reporter = pick(
    Object.values(house.cast).filter(({ isIn, role }) => isIn || role),
  );
  return [
    [
      tickets.length < 3 ? 5 : 1,
      `${reporter.name} reports a fault`,
      () => report(history, reporter),
    ],
    [2, "max writes to all and answers every ticket", () => writeEverywhere(history)],
  ];
}

export function report(history, reporter) {
  const { call, flats } = history.house;
  return write(history, async (text) => {
    const ticket = await call(reporter, "POST", "/tickets", {
      unitId: flats[reporter.flat ?? "A"],
      category: "other",
      title: text,
      description: text,
    });
    history.tickets.push(ticket.id);
    return ticket;
  });
}

/** Writes a text with a new word. The word and the id are a secret from everybody who has left. */
async function write({ house, newWord }, send) {
  const word = newWord();
  const { id } = await send(`About ${word}`);
  for (const who of Object.values(house.cast))
    if (who.hasLeft) who.secrets.push({ word, id });
  return { word, id };
}

/** Answers every ticket, and returns an announcement that is written last. */
export async function writeEverywhere(history) {
  const { call, cast, id: buildingId } = history.house;
  for (const id of history.tickets)
    await write(history, (body) =>
      call(cast.max, "POST", `/tickets/${id}/comments`, { body }),
    );
  return write(history, (text) =>
    call(cast.max, "POST", "/posts", {
      buildingId,
      kind: "announcement",
      title: text,
      body: text,
    }),
  );
}

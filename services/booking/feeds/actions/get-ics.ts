import { implement } from "#shared/domain/implement";
import { findBooking } from "../../repository.ts";
import { renderIcs } from "../ics.ts";

export const getIcs = implement("booking.getIcs", async ({ params, actor, store }) => ({
  ics: renderIcs(await findBooking(store.db, params.id, actor)),
}));

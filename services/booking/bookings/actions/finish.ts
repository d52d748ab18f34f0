import { implement } from "#shared/domain/implement";
import { claims } from "../../repository.ts";
import { offerFreedTime } from "../../waiting/freed.ts";
import { changeBooking } from "../change.ts";
import { shortenClaim } from "../claims.ts";
import { finish as decide } from "../decisions.ts";

export const finish = implement("booking.finish", (context) =>
  changeBooking(context, {
    id: context.params.id,
    decide,
    async afterSave(tx, before, { _id, to, version }) {
      const claim = await claims(tx).findOne({ _id });
      if (claim) await claims(tx).updateOne({ _id }, { $set: shortenClaim(claim, to) });
      await offerFreedTime(tx, before, `${_id}/${version}`);
    },
  }),
);

/** Limits how many providers a request can go to, and prevents asking the same one twice. */

import { NotFoundError } from "#backbone/basics";
import { actsForCustomer } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { type MarketTx, quotes } from "../repository.ts";
import { AskedTwiceError, RequestDecidedError, TooManyRivalsError } from "./errors.ts";
import type { QuoteDoc } from "./model.ts";

const MAX_RIVALS = 5;

/** Returns the first free number. @throws AskedTwiceError, TooManyRivalsError, RequestDecidedError */
export function seatAmong(
  rivals: readonly Pick<QuoteDoc, "seat" | "providerId" | "status">[],
  providerId: string,
): number {
  if (rivals.some(({ status }) => status === "accepted")) throw new RequestDecidedError();
  if (rivals.some((rival) => rival.providerId === providerId))
    throw new AskedTwiceError();
  if (rivals.length >= MAX_RIVALS) throw new TooManyRivalsError(MAX_RIVALS);
  const taken = new Set(rivals.map(({ seat }) => seat));
  let seat = 0;
  while (taken.has(seat)) seat++;
  return seat;
}

/** @throws NotFoundError for a request of somebody else or for another building, and the errors of `seatAmong` */
export async function takeSeat(
  tx: MarketTx,
  actor: Actor,
  { requestId, buildingId }: Pick<QuoteDoc, "requestId" | "buildingId">,
  providerId: string,
): Promise<number> {
  const rivals = await quotes(tx).find({ requestId }).toArray();
  const isTheirs = rivals.every(
    (rival) => actsForCustomer(actor, rival) && rival.buildingId === buildingId,
  );
  if (rivals.length === 0 || !isTheirs) throw new NotFoundError("The request");
  return seatAmong(rivals, providerId);
}

import { createHoldingsLister } from "#shared/access/holdings";
import { implement } from "#shared/domain/implement";
import { holdings } from "../holdings.ts";

export const listHoldings = implement(
  "booking.listHoldings",
  createHoldingsLister(holdings),
);

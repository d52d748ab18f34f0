/**
 * A daily token budget (UTC) shared by all nodes through MongoDB. Tokens are reserved before a request and corrected
 * afterwards.
 */
import type { Db } from "mongodb";
import { type Clock, DAY_MS } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import { AiUnavailableError } from "../errors.ts";

const budget = declareCollection<BudgetDoc>("budget");
export interface BudgetDoc {
  /** `2030-01-31` */
  _id: string;
  tokens: number;
  requests: number;
}
export interface Budget {
  /** @throws AiUnavailableError until midnight */
  take: (tokens: number) => Promise<void>;
  settle: (taken: number, used: number) => Promise<void>;
}

const dayOf = (now: Date): string => now.toISOString().slice(0, 10);

/** @param limit 0: no limit, only counted */
export function budgetOf(db: Db, limit: number, clock: Clock): Budget {
  const days = budget(db);
  const add = async (tokens: number): Promise<boolean> => {
    const room = limit === 0 ? {} : { tokens: { $lte: limit - tokens } };
    try {
      await days.updateOne(
        { _id: dayOf(clock()), ...room },
        { $inc: { tokens, requests: 1 } },
        { upsert: limit === 0 || tokens <= limit },
      );
      return limit === 0 || tokens <= limit;
    } catch (error) {
      // The day's document exists without enough budget, or another node has just created it.
      if (isDuplicateKey(error)) return false;
      throw error;
    }
  };
  return {
    async take(tokens) {
      if ((await add(tokens)) || (await add(tokens))) return;
      const now = clock();
      throw new AiUnavailableError(
        "the daily budget is used up",
        DAY_MS - (now.getTime() % DAY_MS),
      );
    },
    async settle(taken, used) {
      if (used !== taken)
        await days.updateOne(
          { _id: dayOf(clock()) },
          { $inc: { tokens: Math.ceil(used - taken) } },
        );
    },
  };
}

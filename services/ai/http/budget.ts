/**
 * Limits the tokens that the AI provider may process per day (UTC). All nodes share the count through MongoDB. An
 * estimate is reserved before each request, and is corrected to the real usage afterwards.
 */
import type { Db } from "mongodb";
import { type Clock, DAY_MS } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import { AiUnavailableError } from "../errors.ts";

const budget = declareCollection<BudgetDoc>("budget");
export interface BudgetDoc {
  /** The day in UTC, such as `2030-01-31`. */
  _id: string;
  tokens: number;
  requests: number;
}
export interface Budget {
  /**
   * Reserves tokens from today's budget.
   * @throws AiUnavailableError if too few tokens are left. The error asks for a retry at midnight (UTC).
   */
  reserve: (tokens: number) => Promise<void>;
  adjust: (reservedTokens: number, usedTokens: number) => Promise<void>;
}

const toUtcDay = (now: Date): string => now.toISOString().slice(0, 10);

/**
 * Creates the daily token budget.
 * @param limit the tokens allowed per day. With 0, the tokens are counted but not limited.
 */
export function createBudget(db: Db, limit: number, clock: Clock): Budget {
  const dailyUsage = budget(db);
  const tryReserve = async (tokens: number): Promise<boolean> => {
    const withinLimit = limit === 0 ? {} : { tokens: { $lte: limit - tokens } };
    try {
      await dailyUsage.updateOne(
        { _id: toUtcDay(clock()), ...withinLimit },
        { $inc: { tokens, requests: 1 } },
        { upsert: limit === 0 || tokens <= limit },
      );
      return limit === 0 || tokens <= limit;
    } catch (error) {
      // The upsert fails with a duplicate key if today's document exists but has too few tokens left. It fails in the
      // same way if another node has just created the document, so `reserve` calls this function a second time before
      // it gives up.
      if (isDuplicateKey(error)) return false;
      throw error;
    }
  };
  return {
    async reserve(tokens) {
      if ((await tryReserve(tokens)) || (await tryReserve(tokens))) return;
      const now = clock();
      throw new AiUnavailableError(
        "the daily budget is used up",
        DAY_MS - (now.getTime() % DAY_MS),
      );
    },
    async adjust(reservedTokens, usedTokens) {
      if (usedTokens !== reservedTokens)
        await dailyUsage.updateOne(
          { _id: toUtcDay(clock()) },
          { $inc: { tokens: Math.ceil(usedTokens - reservedTokens) } },
        );
    },
  };
}

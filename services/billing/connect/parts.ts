/** The part of the service for connected accounts and the provider's balance. */
import { findPayout } from "./arrival.ts";
import { bookPayout } from "./book-payout.ts";
import { followAccount } from "./follow-account.ts";
import { readBalance } from "./read-balance.ts";
import { ensureConnectIndexes } from "./repository.ts";
import { sendTransfer } from "./send-transfer.ts";

export const connect = {
  jobs: [followAccount, readBalance, bookPayout, findPayout, sendTransfer],
  indexes: ensureConnectIndexes,
};

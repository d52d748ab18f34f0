/**
 * The balances of the sandbox's accounts. Each change of a balance is recorded as a movement, like Stripe's balance
 * transactions.
 */
import { randomUUID } from "node:crypto";
import type { SandboxContext } from "./events.ts";

export interface Movement {
  id: string;
  /** The connected account whose balance changes. Absent for the installation's own account. */
  account?: string | undefined;
  kind: "charge" | "refund" | "dispute" | "transfer" | "payout" | "fee" | "other";
  /** The gross amount in minor units. The balance changes by `amount` minus `fee`. */
  amount: number;
  fee: number;
  currency: string;
  at: string;
  paymentRef: string | null;
  transferId: string | null;
  /**
   * Set if the movement is a payout or its failure. `at` is when the money reaches the bank, and `marks` are the texts
   * by which a bank statement may name the payout.
   */
  payout: { id: string; at: string; marks: string[]; items: "listed" } | null;
  /** The id of the payout that sent this movement's money to the bank. */
  paidOutBy?: string;
}

type MovementParams = Pick<Movement, "kind" | "amount" | "currency"> & Partial<Movement>;

/** The text with which a sandbox payout appears on a bank statement. */
export const PAYOUT_STATEMENT_TEXT = "SANDBOX PAYOUT";

const sumNetAmounts = (movements: readonly Movement[]): number =>
  movements.reduce((sum, { amount, fee }) => sum + amount - fee, 0);

export class Funds {
  /** The movements of all accounts, oldest first. */
  readonly all: Movement[];
  /** The number of movements on a page of the API. */
  pageSize = 100;
  readonly #context: SandboxContext;

  constructor(context: SandboxContext, savedMovements: Movement[] = []) {
    this.#context = context;
    this.all = savedMovements;
  }

  move(params: MovementParams): Movement {
    const at = this.#context.clock().toISOString();
    const defaults = { fee: 0, paymentRef: null, transferId: null, payout: null };
    const movement = { id: `txn_${randomUUID()}`, at, ...defaults, ...params };
    this.all.push(movement);
    return movement;
  }

  listMovements(account: string | undefined): Movement[] {
    return this.all.filter((movement) => movement.account === account);
  }

  /** Returns the account's balance in each currency, in minor units. */
  balances(account?: string): Map<string, number> {
    const groups = Map.groupBy(this.listMovements(account), ({ currency }) => currency);
    return new Map(
      [...groups].map(([currency, movements]) => [currency, sumNetAmounts(movements)]),
    );
  }

  /** Pays out the account's balance to the bank, with one payout for each currency whose balance is positive. */
  payOut(account?: string): Movement[] {
    return [...this.balances(account)].flatMap(([currency, amount]) => {
      if (amount <= 0) return [];
      const id = `po_${randomUUID()}`;
      const payout = {
        id,
        at: this.#context.clock().toISOString(),
        marks: [PAYOUT_STATEMENT_TEXT],
        items: "listed" as const,
      };
      const payoutMovement = this.move({
        account,
        kind: "payout",
        amount: -amount,
        currency,
        payout,
      });
      for (const movement of this.listMovements(account))
        if (movement.currency === currency) movement.paidOutBy ??= id;
      this.#context.emit("payout.paid", { account });
      return [payoutMovement];
    });
  }

  /**
   * Simulates that the bank returns a payout, which restores the account's balance. Does nothing if the payout has
   * already failed.
   */
  failPayout({ account, amount, currency, payout }: Movement): void {
    if (
      !payout ||
      this.all.some(
        (movement) => movement.payout?.id === payout.id && movement.amount > 0,
      )
    )
      return;
    this.move({ account, kind: "payout", amount: -amount, currency, payout });
    this.#context.emit("payout.failed", { account });
  }

  /**
   * Returns one page of the account's movements, newest first.
   * @param query selects the movements by time (`since`) or by payout id (`payout`); `after` is the id of the previous
   * page's last movement
   */
  listPage(
    account: string | undefined,
    query: URLSearchParams,
  ): { items: Movement[]; next?: string | undefined } {
    const [since, payout, after] = ["since", "payout", "after"].map((name) =>
      query.get(name),
    );
    const matches = this.listMovements(account)
      .filter(({ at, paidOutBy }) =>
        payout ? paidOutBy === payout : at >= (since ?? ""),
      )
      .reverse();
    const start = matches.findIndex(({ id }) => id === after) + 1;
    const items = matches.slice(start, start + this.pageSize);
    return {
      items,
      next: start + items.length < matches.length ? items.at(-1)?.id : undefined,
    };
  }
}

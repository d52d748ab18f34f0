/** The money that the sandbox holds: every movement of every account, and the payouts. */
import { randomUUID } from "node:crypto";
import type { Office } from "./events.ts";

export interface Movement {
  id: string;
  /** A connected account. Absent: the customer's own. */
  account?: string | undefined;
  kind: "charge" | "refund" | "dispute" | "transfer" | "payout" | "fee" | "other";
  /** The balance grows by `amount` less `fee`. */
  amount: number;
  fee: number;
  currency: string;
  at: string;
  paymentRef: string | null;
  transferId: string | null;
  /** `at`: when it reaches the bank. */
  payout: { id: string; at: string; marks: string[]; items: "listed" } | null;
  /** The payout that has paid it out. */
  paidOutBy?: string;
}

type MovementParams = Pick<Movement, "kind" | "amount" | "currency"> & Partial<Movement>;

/** What a bank statement says about a payout. */
export const PAYOUT_TEXT = "SANDBOX PAYOUT";

const netOf = (movements: readonly Movement[]): number =>
  movements.reduce((sum, { amount, fee }) => sum + amount - fee, 0);

export class Funds {
  /** Oldest first. */
  readonly all: Movement[];
  /** The number of movements on a page of the API. */
  pageSize = 100;
  readonly #office: Office;

  constructor(office: Office, kept: Movement[] = []) {
    this.#office = office;
    this.all = kept;
  }

  move(asked: MovementParams): Movement {
    const at = this.#office.clock().toISOString();
    const blank = { fee: 0, paymentRef: null, transferId: null, payout: null };
    const movement = { id: `txn_${randomUUID()}`, at, ...blank, ...asked };
    this.all.push(movement);
    return movement;
  }

  of(account: string | undefined): Movement[] {
    return this.all.filter((one) => one.account === account);
  }

  /** By currency. */
  balances(account?: string): Map<string, number> {
    const groups = Map.groupBy(this.of(account), ({ currency }) => currency);
    return new Map(
      [...groups].map(([currency, movements]) => [currency, netOf(movements)]),
    );
  }

  /** Pays out every balance above 0. */
  payOut(account?: string): Movement[] {
    return [...this.balances(account)].flatMap(([currency, amount]) => {
      if (amount <= 0) return [];
      const id = `po_${randomUUID()}`;
      const payout = {
        id,
        at: this.#office.clock().toISOString(),
        marks: [PAYOUT_TEXT],
        items: "listed" as const,
      };
      const made = this.move({
        account,
        kind: "payout",
        amount: -amount,
        currency,
        payout,
      });
      for (const one of this.of(account))
        if (one.currency === currency) one.paidOutBy ??= id;
      this.#office.tell("payout.paid", { account });
      return [made];
    });
  }

  /** The bank sends a payout back. */
  fail({ account, amount, currency, payout }: Movement): void {
    if (!payout || this.all.some((one) => one.payout?.id === payout.id && one.amount > 0))
      return;
    this.move({ account, kind: "payout", amount: -amount, currency, payout });
    this.#office.tell("payout.failed", { account });
  }

  /** Newest first. @param query `since` or `payout`, and `after` */
  page(
    account: string | undefined,
    query: URLSearchParams,
  ): { items: Movement[]; next?: string | undefined } {
    const [since, payout, after] = ["since", "payout", "after"].map((name) =>
      query.get(name),
    );
    const all = this.of(account)
      .filter(({ at, paidOutBy }) =>
        payout ? paidOutBy === payout : at >= (since ?? ""),
      )
      .reverse();
    const start = all.findIndex(({ id }) => id === after) + 1;
    const items = all.slice(start, start + this.pageSize);
    return {
      items,
      next: start + items.length < all.length ? items.at(-1)?.id : undefined,
    };
  }
}

/** Connected accounts, and the links to their onboarding. */
import { randomBytes, randomUUID } from "node:crypto";
import type { Office } from "./events.ts";

export interface Account {
  id: string;
  kind: "building" | "provider";
  isSubmitted: boolean;
  canReceive: boolean;
  canPayOut: boolean;
  missing: string[];
}

export interface Link {
  token: string;
  account: string;
  returnUrl: string;
  refreshUrl: string;
  expiresAt: string;
  isUsed: boolean;
}

const LINK_MS = 5 * 60_000;

export class Accounts {
  readonly all: Account[];
  readonly #links = new Map<string, Link>();
  readonly #office: Office;

  constructor(office: Office, kept: Account[] = []) {
    this.#office = office;
    this.all = kept;
  }

  find(id: string): Account | undefined {
    return this.all.find((one) => one.id === id);
  }

  open(kind: Account["kind"]): Account {
    const idle = { isSubmitted: false, canReceive: false, canPayOut: false };
    const account = {
      id: `acct_${randomUUID()}`,
      kind,
      ...idle,
      missing: ["external_account", "tos_acceptance.date"],
    };
    this.all.push(account);
    return account;
  }

  /** Ends a review: the account is active, or lacks a document. */
  review(account: Account, isGood: boolean): void {
    const missing = isGood ? [] : ["individual.verification.document"];
    Object.assign(account, {
      isSubmitted: true,
      canReceive: isGood,
      canPayOut: isGood,
      missing,
    });
    this.#office.tell("account.updated", { account: account.id });
  }

  link(
    { id }: Account,
    { returnUrl, refreshUrl }: Pick<Link, "returnUrl" | "refreshUrl">,
  ): Link {
    const expiresAt = new Date(this.#office.clock().getTime() + LINK_MS).toISOString();
    const token = randomBytes(24).toString("base64url");
    const link = { token, account: id, returnUrl, refreshUrl, expiresAt, isUsed: false };
    this.#links.set(token, link);
    return link;
  }

  byToken(token: string): Link | undefined {
    return this.#links.get(token);
  }

  isValid({ isUsed, expiresAt }: Link): boolean {
    return !isUsed && new Date(expiresAt) > this.#office.clock();
  }
}

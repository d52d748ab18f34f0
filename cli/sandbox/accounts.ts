/** The sandbox's connected accounts (as in Stripe Connect), and the links to their onboarding form. */
import { randomBytes, randomUUID } from "node:crypto";
import type { SandboxContext } from "./events.ts";

export interface Account {
  id: string;
  kind: "building" | "provider";
  isSubmitted: boolean;
  canReceive: boolean;
  canPayOut: boolean;
  missing: string[];
}

export interface OnboardingLink {
  token: string;
  account: string;
  returnUrl: string;
  refreshUrl: string;
  expiresAt: string;
  isUsed: boolean;
}

const LINK_LIFETIME_MS = 5 * 60_000;

export class Accounts {
  readonly all: Account[];
  readonly #links = new Map<string, OnboardingLink>();
  readonly #context: SandboxContext;

  constructor(context: SandboxContext, savedAccounts: Account[] = []) {
    this.#context = context;
    this.all = savedAccounts;
  }

  find(id: string): Account | undefined {
    return this.all.find((account) => account.id === id);
  }

  open(kind: Account["kind"]): Account {
    const initialState = { isSubmitted: false, canReceive: false, canPayOut: false };
    const account = {
      id: `acct_${randomUUID()}`,
      kind,
      ...initialState,
      missing: ["external_account", "tos_acceptance.date"],
    };
    this.all.push(account);
    return account;
  }

  /**
   * Ends the review of an account. An approved account becomes active, and any other account is marked as lacking an
   * identity document.
   */
  finishReview(account: Account, isApproved: boolean): void {
    const missing = isApproved ? [] : ["individual.verification.document"];
    Object.assign(account, {
      isSubmitted: true,
      canReceive: isApproved,
      canPayOut: isApproved,
      missing,
    });
    this.#context.emit("account.updated", { account: account.id });
  }

  createLink(
    { id }: Account,
    { returnUrl, refreshUrl }: Pick<OnboardingLink, "returnUrl" | "refreshUrl">,
  ): OnboardingLink {
    const expiresAt = new Date(
      this.#context.clock().getTime() + LINK_LIFETIME_MS,
    ).toISOString();
    const token = randomBytes(24).toString("base64url");
    const link = { token, account: id, returnUrl, refreshUrl, expiresAt, isUsed: false };
    this.#links.set(token, link);
    return link;
  }

  findLink(token: string): OnboardingLink | undefined {
    return this.#links.get(token);
  }

  isValid({ isUsed, expiresAt }: OnboardingLink): boolean {
    return !isUsed && new Date(expiresAt) > this.#context.clock();
  }
}

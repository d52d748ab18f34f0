/** The sandbox provider (folder `sandbox/`): the embedded default of development and tests. */
import Type, { type Static } from "typebox";
import { compileCheck } from "#backbone/contracts";
import {
  ProviderRefusedError,
  providerUnavailable,
  WebhookRefusedError,
} from "../errors.ts";
import {
  type AccountRef,
  type Movement,
  madeBefore,
  type PaymentProvider,
  type Seen,
  type SeenAccount,
  type SeenDispute,
  type SeenPayout,
  type SeenRefund,
} from "../provider.ts";
import { checkSignature } from "../signature.ts";

const TIMEOUT_MS = 8_000;

export interface SandboxSettings {
  url: string;
  secret: string;
  /** The URL to which the checkout page returns the payer. */
  returnUrlOf: (paymentId: string) => string | null;
}

/** An object in the sandbox's response format, which has `id` for `ref` and texts for times. */
type Sent<T, Other extends keyof T = never> = Omit<T, "ref" | "at" | Other> & {
  id: string;
  at: string;
};
type SandboxRefund = Sent<SeenRefund>;
type SandboxAccount = Sent<SeenAccount>;
type SandboxMovement = Sent<Movement, "payout"> & {
  payout: Sent<SeenPayout, "arrivesAt"> | null;
};
interface SandboxPayment
  extends Sent<
    Seen,
    "refunds" | "refundedAmount" | "clientSecret" | "paidAt" | "dispute"
  > {
  paidAt: string | null;
  refunds: SandboxRefund[];
  dispute: (Omit<SeenDispute, "changes"> & { changes: SandboxMovement[] }) | null;
}

const EventSchema = Type.Object({
  id: Type.String(),
  type: Type.String(),
  createdAt: Type.String({ format: "date-time" }),
  data: Type.Object({
    payment: Type.Optional(Type.String()),
    reference: Type.Optional(Type.String()),
    account: Type.Optional(Type.String()),
  }),
});
const eventFaults = compileCheck(EventSchema);

const seenRefund = ({ id, at, ...rest }: SandboxRefund): SeenRefund => ({
  ...rest,
  ref: id,
  at: new Date(at),
});

const seenAccount = ({
  id,
  isSubmitted,
  canReceive,
  canPayOut,
  missing,
}: SandboxAccount): SeenAccount => ({
  ref: id,
  isSubmitted,
  canReceive,
  canPayOut,
  missing,
});

const movement = ({ id, at, payout, ...rest }: SandboxMovement): Movement => ({
  ...rest,
  ref: id,
  at: new Date(at),
  payout: payout && {
    ref: payout.id,
    arrivesAt: new Date(payout.at),
    marks: payout.marks,
    items: payout.items,
  },
});

const seen = ({ id, refunds, dispute, ...rest }: SandboxPayment): Seen => ({
  ref: id,
  status: rest.status,
  amount: rest.amount,
  currency: rest.currency,
  declines: rest.declines,
  declined: rest.declined,
  paidAt: rest.paidAt === null ? undefined : new Date(rest.paidAt),
  fee: rest.fee,
  refundedAmount: refunds.reduce(
    (sum, { status, amount }) => sum + (status === "succeeded" ? amount : 0),
    0,
  ),
  dispute: dispute && {
    amount: dispute.amount,
    status: dispute.status,
    kind: dispute.kind,
    changes: dispute.changes.map(movement),
  },
  refunds: refunds.map(seenRefund),
  payUrl: rest.payUrl,
  clientSecret: null,
});

export function sandboxProvider({
  url,
  secret,
  returnUrlOf,
}: SandboxSettings): PaymentProvider {
  async function ask<T>(
    method: "GET" | "POST",
    path: string,
    { body, key, account }: { body?: object; key?: string; account?: AccountRef } = {},
  ): Promise<T> {
    const headers = {
      authorization: `Bearer ${secret}`,
      ...(body && { "content-type": "application/json" }),
      ...(key !== undefined && { "idempotency-key": key }),
      ...(account !== undefined && { "sandbox-account": account }),
    };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const request = {
      method,
      headers,
      signal,
      ...(body && { body: JSON.stringify(body) }),
    };
    const response = await fetch(`${url}/v1${path}`, request).catch(() => {
      throw providerUnavailable("sandbox");
    });
    if (response.status >= 500)
      throw providerUnavailable("sandbox", response.headers.has("idempotent-replayed"));
    const answer = (await response.json()) as T & { error?: string };
    if (!response.ok)
      throw new ProviderRefusedError(
        answer.error ?? `status ${response.status}`,
        response.status === 404,
      );
    return answer;
  }

  const read = async (ref: string, account?: AccountRef): Promise<Seen> =>
    seen(await ask("GET", `/payments/${ref}`, { account }));

  return {
    name: "sandbox",
    publishableKey: null,
    start: async ({ key, paymentId, amount, currency, account, canWait = false }) => {
      const body = {
        amount,
        currency,
        canWait,
        reference: paymentId,
        returnUrl: returnUrlOf(paymentId),
      };
      return seen(await ask("POST", "/payments", { body, key, account }));
    },
    read,
    cancel: async (ref, account) =>
      seen(await ask("POST", `/payments/${ref}/cancel`, { body: {}, account })),
    refund: async (request) => {
      const { ref, account, key, amount, refundId, attempt } = request;
      const body = { amount, refundId, attempt };
      return (
        madeBefore((await read(ref, account)).refunds, request) ??
        seenRefund(await ask("POST", `/payments/${ref}/refunds`, { body, key, account }))
      );
    },
    movements: async ({ account, of, after }) => {
      const query = new URLSearchParams({
        ...("since" in of ? { since: of.since.toISOString() } : of),
        ...(after !== undefined && { after }),
      });
      const { items, next } = await ask<{ items: SandboxMovement[]; next?: string }>(
        "GET",
        `/movements?${query}`,
        { account },
      );
      return { items: items.map(movement), next };
    },
    openAccount: async ({ key, kind }) =>
      seenAccount(await ask("POST", "/accounts", { body: { kind }, key })),
    readAccount: async (ref) => seenAccount(await ask("GET", `/accounts/${ref}`)),
    onboardingLink: async ({ ref, ...body }) => {
      const link = await ask<{ url: string; expiresAt: string }>(
        "POST",
        `/accounts/${ref}/links`,
        { body },
      );
      return { url: link.url, expiresAt: new Date(link.expiresAt) };
    },
    transfer: async (body) => {
      const { id, at } = await ask<SandboxMovement>("POST", "/transfers", { body });
      return { ref: id, at: new Date(at) };
    },
    notice: (body, signature, now) => {
      checkSignature(body, signature, secret, now);
      const { id, type, createdAt, data } = eventOf(body);
      return {
        id,
        type,
        createdAt: new Date(createdAt),
        paymentId: data.reference ?? null,
        ref: data.payment ?? null,
        account: data.account,
      };
    },
  };
}

/** @throws WebhookRefusedError */
function eventOf(body: string): Static<typeof EventSchema> {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch {
    throw new WebhookRefusedError("malformed");
  }
  if (eventFaults(value).length > 0) throw new WebhookRefusedError("malformed");
  return value as Static<typeof EventSchema>;
}

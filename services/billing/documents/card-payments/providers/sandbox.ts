/**
 * The adapter for the sandbox, the simulated payment provider in `sandbox/` that development and tests use by default.
 */

import Type, { type Static } from "typebox";
import { compileCheck } from "#backbone/contracts";
import { fetchFromProvider } from "#shared/flow/fetch-from-provider";
import {
  createProviderUnavailableError,
  ProviderRefusedError,
  WebhookRefusedError,
} from "../errors.ts";
import {
  type AccountRef,
  type BalanceMovement,
  findEarlierRefund,
  type PaymentProvider,
  type RemoteAccount,
  type RemoteDispute,
  type RemotePayment,
  type RemotePayout,
  type RemoteRefund,
} from "../provider.ts";
import { checkSignature } from "../signature.ts";

const TIMEOUT_MS = 8_000;

export interface SandboxSettings {
  url: string;
  secret: string;
  /** Returns the URL to which the payment page sends the payer back. */
  buildReturnUrl: (paymentId: string) => string | null;
}

/** The form in which the sandbox sends a `T`: `ref` is called `id`, and the time `at` is an ISO string. */
type WireFormat<T, OmittedKeys extends keyof T = never> = Omit<
  T,
  "ref" | "at" | OmittedKeys
> & {
  id: string;
  at: string;
};
type SandboxRefund = WireFormat<RemoteRefund>;
type SandboxAccount = WireFormat<RemoteAccount>;
type SandboxMovement = WireFormat<BalanceMovement, "payout"> & {
  payout: WireFormat<RemotePayout, "arrivesAt"> | null;
};
interface SandboxPayment
  extends WireFormat<
    RemotePayment,
    "refunds" | "refundedAmount" | "clientSecret" | "paidAt" | "dispute"
  > {
  paidAt: string | null;
  refunds: SandboxRefund[];
  dispute: (Omit<RemoteDispute, "changes"> & { changes: SandboxMovement[] }) | null;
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
const findEventErrors = compileCheck(EventSchema);

const toRemoteRefund = ({ id, at, ...rest }: SandboxRefund): RemoteRefund => ({
  ...rest,
  ref: id,
  at: new Date(at),
});

const toRemoteAccount = ({
  id,
  isSubmitted,
  canReceive,
  canPayOut,
  missing,
}: SandboxAccount): RemoteAccount => ({
  ref: id,
  isSubmitted,
  canReceive,
  canPayOut,
  missing,
});

const toMovement = ({ id, at, payout, ...rest }: SandboxMovement): BalanceMovement => ({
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

const toRemotePayment = ({
  id,
  refunds,
  dispute,
  ...fields
}: SandboxPayment): RemotePayment => ({
  ref: id,
  status: fields.status,
  amount: fields.amount,
  currency: fields.currency,
  declines: fields.declines,
  declined: fields.declined,
  paidAt: fields.paidAt === null ? undefined : new Date(fields.paidAt),
  fee: fields.fee,
  refundedAmount: refunds.reduce(
    (sum, { status, amount }) => sum + (status === "succeeded" ? amount : 0),
    0,
  ),
  dispute: dispute && {
    amount: dispute.amount,
    status: dispute.status,
    kind: dispute.kind,
    changes: dispute.changes.map(toMovement),
  },
  refunds: refunds.map(toRemoteRefund),
  payUrl: fields.payUrl,
  clientSecret: null,
});

export function sandboxProvider({
  url,
  secret,
  buildReturnUrl,
}: SandboxSettings): PaymentProvider {
  async function callSandbox<T>(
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
    const response = await fetchFromProvider(`${url}/v1${path}`, request).catch(() => {
      throw createProviderUnavailableError("sandbox");
    });
    if (response.status >= 500)
      throw createProviderUnavailableError(
        "sandbox",
        response.headers.has("idempotent-replayed"),
      );
    const result = (await response.json()) as T & { error?: string };
    if (!response.ok)
      throw new ProviderRefusedError(
        result.error ?? `status ${response.status}`,
        response.status === 404,
      );
    return result;
  }

  const read = async (ref: string, account?: AccountRef): Promise<RemotePayment> =>
    toRemotePayment(await callSandbox("GET", `/payments/${ref}`, { account }));

  return {
    name: "sandbox",
    publishableKey: null,
    start: async ({ key, paymentId, amount, currency, account, canWait = false }) => {
      const body = {
        amount,
        currency,
        canWait,
        reference: paymentId,
        returnUrl: buildReturnUrl(paymentId),
      };
      return toRemotePayment(
        await callSandbox("POST", "/payments", { body, key, account }),
      );
    },
    read,
    cancel: async (ref, account) =>
      toRemotePayment(
        await callSandbox("POST", `/payments/${ref}/cancel`, { body: {}, account }),
      ),
    refund: async (request) => {
      const { ref, account, key, amount, refundId, attempt } = request;
      const body = { amount, refundId, attempt };
      return (
        findEarlierRefund((await read(ref, account)).refunds, request) ??
        toRemoteRefund(
          await callSandbox("POST", `/payments/${ref}/refunds`, { body, key, account }),
        )
      );
    },
    movements: async ({ account, filter, after }) => {
      const query = new URLSearchParams({
        ...("since" in filter ? { since: filter.since.toISOString() } : filter),
        ...(after !== undefined && { after }),
      });
      const { items, next } = await callSandbox<{
        items: SandboxMovement[];
        next?: string;
      }>("GET", `/movements?${query}`, { account });
      return { items: items.map(toMovement), next };
    },
    openAccount: async ({ key, kind }) =>
      toRemoteAccount(await callSandbox("POST", "/accounts", { body: { kind }, key })),
    readAccount: async (ref) =>
      toRemoteAccount(await callSandbox("GET", `/accounts/${ref}`)),
    onboardingLink: async ({ ref, ...body }) => {
      const link = await callSandbox<{ url: string; expiresAt: string }>(
        "POST",
        `/accounts/${ref}/links`,
        { body },
      );
      return { url: link.url, expiresAt: new Date(link.expiresAt) };
    },
    transfer: async (body) => {
      const { id, at } = await callSandbox<SandboxMovement>("POST", "/transfers", {
        body,
      });
      return { ref: id, at: new Date(at) };
    },
    parseWebhook: (body, signature, now) => {
      checkSignature(body, signature, secret, now);
      const { id, type, createdAt, data } = parseEvent(body);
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

/**
 * Parses and validates the JSON body of a sandbox webhook.
 * @throws WebhookRefusedError if the body is not a valid event
 */
function parseEvent(body: string): Static<typeof EventSchema> {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch {
    throw new WebhookRefusedError("malformed");
  }
  if (findEventErrors(value).length > 0) throw new WebhookRefusedError("malformed");
  return value as Static<typeof EventSchema>;
}

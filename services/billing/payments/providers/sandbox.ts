/** The sandbox provider (folder `sandbox/`): the embedded default of development and tests. */
import Type, { type Static } from "typebox";
import { compileCheck } from "#backbone/contracts";
import { ProviderRefusedError, providerAway, WebhookRefusedError } from "../errors.ts";
import type { PaymentProvider, Seen, SeenRefund } from "../provider.ts";
import { checkSignature } from "../signature.ts";

const TIMEOUT_MS = 8_000;

export interface SandboxSettings {
  url: string;
  secret: string;
  /** The URL to which the checkout page returns the payer. */
  returnUrlOf: (paymentId: string) => string | null;
}

/** A payment in the sandbox's response format. */
interface SandboxPayment
  extends Omit<Seen, "ref" | "refunds" | "refundedAmount" | "clientSecret"> {
  id: string;
  refunds: SandboxRefund[];
}
type SandboxRefund = Omit<SeenRefund, "ref"> & { id: string; amount: number };

const EventSchema = Type.Object({
  id: Type.String(),
  type: Type.String(),
  createdAt: Type.String({ format: "date-time" }),
  data: Type.Object({ payment: Type.String(), reference: Type.String() }),
});
const eventFaults = compileCheck(EventSchema);

const seenRefund = ({ id, status, failure }: SandboxRefund): SeenRefund => ({
  ref: id,
  status,
  failure,
});

const seen = ({ id, refunds, ...rest }: SandboxPayment): Seen => ({
  ref: id,
  status: rest.status,
  amount: rest.amount,
  currency: rest.currency,
  declines: rest.declines,
  declined: rest.declined,
  fee: rest.fee,
  refundedAmount: refunds.reduce(
    (sum, { status, amount }) => sum + (status === "succeeded" ? amount : 0),
    0,
  ),
  dispute: rest.dispute,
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
    body?: object,
    key?: string,
  ): Promise<T> {
    const headers = {
      authorization: `Bearer ${secret}`,
      ...(body && { "content-type": "application/json" }),
      ...(key !== undefined && { "idempotency-key": key }),
    };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const request = {
      method,
      headers,
      signal,
      ...(body && { body: JSON.stringify(body) }),
    };
    const response = await fetch(`${url}/v1${path}`, request).catch(() => {
      throw providerAway("sandbox");
    });
    if (response.status >= 500) throw providerAway("sandbox");
    const answer = (await response.json()) as T & { error?: string };
    if (!response.ok)
      throw new ProviderRefusedError(answer.error ?? `status ${response.status}`);
    return answer;
  }

  return {
    name: "sandbox",
    start: async ({ key, paymentId, amount, currency }) => {
      const asked = {
        amount,
        currency,
        reference: paymentId,
        returnUrl: returnUrlOf(paymentId),
      };
      return seen(await ask("POST", "/payments", asked, key));
    },
    read: async (ref) => seen(await ask("GET", `/payments/${ref}`)),
    cancel: async (ref) => seen(await ask("POST", `/payments/${ref}/cancel`, {})),
    refund: async ({ ref, amount, key }) =>
      seenRefund(await ask("POST", `/payments/${ref}/refunds`, { amount }, key)),
    notice: (body, signature, now) => {
      checkSignature(body, signature, secret, now);
      const { id, type, createdAt, data } = eventOf(body);
      return {
        id,
        type,
        createdAt: new Date(createdAt),
        paymentId: data.reference,
        ref: data.payment,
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

/** Starts the product with its own sandbox payment provider, and lets test users pay there. */
import type { ServiceBroker } from "moleculer";
import type { Env } from "#shared/settings/env";
import {
  type Sandbox,
  type SandboxOptions,
  startSandbox,
} from "../../cli/sandbox/server.ts";
import type { World } from "./cluster.ts";
import {
  type Body,
  type Person,
  type ProductOptions,
  type Rest,
  startProduct,
} from "./product.ts";
import { waitFor } from "./waits.ts";

/**
 * The sandbox's test card numbers and IBANs. Each causes one behaviour: for example, `asks` requires 3-D Secure,
 * `twice` sends its webhook twice, and `keepsRefunds` makes refunds fail.
 */
export const CARD = {
  good: "4242424242424242",
  declined: "4000000000000002",
  asks: "4000000000003155",
  twice: "4000000000000077",
  late: "4000000000000341",
  disputed: "4000000000000259",
  toldFirst: "4000000000006975",
  breaks: "4000000000000119",
  keepsRefunds: "4000000000005126",
  debit: "DE89370400440532013000",
  debitFails: "DE62370400440532013001",
  debitBounces: "DE35370400440532013002",
} as const;

export interface PaymentClient {
  rest: Rest;
  /** Waits until a payment exists for the subject, such as a booking, and returns that payment. */
  paymentOf(person: Person, subjectId: string): Promise<Body>;
  /**
   * Starts the checkout of a payment.
   * @returns the URL of the provider's checkout page
   */
  confirm(person: Person, paymentId: string): Promise<string>;
  /**
   * Submits the provider's checkout form.
   * @returns the HTTP status of the response
   */
  pay(payUrl: string, number?: string, button?: string): Promise<number>;
  /**
   * Waits for the payment of the subject, such as a booking, and pays it on the provider's checkout page.
   * @returns the payment's id
   */
  payFor(person: Person, subjectId: string, number?: string): Promise<string>;
}

export const SANDBOX_SECRET = "a secret of the tests";

/** Creates a client that pays through the sandbox payment provider of a running product. */
export function createPaymentClient(rest: Rest): PaymentClient {
  const client: PaymentClient = {
    rest,
    paymentOf: (person, subjectId) =>
      waitFor(
        async () =>
          (await rest.as(person).get(`/payments?subjectId=${subjectId}`)).body.items?.[0],
        {
          message: `a payment for ${subjectId}`,
        },
      ),
    confirm: async (person, id) =>
      (await rest.ok(200, rest.as(person).post(`/payments/${id}/confirm`))).body.payUrl,
    pay: async (payUrl, number = CARD.good, button = "pay") =>
      (
        await fetch(payUrl, {
          method: "POST",
          body: new URLSearchParams({ number, do: button }),
        })
      ).status,
    payFor: async (person, subjectId, number) => {
      const { id } = await client.paymentOf(person, subjectId);
      await client.pay(await client.confirm(person, id), number);
      return id;
    },
  };
  return client;
}

/** Returns the environment variables that make a node use this sandbox as its payment provider. */
export const buildSandboxSettings = ({ url }: Sandbox) => ({
  SANDBOX_PAYMENTS_URL: url,
  SANDBOX_PAYMENTS_SECRET: SANDBOX_SECRET,
});
export const getWebhookUrl = ({ url }: Pick<Rest, "url">): string =>
  `${url}/api/v1/webhooks/sandbox`;

export interface ProductWithPayments extends PaymentClient {
  sandbox: Sandbox;
  broker: ServiceBroker;
  env: Partial<Env>;
  close: () => Promise<void>;
}

export async function startProductWithPayments(
  world: World,
  options: ProductOptions = {},
  sandboxOptions: Partial<SandboxOptions> = {},
): Promise<ProductWithPayments> {
  const { clock = () => new Date() } = options;
  const sandbox = await startSandbox({
    secret: SANDBOX_SECRET,
    lateMs: 500,
    clock,
    ...sandboxOptions,
  });
  // The timeout is long because these tests send many requests at once, and don't measure speed.
  const env = {
    REQUEST_TIMEOUT_MS: 60_000,
    ...options.env,
    ...buildSandboxSettings(sandbox),
  };
  const { rest, broker } = await startProduct(world, { ...options, env });
  sandbox.webhooks.url = getWebhookUrl(rest);
  world.outsiders.set(`the webhooks of ${sandbox.url}`, () => sandbox.webhooks.isTelling);
  return {
    ...createPaymentClient(rest),
    sandbox,
    broker,
    env,
    close: () => sandbox.close(),
  };
}

/** A product whose payments go to a sandbox provider of its own, and people who pay there. */
import type { ServiceBroker } from "moleculer";
import type { Env } from "#shared/settings/env";
import { type Sandbox, type SandboxOptions, startSandbox } from "../../sandbox/server.ts";
import type { World } from "./cluster.ts";
import {
  type Body,
  type Person,
  type ProductOptions,
  type Rest,
  startProduct,
} from "./product.ts";
import { waitFor } from "./waits.ts";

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

export interface Till {
  rest: Rest;
  /** The payment that a booking waits for, or was paid by. */
  paymentOf(person: Person, subjectId: string): Promise<Body>;
  /** Begins to pay. @returns the provider's page */
  confirm(person: Person, paymentId: string): Promise<string>;
  /** Submits the provider's checkout form. @returns the response status */
  pay(payUrl: string, number?: string, button?: string): Promise<number>;
  /** Finds, confirms and pays the subject's payment. @returns the payment's id */
  payFor(person: Person, subjectId: string, number?: string): Promise<string>;
}

export const SECRET = "a secret of the tests";

/** A client of a product whose payments go to a sandbox. */
export function tillOf(rest: Rest): Till {
  const till: Till = {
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
      const { id } = await till.paymentOf(person, subjectId);
      await till.pay(await till.confirm(person, id), number);
      return id;
    },
  };
  return till;
}

/** The settings that make a node use this sandbox. */
export const paidAt = ({ url }: Sandbox) => ({
  SANDBOX_PAYMENTS_URL: url,
  SANDBOX_PAYMENTS_SECRET: SECRET,
});
export const webhooksOf = ({ url }: Pick<Rest, "url">): string =>
  `${url}/api/v1/webhooks/sandbox`;

export interface OpenTill extends Till {
  sandbox: Sandbox;
  broker: ServiceBroker;
  env: Partial<Env>;
  close: () => Promise<void>;
}

export async function startTill(
  world: World,
  options: ProductOptions = {},
  provider: Partial<SandboxOptions> = {},
): Promise<OpenTill> {
  const { clock = () => new Date() } = options;
  const sandbox = await startSandbox({ secret: SECRET, lateMs: 500, clock, ...provider });
  // A long timeout, since these tests run much concurrently and don't measure speed.
  const env = { REQUEST_TIMEOUT_MS: 60_000, ...options.env, ...paidAt(sandbox) };
  const { rest, broker } = await startProduct(world, { ...options, env });
  sandbox.webhooks.url = webhooksOf(rest);
  world.outsiders.set(`the webhooks of ${sandbox.url}`, () => sandbox.webhooks.isTelling);
  return { ...tillOf(rest), sandbox, broker, env, close: () => sandbox.close() };
}
